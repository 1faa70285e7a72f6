#include "engine/node/shape/moves.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/cluster/cluster_map_change.h"
#include "engine/node/core/core.h"
#include "engine/node/shape/shape.h"

static bool is_dead(const struct node *node, uint32_t member) {
    return !is_self(node, member) && membership_status(node->membership, member) != MEMBER_ALIVE;
}

/* Whether the member has said that it has this map; then also whether it holds what it owns, or has
 * given its hints away if it leaves. */
static bool has_map(const struct node *node, const struct map_contents *map, uint32_t member,
                    bool *holds) {
    const struct member_horizon *said = membership_horizon(node->membership, member);
    *holds = said->missing == 0;
    return said->map >= map->version;
}

/* One of the members proposes the next map, or they would get in each other's way. A newcomer that
 * has just come waits for that map itself. One that leaves proposes none: it would be the first to
 * know that it may go, and nobody could ask it afterwards. */
static bool is_first(const struct node *node, const struct map_contents *map) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint32_t member = member_of_id(node, map->members[i].id);
        if (member != MEMBER_NONE && !map_member_is_absent(&map->members[i]) &&
            !map_member_leaves(&map->members[i]) && !is_dead(node, member))
            return is_self(node, member);
    }
    return false;
}

/* Whether each read or write of the time before asks an owner that refuses it, because it has heard
 * of the map. One that leaves counts like the others: it may be cut off, and still answer its
 * clients. */
static bool refuses_old_requests(const struct map_contents *map,
                                 const struct map_keyspace *keyspace, uint32_t quorum,
                                 const bool *is_deaf) {
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_owners *owners = &map->partitions[i].owners;
        uint32_t deaf = 0;
        if (!map_partition_moves(map, &map->partitions[i]))
            continue;
        for (uint32_t j = 0; j < owners->count; j++)
            deaf += (j < keyspace->n || keyspace->centres.count > 0) && is_deaf[owners->members[j]];
        if (deaf >= quorum || deaf == owners->count)
            return false;
    }
    return true;
}

/* No write may miss the next owners when reads begin to ask them alone. No read may ask the former
 * ones alone when writes cease to wait for these, where reads are to meet writes. */
static bool all_refuse_old_requests(const struct map_contents *map, const bool *is_deaf) {
    uint32_t count;
    const struct map_keyspace *targets = map_target_keyspaces(map, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct map_keyspace *now =
            map_keyspace_of(map->keyspaces, map->keyspace_count, targets[i].prefix);
        bool matters =
            !map->is_joint || map_reads_meet_writes(now) || map_reads_meet_writes(&targets[i]);
        if (matters && !refuses_old_requests(map, now, map->is_joint ? now->r : now->w, is_deaf))
            return false;
    }
    return true;
}

/* FILLING waits until all that stay hold what they will own. Both phases wait until living leavers
 * keep no hints, and need no word from a dead one. Apart from that, who is dead is not waited for.
 * What waits for a newcomer that is not there yet holds nothing else up. */
static bool is_awaited(const struct node *node, const struct map_contents *map, uint32_t place,
                       bool *is_deaf) {
    const struct map_member *listed = &map->members[place];
    uint32_t member = member_of_id(node, listed->id);
    bool leaves = map_member_leaves(listed), holds = false;
    if (map_member_is_absent(listed) || listed->standing == STANDING_LOST)
        return false;
    *is_deaf = member == MEMBER_NONE || !has_map(node, map, member, &holds);
    if (!*is_deaf && (holds || (!leaves && map->is_joint)))
        return false;
    return (!leaves && !map->is_joint) || (member != MEMBER_NONE && !is_dead(node, member));
}

/* A sloppy write may reach the next owners by hints alone. Dead leavers may keep all of them. */
static bool dead_leavers_may_keep_a_write(const struct node *node, const struct map_contents *map) {
    uint32_t keepers = 0, lost = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint32_t member = member_of_id(node, map->members[i].id);
        bool holds = false;
        keepers += map->members[i].standing == STANDING_LEAVING && member != MEMBER_NONE &&
                   !(has_map(node, map, member, &holds) && holds);
        lost += map->members[i].standing == STANDING_LOST;
    }
    for (uint32_t i = 0; i < map->keyspace_count; i++) {
        if (map->keyspaces[i].sloppy && keepers > 0 && keepers + lost >= map->keyspaces[i].w)
            return true;
    }
    return false;
}

static bool phase_is_over(const struct node *node, const struct map_contents *map) {
    bool *is_deaf = memory_allocate_zeroed(map->member_count, sizeof *is_deaf), is_over = true;
    for (uint32_t i = 0; i < map->member_count && is_over; i++)
        is_over = !is_awaited(node, map, i, &is_deaf[i]);
    is_over = is_over && all_refuse_old_requests(map, is_deaf) &&
              !dead_leavers_may_keep_a_write(node, map);
    MARK_IF(node, is_over, PHASE_OVER);
    memory_release(is_deaf);
    return is_over;
}

static struct cluster_map *finish(const struct cluster_map *map, struct buffer *problem) {
    const struct map_contents *contents = cluster_map_contents(map);
    uint16_t *moving = memory_allocate(contents->partition_count * sizeof *moving);
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        if (map_partition_moves(contents, &contents->partitions[i]))
            moving[count++] = (uint16_t)i;
    }
    struct cluster_map *next = cluster_map_finish(map, moving, count, problem);
    memory_release(moving);
    return next;
}

static bool any_moves(const struct map_contents *map) {
    for (uint32_t i = 0; i < map->partition_count; i++) {
        if (map_partition_moves(map, &map->partitions[i]))
            return true;
    }
    return false;
}

/* The map of the next phase. */
static struct cluster_map *advance(const struct node *node, const struct cluster_map *map,
                                   struct buffer *problem) {
    const struct map_contents *contents = cluster_map_contents(map);
    if (!any_moves(contents) || !is_first(node, contents) || !phase_is_over(node, contents))
        return NULL;
    return contents->is_joint ? finish(map, problem) : cluster_map_join(map, problem);
}

/* Before the first change the nodes' files count, and a new life alone must not end that. */
static bool begins_another_life(const struct node *node, const struct cluster_map *map) {
    const struct agreement *agreement = node->shape->agreement;
    return agreement_is_outlived(agreement) &&
           (cluster_map_contents(map)->version > 1 || agreement_is_asked(agreement));
}

struct cluster_map *moves_next_map(const struct node *node, const struct cluster_map *map) {
    struct buffer problem = {0};
    struct cluster_map *next = NULL;
    MARK_IF(node, map != NULL && begins_another_life(node, map), VOTER_OUTLIVED);
    if (map != NULL && begins_another_life(node, map))
        next = cluster_map_renew(map, node->member_ids[node->self],
                                 agreement_life(node->shape->agreement), &problem);
    else if (map != NULL)
        next = advance(node, map, &problem);
    if (next == NULL)
        next = address_book_next_map(node, &problem);
    buffer_deinit(&problem);
    return next;
}
