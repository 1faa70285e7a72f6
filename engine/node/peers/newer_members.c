#include "engine/node/peers/newer_members.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

/* In units of reconnect_after. A lone node waits at every start, so it allows only for members that
 * are near. The others wait only if no member runs, and allow for members across an ocean. */
enum { WAIT_ALONE = 1, WAIT_WITH_MEMBERS = 3 };

/* An empty node has nothing to serve by an old map, and a joining one has just fetched its map. */
void newer_members_begin(struct node *node) {
    struct newer_members *newer = &node->peers->newer;
    bool is_empty = store_was_born(node->store);
    if (is_empty && node->config.map.size > 0)
        return;
    uint64_t pauses = members_count(node) == 1 ? WAIT_ALONE : WAIT_WITH_MEMBERS;
    newer->until = instant_after(
        node->now, (struct duration){pauses * node->config.reconnect_after.nanoseconds});
    newer->are_awaited = !is_empty;
    newer->timer.kind = TIMER_OPENING;
    if (newer->are_awaited)
        deadlines_set(&node->deadlines, &newer->timer, newer->until);
}

void newer_members_hear(struct node *node, bool is_unsure) {
    if (!is_unsure)
        node->peers->newer.until = (struct instant){0};
}

/* Whether a link from before that time has yet to say which member has dialled it. */
static bool has_stranger_from_before(const struct node *node, struct instant time) {
    const struct unknown_peers *unknown = &node->peers->unknown;
    for (uint32_t i = 0; i < unknown->count; i++) {
        const struct node_link *link = link_find(node, (struct link_id){unknown->waiting[i].link});
        if (link != NULL && !link->greeted && !link->dial_back.is_waiting &&
            instant_before(link->opened_at, time))
            return true;
    }
    return false;
}

/* A peer that has connected in time may need request_timeout to say who it is. */
bool newer_members_end_wait(struct node *node) {
    struct newer_members *newer = &node->peers->newer;
    if (!newer->are_awaited || instant_before(node->now, newer->until))
        return false;
    struct instant latest = instant_after(newer->until, node->config.request_timeout);
    if (newer->until.nanoseconds != 0 && instant_before(node->now, latest) &&
        has_stranger_from_before(node, newer->until)) {
        deadlines_set(&node->deadlines, &newer->timer, latest);
        return false;
    }
    deadlines_cancel(&node->deadlines, &newer->timer);
    *newer = (struct newer_members){0};
    return true;
}

bool newer_members_are_awaited(const struct node *node) {
    return node->peers->newer.are_awaited;
}

/* The founders of a new cluster have no identity yet, and nobody can have joined them. */
bool newer_members_may_exist(const struct node *node, uint32_t member) {
    const struct newer_members *newer = &node->peers->newer;
    if (newer->are_awaited)
        return newer->until.nanoseconds != 0;
    return instant_before(node->now, newer->until) &&
           node->peers->members[member]->acquaintance.cluster.value != 0;
}
