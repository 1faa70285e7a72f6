#include "harness/judge/oracles/lone_clocks.h"

#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/judge/truth/uptime.h"

/* In milliseconds. The manual's limit is 10 s. What a node has heard is off by the message's delay,
 * and by the drift since then. */
enum { SURELY_NEAR = 8000, SURELY_FAR = 20000, MAY_BE_NEAR = 12000 };

static int64_t widest_gap(struct clock_range one, struct clock_range other) {
    int64_t ahead = one.most - other.least, behind = other.most - one.least;
    return ahead > behind ? ahead : behind;
}

/* Negative where the ranges overlap. */
static int64_t narrowest_gap(struct clock_range one, struct clock_range other) {
    int64_t ahead = one.least - other.most, behind = other.least - one.most;
    return ahead > behind ? ahead : behind;
}

static bool is_other_machine(const struct history *history, uint32_t one, uint32_t other) {
    return !scenario_share_machine(&history->scenario->cluster, one, other);
}

/* The nodes on other machines that have ever run. */
static struct node_set witnesses_of(const struct history *history, uint32_t node) {
    struct node_set found = {0};
    for (uint32_t other = 0; other < history->scenario->cluster.node_count; other++)
        node_set_put(&found, other,
                     truth_clock_has_run(history, other) && is_other_machine(history, node, other));
    return found;
}

static bool has_pair_within(const struct history *history, struct node_set nodes, uint64_t since,
                            int64_t gap, int64_t measure(struct clock_range, struct clock_range)) {
    for (uint32_t one = 0; node_set_next(nodes, &one); one++) {
        for (uint32_t other = one + 1; node_set_next(nodes, &other); other++) {
            if (measure(truth_clock_range(history, one, since),
                        truth_clock_range(history, other, since)) < gap &&
                is_other_machine(history, one, other))
                return true;
        }
    }
    return false;
}

/* A machine that was suspended takes the others for as much behind, until it hears one. */
static bool may_seem_far(const struct history *history, uint32_t node, uint32_t other,
                         uint64_t since) {
    const struct node_uptime *record = &history->truth.uptime->nodes[node];
    uint64_t suspended = record->resumed_at >= since ? record->suspended_for / 1000000 : 0;
    return widest_gap(truth_clock_range(history, node, since),
                      truth_clock_range(history, other, since)) +
               (int64_t)suspended >=
           SURELY_NEAR;
}

/* Nodes on a drifting or suspended machine also misjudge how far two others are apart. */
static bool may_have_agreeing_hosts(const struct history *history, uint32_t node,
                                    struct node_set far) {
    struct clock_range own = truth_clock_range(history, node, 0);
    int64_t suspended = (int64_t)(history->truth.uptime->nodes[node].suspended_for / 1000000);
    return has_pair_within(history, far, 0, MAY_BE_NEAR + own.most - own.least + suspended,
                           narrowest_gap);
}

/* The node itself is on the side of those that are near. */
static bool outnumbers(struct node_set far, struct node_set near) {
    return node_set_count(far) > node_set_count(near) + 1;
}

bool clock_may_stand_alone(const struct history *history, uint32_t node, uint64_t begun) {
    if (!truth_clock_has_run(history, node) ||
        (truth_clock_spread(history) < SURELY_NEAR &&
         history->truth.uptime->nodes[node].suspended_for == 0))
        return false;
    uint64_t settling = uptime_settling_time(history);
    uint64_t lately = begun > settling ? begun - settling : 0;
    struct node_set witnesses = witnesses_of(history, node), far = {0};
    struct node_set linked = {0}, near = {0};
    for (uint32_t other = 0; node_set_next(witnesses, &other); other++) {
        node_set_put(&far, other, may_seem_far(history, node, other, 0));
        if (uptime_contact(history, node, other, begun) != CONTACT_LINKED ||
            history->truth.uptime->nodes[other].removed_at != UINT64_MAX)
            continue;
        node_set_add(&linked, other);
        node_set_put(&near, other,
                     uptime_contact(history, node, other, lately) == CONTACT_LINKED &&
                         !may_seem_far(history, node, other, lately));
    }
    bool may_have_no_support = node_set_includes(far, near) &&
                               (node_set_is_empty(linked) || !node_set_equal(near, linked));
    return (may_have_no_support || outnumbers(node_set_minus(far, near), near)) &&
           may_have_agreeing_hosts(history, node, far);
}

bool clock_may_stay_alone(const struct history *history, uint32_t node, struct node_set members) {
    struct node_set witnesses = node_set_common(witnesses_of(history, node), members);
    if (!truth_clock_has_run(history, node))
        return false;
    struct node_set near = {0};
    for (uint32_t other = 0; node_set_next(witnesses, &other); other++)
        node_set_put(&near, other, !may_seem_far(history, node, other, UINT64_MAX));
    struct node_set far = node_set_minus(witnesses, near);
    return (node_set_is_empty(near) || outnumbers(far, near)) &&
           has_pair_within(history, far, UINT64_MAX, MAY_BE_NEAR, narrowest_gap);
}

bool clocks_may_refuse(const struct history *history, const struct ended_request *request,
                       struct node_set owners) {
    if (clock_may_stand_alone(history, request->node, request->begun))
        return true;
    for (uint32_t owner = 0; node_set_next(owners, &owner); owner++) {
        if (!clock_may_stand_alone(history, owner, request->begun))
            return false;
    }
    return !node_set_is_empty(owners);
}

static bool are_agreeing_majority(const struct history *history, struct node_set nodes) {
    struct clock_range all = {.least = INT64_MAX, .most = INT64_MIN};
    for (uint32_t one = 0; node_set_next(nodes, &one); one++) {
        struct clock_range range = truth_clock_range(history, one, 0);
        all.least = range.least < all.least ? range.least : all.least;
        all.most = range.most > all.most ? range.most : all.most;
    }
    return 2 * node_set_count(nodes) > history->scenario->cluster.node_count &&
           all.most - all.least < SURELY_NEAR;
}

/* The node has met all others. None of them has ever shown a time near its own, or most of them
 * have always agreed on a far one. */
static bool must_stand_alone(const struct history *history, uint32_t node, uint64_t begun) {
    const struct uptime *uptime = history->truth.uptime;
    if (truth_clock_spread(history) < SURELY_FAR || !truth_clock_has_run(history, node) ||
        uptime->nodes[node].suspended_for > 0)
        return false;
    struct clock_range own = truth_clock_range(history, node, begun);
    struct node_set witnesses = witnesses_of(history, node), founders = {0};
    bool may_have_support = false;
    for (uint32_t other = 0; node_set_next(witnesses, &other); other++) {
        bool is_far = narrowest_gap(own, truth_clock_range(history, other, 0)) >= SURELY_FAR;
        may_have_support |= !is_far;
        node_set_put(&founders, other,
                     is_far && other < history->scenario->cluster.founder_count &&
                         uptime->nodes[other].removed_at == UINT64_MAX);
    }
    return (!may_have_support || are_agreeing_majority(history, founders)) &&
           has_pair_within(history, founders, 0, SURELY_NEAR, widest_gap) &&
           cluster_was_undisturbed(history, node, begun);
}

void oracle_check_lone_clock(struct history *history, const struct ended_request *request,
                             struct instant now) {
    if (request->end != REQUEST_END_SUCCESS ||
        !must_stand_alone(history, request->node, request->begun))
        return;
    history_fail(
        history,
        VIOLATION(ORACLE_EXPIRY, now, .key = named(request->key), .node = named(request->node)),
        "%s has served a %s that began at %.6f s, although its clock is far from those of "
        "the other hosts",
        history->scenario->cluster.nodes[request->node].name, request->writes ? "write" : "read",
        (double)request->begun / 1e9);
}
