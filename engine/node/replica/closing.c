#include "engine/node/replica/closing.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

bool closing_has_begun(const struct node *node) {
    bool has_begun = false;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        has_begun |= keyspace_is_in_changeover(&node->keyspaces[i]);
    CHECK(!has_begun || node->moving.phase == MOVING_JOINT);
    return has_begun;
}

enum changeover_stage closing_stage(const struct node *node, const struct placement *place) {
    const struct keyspace *keyspace = place->keyspace;
    return changeover_stage_of(&(struct changeover_replica){
        .changes_mode = keyspace->before.linearizable != keyspace->after.linearizable,
        .is_joint = node->moving.phase == MOVING_JOINT,
        .since = node->history == NULL ? 0 : node->history[place->partition].since,
        .map_durable = node->map_durable,
        .last_rounds = node->replica->closing.last_rounds});
}

bool closing_holds_back(struct node *node, const struct placement *place, uint64_t waiter) {
    if (closing_stage(node, place) != CHANGEOVER_CLOSING)
        return false;
    MARK(node, READ_AWAITS_CLOSING);
    replica_hold(node, waiter);
    return true;
}

void closing_await_round(struct node *node) {
    MARK(node, ROUND_OUTLASTS_CONSENSUS);
    node->replica->closing.last_rounds++;
}

void closing_end_round(struct node *node) {
    CHECK(node->replica->closing.last_rounds > 0);
    if (--node->replica->closing.last_rounds == 0)
        replica_release_held(node);
}
