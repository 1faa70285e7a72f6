#include "engine/node/replica/loss/hint_doubts.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

static const struct timestamp OPEN = {UINT64_MAX};

static uint32_t count_unseen(const struct node *node) {
    uint32_t count = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        count += !is_self(node, member) && !node->replica->trust.peers[member].was_seen;
    return count;
}

/* Few hosts make for fewer replicas than a keyspace asks for. */
static bool has_fallbacks(const struct node *node) {
    uint32_t replicas = preference_of(node, 0, KEYS_ANY).owners;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &node->keyspaces[i].before;
        if (keyspace->sloppy &&
            members_count(node) > (keyspace->n < replicas ? keyspace->n : replicas))
            return true;
    }
    return false;
}

/* The founders' map is the first. */
static bool map_has_changed(const struct node *node) {
    return node->moving.phase != MOVING_NOT ||
           (node->map > 1 && node->map != node->replica->hint_doubts.map);
}

static void advance(struct node *node, struct hint_doubt *doubt) {
    if (doubt->timers_left > 0 && --doubt->timers_left == 0)
        doubt->until = node->clock.last;
    if (doubt->timers_left == 0 && has_fallbacks(node))
        horizon_want(node, doubt->until);
}

void hint_doubts_on_timer(struct node *node) {
    struct hint_doubts *doubts = &node->replica->hint_doubts;
    if (doubts->loss.until.value != 0) {
        uint32_t unseen = count_unseen(node);
        if (unseen != doubts->unseen)
            hint_doubt_begin(&doubts->loss);
        doubts->unseen = unseen;
    }
    if (map_has_changed(node))
        hint_doubt_begin(&doubts->move);
    doubts->map = node->map;
    advance(node, &doubts->loss);
    advance(node, &doubts->move);
}

void hint_doubts_resume(struct node *node, struct timestamp until) {
    struct hint_doubts *doubts = &node->replica->hint_doubts;
    if (until.value == OPEN.value)
        return;
    doubts->loss = (struct hint_doubt){.until = until};
    doubts->unseen = count_unseen(node);
}

struct timestamp hint_doubts_of_loss(const struct node *node) {
    const struct hint_doubts *doubts = &node->replica->hint_doubts;
    bool is_open = doubts->loss.until.value != 0 && count_unseen(node) != doubts->unseen;
    return is_open ? OPEN : doubts->loss.until;
}

struct timestamp hint_doubts_of_move(const struct node *node) {
    return map_has_changed(node) ? OPEN : node->replica->hint_doubts.move.until;
}

void hint_doubts_note_loss(struct node *node) {
    hint_doubt_begin(&node->replica->hint_doubts.loss);
}
