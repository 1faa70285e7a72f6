/* key_page: the result of OPERATION_LIST: the next keys of the whole cluster, in the store's order.
 *
 * Most keys are settled: all replicas that answered store the same object. Where they differ, only
 * a read can tell whether the key exists. If the operation has a `value`, the page may leave out
 * keys whose names do not begin with that.
 *
 *     struct operation next = session_operation(OPERATION_LIST, page->next_key);
 *     next.cursor = page->next_position;
 */
#ifndef DUNLIN_NODE_KEY_PAGE_H
#define DUNLIN_NODE_KEY_PAGE_H

#include "engine/data/object/causal.h"
#include "engine/data/object/full_key.h"
#include "engine/node/core/partition_set.h"

enum paged_state { PAGED_LIVE, PAGED_EXPIRED, PAGED_UNSETTLED };

struct paged_key {
    struct key_name key;
    enum paged_state state;   /* unless the listing has a cutoff */
    struct timestamp written; /* if it has: the newest that any replica has listed */
    uint8_t r; /* a read of so many replicas meets every acknowledged write of the key */
};

struct key_page {
    const struct paged_key *keys;
    uint32_t count;
    /* Where the next page begins: at this key of this leaf, or at the leaf's beginning if the key
     * is empty. After a change of the cluster map that is where this one began. */
    uint32_t next_position;
    struct bytes next_key;
    bool is_last;
    const char *gap; /* Null, or why the page of a flush may lack keys that can come back. */
};

/* The result of OPERATION_COUNT. Only a listing can tell what the partitions that are left have. */
struct key_counts {
    uint64_t of_database[DATABASES_MAX];
    uint32_t counted_count, left_count; /* of partitions */
    struct partition_set left;
};

#endif
