#include "engine/node/peers/node_link.h"

#include "engine/base/list.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

enum { LARGE_SPARES_MAX = 8 };

/* The first position whose link has at least this number. */
static size_t position_of(const struct link_list *list, uint64_t number) {
    size_t low = 0;
    size_t high = list->count;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (list->items[middle]->id.value < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static void list_insert(struct link_list *list, struct node_link *link) {
    size_t position = position_of(list, link->id.value);
    *LIST_ADD(list) = link;
    memmove(list->items + position + 1, list->items + position,
            (list->count - 1 - position) * sizeof(struct node_link *));
    list->items[position] = link;
}

static void list_remove(struct link_list *list, const struct node_link *link) {
    size_t position = position_of(list, link->id.value);
    CHECK(position < list->count && list->items[position] == link);
    memmove(list->items + position, list->items + position + 1,
            (list->count - 1 - position) * sizeof(struct node_link *));
    list->count--;
}

struct node_link *link_add(struct node *node, struct link_id id, enum link_role role) {
    struct link_table *links = &node->peers->links;
    CHECK(id_map_get(&links->by_id, id.value) == NULL);
    struct node_link *link = memory_allocate_zeroed(1, sizeof *link);
    link->id = id;
    link->role = role;
    link->member = MEMBER_NONE;
    id_map_put(&links->by_id, id.value, link);
    list_insert(&links->ordered, link);
    links->client_count += role == LINK_CLIENT;
    return link;
}

struct node_link *link_dial(struct node *node, uint32_t member, struct bytes address) {
    struct link_id id = {node->peers->links.next_dialled * 2 + 1};
    node->peers->links.next_dialled++;
    struct node_link *link = link_add(node, id, LINK_PEER);
    link->dialled = true;
    link->member = member;
    effects_connect(node->effects, id, address);
    return link;
}

struct node_link *link_find(const struct node *node, struct link_id id) {
    struct node_link *link = id_map_get(&node->peers->links.by_id, id.value);
    return link == NULL || link->closing ? NULL : link;
}

static void mark_dirty(struct node *node, struct node_link *link) {
    if (link->dirty)
        return;
    link->dirty = true;
    *LIST_ADD(&node->peers->links.dirty) = link;
}

struct buffer *link_output(struct node *node, struct node_link *link) {
    struct link_table *links = &node->peers->links;
    if (link->output.data == NULL && link->role == LINK_PEER && links->spare_count > 0)
        link->output = links->spares[--links->spare_count];
    mark_dirty(node, link);
    return &link->output;
}

void link_close(struct node *node, struct node_link *link, enum close_reason reason) {
    node->peers->links.closed[reason] += !link->closing;
    link->closing = true;
    mark_dirty(node, link);
}

/* What a peer has not taken, and what has arrived of its next frame. A small amount counts as gone,
 * although the host does not report it. */
void link_count(struct node *node, struct node_link *link) {
    if (link->role != LINK_PEER)
        return;
    uint64_t unsent = link->queued + link->output.size;
    budget_recount(&node->budget.peers, &link->counted,
                   (unsent > BUDGET_SEND_TOLD ? unsent : 0) + link->input.capacity);
}

static void take_out(struct node *node, struct node_link *link) {
    struct link_table *links = &node->peers->links;
    id_map_remove(&links->by_id, link->id.value);
    list_remove(&links->ordered, link);
    links->client_count -= link->role == LINK_CLIENT;
    budget_recount(&node->budget.peers, &link->counted, 0);
    *LIST_ADD(&links->gone) = link;
}

void link_forget(struct node *node, struct node_link *link) {
    CHECK(!link->dirty);
    take_out(node, link);
}

static void link_free(struct node_link *link) {
    CHECK(link->session == NULL);
    buffer_deinit(&link->input);
    buffer_deinit(&link->output);
    buffer_deinit(&link->remote);
    buffer_deinit(&link->certified);
    memory_release(link);
}

static void reclaim_output(struct link_table *links, struct node_link *link) {
    bool is_client = link->role == LINK_CLIENT;
    /* Spares change places, so in time each would grow to the size of the cluster map. */
    bool may_be_large = !is_client && links->spare_count < LARGE_SPARES_MAX;
    bool is_kept =
        link->output.capacity <= (may_be_large ? LINK_OUTPUT_KEPT_MAX : LINK_OUTPUT_KEPT_CLIENT) &&
        (is_client || links->spare_count < LINK_SPARES_MAX);
    buffer_clear(&link->output);
    if (!is_kept) {
        buffer_deinit(&link->output);
    } else if (!is_client) {
        links->spares[links->spare_count++] = link->output;
        link->output = (struct buffer){0};
    }
}

void links_reclaim(struct node *node) {
    struct link_table *links = &node->peers->links;
    for (size_t i = 0; i < links->sent.count; i++)
        reclaim_output(links, links->sent.items[i]);
    links->sent.count = 0;
    for (size_t i = 0; i < links->gone.count; i++)
        link_free(links->gone.items[i]);
    links->gone.count = links->gone_told = 0;
}

struct node_link *links_next_gone(struct node *node) {
    struct link_table *links = &node->peers->links;
    return links->gone_told < links->gone.count ? links->gone.items[links->gone_told++] : NULL;
}

void links_flush(struct node *node) {
    struct link_table *links = &node->peers->links;
    for (size_t i = 0; i < links->dirty.count; i++) {
        struct node_link *link = links->dirty.items[i];
        link->dirty = false;
        link_count(node, link);
        if (link->output.size > 0) {
            effects_send(node->effects, link->id, buffer_bytes(&link->output));
            link->queued += link->output.size;
            *LIST_ADD(&links->sent) = link;
        }
        if (link->closing) {
            if (link->drops)
                effects_drop(node->effects, link->id);
            else
                effects_close(node->effects, link->id);
            take_out(node, link);
        }
    }
    links->dirty.count = 0;
}

struct node_link *link_at(const struct node *node, size_t position) {
    const struct link_list *ordered = &node->peers->links.ordered;
    return position < ordered->count ? ordered->items[position] : NULL;
}

size_t link_position_after(const struct node *node, struct link_id id) {
    return position_of(&node->peers->links.ordered, id.value + 1);
}

void links_deinit(struct node *node) {
    struct link_table *links = &node->peers->links;
    links_reclaim(node);
    for (size_t i = 0; i < links->ordered.count; i++)
        link_free(links->ordered.items[i]);
    for (uint32_t i = 0; i < links->spare_count; i++)
        buffer_deinit(&links->spares[i]);
    id_map_deinit(&links->by_id);
    LIST_DEINIT(&links->ordered);
    LIST_DEINIT(&links->dirty);
    LIST_DEINIT(&links->sent);
    LIST_DEINIT(&links->gone);
    *links = (struct link_table){0};
}
