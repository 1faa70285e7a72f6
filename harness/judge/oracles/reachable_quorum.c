#include "harness/judge/oracles/reachable_quorum.h"

#include "harness/judge/oracles/empty_node.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/quorum_rule.h"
#include "harness/judge/truth/uptime.h"

/* One request, by one placement of its key. */
struct need {
    const struct history *history;
    const struct uptime *uptime;
    const struct client_group *group;
    uint32_t key;
    uint64_t begun;
    bool is_sure; /* else everything counts that runs and is not cut off */
    struct key_replicas place;
    struct keyspace_config keyspace; /* that reads go by */
    struct node_set owners, readers; /* with those that only coordinate */
};

/* What one node can count on. */
struct sight {
    uint32_t node;
    struct node_set linked, unsure;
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

static struct sight sight_of(const struct need *need, uint32_t node) {
    struct sight sight = {.node = node};
    if (!need->is_sure)
        sight.linked = uptime_within_reach(need->uptime, node, need->begun);
    for (uint32_t other = 0; need->is_sure && other < need->uptime->node_count; other++) {
        enum contact contact = uptime_contact(need->history, node, other, need->begun);
        node_set_put(&sight.linked, other, contact == CONTACT_LINKED);
        node_set_put(&sight.unsure, other, contact == CONTACT_UNSURE);
    }
    return sight;
}

static struct placed_request placed(const struct need *need) {
    return (struct placed_request){need->history, need->key,    need->begun,
                                   &need->place,  need->owners, need->readers};
}

static bool is_in_sync(const struct need *need, uint32_t node) {
    struct placed_request request = placed(need);
    return !need->is_sure || empty_node_is_in_sync(&request, node);
}

static bool is_informed(const struct need *need, uint32_t node, bool writes) {
    struct placed_request request = placed(need);
    return !need->is_sure || empty_node_is_informed(&request, node, writes);
}

static struct node_set those_in_sync(const struct need *need, struct node_set nodes) {
    for (uint32_t node = 0; node_set_next(nodes, &node); node++)
        node_set_put(&nodes, node, !node_set_has(need->readers, node) || is_in_sync(need, node));
    return nodes;
}

/* --- quorums ---------------------------------------------------------------------------------- */

/* `place` and `number` must both be met, by `nodes` and `fallbacks` together. */
static bool has(const struct need *need, const struct sight *sight, struct node_set owners,
                uint64_t number, enum quorum_place place, struct node_set fallbacks) {
    if (number == 0 && place == QUORUM_ANYWHERE)
        return true;
    struct quorum_rule rule = {&need->history->scenario->cluster,
                               node_set_minus(owners, need->place.uncounted), (uint32_t)number,
                               QUORUM_ANYWHERE, sight->node};
    struct node_set nodes =
        node_set_union(node_set_common(sight->linked, rule.replicas), fallbacks);
    bool has_number = quorum_rule_must_hold(&rule, nodes);
    rule.place = place;
    return has_number && (place == QUORUM_ANYWHERE || quorum_rule_must_hold(&rule, nodes));
}

/* Only where any founder can be a fallback for any replica, and has room for its hints. */
static struct node_set fallbacks_of(const struct need *need, const struct sight *sight) {
    const struct scenario_cluster *cluster = &need->history->scenario->cluster;
    if (!need->keyspace.sloppy || need->keyspace.centres.count > 0 || need->place.map > 1 ||
        cluster->machine_count < cluster->node_count ||
        cluster->node_count > ring_list_size(need->keyspace.n) ||
        !node_set_is_empty(need->place.uncounted) || !node_set_is_empty(sight->unsure) ||
        !obstacles_spare_hints(&cluster->node))
        return (struct node_set){0};
    return node_set_minus(node_set_common(sight->linked, node_set_first(cluster->founder_count)),
                          need->owners);
}

/* Across data centres a write passes through a replica. While a key moves, dw, pw and the quorums
 * of data centres are one number over the replicas of both sides. */
static bool needs_all_of(const struct need *need, const struct sight *sight,
                         const struct keyspace_config *keyspace) {
    bool has_centres = keyspace->centres.count > 0;
    bool is_one_number =
        has_centres || keyspace->dw + keyspace->pw > 0 || need->group->dw + need->group->pw > 0;
    return (has_centres && node_set_meets(sight->unsure, need->owners)) ||
           (need->is_sure && need->place.moves && is_one_number &&
            !node_set_includes(sight->linked, need->owners));
}

/* SET and DEL go by the keyspace, DSET and DDEL by what the client names. */
static bool can_write(const struct need *need, const struct sight *sight, struct node_set fallbacks,
                      bool is_conditional) {
    const struct client_group *group = need->group;
    for (uint32_t side = 0; side < 2; side++) {
        const struct keyspace_config *keyspace = side == 0 ? need->place.before : need->place.after;
        struct node_set owners = side == 0 ? need->place.was : need->place.will;
        uint64_t w =
            larger_of(larger_of(keyspace->w, keyspace->dw), larger_of(group->w, group->dw));
        if (is_conditional && keyspace->w_place != QUORUM_LOCAL)
            w = larger_of(w, most_of(node_set_count(owners)));
        if (needs_all_of(need, sight, keyspace) ||
            !has(need, sight, owners, w, keyspace->w_place, fallbacks) ||
            !has(need, sight, owners, larger_of(keyspace->pw, group->pw), QUORUM_ANYWHERE,
                 (struct node_set){0}))
            return false;
    }
    return true;
}

/* A read that asks no more replicas than it needs gets past one that is silent, by its hedge. */
static bool may_wait_in_vain(const struct need *need, const struct sight *sight) {
    const struct node_config *config = need->uptime->nodes[sight->node].config;
    uint64_t hedge = config->hedge_after.nanoseconds;
    bool hedges = hedge != 0 && 4 * hedge <= config->request_timeout.nanoseconds;
    return !config->read_repair && !config->ask_all &&
           node_set_count(node_set_common(sight->unsure, need->owners)) > (hedges ? 1U : 0U);
}

static struct sight among_those_in_sync(const struct need *need, struct sight sight) {
    struct node_set owners = node_set_common(sight.linked, need->owners);
    sight.linked = those_in_sync(need, owners);
    return sight;
}

static bool hears_enough(const struct need *need, const struct sight *in_sync, uint64_t r) {
    const struct keyspace_config *keyspace = &need->keyspace;
    return has(need, in_sync, need->readers, larger_of(r, larger_of(keyspace->r, keyspace->pr)),
               keyspace->r_place, (struct node_set){0});
}

/* A strict read may have to write what it has found. */
static bool can_read(const struct need *need, const struct sight *sight) {
    struct sight in_sync = among_those_in_sync(need, *sight);
    return hears_enough(need, &in_sync, larger_of(need->group->r, need->group->pr)) &&
           !may_wait_in_vain(need, sight) &&
           (!need->keyspace.strict || can_write(need, &in_sync, (struct node_set){0}, false));
}

/* A strict write first asks replicas that are in sync: R of them, or W unless the key moves. */
static bool can_mint(const struct need *need, const struct sight *sight) {
    const struct keyspace_config *keyspace = &need->keyspace;
    if (keyspace->strict && !keyspace->sloppy) {
        struct sight in_sync = among_those_in_sync(need, *sight);
        if (!hears_enough(need, &in_sync, 0) &&
            (need->place.moves || keyspace->centres.count > 0 ||
             !can_write(need, &in_sync, (struct node_set){0}, false)))
            return false;
    }
    return is_informed(need, sight->node, true) &&
           can_write(need, sight, fallbacks_of(need, sight), false);
}

/* --- other replicas as coordinators ----------------------------------------------------------- */

/* With w: local, those of the node's own data centre. */
static struct node_set takers_of(const struct need *need, uint32_t node) {
    struct node_set centre = quorum_rule_centre(&need->history->scenario->cluster, node);
    bool is_local =
        need->place.before->w_place == QUORUM_LOCAL || need->place.after->w_place == QUORUM_LOCAL;
    return is_local ? node_set_common(need->readers, centre) : need->readers;
}

/* A replica that knows that it cannot write refuses, and the next one is asked. Where `local` may
 * mean any data centre, each replica must be able. */
static bool can_forward(const struct need *need, const struct sight *sight) {
    struct node_set takers = takers_of(need, sight->node);
    bool needs_each = node_set_is_empty(takers), is_taken = false;
    if (node_set_meets(sight->unsure, need->owners) ||
        (needs_each && !node_set_includes(sight->linked, need->owners)))
        return false;
    takers = node_set_common(needs_each ? need->owners : takers, sight->linked);
    for (uint32_t taker = 0; node_set_next(takers, &taker); taker++) {
        struct sight own = sight_of(need, taker);
        bool is_able = can_mint(need, &own);
        if (!is_able && (needs_each || !node_set_is_empty(own.unsure) || need->place.moves))
            return false;
        is_taken |= is_able;
    }
    return is_taken;
}

static bool can_apply(const struct need *need, uint32_t owner, bool is_conditional) {
    struct sight sight = sight_of(need, owner), in_sync = among_those_in_sync(need, sight);
    bool is_local = need->keyspace.w_place == QUORUM_LOCAL;
    uint32_t majority = is_local ? 0 : most_of(node_set_count(need->readers));
    if (is_conditional && !has(need, &in_sync, need->readers, majority,
                               is_local ? QUORUM_LOCAL : QUORUM_ANYWHERE, (struct node_set){0}))
        return false;
    return node_set_has(in_sync.linked, owner) && is_informed(need, owner, true) &&
           hears_enough(need, &in_sync, 0) && !may_wait_in_vain(need, &sight) &&
           can_write(need, &sight,
                     is_conditional ? (struct node_set){0} : fallbacks_of(need, &sight),
                     is_conditional);
}

/* It goes to the first replica that the node reaches, or to the next if that one was slow. */
static bool can_update(const struct need *need, const struct sight *sight, bool is_conditional) {
    struct node_set takers = takers_of(need, sight->node);
    bool needs_each = node_set_is_empty(takers), is_taken = false;
    struct node_set centre = quorum_rule_centre(&need->history->scenario->cluster, sight->node);
    /* Before version 8, replicas that answer no reads keep a local update from going elsewhere. */
    if (needs_each && need->place.has_old_version && node_set_meets(need->owners, centre))
        return false;
    takers = node_set_minus(needs_each ? need->readers : takers, need->place.uncounted);
    for (uint32_t i = 0; i < need->place.owner_count; i++) {
        uint32_t owner = need->place.order[i];
        bool is_linked = node_set_has(sight->linked, owner);
        if (!node_set_has(takers, owner) ||
            (!needs_each && !is_linked && !node_set_has(sight->unsure, owner)))
            continue;
        if (!is_linked || !can_apply(need, owner, is_conditional))
            return false;
        if (!needs_each && need->uptime->nodes[owner].steps_back_until <= need->begun)
            return true;
        is_taken = true;
    }
    return needs_each || is_taken;
}

static bool is_met(const struct need *need, const struct ended_request *request) {
    const struct client_group *group = need->group;
    struct sight sight = sight_of(need, request->node);
    uint64_t named = larger_of(
        larger_of(larger_of(group->r, group->pr), larger_of(group->w, group->dw)), group->pw);
    if (named > node_set_count(node_set_minus(need->place.was, need->place.uncounted)) ||
        named > node_set_count(node_set_minus(need->place.will, need->place.uncounted)) ||
        !node_set_has(sight.linked, request->node) || !is_informed(need, request->node, false))
        return false;
    if (!request->writes)
        return can_read(need, &sight);
    if (request->is_update)
        return can_update(need, &sight, request->is_conditional);
    if (node_set_has(need->owners, request->node) && !can_mint(need, &sight))
        return false;
    return node_set_has(need->readers, request->node) || can_forward(need, &sight);
}

/* --- maps that change ------------------------------------------------------------------------- */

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

/* By the map and the settings of the node that was asked, and of each that it may hear from. */
static bool is_met_by_all(struct need *need, const struct ended_request *request) {
    const struct key_replicas own = need->place;
    const struct node_config *config = need->uptime->nodes[request->node].config;
    bool is_changing = false;
    if (!is_met(need, request))
        return false;
    for (uint32_t node = 0; node < need->uptime->node_count; node++) {
        const struct node_uptime *record = &need->uptime->nodes[node];
        bool is_alike = record->replanned_at == 0 && own.map <= 1 &&
                        record->config->keyspaces == config->keyspaces;
        if (is_alike ||
            uptime_contact(need->history, request->node, node, need->begun) == CONTACT_APART)
            continue;
        is_changing |= record->replanned_at >= need->begun;
        bool has_settings = record->config->keyspaces == config->keyspaces;
        if ((has_settings && record->map != 0 && record->map == own.map) ||
            !place_key(need, node) || (has_settings && need->place.map == own.map))
            continue;
        is_changing |= need->place.map != own.map;
        if (!is_met(need, request))
            return false;
    }
    /* The request may have gone by a map that no node has any more. */
    return !is_changing ||
           uptime_are_linked(need->history, members_since(need->history, need->begun), need->begun);
}

/* Other nodes take part only as fallbacks, for a replica that is not linked. */
static bool may_be_slow(const struct need *need, uint32_t asked) {
    struct node_set parties = node_set_union(need->owners, node_set_of(asked));
    if (need->keyspace.sloppy && !uptime_are_linked(need->history, parties, need->begun))
        parties = node_set_first(need->uptime->node_count);
    return uptime_may_be_slow(need->uptime, parties, need->begun);
}

/* A replica gives up what was forwarded to it after its own request_timeout at the latest. */
static uint64_t timeout_of(const struct need *need, const struct ended_request *request) {
    struct node_set coordinators = node_set_of(request->node);
    if (request->writes && (request->is_update || !node_set_has(need->readers, request->node)))
        coordinators = node_set_union(coordinators, need->readers);
    uint64_t timeout = UINT64_MAX;
    for (uint32_t node = 0; node_set_next(coordinators, &node); node++) {
        uint64_t own = need->uptime->nodes[node].config->request_timeout.nanoseconds;
        timeout = own < timeout ? own : timeout;
    }
    return timeout;
}

enum quorum_reach quorum_reach_of(const struct history *history,
                                  const struct ended_request *request, struct instant now) {
    const struct uptime *uptime = history->truth.uptime;
    struct need need = {.history = history,
                        .uptime = uptime,
                        .group = &history->scenario->groups[history->client_group[request->client]],
                        .key = request->key,
                        .begun = request->begun};
    if (!node_set_has(
            uptime_within_reach(uptime, uptime->node_count + request->client, request->begun),
            request->node) ||
        !place_key(&need, request->node) || !is_met(&need, request))
        return REACH_NONE;
    uint64_t timeout = timeout_of(&need, request);
    if (2 * (now.nanoseconds - request->begun) > timeout && may_be_slow(&need, request->node))
        return REACH_UNCERTAIN;
    need.is_sure = true;
    return is_met_by_all(&need, request) ? REACH_CERTAIN : REACH_UNCERTAIN;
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
