#include "engine/node/peers/peers.h"

#include "engine/node/core/core.h"

/* Each has its own memory, because its timer must not move. */
static struct peer *peer_create(uint32_t member) {
    struct peer *peer = memory_allocate_zeroed(1, sizeof *peer);
    peer->member = member;
    peer->retired_at = INSTANT_NEVER;
    peer->timer = (struct deadline){.kind = TIMER_PEER, .owner = member};
    return peer;
}

void peers_init(struct node *node) {
    struct peers *peers = node->peers;
    peers->members = memory_allocate(node->member_places * sizeof *peers->members);
    for (uint32_t i = 0; i < node->member_places; i++)
        peers->members[i] = peer_create(i);
    unknown_peers_init(node);
    settings_match_init(node);
}

void peers_deinit(struct node *node) {
    links_deinit(node);
    unknown_peers_deinit(&node->peers->unknown);
    settings_match_deinit(&node->peers->settings_match);
    settings_drift_deinit(&node->peers->drift);
    LIST_DEINIT(&node->peers->changes);
    buffer_deinit(&node->peers->position);
    for (uint32_t i = 0; i < node->member_places; i++) {
        buffer_deinit(&node->peers->members[i]->acquaintance.address);
        buffer_deinit(&node->peers->members[i]->acquaintance.client_address);
        buffer_deinit(&node->peers->members[i]->settings.list);
        buffer_deinit(&node->peers->members[i]->floor_gaps);
        buffer_deinit(&node->peers->members[i]->told_incomplete);
        memory_release(node->peers->members[i]);
    }
    memory_release(node->peers->members);
}

bool peers_expect_any(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct peer *peer = node->peers->members[member];
        if (instant_before(node->now, peer->expected_until) &&
            (peer->phase != PEER_READY || write_floor_is_awaited(node, member)))
            return true;
    }
    node->peers->expected_until = node->now; /* so that requests need not ask again */
    return false;
}

void peers_add_member(struct node *node, uint32_t member) {
    struct peers *peers = node->peers;
    peers->members = memory_resize(peers->members, (member + 1) * sizeof *peers->members);
    peers->members[member] = peer_create(member);
    unknown_peers_make_room(node);
    settings_match_add(node, member);
    if (node->phase == NODE_SERVING)
        deadlines_set(&node->deadlines, &peers->members[member]->timer, node->now);
}

void peers_remove_member(struct node *node, uint32_t member) {
    struct peer *peer = node->peers->members[member];
    if (peer->accepted != NULL)
        peer_give_up(node, peer->accepted);
    if (peer->dialled != NULL)
        peer_give_up(node, peer->dialled);
    deadlines_cancel(&node->deadlines, &peer->timer);
    settings_match_remove(node, member);
    dial_back_wake(node, member);
}

/* --- what must hold between two steps --------------------------------------------------------- */

static void check_links(const struct link_table *links) {
    uint32_t clients = 0;
    for (size_t i = 0; i < links->ordered.count; i++) {
        const struct node_link *link = links->ordered.items[i];
        CHECK(i == 0 || links->ordered.items[i - 1]->id.value < link->id.value);
        CHECK(id_map_get(&links->by_id, link->id.value) == link);
        CHECK(!link->dirty && !link->closing);
        clients += link->role == LINK_CLIENT;
    }
    CHECK(clients == links->client_count && links->dirty.count == 0);
}

static void check_member(const struct peer *peer) {
    CHECK((peer->phase == PEER_AWAY) == (peer->dialled == NULL));
    CHECK(peer->dialled == NULL ||
          (peer->dialled->dialled && peer->dialled->member == peer->member));
    CHECK(peer->second_dial == NULL || peer->phase == PEER_DIALLING);
    CHECK(peer->dialled == NULL || peer->dialled->greeted == (peer->phase == PEER_READY));
    CHECK(peer->accepted == NULL || (!peer->accepted->dialled && peer->accepted->greeted &&
                                     peer->accepted->member == peer->member));
}

void peers_check(const struct node *node) {
    check_links(&node->peers->links);
    settings_match_check(node);
    CHECK(node->peers->unknown.count <= node->peers->unknown.capacity);
    /* While the store is being closed, links end without a word. */
    if (node->close_began)
        return;
    CHECK(node->peers->changes.count == 0);
    dial_back_check_wake_ups(node);
    for (uint32_t i = 0; i < node->member_places; i++) {
        const struct peer *peer = node->peers->members[i];
        check_member(peer);
        CHECK(is_member(node, i) ||
              (peer->phase == PEER_AWAY && peer->accepted == NULL && peer->timer.position == 0));
    }
}
