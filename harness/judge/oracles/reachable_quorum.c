#include "harness/judge/oracles/reachable_quorum.h"

#include "engine/base/min_max.h"
#include "harness/judge/oracles/empty_node.h"
#include "harness/judge/oracles/lone_clocks.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/quorum_rule.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

/* One request, by one placement of its key. */
struct need {
    const struct history *history;
    const struct uptime *uptime;
    const struct client_group *group;
    uint32_t key;
    uint64_t begun;
    uint32_t node;          /* that was asked */
    struct node_set linked; /* with it */
    bool takes_ballot;      /* in any keyspace */
    bool is_sure;           /* else everything counts that runs and is not cut off */
    struct key_replicas place;
    struct keyspace_config keyspace; /* that reads go by */
    struct node_set owners, readers; /* with those that only coordinate */
};

static bool place_key(struct need *need, uint32_t node) {
    const struct uptime *uptime = need->uptime;
    struct key_replicas *place = &need->place;
    if (uptime->find_replicas == NULL ||
        !uptime->find_replicas(uptime->context, node, need->key, place))
        return false;
    /* While a keyspace changes, the stricter of its two forms holds. */
    need->keyspace = place->is_joint ? *place->after : *place->before;
    need->keyspace.strict = place->before->strict || place->after->strict;
    need->keyspace.sloppy = place->before->sloppy && place->after->sloppy;
    need->owners = node_set_union(place->was, place->will);
    need->readers = place->is_joint ? place->will : place->was;
    return true;
}

static bool needs_votes(const struct need *need) {
    return need->keyspace.linearizable || need->takes_ballot;
}

static struct placed_request placed(const struct need *need) {
    return (struct placed_request){need->history, need->key,     need->begun,       &need->place,
                                   need->owners,  need->readers, need->takes_ballot};
}

static bool is_in_sync(const struct need *need, uint32_t node) {
    struct placed_request request = placed(need);
    return !need->is_sure || empty_node_is_in_sync(&request, node);
}

static bool is_informed(const struct need *need, uint32_t node, bool writes) {
    struct placed_request request = placed(need);
    return !need->is_sure || empty_node_is_informed(&request, node, writes);
}

/* A replica that is being refilled has no vote, even if it is leaving. */
static struct node_set linked_in_sync(const struct need *need) {
    struct node_set nodes = node_set_common(need->linked, need->owners);
    struct node_set asked =
        needs_votes(need) ? node_set_union(need->readers, need->place.was) : need->readers;
    for (uint32_t node = 0; node_set_next(nodes, &node); node++)
        node_set_put(&nodes, node, !node_set_has(asked, node) || is_in_sync(need, node));
    return nodes;
}

/* --- quorums ---------------------------------------------------------------------------------- */

/* `place` and `number` must both be met, by the `owners` among `nodes` and by `fallbacks`. */
static bool has(const struct need *need, struct node_set nodes, struct node_set owners,
                uint64_t number, enum quorum_place place, struct node_set fallbacks) {
    if (number == 0 && place == QUORUM_ANYWHERE)
        return true;
    struct quorum_rule rule = {&need->history->scenario->cluster,
                               node_set_minus(owners, need->place.uncounted), (uint32_t)number,
                               QUORUM_ANYWHERE, need->node};
    nodes = node_set_union(node_set_common(nodes, rule.replicas), fallbacks);
    bool has_number = quorum_rule_must_hold(&rule, nodes);
    rule.place = place;
    return has_number && (place == QUORUM_ANYWHERE || quorum_rule_must_hold(&rule, nodes));
}

/* Only where any founder can be a fallback for any replica, and has room for its hints. */
static struct node_set fallbacks_of(const struct need *need) {
    const struct scenario_cluster *cluster = &need->history->scenario->cluster;
    if (!need->keyspace.sloppy || need->keyspace.centres.count > 0 || need->place.map > 1 ||
        cluster->machine_count < cluster->node_count ||
        cluster->node_count > ring_list_size(need->keyspace.n) ||
        !node_set_is_empty(need->place.uncounted) || !obstacles_spare_hints(&cluster->node))
        return (struct node_set){0};
    return node_set_minus(node_set_common(need->linked, node_set_first(cluster->founder_count)),
                          need->owners);
}

/* SET and DEL go by the keyspace, DSET and DDEL by what the client names. */
static bool can_write(const struct need *need, struct node_set nodes, struct node_set fallbacks,
                      bool is_conditional) {
    const struct client_group *group = need->group;
    for (uint32_t side = 0; side < 2; side++) {
        const struct keyspace_config *keyspace = side == 0 ? need->place.before : need->place.after;
        struct node_set owners = side == 0 ? need->place.was : need->place.will;
        uint64_t w =
            larger_of(larger_of(keyspace->w, keyspace->dw), larger_of(group->w, group->dw));
        if (is_conditional && (need->takes_ballot || keyspace->w_place != QUORUM_LOCAL))
            w = larger_of(w, most_of(node_set_count(owners)));
        if (!has(need, nodes, owners, w, keyspace->w_place, fallbacks) ||
            !has(need, nodes, owners, larger_of(keyspace->pw, group->pw), QUORUM_ANYWHERE,
                 (struct node_set){0}))
            return false;
    }
    return true;
}

static bool hears_enough(const struct need *need, struct node_set in_sync, uint64_t r) {
    const struct keyspace_config *keyspace = &need->keyspace;
    return has(need, in_sync, need->readers, larger_of(r, larger_of(keyspace->r, keyspace->pr)),
               keyspace->r_place, (struct node_set){0});
}

/* A strict read may have to write what it has found. */
static bool can_read(const struct need *need) {
    struct node_set in_sync = linked_in_sync(need);
    return hears_enough(need, in_sync, larger_of(need->group->r, need->group->pr)) &&
           (!need->keyspace.strict || can_write(need, in_sync, (struct node_set){0}, false));
}

/* A strict write first asks replicas that are in sync: R of them, or W unless the key moves. */
static bool can_put(const struct need *need) {
    const struct keyspace_config *keyspace = &need->keyspace;
    if (keyspace->strict && !keyspace->sloppy) {
        struct node_set in_sync = linked_in_sync(need);
        if (!hears_enough(need, in_sync, 0) &&
            (need->place.moves || keyspace->centres.count > 0 ||
             !can_write(need, in_sync, (struct node_set){0}, false)))
            return false;
    }
    return can_write(need, need->linked, fallbacks_of(need), false);
}

/* An update reads and writes. */
static bool can_update(const struct need *need, bool is_conditional) {
    struct node_set in_sync = linked_in_sync(need);
    return node_set_includes(in_sync, node_set_common(need->readers, need->linked)) &&
           hears_enough(need, in_sync, 0) &&
           can_write(need, needs_votes(need) ? in_sync : need->linked,
                     is_conditional ? (struct node_set){0} : fallbacks_of(need), is_conditional);
}

/* Some replica must coordinate a write, and it may be any that is within reach. */
static bool has_coordinator(const struct need *need) {
    struct node_set replicas = node_set_common(need->readers, need->linked);
    bool has_one = !node_set_is_empty(replicas);
    node_set_put(&replicas, need->node, node_set_has(need->owners, need->node));
    for (uint32_t node = 0; has_one && node_set_next(replicas, &node); node++)
        has_one = is_informed(need, node, true);
    return has_one;
}

static bool can_check_context(const struct need *need, uint32_t write) {
    struct placed_request request = placed(need);
    enum client_action action = need->history->writes[write].action;
    bool has_context = action == ACTION_PUT || action == ACTION_DELETE || action == ACTION_MERGE;
    return !need->is_sure || !has_context || empty_node_can_check_contexts(&request, need->node);
}

/* A DEL that has too few replicas for a read is stored all the same, and says so. */
static bool can_count(const struct need *need, const struct ended_request *request) {
    return !bytes_start_with(request->why, bytes_of_text("-INDOUBT the key is deleted")) ||
           hears_enough(need, linked_in_sync(need), 0);
}

static bool is_met(const struct need *need, const struct ended_request *request) {
    const struct client_group *group = need->group;
    uint64_t named = larger_of(
        larger_of(larger_of(group->r, group->pr), larger_of(group->w, group->dw)), group->pw);
    if (named > node_set_count(node_set_minus(need->place.was, need->place.uncounted)) ||
        named > node_set_count(node_set_minus(need->place.will, need->place.uncounted)) ||
        !is_informed(need, need->node, false))
        return false;
    if (!request->writes)
        return can_read(need) &&
               (!request->is_update || (has_coordinator(need) && can_update(need, true)));
    return has_coordinator(need) && can_check_context(need, request->write) &&
           can_count(need, request) &&
           (request->is_update ? can_update(need, request->is_conditional) : can_put(need));
}

/* --- calm ------------------------------------------------------------------------------------- */

/* With those that were removed while they were down, until all know of that. */
static struct node_set members_since(const struct history *history, uint64_t since) {
    struct node_set members = {0};
    for (uint32_t node = 0; node < history->truth.uptime->node_count; node++) {
        const struct node_uptime *record = &history->truth.uptime->nodes[node];
        bool has_run = record->spell.since > 0 || record->spell.condition != CONDITION_ABSENT;
        node_set_put(&members, node,
                     has_run && record->removed_at != 0 &&
                         !uptime_has_settled(history, record->removed_at, since));
    }
    return members;
}

/* By the map and the settings of each node in the group. While they differ, or the key moves, the
 * group must have all members: the request may have gone by a map that no node has any more. */
static bool is_met_by_all(struct need *need, const struct ended_request *request,
                          struct node_set members) {
    const struct node_uptime *own = &need->uptime->nodes[need->node];
    bool is_changing = need->place.moves;
    if (!is_met(need, request))
        return false;
    for (uint32_t node = 0; node_set_next(need->linked, &node); node++) {
        const struct node_uptime *record = &need->uptime->nodes[node];
        bool differs =
            record->map != own->map || record->config->keyspaces != own->config->keyspaces;
        is_changing |= record->map != own->map || record->replanned_at >= need->begun;
        if (differs && place_key(need, node) && !is_met(need, request))
            return false;
    }
    return !is_changing || node_set_includes(need->linked, members);
}

/* A new map makes a request with a ballot begin again, once its node has fetched the map.
 * Each of these three parts may take as long as a request, and so use up its whole timeout. */
static bool is_overtaken_by_map(const struct need *need, uint32_t node, uint64_t took) {
    enum { PARTS = 3 };
    const struct node_uptime *record = &need->uptime->nodes[node];
    return needs_votes(need) && record->replanned_at >= need->begun &&
           took >= record->config->request_timeout.nanoseconds &&
           !obstacles_allow_attempts(need->history->scenario, node, record->config, PARTS);
}

/* Where the scenario's own settings or an overloaded disk leave a request too little time, only an
 * early failure is to blame. While a move changes the owner of a key with ballots, the time that
 * counts is the former owner's turn: after it, the two compete. A node that sheds load has as
 * little patience, and a quarter of that once a client has given up. */
static bool may_have_timed_out(const struct need *need, struct node_set parties,
                               const struct ended_request *request, uint64_t took) {
    bool is_shed = bytes_start_with(request->why, bytes_of_text("-BUSY")) &&
                   need->begun < need->uptime->nodes[need->node].sheds_until;
    uint64_t parts = is_shed || (needs_votes(need) && need->place.moves) ? 8 : 2;
    if (is_shed && need->begun < need->uptime->nodes[need->node].hurries_until)
        parts = 32;
    bool is_late = false, is_overtaken = false;
    if (need->keyspace.sloppy && !node_set_includes(need->linked, parties))
        parties = need->linked;
    parties = node_set_common(parties, need->linked);
    for (uint32_t node = 0; node_set_next(parties, &node); node++) {
        is_late |= parts * took > need->uptime->nodes[node].config->request_timeout.nanoseconds;
        is_overtaken |= is_overtaken_by_map(need, node, took);
    }
    return is_overtaken || (is_late && uptime_may_be_slow(need->uptime, parties, need->begun));
}

/* The nodes of which one must apply the request as an update; none, if it needs no owner. */
static struct node_set possible_owners(const struct need *need,
                                       const struct ended_request *request) {
    const struct scenario_node *nodes = need->history->scenario->cluster.nodes;
    struct node_set owners = node_set_common(need->readers, need->linked), local = {0};
    if (!request->is_update && !need->keyspace.linearizable)
        return local;
    for (uint32_t node = 0; node_set_next(owners, &node); node++)
        node_set_put(&local, node,
                     strcmp(nodes[node].datacentre, nodes[need->node].datacentre) == 0);
    return need->keyspace.w_place == QUORUM_LOCAL && !node_set_is_empty(local) ? local : owners;
}

static bool has_any_restarted_since(const struct uptime *uptime, uint64_t since) {
    bool has = false;
    for (uint32_t node = 0; node < uptime->node_count; node++)
        has |= uptime->nodes[node].starts > 1 && uptime->nodes[node].spell.since >= since;
    return has;
}

/* A DEL must end with a ballot if it meets a later one (docs/internals/consensus.md). After a
 * restart, the promise of a failed ballot lies ahead of the clock, and any concurrent write may be
 * that of a forgotten one. An earlier DEL may have begun one before its node knew of a fault. */
static bool may_meet_ballot(const struct history *history, const struct ended_request *request) {
    if (history->writes[request->write].action != ACTION_REMOVE ||
        !bytes_start_with(request->why, bytes_of_text("-INDOUBT")))
        return false;
    const struct uptime *uptime = history->truth.uptime;
    uint64_t since = request->begun - min_u64(request->begun, history_ballot_lead(history));
    uint64_t noticed =
        uptime->fault_at + uptime->nodes[request->node].config->request_timeout.nanoseconds;
    bool is_after_restart = has_any_restarted_since(uptime, since);
    for (uint32_t id = history->keys[request->key].last_write; id != 0;
         id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (id == request->write || write->ended < since)
            continue;
        bool overlaps = write->ended >= request->begun;
        bool has_failed = write->outcome != WRITE_ACKNOWLEDGED;
        if (action_is(write->action, ACTION_CONDITIONAL)
                ? overlaps || has_failed
                : is_after_restart &&
                      (overlaps || (write->deletes && (has_failed || write->begun < noticed))))
            return true;
    }
    return false;
}

enum quorum_reach quorum_reach_of(const struct history *history,
                                  const struct ended_request *request, struct instant now) {
    struct ended_request with_ballot = *request;
    with_ballot.is_update = with_ballot.is_conditional = true;
    if (request->writes && truth_has_ballots(&history->truth) && may_meet_ballot(history, request))
        request = &with_ballot;
    const struct uptime *uptime = history->truth.uptime;
    struct need need = {.history = history,
                        .uptime = uptime,
                        .group = &history->scenario->groups[history->client_group[request->client]],
                        .key = request->key,
                        .begun = request->begun,
                        .node = request->node,
                        .takes_ballot =
                            request->is_conditional && truth_has_ballots(&history->truth),
                        .linked = uptime_within_reach(uptime, request->node, request->begun)};
    if (!node_set_has(uptime_within_reach(uptime, uptime->node_count + request->client, need.begun),
                      need.node) ||
        !place_key(&need, need.node) || !is_met(&need, request))
        return REACH_NONE;
    struct node_set members = members_since(history, need.begun);
    struct node_set parties = node_set_union(need.owners, node_set_of(need.node));
    need.is_sure = true;
    need.linked = uptime_calm_group(history, need.node, parties, members, need.begun);
    return node_set_has(need.linked, need.node) &&
                   !clocks_may_refuse(history, request, possible_owners(&need, request)) &&
                   !may_have_timed_out(&need, parties, request, now.nanoseconds - need.begun) &&
                   is_met_by_all(&need, request, members)
               ? REACH_CERTAIN
               : REACH_UNCERTAIN;
}

bool request_is_near_fault(const struct history *history, const struct ended_request *request,
                           enum oracle oracle) {
    const struct uptime *uptime = history->truth.uptime;
    uint64_t margin = uptime->nodes[request->node].config->request_timeout.nanoseconds;
    return uptime->fault_at != 0 && request->begun < uptime->fault_at + margin &&
           !history->scenario->expect.is_asked_for[oracle];
}

bool replicas_were_undisturbed(const struct history *history, uint32_t key, struct node_set nodes,
                               uint64_t since) {
    const struct uptime *uptime = history->truth.uptime;
    struct need need = {
        .history = history, .uptime = uptime, .key = key, .begun = since, .is_sure = true};
    if (!place_key(&need, node_set_lowest(nodes)) || need.place.moves)
        return false;
    uint64_t map = need.place.map;
    nodes = node_set_union(nodes, need.owners);
    if (!uptime_are_linked(history, nodes, since) || uptime_may_be_slow(uptime, nodes, since))
        return false;
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        if (uptime->nodes[node].replanned_at >= since || !place_key(&need, node) ||
            need.place.map != map || !is_informed(&need, node, true) ||
            (node_set_has(need.owners, node) && !is_in_sync(&need, node)))
            return false;
    }
    return true;
}

bool cluster_was_undisturbed(const struct history *history, uint32_t node, uint64_t since) {
    const struct uptime *uptime = history->truth.uptime;
    struct node_set members = members_since(history, since);
    if (!node_set_has(members, node) || !uptime_are_linked(history, members, since) ||
        uptime_may_be_slow(uptime, members, since))
        return false;
    for (uint32_t member = 0; node_set_next(members, &member); member++) {
        const struct node_uptime *record = &uptime->nodes[member];
        bool has_learnt = record->whole_since < since && record->informed_since < since;
        if (record->replanned_at >= since ||
            (empty_node_may_have_to_learn(history, member) && !has_learnt))
            return false;
    }
    return true;
}
