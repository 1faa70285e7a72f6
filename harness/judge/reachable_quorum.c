#include "harness/judge/reachable_quorum.h"

/* Sets of nodes have a bit for each. */
struct need {
    const struct history *history;
    const struct client_group *group;
    const struct keyspace_config *keyspace;
    uint64_t replicas; /* the owners, but for those that only coordinate */
};

static uint32_t count_of(uint64_t nodes) {
    return (uint32_t)__builtin_popcountll(nodes);
}

static uint32_t most(uint32_t left, uint32_t right) {
    return left > right ? left : right;
}

static uint64_t reached_by(const struct history *history, uint32_t node) {
    CHECK(history->scenario->cluster.node_count > 0);
    uint64_t all = UINT64_MAX >> (SCENARIO_NODES_MAX - history->scenario->cluster.node_count);
    return all & ~history->nodes_down & ~history->cut_off_from[node];
}

static uint64_t centre_of(const struct history *history, uint32_t node) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    uint64_t centre = 0;
    for (uint32_t i = 0; i < cluster->node_count; i++)
        centre |=
            (uint64_t)(strcmp(cluster->nodes[i].datacentre, cluster->nodes[node].datacentre) == 0)
            << i;
    return centre;
}

/* Where `local` is asked of a data centre without replicas, it may mean any other one. */
static bool centres_have_most(const struct need *need, enum quorum_place place, uint32_t node,
                              uint64_t reached) {
    uint64_t own = centre_of(need->history, node) & need->replicas;
    uint64_t left = place == QUORUM_LOCAL && own != 0 ? own : need->replicas;
    while (place != QUORUM_ANYWHERE && left != 0) {
        uint64_t centre = centre_of(need->history, (uint32_t)__builtin_ctzll(left));
        if (count_of(need->replicas & centre & reached) <
            most_of(count_of(need->replicas & centre)))
            return false;
        left &= ~centre;
    }
    return true;
}

/* Whether any node can be a fallback for any owner, and has room for its hints. */
static bool all_may_stand_in(const struct need *need) {
    const struct scenario_cluster *cluster = &need->history->scenario->cluster;
    const struct node_config *usual = scenario_default_node();
    return need->keyspace->sloppy && need->keyspace->centres.count == 0 &&
           cluster->machine_count == cluster->node_count && cluster->node_count <= RING_LIST_MAX &&
           count_of(need->replicas) == need->keyspace->n &&
           cluster->node.hint_bytes_max >= usual->hint_bytes_max;
}

/* SET and DEL go by the keyspace, DSET and DDEL by what the client names. */
static bool can_write(const struct need *need, uint32_t node, bool with_fallbacks) {
    const struct keyspace_config *keyspace = need->keyspace;
    const struct client_group *group = need->group;
    uint64_t reached = reached_by(need->history, node);
    uint32_t owners = count_of(reached & need->replicas);
    uint32_t copies = with_fallbacks ? count_of(reached) : owners;
    return copies >= most(most(keyspace->w, keyspace->dw), most(group->w, group->dw)) &&
           owners >= most(keyspace->pw, group->pw) &&
           centres_have_most(need, keyspace->w_place, node, reached);
}

/* A strict read may have to write what it has found. */
static bool can_read(const struct need *need, uint32_t node) {
    const struct keyspace_config *keyspace = need->keyspace;
    uint64_t reached = reached_by(need->history, node);
    return count_of(reached & need->replicas) >=
               most(most(keyspace->r, keyspace->pr), most(need->group->r, need->group->pr)) &&
           centres_have_most(need, keyspace->r_place, node, reached) &&
           (!keyspace->strict || can_write(need, node, false));
}

static bool can_forward(const struct need *need, uint32_t node, uint64_t owners) {
    uint64_t centre = centre_of(need->history, node);
    bool is_local = need->keyspace->w_place == QUORUM_LOCAL;
    uint64_t takers = owners & reached_by(need->history, node);
    if (is_local && (owners & centre) == 0 && takers != owners)
        return false;
    if (is_local && (owners & centre) != 0)
        takers &= centre;
    uint32_t able = 0;
    for (uint64_t left = takers; left != 0; left &= left - 1)
        able += can_write(need, (uint32_t)__builtin_ctzll(left), all_may_stand_in(need));
    return is_local && (owners & centre) == 0 ? able == count_of(takers) : able > 0;
}

/* An update goes to the first owner that the node reaches, whose place in the ring is not known
 * here. That owner reads, and then writes. */
static bool can_update(const struct need *need, const struct failed_request *request,
                       uint64_t owners) {
    uint64_t takers = owners & reached_by(need->history, request->node);
    bool is_local = need->keyspace->w_place == QUORUM_LOCAL;
    uint64_t centre = centre_of(need->history, request->node);
    if (is_local && ((owners & centre) == 0 ? takers != owners : (takers & centre) == 0))
        return false;
    for (uint64_t left = takers; left != 0; left &= left - 1) {
        uint32_t owner = (uint32_t)__builtin_ctzll(left);
        uint64_t reached = reached_by(need->history, owner);
        bool has_most = is_local ? centres_have_most(need, QUORUM_LOCAL, owner, reached)
                                 : count_of(reached & need->replicas) >= most_of(count_of(owners));
        if (!can_read(need, owner) || (request->is_conditional && !has_most) ||
            !can_write(need, owner, !request->is_conditional && all_may_stand_in(need)))
            return false;
    }
    return takers != 0;
}

static bool is_met_in(struct need *need, const struct scenario_cluster *cluster, struct bytes key,
                      const struct failed_request *request) {
    uint64_t owners = history_owners_of(need->history, request->key);
    need->keyspace = scenario_keyspace_of(cluster, key);
    if (!request->writes)
        return can_read(need, request->node);
    if (request->is_update)
        return can_update(need, request, owners);
    if ((owners >> request->node & 1) != 0)
        return can_write(need, request->node, all_may_stand_in(need));
    return can_forward(need, request->node, owners);
}

bool majority_is_on_side_of(const struct history *history, uint32_t key, uint32_t node) {
    uint64_t side = (uint64_t)1 << node, replicas = history_replicas_of(history, key);
    for (uint64_t before = 0; side != before;) {
        before = side;
        for (uint64_t left = before; left != 0; left &= left - 1)
            side |= reached_by(history, (uint32_t)__builtin_ctzll(left));
    }
    return count_of(side & replicas) >= most_of(count_of(replicas));
}

bool quorum_is_reachable(const struct history *history, const struct failed_request *request) {
    const struct scenario *scenario = history->scenario;
    struct need need = {.history = history,
                        .group = &scenario->groups[history->client_group[request->client]],
                        .replicas = history_replicas_of(history, request->key)};
    struct buffer key = {0};
    history_key_text(history, request->key, &key);
    bool is_met = is_met_in(&need, &scenario->cluster, buffer_bytes(&key), request);
    /* Nodes may have been given other quorums by now. */
    for (uint32_t i = 0; is_met && i < scenario->fault_count; i++) {
        if (scenario->faults[i].cluster != NULL)
            is_met = is_met_in(&need, scenario->faults[i].cluster, buffer_bytes(&key), request);
    }
    buffer_deinit(&key);
    return is_met;
}
