/* The oracle `margins`: what `dunlin cluster health` would say must be true.
 *
 *     "one more node may fail"     then each key has its quorums without any one node, by the
 *                                  manual's rules (quorum_rule.h) and the true replicas. If one
 *                                  then fails after an `await_health`, no request is refused
 *     "nothing is stopped"         then no node of a calm cluster refuses a request as unavailable
 *
 * The margins are those of tolerance.h, from what the nodes would tell the command. It only looks,
 * so the run and its hash stay the same. */
#include "engine/base/hash.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "engine/node/replica/trees.h"
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/oracles/lone_clocks.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/quorum_rule.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/cluster/run_health.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/watchers.h"

enum { KEYS_LOOKED_AT = 64 };

/* Digests of the cluster's state, so that no state is judged twice. */
struct margin_watch {
    uint64_t looked_at;
    uint64_t admitted[2]; /* that reads are stopped; writes */
};

WATCHER_STATE(run_begin_margins, margins, 1)

static bool take_look(struct look *look, struct run *run) {
    return run->scenario->expect.modes[ORACLE_MARGINS] == ORACLE_CHECKED &&
           !expectations_skip(&run->scenario->expect, ORACLE_MARGINS) && run_claims(run) != NULL &&
           !run->history->truth.has_met_liar && look_take(look, run);
}

/* The fewest failures of nodes that stop some key of this key's keyspace; 0 if it cannot say. */
static uint32_t find_margin(const struct look *look, uint32_t key, enum loss loss) {
    const struct node *seed = look->run->nodes[look->seed].node;
    struct copies copies;
    if (!look_at_copies(look, &copies))
        return 0;
    struct bytes name = ledger_named_key(claims_ledger(run_claims(look->run)), key)->name;
    uint32_t failures =
        tolerance_of(&copies, node_keyspace_of(seed, name), FAILS_NODE, loss).failures;
    copies_deinit(&copies);
    return failures;
}

/* --- any one node may fail -------------------------------------------------------------------- */

/* One key, by the map or the scenario, and who could help it at best. */
struct key_truth {
    struct roles roles;
    const struct keyspace_config *read_by;
    struct node_set readers, in_sync, fallbacks;
};

static struct node_set find_leavers(const struct look *look) {
    const struct node *seed = look->run->nodes[look->seed].node;
    struct node_set leavers = {0};
    if (node_map_version(seed) == 1)
        return leavers;
    const struct map_contents *map = cluster_map_contents(agreement_map(node_agreement(seed)));
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint32_t index = truth_node_of(look->run->history, map->members[i].id);
        if (map_member_leaves(&map->members[i]) && index < SCENARIO_NODES_MAX)
            node_set_add(&leavers, index);
    }
    return leavers;
}

static bool find_truth(const struct look *look, struct node_set leavers, uint32_t key,
                       struct key_truth *truth) {
    struct roles *roles = &truth->roles;
    if (!claims_roles(run_claims(look->run), look->seed, key, roles))
        return false;
    bool is_joint = roles->standing.phase == MOVING_JOINT;
    truth->read_by = is_joint ? roles->standing.after : roles->standing.before;
    truth->readers = node_set_minus(is_joint ? roles->will : roles->was, roles->uncounted);
    truth->in_sync = node_set_common(truth->readers, look->serving);
    uint16_t partition = partition_of_tree(roles->standing.tree);
    for (uint32_t node = 0; node_set_next(truth->in_sync, &node); node++)
        node_set_put(&truth->in_sync, node,
                     node_holds_partition(look->run->nodes[node].node, partition));
    truth->fallbacks = node_set_minus(node_set_minus(look->serving, roles->owners), leavers);
    if (!roles->standing.before->sloppy || !roles->standing.after->sloppy)
        truth->fallbacks = (struct node_set){0};
    return true;
}

/* A quorum by data centres is met if it is through some node that is left. */
static bool holds(const struct look *look, struct node_set left, struct node_set replicas,
                  uint32_t number, enum quorum_place place, struct node_set helpers) {
    struct quorum_rule rule = {&look->run->scenario->cluster, replicas, number, place,
                               node_set_lowest(left)};
    return quorum_rule_may_hold(&rule, node_set_common(helpers, left));
}

static bool can_write_side(const struct look *look, const struct key_truth *truth,
                           struct node_set left, struct node_set side,
                           const struct keyspace_config *keyspace) {
    side = node_set_minus(side, truth->roles.uncounted);
    struct node_set all = node_set_union(side, truth->fallbacks);
    return holds(look, left, side, keyspace->w, keyspace->w_place, all) &&
           holds(look, left, side, keyspace->dw, QUORUM_ANYWHERE, all) &&
           holds(look, left, side, keyspace->pw, QUORUM_ANYWHERE, side);
}

static bool is_served(const struct look *look, const struct key_truth *truth, enum loss loss,
                      struct node_set left) {
    const struct roles *roles = &truth->roles;
    const struct keyspace_config *keyspace = truth->read_by;
    if (!node_set_meets(left, roles->owners))
        return false;
    if (loss == LOSES_READS)
        return holds(look, left, truth->readers, keyspace->r, keyspace->r_place, truth->in_sync) &&
               holds(look, left, truth->readers, keyspace->pr, QUORUM_ANYWHERE, truth->in_sync);
    return can_write_side(look, truth, left, roles->was, roles->standing.before) &&
           can_write_side(look, truth, left, roles->will, roles->standing.after);
}

/* How few failures stop the key, counted up to 2; with 1, `victim` is such a node. */
static uint32_t true_failures(const struct look *look, const struct key_truth *truth,
                              enum loss loss, uint32_t *victim) {
    if (!is_served(look, truth, loss, look->serving))
        return 0;
    /* Any fallback is as good as another. */
    struct node_set needed = node_set_common(truth->roles.owners, look->serving);
    if (!node_set_is_empty(truth->fallbacks))
        node_set_add(&needed, node_set_lowest(truth->fallbacks));
    for (*victim = 0; node_set_next(needed, victim); ++*victim) {
        if (!is_served(look, truth, loss, node_set_minus(look->serving, node_set_of(*victim))))
            return 1;
    }
    return 2;
}

static void report_margin(const struct look *look, uint32_t key, enum loss loss, uint32_t failures,
                          uint32_t victim) {
    struct run *run = look->run;
    struct bytes name = ledger_named_key(claims_ledger(run_claims(run)), key)->text;
    const char *what = loss == LOSES_READS ? "reads" : "writes";
    struct instant now = world_now(run->world);
    if (failures == 0)
        history_fail(run->history, VIOLATION(ORACLE_MARGINS, now, .key = named(key)),
                     "`status` says that no %s are stopped, but those of %.*s have no quorum", what,
                     (int)name.size, (const char *)name.data);
    else
        history_fail(run->history,
                     VIOLATION(ORACLE_MARGINS, now, .key = named(key), .node = named(victim)),
                     "`health` says that one more node may fail, but without %s %s of %.*s have no "
                     "quorum",
                     run->scenario->cluster.nodes[victim].name, what, (int)name.size,
                     (const char *)name.data);
}

/* Margins cost more than the truth, so they are found only for a key that is worse off than all
 * earlier ones of its keyspace. */
static void check_keys(const struct look *look, enum loss loss) {
    const struct node *seed = look->run->nodes[look->seed].node;
    const struct ledger *ledger = claims_ledger(run_claims(look->run));
    struct node_set leavers = find_leavers(look);
    uint32_t count = look->run->history->key_count, spent[NODE_KEYSPACES_MAX] = {0};
    for (uint32_t key = 0; key < count; key += 1 + count / KEYS_LOOKED_AT) {
        struct key_truth truth;
        uint32_t victim = 0;
        if (!find_truth(look, leavers, key, &truth))
            return;
        look->run->history->judged[ORACLE_MARGINS]++;
        uint32_t *worst =
            &spent[keyspace_of(seed, ledger_named_key(ledger, key)->name) - seed->keyspaces];
        uint32_t failures = true_failures(look, &truth, loss, &victim);
        if (2 - failures <= *worst)
            continue;
        *worst = 2 - failures;
        if (find_margin(look, key, loss) > failures)
            report_margin(look, key, loss, failures, victim);
    }
}

void run_watch_margins(struct run *run) {
    struct look look;
    if (!take_look(&look, run) || look.digest == run->margins->looked_at)
        return;
    run->margins->looked_at = look.digest;
    check_keys(&look, LOSES_READS);
    check_keys(&look, LOSES_WRITES);
}

/* --- nothing is stopped ----------------------------------------------------------------------- */

/* Since then, each member has been either well and linked with all such, or known to be away. */
static bool is_calm(const struct look *look, uint64_t since) {
    const struct history *history = look->run->history;
    const struct uptime *uptime = history->truth.uptime;
    struct node_set away = node_set_minus(look->members, look->serving);
    for (uint32_t node = 0; node_set_next(look->serving, &node); node++) {
        const struct node_uptime *record = &uptime->nodes[node];
        if (record->map != uptime->nodes[look->seed].map || record->replanned_at >= since ||
            record->doubted_at >= since || record->informed_since >= since ||
            record->incomplete_changed_at >= since || !obstacles_spare_hints(record->config) ||
            (record->whole_since >= since && record->whole_since != UINT64_MAX))
            return false;
        for (uint32_t other = 0; node_set_next(away, &other); other++) {
            if (uptime_contact(history, node, other, since) != CONTACT_APART)
                return false;
        }
    }
    return uptime_are_linked(history, look->serving, since) &&
           !uptime_may_be_slow(uptime, look->serving, since);
}

/* The margins are for the keyspace's quorums. A file that asks for this oracle wants to know
 * whether they hold for its clients all the same. */
static bool is_covered(const struct run *run, const struct ended_request *request) {
    const struct client_group *group =
        &run->scenario->groups[run->history->client_group[request->client]];
    return history_demands(run->history, ORACLE_MARGINS) ||
           (!request->is_update && group->r + group->w + group->dw + group->pr + group->pw == 0);
}

/* A partition that came in sync meanwhile may have been the cause. */
static bool has_synced_since(const struct look *look, uint32_t key, uint64_t since) {
    const struct run *run = look->run;
    uint16_t partition = partition_of_key(
        run->nodes[look->seed].node, ledger_named_key(claims_ledger(run_claims(run)), key)->name);
    for (uint32_t node = 0; node_set_next(look->serving, &node); node++) {
        if (run->history->truth.uptime->nodes[node].synced_at[partition] >= since)
            return true;
    }
    return false;
}

/* Then `status` names that node, whose lost keys answer with an error whatever the quorums. That
 * holds until the node has carried out the operator's decision. */
static bool tells_of_lost_keys(const struct look *look) {
    for (uint32_t node = 0; node_set_next(look->serving, &node); node++) {
        struct node_figures figures;
        node_figures(look->run->nodes[node].node, &figures);
        if (figures.damages_beyond_healing > 0 || figures.blocks_unreadable > 0 ||
            injector_node_gives_up(look->run->injector, node))
            return true;
    }
    return false;
}

/* The margins of an ordinary keyspace are those of its plain writes, which any replica takes. A
 * conditional write needs votes, and a replica casts none while it lacks data or promises. */
static bool lacks_vote(const struct look *look, const struct ended_request *request,
                       struct bytes key) {
    for (uint32_t index = 0; request->is_conditional && node_set_next(look->serving, &index);
         index++) {
        const struct node *node = look->run->nodes[index].node;
        const struct keyspace *keyspace = keyspace_of(node, key);
        uint32_t incomplete =
            loss_of_member(node, node->self, partition_of_key(node, key)).incomplete;
        struct roles roles;
        if (!keyspace->config.linearizable &&
            claims_roles(run_claims(look->run), index, request->key, &roles) &&
            node_set_has(roles.owners, index) &&
            ((incomplete >> (keyspace - node->keyspaces) & 1) != 0 ||
             !roles.standing.knows_promises))
            return true;
    }
    return false;
}

/* The wait itself counts as a fault, so exactly one other has come since. */
static bool breaks_promise(const struct look *look, struct bytes key) {
    const struct health_promise *promise = &look->run->promise;
    const struct node *seed = look->run->nodes[look->seed].node;
    return look->run->history->figures[FIGURE_FAULTS] == promise->faults + 2 &&
           look->run->history->faults_active == 1 && seed->map == promise->map &&
           node_set_count(node_set_minus(promise->serving, look->serving)) == 1 &&
           (promise->keyspaces >> (keyspace_of(seed, key) - seed->keyspaces) & 1) != 0;
}

/* Then `status` names that node, whose clock stops its clients and its part as an owner. */
static bool may_tell_of_clock(const struct look *look, uint64_t begun) {
    for (uint32_t node = 0; node_set_next(look->serving, &node); node++) {
        if (clock_may_stand_alone(look->run->history, node, begun))
            return true;
    }
    return false;
}

/* A write may have to read first, and a linearizable read may have to write. */
void run_check_refusal(void *context, const struct ended_request *request) {
    struct run *run = context;
    struct look look;
    if (!is_covered(run, request) || !take_look(&look, run) ||
        !node_set_has(look.serving, request->node))
        return;
    const struct node *seed = run->nodes[look.seed].node;
    struct bytes name = ledger_named_key(claims_ledger(run_claims(run)), request->key)->name;
    struct bytes text = ledger_named_key(claims_ledger(run_claims(run)), request->key)->text;
    uint64_t digest = hash64_seeded(keyspace_of(seed, name)->config.prefix,
                                    look.digest + keyspace_of(seed, name)->config.database);
    if (digest == run->margins->admitted[request->writes] || !is_calm(&look, request->begun) ||
        has_synced_since(&look, request->key, request->begun) || tells_of_lost_keys(&look) ||
        lacks_vote(&look, request, name) || may_tell_of_clock(&look, request->begun) ||
        request_is_near_fault(run->history, request, ORACLE_MARGINS))
        return;
    run->margins->admitted[request->writes] = digest;
    if (breaks_promise(&look, name)) {
        struct node_set failed = node_set_minus(run->promise.serving, look.serving);
        report_margin(&look, request->key, request->writes ? LOSES_WRITES : LOSES_READS, 1,
                      node_set_lowest(failed));
        return;
    }
    bool needs_votes = keyspace_of(seed, name)->config.linearizable;
    if (find_margin(&look, request->key, LOSES_READS) == 0 ||
        ((request->writes || needs_votes) && find_margin(&look, request->key, LOSES_WRITES) == 0))
        return;
    history_fail(run->history,
                 VIOLATION(ORACLE_MARGINS, world_now(run->world), .key = named(request->key),
                           .node = named(request->node)),
                 "`status` says that nothing is stopped, but %s refuses a %s of %.*s: %.*s",
                 run->scenario->cluster.nodes[request->node].name,
                 request->writes ? "write" : "read", (int)text.size, (const char *)text.data,
                 (int)request->why.size, (const char *)request->why.data);
}
