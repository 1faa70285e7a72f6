/* What the administrators learn before they give up a dead leaving node (engine/cluster/give_up.h).
 *
 * A member that the asked node calls dead counts as not answering, even if it is only cut off. One
 * that leaves already does so only when an operator's patience is over. */
#include "harness/run/run_internal.h"

#include "engine/cluster/give_up.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/readiness.h"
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

/* If a node is down at its commit, the command itself waits until it is called dead. */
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

static bool objects(struct node *node, uint64_t id) {
    uint32_t member = member_of_id(node, id);
    if (member == MEMBER_NONE || node_neighbour(node, member).is_reached)
        return true;
    struct buffer why = {0};
    readiness_explain_need(node, member, &why);
    bool needs = why.size > 0;
    buffer_deinit(&why);
    return needs;
}

static bool is_unneeded(const struct run *run, const struct give_up_survey *survey, uint64_t id) {
    for (uint32_t i = 0; i < survey->answering.count; i++) {
        uint32_t host = truth_node_of(run->history, survey->answering.items[i]);
        if (objects(run->nodes[host].node, id))
            return false;
    }
    return true;
}

static bool answers(const struct run *run, uint32_t asked, const struct map_member *member) {
    uint32_t host = truth_node_of(run->history, member->id);
    bool is_awaited = member->standing == STANDING_LEAVING && !is_long_dead(run, host);
    return runs(run, host) && (is_awaited || !calls_dead(run, asked, member->id));
}

static void take_survey(const struct run *run, uint32_t asked, const struct map_contents *map,
                        struct give_up_survey *survey) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (member->standing != STANDING_LOST && !map_member_is_absent(member) &&
            answers(run, asked, member))
            *LIST_ADD(&survey->answering) = member->id;
    }
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint64_t id = map->members[i].id;
        if (!answers(run, asked, &map->members[i]) && calls_dead(run, asked, id) &&
            is_unneeded(run, survey, id))
            *LIST_ADD(&survey->unneeded) = id;
    }
}

/* Notes which members `next` lets leave while they are down, and judges those that it gives up. In
 * the joint phase their data has been streamed. */
static void note_commit(struct run *run, uint32_t asked, const struct map_contents *map,
                        const struct cluster_map *next) {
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

static struct cluster_map *commit(void *context, uint32_t asked, const struct cluster_map *map,
                                  struct buffer *problem) {
    struct run *run = context;
    struct give_up_survey survey = {0};
    take_survey(run, asked, cluster_map_contents(map), &survey);
    struct cluster_map *next = give_up_commit(map, &survey, problem);
    give_up_survey_deinit(&survey);
    if (next != NULL)
        note_commit(run, asked, cluster_map_contents(map), next);
    return next;
}

/* An operator does not wait for the end of the load to give up destroyed nodes by force. */
void run_watch_forcing(struct run *run) {
    if (run->roll != NULL && roll_awaits_force(run->roll))
        run_watch_voters(run);
}

struct administrator_view run_view_of_members(struct run *run) {
    return (struct administrator_view){run, commit, has_lost_patience};
}
