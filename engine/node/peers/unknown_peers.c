#include "engine/node/peers/unknown_peers.h"

#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

void unknown_peers_init(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    *unknown = (struct unknown_peers){.timer = {.kind = TIMER_UNKNOWN_PEERS},
                                      .capacity = UNKNOWN_PEERS_MAX + members_count(node)};
    unknown->waiting = memory_allocate_zeroed(unknown->capacity, sizeof *unknown->waiting);
}

void unknown_peers_deinit(struct unknown_peers *unknown) {
    memory_release(unknown->waiting);
    *unknown = (struct unknown_peers){0};
}

void unknown_peers_make_room(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    if (unknown->capacity >= UNKNOWN_PEERS_MAX + members_count(node))
        return;
    unknown->capacity = UNKNOWN_PEERS_MAX + members_count(node);
    unknown->waiting =
        memory_resize(unknown->waiting, unknown->capacity * sizeof *unknown->waiting);
}

static struct node_link *link_of(const struct node *node, const struct unknown_peer *stranger) {
    struct node_link *link = link_find(node, (struct link_id){stranger->link});
    return link == NULL || link->greeted ? NULL : link;
}

/* A peer that has greeted, or whose link is gone, is no stranger any more. */
static void forget_the_known(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < unknown->count; i++) {
        if (link_of(node, &unknown->waiting[i]) != NULL)
            unknown->waiting[kept++] = unknown->waiting[i];
    }
    unknown->count = kept;
}

/* The same for those at the front, which is all that the timer needs. */
static void forget_the_first_known(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    uint32_t known = 0;
    while (known < unknown->count && link_of(node, &unknown->waiting[known]) == NULL)
        known++;
    unknown->count -= known;
    if (known > 0)
        memmove(unknown->waiting, unknown->waiting + known,
                unknown->count * sizeof *unknown->waiting);
}

static void turn_away_oldest(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    link_close(node, link_of(node, &unknown->waiting[0]), CLOSE_PEER_UNIDENTIFIED);
    unknown->turned_away++;
    forget_the_first_known(node);
}

static void schedule(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    if (unknown->count > 0)
        deadlines_set(&node->deadlines, &unknown->timer, unknown->waiting[0].until);
}

void unknown_peers_admit(struct node *node, const struct node_link *link) {
    struct unknown_peers *unknown = &node->peers->unknown;
    forget_the_first_known(node);
    if (unknown->count == unknown->capacity)
        forget_the_known(node);
    if (unknown->count == unknown->capacity)
        turn_away_oldest(node);
    unknown->waiting[unknown->count++] =
        (struct unknown_peer){.link = link->id.value,
                              .until = instant_after(node->now, peer_greeting_time(node)),
                              .awaits = MEMBER_NONE};
    schedule(node);
}

void unknown_peers_renew(struct node *node, const struct node_link *link) {
    struct unknown_peers *unknown = &node->peers->unknown;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < unknown->count; i++) {
        if (unknown->waiting[i].link != link->id.value)
            unknown->waiting[kept++] = unknown->waiting[i];
    }
    unknown->count = kept;
    unknown_peers_admit(node, link);
}

void unknown_peers_on_timer(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    forget_the_known(node);
    while (unknown->count > 0 && instant_reached(node->now, unknown->waiting[0].until))
        turn_away_oldest(node);
    schedule(node);
}

bool unknown_peers_may_be_told(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    struct instant next =
        instant_after(unknown->told_at, duration_of_seconds(UNKNOWN_PEERS_TOLD_EVERY_SECONDS));
    if (unknown->told_at.nanoseconds != 0 && !instant_reached(node->now, next))
        return false;
    unknown->told_at = node->now;
    return true;
}
