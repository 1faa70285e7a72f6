/* What the steps of a node add to the record of who was up (uptime.h), and of where fallbacks
 * took part. */
#include "harness/run/watch/watchers.h"

#include "engine/data/entry_key.h"
#include "engine/data/stored_formats.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/watch/run_claims.h"
#include "sim/world_traffic.h"

static struct node_set replicas_of(const struct run *run, const struct node *node,
                                   uint16_t partition) {
    const struct ring *ring = node_ring(node);
    struct node_set replicas = {0};
    for (uint32_t i = 0; i < ring->owners; i++) {
        uint32_t replica = run_node_of_member(run, node, ring_preference(ring, partition)[i]);
        if (replica < run->scenario->cluster.node_count)
            node_set_add(&replicas, replica);
    }
    return replicas;
}

static bool find_replicas(void *context, uint32_t node, uint32_t key, struct key_replicas *found) {
    const struct run *run = context;
    struct roles roles;
    if (!claims_roles(run_claims(run), node, key, &roles))
        return false;
    *found = (struct key_replicas){.map = node_map_version(run->nodes[node].node),
                                   .partition = partition_of_tree(roles.standing.tree),
                                   .was = roles.was,
                                   .will = roles.will,
                                   .uncounted = roles.uncounted,
                                   .moves = roles.standing.phase != MOVING_NOT,
                                   .is_joint = roles.standing.phase == MOVING_JOINT,
                                   .before = &found->keyspaces[0],
                                   .after = &found->keyspaces[1],
                                   .keyspaces = {*roles.standing.before, *roles.standing.after},
                                   .is_in_sync = roles.standing.is_in_sync,
                                   .lacks_promises = !roles.standing.knows_promises};
    found->is_in_sync &= !roles.standing.before->linearizable || roles.standing.knows_promises;
    found->of_partition = replicas_of(run, run->nodes[node].node, (uint16_t)found->partition);
    struct preference any =
        preference_of(run->nodes[node].node, (uint16_t)found->partition, KEYS_ANY);
    for (uint32_t i = 0; i < any.owners; i++) {
        uint32_t owner = run_node_of_member(run, run->nodes[node].node, any.list[i]);
        if (owner < run->scenario->cluster.node_count)
            node_set_add(&found->of_any_key, owner);
    }
    return true;
}

void run_begin_uptime(struct run *run) {
    struct uptime *uptime = run->history->truth.uptime;
    uptime->context = run;
    uptime->find_replicas = run_claims(run) != NULL ? find_replicas : NULL;
    uptime->check_refusal = run_check_refusal;
}

static void note_state(uint64_t *since, bool holds, uint64_t now) {
    *since = !holds ? UINT64_MAX : *since < now ? *since : now;
}

static void note_fallbacks(struct run *run, const struct mark_hit *hit, uint64_t now) {
    bool stores =
        hit->mark == MARK_ENTRY_STORED && hit->value.size > 0 && hit->key.data[0] == ENTRY_HINT;
    bool answers = hit->mark == MARK_REPLICA_ANSWERS && hit->other != 0;
    struct entry_key entry = {.key = hit->key};
    run->history->truth.uptime->may_have_hints |= stores;
    if (!answers && !(stores && entry_key_decode(hit->key, &entry)))
        return;
    struct named key = history_find_key(run->history, entry.key);
    if (key.is_named && stores)
        run->history->keys[key.id].hinted_at = now;
    else if (key.is_named)
        run->history->keys[key.id].fallback_asked_at = now;
}

/* A node may learn of an old disk long after the fault. */
static void note_hit(struct run *run, uint32_t host, const struct mark_hit *hit, uint64_t now) {
    struct node_uptime *record = &run->history->truth.uptime->nodes[host];
    if (hit->mark == MARK_PARTITION_IN_SYNC)
        record->synced_at[hit->partition] = now;
    if (hit->mark == MARK_PARTITION_OUT_OF_SYNC && truth_data_lost_at(run->history, host) != 0)
        record->doubted_at = now;
}

/* A broken log excuses no wait for a replica that is down. */
static bool may_still_compare(const struct run *run, const struct node *node) {
    const struct trust *trust = replica_trust(node);
    for (uint32_t i = 0; i < trust->own.count; i++) {
        uint16_t partition = trust->own.items[i];
        uint32_t awaited = trust_must_sync(trust, partition) ? trust_awaited(trust, partition) : 0;
        for (uint32_t place = 0; awaited >> place != 0; place++) {
            uint32_t other =
                run_node_of_member(run, node, trust_replicas(trust, partition)->members[place]);
            if ((awaited >> place & 1) != 0 && other < run->scenario->cluster.node_count &&
                world_host_is_up(run->world, other))
                return true;
        }
    }
    return false;
}

void run_watch_uptime(struct run *run, const struct watched_step *step) {
    uint32_t host = step->host;
    struct node_uptime *record = &run->history->truth.uptime->nodes[host];
    const struct node *node = run->nodes[host].node;
    uint64_t now = world_now(run->world).nanoseconds;
    bool serves = node->takes_clients && node_phase(node) == NODE_SERVING;
    record->map = node_map_version(node);
    if (record->spell.condition == CONDITION_ABSENT)
        injector_grade_nodes(run->injector);
    uptime_note_disk(run->history->truth.uptime, host, world_disk_time(run->world, host),
                     (struct instant){now});
    for (uint32_t i = 0; i < run->mark_log.count; i++) {
        note_hit(run, host, &run->mark_log.items[i], now);
        note_fallbacks(run, &run->mark_log.items[i], now);
    }
    note_state(&record->ready_since, serves || record->ready_since != UINT64_MAX, now);
    note_state(&record->marked_since, serves && node->identity.is_marked, now);
    note_state(&record->informed_since, serves && node->identity.is_valid, now);
    if (node_phase(node) == NODE_SERVING)
        truth_note_refilling(run->history, host);
    if (!serves)
        return;
    node_set_add(&run->history->nodes_opened, host);
    truth_note_serving(run->history, host, record->map);
    note_state(&record->whole_since,
               trust_count_to_sync(replica_trust(node)) + replica_incomplete(node)->count == 0,
               now);
    bool is_incomplete =
        replica_incomplete(node)->count > 0 && truth_data_lost_at(run->history, host) != 0;
    bool doubts_log =
        replica_loss(node)->doubts_log && may_still_compare(run, node) &&
        (run->history->power_lost_at[host] != 0 || truth_data_lost_at(run->history, host) != 0);
    note_state(&record->complete_since, !is_incomplete && !doubts_log, now);
    if (doubts_log && replica_loss(node)->lacks_unsynced)
        record->lacked_unsynced_at = now;
    if (is_incomplete && injector_awaits_volume(run->injector))
        record->doubted_at = now;
    uint64_t changes = 2 * replica_incomplete(node)->changes + doubts_log;
    if (changes != record->incomplete_changes) {
        record->incomplete_changes = changes;
        record->incomplete_changed_at = now;
        run_check_loss_causes(run, host);
    }
    bool reports = truth_last_loss(run->history) != 0 &&
                   (losses_are_reported(node) || healing_count_beyond(node) > 0);
    truth_note_report(run->history, host, node_cluster_version(node) != 0, reports, now);
}

void run_uptime_note_map(struct run *run, uint32_t host, uint64_t former) {
    struct node_uptime *record = &run->history->truth.uptime->nodes[host];
    record->replanned_at = world_now(run->world).nanoseconds;
    /* A replica that finds that a move has passed without it treats the partition as lost. */
    record->has_settled &= node_map_version(run->nodes[host].node) <= former + 1;
    injector_grade_nodes(run->injector);
}
