/* A report of lost data and its cause come together (the oracle `margins`):
 *
 *     a node reports a loss                 W replicas of that keyspace lacked data at one time,
 *                                           or the node has served by a map that its old disk had
 *     W replicas lose their disks at once   a node reports it, even if no write was lost
 *     all disks that left at once return    linearizable keyspaces report nothing any more
 *
 * A node lacks data from a fault until it has compared with all members. If it says so too early,
 * fewer reports have a cause. If it never says so, the oracle `repair` fails. */
#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/cluster/run_health.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/watchers.h"

struct loss_watch {
    /* Each set of nodes has lacked data at one time, since the cluster was last whole. */
    LIST_OF(struct node_set) together;
    /* The sets from before, and the nodes that have got an old disk since. Such a disk may be the
     * only one to know what the others of its set had lost. */
    LIST_OF(struct node_set) former;
    struct node_set returned;
    /* These nodes were without their disks at one time, under this map. */
    struct node_set blank;
    uint64_t blank_at, map;
    /* These disks left a whole cluster at one time, under this map. */
    struct absence {
        struct node_set nodes;
        uint64_t at, map, replacements;
    } absence;
};

WATCHER_STATE(run_begin_losses, losses, 1)

void run_forget_losses(struct run *run) {
    LIST_DEINIT(&run->losses->together);
    LIST_DEINIT(&run->losses->former);
}

/* Whether most of the replicas in some data centre are among these. */
static bool fills_centre(const struct history *history, struct node_set replicas,
                         struct node_set nodes) {
    const struct scenario_node *all = history->scenario->cluster.nodes;
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        struct node_set there = {0};
        for (uint32_t other = 0; node_set_next(replicas, &other); other++)
            node_set_put(&there, other, strcmp(all[node].datacentre, all[other].datacentre) == 0);
        if (node_set_count(node_set_common(there, nodes)) >= most_of(node_set_count(there)))
            return true;
    }
    return false;
}

/* By docs/disks.md. A member that is given up counts as a lost disk. */
static bool is_cause(const struct history *history, struct node_set replicas,
                     const struct keyspace_config *keyspace, struct node_set lacking) {
    uint32_t most = most_of(node_set_count(replicas));
    uint32_t w = keyspace->linearizable ? most : keyspace->w;
    /* A conditional write takes a majority, and leaves out the data centres' own quorums. */
    if (keyspace->w_place != QUORUM_ANYWHERE && truth_has_ballots(&history->truth))
        w = min_u32(w, most);
    lacking = node_set_union(lacking, truth_given_up(history));
    lacking = node_set_common(replicas, lacking);
    return node_set_count(lacking) >= min_u32(max_u32(w, 2), node_set_count(replicas)) &&
           (keyspace->w_place != QUORUM_LOCAL || fills_centre(history, replicas, lacking));
}

/* --- who lacks data --------------------------------------------------------------------------- */

/* Damage may be found at any later time, so it counts for as long as the disk stays. */
static bool may_be_damaged(struct run *run, uint32_t node) {
    return truth_disk_is_harmed(run->history, node) ||
           world_disk(run->world, node)->read_error_per_million > 0 ||
           injector_wrong_trees(run->injector, node)->key_count > 0;
}

static void note_absence(struct run *run, struct node_set lacking) {
    struct absence *absence = &run->losses->absence;
    *absence = (struct absence){lacking, truth_last_loss(run->history), run->history->newest_map,
                                truth_replacements(run->history)};
    for (uint32_t node = 0; node_set_next(lacking, &node); node++) {
        if (!injector_node_awaits_volume(run->injector, node) ||
            truth_data_lost_at(run->history, node) != absence->at)
            absence->nodes = (struct node_set){0};
    }
}

static void note_lacking(struct run *run) {
    struct loss_watch *watch = run->losses;
    struct node_set lacking = truth_unrepaired(run->history);
    for (uint32_t node = 0; node < run->scenario->cluster.node_count; node++) {
        if (node_set_has(lacking, node) && truth_was_rolled_back(run->history, node))
            node_set_add(&watch->returned, node);
        if (may_be_damaged(run, node))
            node_set_add(&lacking, node);
    }
    for (uint32_t i = 0; i < watch->together.count; i++) {
        if (node_set_includes(watch->together.items[i], lacking))
            return;
    }
    if (watch->together.count == 0 && !node_set_is_empty(lacking))
        note_absence(run, lacking);
    if (!node_set_is_empty(lacking))
        *LIST_ADD(&watch->together) = lacking;
}

/* Incomplete ranges that the node reports as lost do not count, but they clear `is_whole`. */
static bool has_compared(const struct node *node, bool *is_whole) {
    if (trust_count_to_sync(replica_trust(node)) > 0 || !node->identity.is_valid)
        return false;
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        struct keyspace_losses found = loss_of_member(node, node->self, (uint16_t)i);
        *is_whole &= found.lost == 0;
        if ((found.incomplete & ~found.lost) != 0)
            return false;
    }
    return true;
}

/* A loss of power takes a refill or an acceptance that is not synced. */
static bool may_lose_refill(const struct node *node) {
    return !loss_is_durable(node);
}

/* --- a cause needs a report ------------------------------------------------------------------- */

static bool reports_key(const struct run *run, struct node_set nodes, struct bytes key) {
    for (uint32_t index = 0; node_set_next(nodes, &index); index++) {
        const struct node *node = run->nodes[index].node;
        uint32_t lost = loss_of_member(node, node->self, partition_of_key(node, key)).lost;
        if ((lost >> (keyspace_of(node, key) - node->keyspaces) & 1) != 0)
            return true;
    }
    return false;
}

static void check_reported(struct run *run, const struct look *look) {
    const struct loss_watch *watch = run->losses;
    struct history *history = run->history;
    for (uint32_t key = 0; key < history->key_count; key++) {
        struct roles roles;
        if (!claims_roles(run_claims(run), look->seed, key, &roles) ||
            roles.standing.phase != MOVING_NOT ||
            !is_cause(history, roles.was, roles.standing.before, watch->blank) ||
            !truth_must_report(history, roles.was, watch->blank_at) ||
            reports_key(run, roles.was,
                        ledger_named_key(claims_ledger(run_claims(run)), key)->name))
            continue;
        history_fail(history,
                     VIOLATION(ORACLE_MARGINS, world_now(run->world), .key = named(key),
                               .rule = "a loss of data is not reported"),
                     "a write quorum of the key's replicas was without its disks at %.6f s, but no "
                     "node reports a loss",
                     (double)watch->blank_at / 1e9);
        return;
    }
}

static void note_blank(struct run *run) {
    struct loss_watch *watch = run->losses;
    struct node_set blank = truth_blank(run->history);
    if (!node_set_includes(watch->blank, blank)) {
        watch->blank = blank;
        watch->blank_at = world_now(run->world).nanoseconds;
        watch->map = run->history->newest_map;
    }
    for (uint32_t node = 0; node_set_next(watch->blank, &node); node++)
        node_set_put(&watch->blank, node, !truth_has_former_volume(run->history, node));
}

/* --- a report ends with its cause ------------------------------------------------------------- */

/* Whether those disks have been back for long enough, and no disk has suffered anything else. */
static bool has_absence_ended(struct run *run, const struct look *look) {
    enum { SETTLING_SECONDS = 2 }; /* The simulated operator accepts a loss after three. */
    const struct absence *absence = &run->losses->absence;
    const struct history *history = run->history;
    uint64_t now = world_now(run->world).nanoseconds;
    uint64_t settling = duration_of_seconds(SETTLING_SECONDS).nanoseconds + history->slack;
    bool has =
        !node_set_is_empty(absence->nodes) && absence->map == history->newest_map &&
        truth_replacements(history) == absence->replacements + node_set_count(absence->nodes);
    for (uint32_t node = 0; has && node_set_next(look->members, &node); node++) {
        struct spell spell = history->truth.uptime->nodes[node].spell;
        has = !injector_node_awaits_volume(run->injector, node) && !may_be_damaged(run, node) &&
              truth_has_former_volume(history, node) >= node_set_has(absence->nodes, node) &&
              spell.condition == CONDITION_WELL && spell.since + settling <= now;
    }
    return has && !uptime_may_be_slow(history->truth.uptime, look->members, now - settling);
}

/* No temporary disk can have voted while most replicas were away. */
static void check_ended(struct run *run, const struct look *look) {
    for (uint32_t index = 0; node_set_next(look->members, &index); index++) {
        const struct node *node = run->nodes[index].node;
        uint32_t lost = 0;
        for (uint32_t i = 0; i < node->config.partition_count; i++)
            lost |= loss_of_member(node, node->self, (uint16_t)i).lost;
        for (uint32_t i = 0; i < node->keyspace_count; i++) {
            if ((lost >> i & 1) == 0 || !node->keyspaces[i].before.linearizable ||
                !node->keyspaces[i].after.linearizable)
                continue;
            history_fail(run->history,
                         VIOLATION(ORACLE_MARGINS, world_now(run->world), .node = named(index),
                                   .rule = "a report of lost data outlasts its cause"),
                         "%s still reports a loss of linearizable keys, although all volumes that "
                         "left at %.6f s are back",
                         run->scenario->cluster.nodes[index].name,
                         (double)run->losses->absence.at / 1e9);
        }
    }
}

void run_watch_losses(struct run *run) {
    struct loss_watch *watch = run->losses;
    struct look look;
    bool is_whole = true, have_all_compared = true;
    if (run->setup.real != NULL)
        return;
    note_lacking(run);
    note_blank(run);
    if (watch->together.count == 0 || !look_take(&look, run) ||
        !node_set_equal(look.members, look.serving) || !look_is_linked(&look))
        return;
    for (uint32_t node = 0; node_set_next(look.members, &node); node++) {
        if (!has_compared(run->nodes[node].node, &is_whole))
            have_all_compared = false;
        else if (may_lose_refill(run->nodes[node].node))
            is_whole = false;
        else
            truth_note_compared(run->history, node, world_now(run->world).nanoseconds);
    }
    if (!have_all_compared)
        return;
    if (!is_whole && has_absence_ended(run, &look))
        check_ended(run, &look);
    if (!node_set_is_empty(watch->blank) && watch->map == run->history->newest_map &&
        run->history->given.count <= 1 && run_following_claims(run) != NULL)
        check_reported(run, &look);
    watch->blank = (struct node_set){0};
    if (!is_whole)
        return;
    for (uint32_t i = 0; i < watch->together.count; i++)
        *LIST_ADD(&watch->former) = watch->together.items[i];
    watch->together.count = 0;
    watch->returned = (struct node_set){0};
}

/* --- a report needs a cause ------------------------------------------------------------------- */

static bool has_cause(const struct run *run, const struct node *node, struct placement place) {
    struct node_set replicas = {0};
    for (uint32_t i = 0; i < place.n; i++) {
        if ((place.was >> i & 1) != 0)
            node_set_add(&replicas, run_node_of_member(run, node, place.list[i]));
    }
    for (uint32_t i = 0; i < run->losses->together.count; i++) {
        if (is_cause(run->history, replicas, &place.keyspace->before,
                     run->losses->together.items[i]))
            return true;
    }
    for (uint32_t i = 0; i < run->losses->former.count; i++) {
        struct node_set lacked = run->losses->former.items[i];
        if (node_set_meets(lacked, run->losses->returned) &&
            is_cause(run->history, replicas, &place.keyspace->before, lacked))
            return true;
    }
    return false;
}

void run_check_loss_causes(struct run *run, uint32_t host) {
    const struct node *node = run->nodes[host].node;
    if (run->history->truth.has_met_liar)
        return;
    note_lacking(run);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        uint32_t lost = loss_of_member(node, node->self, (uint16_t)partition).lost;
        if (lost != 0 && truth_has_served_astray(run->history, host))
            lost &= ~replica_incomplete(node)->of[partition].open[INCOMPLETE_DIVERGED];
        for (uint32_t i = 0; lost != 0 && i < node->keyspace_count; i++) {
            const struct keyspace *keyspace = &node->keyspaces[i];
            if ((lost >> i & 1) == 0)
                continue;
            if (has_cause(run, node, placement_in(node, keyspace, (uint16_t)partition)))
                continue;
            history_fail(run->history,
                         VIOLATION(ORACLE_MARGINS, world_now(run->world), .node = named(host),
                                   .rule = "a loss of data is reported without a cause"),
                         "%s reports a loss in partition %u of keyspace %.*s, but no write quorum "
                         "of its replicas has lacked data at one time",
                         run->scenario->cluster.nodes[host].name, partition,
                         (int)keyspace->config.name.size, (const char *)keyspace->config.name.data);
            return;
        }
    }
}
