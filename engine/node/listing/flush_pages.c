#include "engine/node/listing/flush_pages.h"

#include "engine/node/core/core.h"

enum { PAGE_BYTES_MAX = 128 << 10 };

static bool has_room(const struct flush_page *page) {
    return page->entries.size < PAGE_BYTES_MAX;
}

/* Returns 1 + its index, or 0. */
static uint32_t find_page(struct node *node, struct flush_pages *pages, struct bytes key,
                          uint32_t most) {
    struct page_route route;
    if (!delete_page_route(node, key, &route))
        return 0;
    for (uint32_t i = 0; i < pages->count; i++) {
        if (has_room(&pages->items[i]) && page_routes_equal(&pages->items[i].route, &route))
            return i + 1;
    }
    if (pages->count == most)
        return 0;
    *LIST_ADD(pages) = (struct flush_page){.route = route};
    return pages->count;
}

bool flush_pages_add(struct node *node, struct flush_pages *pages, const struct page_entry *entry,
                     uint32_t most) {
    const struct keyspace *keyspace = keyspace_of(node, entry->key);
    uint16_t partition = partition_of_key(node, entry->key);
    if (keyspace != pages->last_keyspace || partition != pages->last_partition ||
        (pages->last_page != 0 && !has_room(&pages->items[pages->last_page - 1]))) {
        pages->last_keyspace = keyspace;
        pages->last_partition = partition;
        pages->last_page = find_page(node, pages, entry->key, most);
    }
    if (pages->last_page == 0)
        return false;
    struct flush_page *page = &pages->items[pages->last_page - 1];
    page_entry_put(&page->entries, entry);
    page->count++;
    return true;
}

void flush_pages_clear(struct flush_pages *pages) {
    for (uint32_t i = 0; i < pages->count; i++)
        buffer_deinit(&pages->items[i].entries);
    LIST_DEINIT(pages);
    *pages = (struct flush_pages){0};
}
