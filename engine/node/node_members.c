#include "engine/node/node_members.h"

#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/lifecycle.h"
#include "engine/node/node_switch.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

uint32_t node_add_member(struct node *node, const struct member_config *config) {
    uint32_t member = members_add(node, config);
    module_wake(node, MODULE_SHAPE);
    membership_add(membership_to_change(node), member, node->member_ids[member], node->now);
    peers_add_member(node, member);
    replica_add_member(node, member);
    repair_add_member(node, member);
    coordinator_add_member(node, member);
    return member;
}

void node_remove_member(struct node *node, uint32_t member) {
    CHECK(is_member(node, member) && !is_self(node, member));
    struct lifecycle *lifecycle = node->lifecycle;
    for (uint32_t i = 0; i < lifecycle->leavers.count; i++) {
        if (lifecycle->leavers.items[i].member == member)
            return;
    }
    *LIST_ADD(&lifecycle->leavers) = (struct leaver){
        .member = member, .until = instant_after(node->now, node->config.request_timeout)};
    module_wake(node, MODULE_LEAVERS);
}

void node_keep_member(struct node *node, uint32_t member) {
    struct lifecycle *lifecycle = node->lifecycle;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < lifecycle->leavers.count; i++) {
        if (lifecycle->leavers.items[i].member != member)
            lifecycle->leavers.items[kept++] = lifecycle->leavers.items[i];
    }
    lifecycle->leavers.count = kept;
}

/* What the rooms above the peers have under way with it ends as when a link is lost. */
static void let_go(struct node *node, uint32_t member) {
    members_remove(node, member);
    module_wake(node, MODULE_SHAPE);
    membership_remove(membership_to_change(node), member);
    peers_remove_member(node, member);
    switch_changes(node);
    replica_remove_member(node, member);
    repair_remove_member(node, member);
}

static bool may_go(const struct node *node, const struct leaver *leaver) {
    const struct peer *peer = node->peers->members[leaver->member];
    bool is_linked = peer->accepted != NULL || peer->phase == PEER_READY;
    return !is_linked || instant_reached(node->now, leaver->until);
}

void node_members_settle(struct node *node) {
    struct lifecycle *lifecycle = node->lifecycle;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < lifecycle->leavers.count; i++) {
        struct leaver leaver = lifecycle->leavers.items[i];
        if (may_go(node, &leaver))
            let_go(node, leaver.member);
        else
            lifecycle->leavers.items[kept++] = leaver;
    }
    lifecycle->leavers.count = kept;
}

struct instant node_members_deadline(const struct node *node) {
    struct instant due = INSTANT_NEVER;
    for (uint32_t i = 0; i < node->lifecycle->leavers.count; i++) {
        const struct leaver *leaver = &node->lifecycle->leavers.items[i];
        due = instant_earlier(due, may_go(node, leaver) ? node->now : leaver->until);
    }
    return due;
}
