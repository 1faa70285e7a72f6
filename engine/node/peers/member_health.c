#include "engine/node/peers/member_health.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

static bool is_reached(const struct node *node, uint32_t member) {
    return is_self(node, member) ||
           (!node->peers->members[member]->stops && membership_is_usable(node->membership, member));
}

bool member_health_is_minority(const struct node *node) {
    uint32_t reached = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        reached += is_reached(node, member);
    return 2 * reached < members_count(node);
}

void member_health_beat(struct node *node) {
    node->peers->was_minority = member_health_is_minority(node);
    if (node->peers->was_minority)
        return;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_reached(node, member))
            node->peers->members[member]->health.seen_at = node->now;
    }
}

void member_health_expect(struct node *node, uint32_t member, struct duration within) {
    struct instant until = instant_after(node->now, within);
    node->peers->members[member]->expected_until = until;
    if (instant_before(node->peers->expected_until, until))
        node->peers->expected_until = until;
}

void member_health_hear(struct node *node, uint32_t member, enum health told) {
    CHECK(told == HEALTH_NONE || (told >= HEALTH_STALLED && told <= HEALTH_SLOW));
    node->peers->members[member]->health.told = told;
}

enum health member_health(const struct node *node, uint32_t member) {
    enum health told = node->peers->members[member]->health.told;
    if (!is_reached(node, member))
        return HEALTH_DOWN;
    return told == HEALTH_NONE ? HEALTH_SOUND : told;
}

/* Gossip loses the members behind a network partition one by one. */
enum health member_health_when_cut_off(const struct node *node, uint32_t member, bool answers) {
    struct duration spread = {2 * node->config.suspect_after_min.nanoseconds};
    struct instant had_majority = node->peers->members[node->self]->health.seen_at;
    struct instant seen_at = node->peers->members[member]->health.seen_at;
    if (answers)
        return HEALTH_NO_QUORUM;
    return instant_before(instant_after(seen_at, spread), had_majority) ? HEALTH_DOWN
                                                                        : HEALTH_UNKNOWN;
}

bool member_health_finds_better(const struct node *node) {
    struct candidate best = {node->self, member_health(node, node->self), 0};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (bytes_equal(node->members[member].datacentre, node->members[node->self].datacentre))
            health_consider(&best, (struct candidate){member, member_health(node, member), 0});
    }
    return !is_self(node, best.member);
}
