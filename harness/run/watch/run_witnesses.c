/* Tells the record of witnesses (truth_witnesses.h) what each step has written and synced, and
 * checks that only an old disk is taken for one. It only looks, so the run and its hash stay the
 * same. */
#include "engine/data/entry_key.h"
#include "engine/data/stored_formats.h"
#include "harness/judge/truth/truth_meetings.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/truth_witnesses.h"
#include "harness/run/watch/watchers.h"

static bool has_positions(const struct node *node) {
    return node != NULL && node_phase(node) == NODE_SERVING &&
           node_cluster_version(node) >= PROTOCOL_DEFAULTS;
}

void run_note_message(struct run *run, uint32_t host, uint32_t sender) {
    uint64_t now = world_now(run->world).nanoseconds;
    truth_meetings_note_message(run->history, sender, host, now);
    if (has_positions(run->nodes[host].node))
        truth_witnesses_note_message(run->history, sender, host, now);
}

/* A node that has compared with all members has heard all that they remember of it, unless their
 * own disks were away. */
static void check_notice(struct run *run, uint32_t host) {
    const struct history *history = run->history;
    struct node_set unrepaired = truth_unrepaired(history);
    if (node_set_has(unrepaired, host) || truth_disk_was_harmed(history, host) ||
        (truth_was_rolled_back(history, host) && !node_set_is_empty(unrepaired)) ||
        history->truth.has_met_liar)
        return;
    history_fail(run->history,
                 VIOLATION(ORACLE_MARGINS, world_now(run->world), .node = named(host),
                           .rule = "a sound disk is taken for an old one"),
                 "%s takes its disk for an old copy, but no fault has taken synced data from it",
                 run->scenario->cluster.nodes[host].name);
}

void run_watch_witnesses(struct run *run, const struct watched_step *step) {
    const struct node *node = run->nodes[step->host].node;
    uint64_t now = world_now(run->world).nanoseconds;
    truth_review_old_disk(run->history, step->host, now);
    if (!has_positions(node))
        return;
    bool awaits = truth_witnesses_await_write(run->history, step->host);
    for (uint32_t i = 0; i < run->mark_log.count; i++) {
        const struct mark_hit *hit = &run->mark_log.items[i];
        if (hit->mark == MARK_ROLLBACK_NOTICED)
            check_notice(run, step->host);
        if (awaits && hit->mark == MARK_ENTRY_STORED && hit->value.size > 0 &&
            hit->key.data[0] == ENTRY_DATA)
            truth_witnesses_note_write(run->history, step->host, hit->number);
    }
    truth_witnesses_note_sync(run->history, step->host, store_durable(node_store(node)), now);
}
