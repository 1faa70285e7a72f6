/* What is judged when a run is over, whether its owners had to agree in time or not. */
#include "harness/run/run_internal.h"

#include "engine/base/hash.h"
#include "engine/cluster/agreement/agreement.h"
#include "harness/judge/oracles/oracle_counters.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/run/watch/run_claims.h"

enum { EXCHANGES_ENOUGH = 10, EXCHANGES_PER_NODE = 4 };

/* --- did anything happen? --------------------------------------------------------------------- */

/* A run in which no client asked anything breaks no promise, and proves nothing. */
static void judge_activity(struct run *run) {
    struct history *history = run->history;
    const uint64_t *figures = history->figures;
    struct instant now = world_now(run->world);
    if (run->programs != NULL) /* programs_obstacle() says more */
        return;
    /* A case that misses what it is about is out of date, which says more. */
    for (uint32_t i = 0; i < run->scenario->reach_count; i++) {
        enum figure figure;
        if (figure_find(run->scenario->reaches[i].figure, &figure) &&
            figures[figure] < run->scenario->reaches[i].least)
            return;
    }
    if (run->client_count == 0)
        history_fail(history, VIOLATION(ORACLE_ACTIVITY, now),
                     "nothing happened: the scenario has no clients, so nobody asked anything");
    else if (figures[FIGURE_OPERATIONS] == 0)
        history_fail(history, VIOLATION(ORACLE_ACTIVITY, now),
                     "nothing happened: no client came to send anything before %.3f s",
                     (double)run->scenario->duration.nanoseconds / 1e9);
    else if (figures[FIGURE_READS] + figures[FIGURE_WRITES] == 0)
        history_fail(history, VIOLATION(ORACLE_ACTIVITY, now),
                     "nothing happened: clients tried %llu operations, and not one was answered",
                     (unsigned long long)figures[FIGURE_OPERATIONS]);
}

/* --- do the owners agree? --------------------------------------------------------------------- */

/* Every exchange of trees makes two owners agree, so a few of them for each node are enough. */
static bool had_exchanges_enough(const struct run *run, uint32_t key) {
    const struct scenario *scenario = run->scenario;
    uint64_t wanted = EXCHANGES_ENOUGH + EXCHANGES_PER_NODE * scenario->cluster.node_count;
    uint64_t interval = scenario->cluster.node.anti_entropy_interval.nanoseconds;
    struct node_set owners = history_owners_of(run->history, key);
    for (uint32_t node = 0; node_set_next(owners, &node); node++) {
        if (truth_had_loss(run->history, node, WHOLE_RUN))
            return false;
    }
    return interval > 0 && scenario->converge_within.nanoseconds / interval >= wanted;
}

/* Whether an owner may lack a write of the key for good: the write failed, or something was wrong
 * with the key's replicas or the nodes that took its writes. */
static bool may_have_missed(const struct run *run, uint32_t key) {
    const struct history *history = run->history;
    const uint32_t chains[] = {history->keys[key].last_write, history->keys[key].last_update};
    struct node_set asked = {0};
    uint64_t since = UINT64_MAX;
    for (size_t i = 0; i < sizeof chains / sizeof chains[0]; i++) {
        for (uint32_t id = chains[i]; id != 0; id = history->writes[id].previous) {
            const struct write_record *write = &history->writes[id];
            if (write->outcome != WRITE_ACKNOWLEDGED && !write->is_declined)
                return true;
            node_set_add(&asked, write->node);
            since = write->begun < since ? write->begun : since;
        }
    }
    return history->keys[key].hinted_at != 0 ||
           !replicas_were_undisturbed(history, key, asked, since);
}

static void judge_agreement(struct run *run, uint32_t key) {
    if (inspector_agrees_on(run->inspector, key) ||
        (!had_exchanges_enough(run, key) && may_have_missed(run, key)))
        return;
    struct buffer text = {0};
    inspector_describe(run->inspector, key, &text);
    history_fail(
        run->history, VIOLATION(ORACLE_AGREEMENT, world_now(run->world), .key = named(key)),
        "replicas differ at the end, and %s: %.*s",
        had_exchanges_enough(run, key) ? "had time enough to find out" : "nothing had gone wrong",
        (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
}

static void judge_placement(struct run *run, uint32_t key) {
    const uint16_t *owners = &run->owners[(size_t)key * NODE_REPLICAS_MAX];
    uint32_t count = 0;
    while (count < NODE_REPLICAS_MAX && owners[count] < run->scenario->cluster.node_count)
        count++;
    oracle_check_placement(run->history, key, owners, count, run->cluster, world_now(run->world));
}

/* A map that gave a node up may be chosen, and forgotten by all in a power loss. It then takes
 * effect only with the next change. The member's map decides, not its list of peers, in which
 * a removed node stays for a while. */
static bool is_member_at_the_end(const struct run *run, uint32_t node) {
    if (run_has_node(run, node))
        return true;
    const struct node *member = run_any_member(run);
    const struct agreement *agreement = member == NULL ? NULL : node_agreement(member);
    const struct cluster_map *map = agreement == NULL ? NULL : agreement_map(agreement);
    if (map == NULL)
        return member != NULL && node < run->scenario->cluster.founder_count;
    uint64_t id = hash64(bytes_of_text(run->scenario->cluster.nodes[node].name));
    uint16_t place = cluster_map_find(map, id);
    return place != MAP_MEMBER_NONE &&
           !map_member_leaves(&cluster_map_contents(map)->members[place]);
}

void run_judge(struct run *run) {
    struct history *history = run->history;
    struct key_end end;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++)
        node_set_put(&history->strangers, i, !is_member_at_the_end(run, i));
    run_note_unseen_damage(run);
    judge_activity(run);
    oracle_check_linearizability(history, world_now(run->world));
    /* Also after a failure, so that all lost writes are counted. */
    for (uint32_t key = 0; key < history->key_count; key++) {
        if (!history_was_written(history, key) || !inspector_tell_end(run->inspector, key, &end))
            continue;
        run_add_left_hints(run, key, &end);
        if (inspector_agrees_on(run->inspector, key) && end.somewhere.count == 0)
            oracle_counters_note_final_sum(history, key, end.sum, world_now(run->world));
        oracle_check_end(history, key, &end, world_now(run->world));
        if (history->updates != NULL)
            oracle_check_updates(history, claims_ledger(run_claims(run)), key,
                                 world_now(run->world));
        if (inspector_agrees_on(run->inspector, key))
            oracle_check_final_sum(history, key, end.sum, world_now(run->world));
        judge_agreement(run, key);
        /* With `convergence: off` the map may not have come to rest. */
        if (!run->map_is_changing)
            judge_placement(run, key);
    }
    oracle_check_sequences(history, world_now(run->world));
    if (run->counts_wrongly)
        history_fail(history, VIOLATION(ORACLE_CONVERGENCE, world_now(run->world)),
                     "the replicas of every key agree, but %s", run->why_not);
    run_check_objectives(run);
    run_check_limits(run);
    run_check_loss_reports(run);
}
