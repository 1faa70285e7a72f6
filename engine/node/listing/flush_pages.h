/* flush_pages: sorts the listed keys of a flush into pages that are deleted whole (delete_page.h).
 *
 *     if (!flush_pages_add(node, &pages, &entry, most)) ...       // it is deleted by itself
 *     for (uint32_t i = 0; i < pages.count; i++) ...              // pages.items[i]
 *     flush_pages_clear(&pages);
 */
#ifndef DUNLIN_NODE_FLUSH_PAGES_H
#define DUNLIN_NODE_FLUSH_PAGES_H

#include "engine/base/list.h"
#include "engine/node/coordinator/delete_page.h"

struct flush_page {
    struct page_route route;
    struct buffer entries;
    uint32_t count;
};

/* A list (list.h), which begins as the zero value. */
struct flush_pages {
    struct flush_page *items;
    uint32_t count, capacity;
    /* Keys come in the order of their partitions, so most have the route of the one before. */
    const struct keyspace *last_keyspace;
    uint16_t last_partition;
    uint32_t last_page; /* 1 + its index; 0: that key had none */
};

/* All keys are added within one step. No more than `most` pages are made. */
MUST_USE bool flush_pages_add(struct node *node, struct flush_pages *pages,
                              const struct page_entry *entry, uint32_t most);
void flush_pages_clear(struct flush_pages *pages);

#endif
