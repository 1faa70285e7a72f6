/* When the administrators repeat the removal of a dead leaving node, and whether a commit has been
 * right to give one up (engine/cluster/give_up.h). */
#include "harness/run/run_internal.h"

#include "engine/cluster/map/cluster_map_change.h"
#include "engine/node/core/core.h"
#include "harness/judge/claims/claims.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/watchers.h"

enum { PATIENCE_SECONDS = 5 };

static bool runs(const struct run *run, uint32_t host) {
    const struct node *node = run->nodes[host].node;
    return node != NULL && node_phase(node) == NODE_SERVING &&
           !run->history->truth.uptime->nodes[host].is_still;
}

static bool calls_dead(const struct run *run, uint32_t host, uint64_t id) {
    const struct node *node = run->nodes[host].node;
    uint32_t member = runs(run, host) ? member_of_id(node, id) : MEMBER_NONE;
    return member != MEMBER_NONE && membership_status(node->membership, member) == MEMBER_DEAD;
}

static bool is_long_dead(const struct run *run, uint32_t host) {
    struct instant since = run->nodes[host].dead_since;
    return since.nanoseconds != 0 &&
           instant_reached(world_now(run->world),
                           instant_after(since, duration_of_seconds(PATIENCE_SECONDS)));
}

static bool is_dead_leaver(const struct run *run, uint32_t host) {
    if (!roll_needs(run->roll, host) || roll_has_member(run->roll, host) ||
        node_set_has(truth_given_up(run->history), host))
        return false;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (roll_has_member(run->roll, i) && calls_dead(run, i, truth_id_of(run->history, host)))
            return true;
    }
    return false;
}

/* A node that was down at its commit is given up as soon as it is called dead. */
static bool has_lost_patience(void *context) {
    struct run *run = context;
    bool has = false;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        struct node_host *host = &run->nodes[i];
        bool is_dead = is_dead_leaver(run, i);
        if (!is_dead || host->dead_since.nanoseconds == 0)
            host->dead_since = is_dead ? world_now(run->world) : (struct instant){0};
        host->was_down_at_commit &= !runs(run, i);
        has |= is_dead && (host->was_down_at_commit || is_long_dead(run, i));
    }
    return has;
}

/* Judges the members that `next` gives up, unless it is forced. In the joint phase their data has
 * been streamed. */
static void note_proposal(void *context, uint32_t asked, const struct cluster_map *before,
                          const struct cluster_map *next) {
    struct run *run = context;
    const struct map_contents *map = cluster_map_contents(before);
    if (cluster_map_is_forced(before, next))
        return;
    struct node_set given_up = {0};
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint32_t host = truth_node_of(run->history, map->members[i].id);
        uint16_t place = cluster_map_find(next, map->members[i].id);
        enum member_standing standing = place == MAP_MEMBER_NONE
                                            ? STANDING_LOST
                                            : cluster_map_contents(next)->members[place].standing;
        if (standing == map->members[i].standing)
            continue;
        run->nodes[host].was_down_at_commit = standing == STANDING_LEAVING && !runs(run, host);
        node_set_put(&given_up, host, standing == STANDING_LOST);
    }
    given_up = node_set_minus(given_up, run->history->truth.destroyed);
    if (!map->is_joint && !node_set_is_empty(given_up) && run_following_claims(run) != NULL)
        claims_unneeded(run_following_claims(run), asked, given_up);
}

/* An operator does not wait for the end of the load to give up destroyed nodes by force. */
void run_watch_forcing(struct run *run) {
    if (run->roll != NULL && roll_awaits_force(run->roll))
        run_watch_voters(run);
}

struct administrator_view run_view_of_members(struct run *run) {
    return (struct administrator_view){injector_tool_watch(run->injector), run, note_proposal,
                                       has_lost_patience};
}
