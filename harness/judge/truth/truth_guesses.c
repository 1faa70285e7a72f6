/* Nobody sees which real nodes hold a write, or whom they ask. So the truth assumes the worst that
 * the faults allow: an oracle may excuse too much, and never accuses a node wrongly. */
#include "engine/base/min_max.h"
#include "harness/judge/truth/truth_notes.h"

/* A fallback is asked for a replica that is out of reach, or silent for hedge_after. */
void truth_guess_fallback(struct history *history, uint32_t key, uint64_t begun, uint64_t now) {
    if (!history->truth.is_real)
        return;
    bool may_have = begun <= history->truth.calm_since;
    for (uint32_t i = 0; i < history->given.count; i++) {
        uint64_t hedge = history->given.items[i].cluster->node.hedge_after.nanoseconds;
        may_have |= hedge != 0 && now - begun >= hedge;
    }
    if (may_have)
        history->keys[key].hinted_at = history->keys[key].fallback_asked_at = now;
}

/* Damage also takes what is written later: into its range, or behind it in the log. */
static bool may_have_lost(const struct history *history, uint32_t node, struct span span) {
    uint64_t lost_at = truth_data_lost_at(history, node);
    if (truth_disk_was_harmed(history, node))
        span.from = 0;
    return lost_at != 0 && lost_at >= span.from && truth_had_loss(history, node, span);
}

struct guessed_losses truth_guess_losses(const struct history *history, uint32_t id,
                                         uint64_t until) {
    const struct write_record *write = &history->writes[id];
    struct node_set holders = history_owners_of(history, write->key);
    struct guessed_losses losses = {
        .copies = min_u32(write->outcome == WRITE_ACKNOWLEDGED ? write->copies : 1,
                          min_u32(node_set_count(holders), history->serving_machines))};
    bool may_be_hinted = write->owners == 0 && write->met_fallback;
    bool may_have_moved = history->newest_map > 1 || history->given.count > 1;
    if (may_be_hinted || may_have_moved || write->outcome != WRITE_ACKNOWLEDGED)
        holders = node_set_first(history->scenario->cluster.node_count);
    for (uint32_t node = 0; node_set_next(holders, &node); node++) {
        if (!may_have_lost(history, node, (struct span){write->begun, until}))
            continue;
        losses.lost++;
        losses.unnoticed += may_be_hinted || truth_was_rolled_back(history, node) ||
                            truth_disk_was_harmed(history, node);
    }
    /* An old disk has an old map, by which its node takes writes for former replicas. */
    if (history->newest_map > 1 && truth_was_rolled_back(history, write->node))
        losses.lost = losses.unnoticed = losses.copies;
    return losses;
}
