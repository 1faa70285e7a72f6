/* table_queries: looks for several keys in open tables at once, stage by stage.
 *
 * A lookup is a chain of cache misses, each of which tells the address of the next. Here one stage
 * is done for all keys before the next begins, and prefetches what that one needs. So the processor
 * waits once for all of them.
 *
 *     table_queries_locate(&queries);         // then fetch each `block` into `contents`
 *     table_queries_filter(&queries);         // the same, for those that pass
 *     table_queries_find_blocks(&queries);    // `block` is the data block
 *
 * Source: S. Chen et al., "Improving Hash Join Performance through Prefetching", ICDE 2004.
 */
#ifndef DUNLIN_STORE_TABLE_QUERIES_H
#define DUNLIN_STORE_TABLE_QUERIES_H

#include "engine/store/table/table_file.h"

enum { TABLE_QUERIES_MAX = 16 };

struct table_query {
    struct bytes key;
    uint64_t hash;
    struct table_file *file;
    uint32_t partition;
    bool passes;               /* the table may have the key */
    struct block_handle block; /* that the next stage needs; of size 0: none */
    struct bytes contents;
};

struct table_queries {
    struct table_query *items[TABLE_QUERIES_MAX];
    uint32_t count;
};

void table_queries_locate(const struct table_queries *queries);
void table_queries_filter(const struct table_queries *queries);
/* All have passed. */
void table_queries_find_blocks(const struct table_queries *queries);

#endif
