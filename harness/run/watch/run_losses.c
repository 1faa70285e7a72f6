/* What follows a loss of data: the cluster must admit it, and a repaired key is judged again. This
 * only looks, so the run and its hash stay the same. */
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/watchers.h"

static bool replicas_agree(const struct ledger *ledger, uint32_t key) {
    struct replicas replicas = truth_replicas(ledger->history, key);
    struct node_set all = node_set_union(replicas.was, replicas.will);
    uint64_t first = 0;
    for (uint32_t node = 0, count = 0; node_set_next(all, &node); node++) {
        const struct copy *copy = ledger_copy(ledger, key, node, AS_DATA);
        uint64_t digest = copy == NULL ? 0 : copy->digest;
        if (count++ == 0)
            first = digest;
        if (digest != first || (copy != NULL && (copy_is_destroyed(copy) ||
                                                 copy->sequence > ledger->nodes[node].durable)))
            return false;
    }
    return true;
}

void run_watch_repairs(struct run *run) {
    struct history *history = run->history;
    uint64_t now = world_now(run->world).nanoseconds;
    if (history->truth.consensus == NULL || truth_last_loss(history) == 0 ||
        run_following_claims(run) == NULL)
        return;
    for (uint32_t key = 0; key < history->key_count; key++) {
        if (truth_consensus_awaits_repair(history, key, now) &&
            replicas_agree(claims_ledger(run_claims(run)), key))
            truth_consensus_note_repaired(history, key, now);
    }
}

/* A node that is down, unconfirmed or out of sync keeps `status` from HEALTHY, too. */
static bool looks_healthy(const struct run *run) {
    for (uint32_t node = 0; node < run->scenario->cluster.node_count; node++) {
        const struct node_uptime *record = &run->history->truth.uptime->nodes[node];
        if (record->spell.condition != CONDITION_ABSENT &&
            !node_set_has(run->history->nodes_removed, node) &&
            (record->whole_since == UINT64_MAX || record->informed_since == UINT64_MAX))
            return false;
    }
    return true;
}

/* The ledger may count a copy as destroyed that its node still reads, as behind a corrupt manifest.
 * Only of a key's last write do the final reads show that it is really gone. */
void run_check_loss_reports(struct run *run) {
    struct history *history = run->history;
    if (truth_last_loss(history) == 0 || run_following_claims(run) == NULL || !looks_healthy(run))
        return;
    for (uint32_t key = 0; key < history->key_count; key++) {
        uint32_t id = history->keys[key].last_write;
        bool is_lost = id != 0 && history->writes[id].is_lost && !history->writes[id].deletes;
        uint64_t since = is_lost ? truth_loss_to_report(history, id) : 0;
        if (since == 0 || truth_was_reported(history, since))
            continue;
        history_fail(history,
                     VIOLATION(ORACLE_MARGINS, world_now(run->world), .writes = {id},
                               .rule = "a loss of data is not reported"),
                     "faults have destroyed all copies of write #%u, from %.6f s on, but no node "
                     "reports a loss",
                     id, (double)since / 1e9);
        return;
    }
}
