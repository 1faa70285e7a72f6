#include "harness/judge/oracles/empty_node.h"

#include "engine/node/core/repair_rate.h"
#include "harness/judge/truth/obstacles.h"

/* A node that knows of a loss asks at once. */
enum { REFILL_SECONDS = 10, BALANCED_FROM = 10 };

bool empty_node_may_have_to_learn(const struct history *history, uint32_t node) {
    return !history->truth.uptime->nodes[node].has_settled ||
           truth_data_lost_at(history, node) != 0;
}

static bool has_had_time_to_refill(const struct placed_request *request, uint32_t node) {
    const struct scenario *scenario = request->history->scenario;
    if (scenario->expect.progress_suffices && obstacles_slow_down_pages(scenario))
        return false;
    const struct uptime *uptime = request->history->truth.uptime;
    const struct node_uptime *record = &uptime->nodes[node];
    uint64_t lost_at = truth_data_lost_at(request->history, node), bytes = 0;
    struct node_set replicas = node_set_union(request->owners, request->place->of_partition);
    uint64_t since =
        larger_of(uptime_well_since(uptime, node, replicas),
                  larger_of(larger_of(record->doubted_at, record->replanned_at), lost_at));
    if (since == 0)
        return uptime_has_settled(request->history, 0, request->begun);
    for (uint32_t other = 0; node_set_next(replicas, &other); other++)
        bytes = larger_of(bytes, uptime->nodes[other].disk_bytes);
    uint64_t rate = repair_rate_least(record->config->repair_rate);
    uint64_t seconds = REFILL_SECONDS + (rate == 0 ? 0 : bytes / rate);
    return since < request->begun &&
           uptime_has_settled(request->history, since + duration_of_seconds(seconds).nanoseconds,
                              request->begun);
}

bool empty_node_is_in_sync(const struct placed_request *request, uint32_t node) {
    const struct uptime *uptime = request->history->truth.uptime;
    struct key_replicas own;
    bool abstains = (request->takes_ballot || request->history->keys[request->key].has_ballots) &&
                    uptime->nodes[node].complete_since >= request->begun;
    abstains |= uptime->nodes[node].lacked_unsynced_at > request->begun;
    if (!abstains && !empty_node_may_have_to_learn(request->history, node))
        return true;
    if (node_set_count(request->readers) == 1 && truth_data_lost_at(request->history, node) != 0)
        return false;
    return has_had_time_to_refill(request, node) ||
           (uptime->find_replicas(uptime->context, node, request->key, &own) && own.is_in_sync &&
            uptime->nodes[node].synced_at[own.partition] < request->begun && !abstains &&
            !(request->takes_ballot && own.lacks_promises));
}

static bool founds_balanced(const struct scenario_cluster *cluster) {
    return cluster->node.placement == FOUNDING_BALANCED ||
           (cluster->node.placement == FOUNDING_AUTO && cluster->founder_count >= BALANCED_FROM);
}

/* A logical clock does not follow one that is more than a day ahead. A node without its own past
 * then learns only by gossip what the replicas have promised to refuse. */
static bool is_a_day_behind(const struct placed_request *request, uint32_t node) {
    enum { DAY_SECONDS = 24 * 3600 };
    return truth_clock_lead(request->history, UINT64_MAX, node,
                            (struct span){request->begun, UINT64_MAX}) >
           duration_of_seconds(DAY_SECONDS).nanoseconds;
}

/* It says so, or has had the time to meet a replica that is. */
static bool is_confirmed(const struct placed_request *request, uint32_t node) {
    const struct uptime *uptime = request->history->truth.uptime;
    bool is = uptime->nodes[node].informed_since < request->begun;
    for (uint32_t other = 0; !is && node_set_next(request->owners, &other); other++)
        is = uptime_has_settled(request->history,
                                larger_of(uptime->nodes[other].informed_since,
                                          uptime_well_since(uptime, node, node_set_of(other))),
                                request->begun);
    return is;
}

/* It has kept its first disk, or says so, or has had the time to meet a member that is. */
static bool is_marked(const struct placed_request *request, uint32_t node) {
    const struct uptime *uptime = request->history->truth.uptime;
    bool is = truth_data_lost_at(request->history, node) == 0 ||
              uptime->nodes[node].marked_since < request->begun;
    for (uint32_t other = 0; !is && other < request->history->scenario->cluster.node_count; other++)
        is = uptime_has_settled(request->history,
                                larger_of(uptime->nodes[other].marked_since,
                                          uptime_well_since(uptime, node, node_set_of(other))),
                                request->begun);
    return is;
}

/* A member without the key cannot tell how far its partition's watermark has come. */
static bool knows_floor_of_key(const struct placed_request *request, uint32_t node) {
    const struct scenario_cluster *cluster = &request->history->scenario->cluster;
    bool all_are_replicas = node_set_count(request->owners) == cluster->node_count;
    if (cluster->node.anti_entropy_interval.nanoseconds == 0 ||
        ((all_are_replicas || node_set_count(request->place->of_any_key) == 1) &&
         !request->place->moves) ||
        empty_node_is_in_sync(request, node))
        return true;
    for (uint32_t other = 0; !request->place->moves && node_set_next(request->owners, &other);
         other++) {
        if (!empty_node_may_have_to_learn(request->history, other) &&
            uptime_contact(request->history, node, other, request->begun) == CONTACT_LINKED)
            return true;
    }
    return false;
}

bool empty_node_is_informed(const struct placed_request *request, uint32_t node, bool writes) {
    const struct uptime *uptime = request->history->truth.uptime;
    const struct scenario_cluster *cluster = &request->history->scenario->cluster;
    if (!empty_node_may_have_to_learn(request->history, node))
        return true;
    if (writes && is_a_day_behind(request, node))
        return false;
    struct node_set others = request->owners;
    if (is_confirmed(request, node)) {
        if (!writes || knows_floor_of_key(request, node))
            return true;
    } else if (!is_marked(request, node)) {
        return false;
    } else if (request->history->newest_map > 1) {
        others = node_set_first(cluster->node_count);
    } else if (founds_balanced(cluster)) {
        others = node_set_first(cluster->founder_count);
    }
    uint64_t since = uptime_well_since(uptime, node, others);
    /* The members that the node has met before its mark have yet to answer that. */
    if (truth_data_lost_at(request->history, node) != 0 &&
        uptime->nodes[node].marked_since < request->begun)
        since = larger_of(since, uptime->nodes[node].marked_since);
    return uptime_has_settled(request->history, since, request->begun);
}

bool empty_node_can_check_contexts(const struct placed_request *request, uint32_t node) {
    const struct history *history = request->history;
    struct node_set all = node_set_first(history->scenario->cluster.node_count);
    return truth_data_lost_at(history, node) == 0 || is_confirmed(request, node) ||
           uptime_has_settled(history, uptime_well_since(history->truth.uptime, node, all),
                              request->begun);
}
