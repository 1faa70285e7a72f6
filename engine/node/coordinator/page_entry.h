/* page_entry: the keys of a page of deletes (delete_page.h), and who stores them.
 *
 *     to delete     key, cutoff u64
 *     to merge      key, the tombstone's actor u64 and counter u64, object bytes
 *
 * A key is written as full_key_put() does.
 *
 *     struct page_reader entries = page_reader_of(payload, true);
 *     for (struct page_entry entry; page_reader_next(node, &entries, &entry);) ...
 *     page_reader_deinit(&entries);
 */
#ifndef DUNLIN_NODE_PAGE_ENTRY_H
#define DUNLIN_NODE_PAGE_ENTRY_H

#include "engine/data/object/causal.h"
#include "engine/node/core/node_config.h"

struct node;

/* Keys with equal routes can share a page. */
struct page_route {
    uint16_t owners[NODE_REPLICAS_MAX]; /* members, in ascending order */
    uint16_t count;
    uint16_t minter;   /* the owner that makes the tombstones */
    uint16_t keyspace; /* its index */
    bool is_durable;
};

bool page_routes_equal(const struct page_route *left, const struct page_route *right);

struct page_entry {
    struct bytes key;
    struct timestamp cutoff;
    struct dot dot;
    struct bytes object; /* Only an entry to merge has this, and a dot. */
};

void page_entry_put(struct buffer *to, const struct page_entry *entry);

struct page_reader {
    struct reader rest;
    bool has_objects;
    struct buffer key;
    uint32_t prefetched; /* of the next entries */
};

static inline struct page_reader page_reader_of(struct bytes entries, bool has_objects) {
    return (struct page_reader){.rest = reader_of(entries), .has_objects = has_objects};
}
/* False at the end, and when `rest` has failed. The entry is valid until the next call. With a
 * node, its store is told which keys follow. */
MUST_USE bool page_reader_next(struct node *node, struct page_reader *reader,
                               struct page_entry *entry);
void page_reader_deinit(struct page_reader *reader);

#endif
