#include "engine/placement/placement_carry.h"

#include "engine/base/memory.h"

#include <string.h>

/* --- who was there before --------------------------------------------------------------------- */

static uint16_t find_member(const struct placement_goal *goal, uint64_t id) {
    uint32_t low = 0;
    uint32_t high = goal->member_count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (goal->members[middle].id < id)
            low = middle + 1;
        else
            high = middle;
    }
    return low < goal->member_count && goal->members[low].id == id ? (uint16_t)low : NOBODY;
}

static bool can_replace(const struct ring_member *left, const struct ring_member *joined) {
    return left->weight == joined->weight && left->datacentre == joined->datacentre &&
           left->rack == joined->rack;
}

/* Finds for each former member who it is now: itself, a newcomer that replaces it, or nobody. */
static uint16_t *match_members(const struct placement_goal *goal, const struct owners *former) {
    uint16_t *now = memory_allocate_zeroed(former->member_count, sizeof *now);
    bool *taken = memory_allocate_zeroed(goal->member_count, sizeof *taken);
    for (uint32_t i = 0; i < former->member_count; i++) {
        now[i] = find_member(goal, former->members[i].id);
        if (now[i] != NOBODY)
            taken[now[i]] = true;
    }
    for (uint32_t i = 0; i < former->member_count; i++) {
        for (uint32_t j = 0; now[i] == NOBODY && j < goal->member_count; j++) {
            if (!taken[j] && can_replace(&former->members[i], &goal->members[j])) {
                now[i] = (uint16_t)j;
                taken[j] = true;
            }
        }
    }
    memory_release(taken);
    return now;
}

/* Gives each position to the first of the owners who stands apart from those before it. */
static void take_apart(const struct placement_goal *goal, uint16_t *list) {
    uint16_t owners[PLACEMENT_COPIES_MAX];
    memcpy(owners, list, goal->copies * sizeof *owners);
    for (uint32_t position = 0; position < goal->copies; position++) {
        uint32_t i = 0;
        while (i < goal->copies &&
               (owners[i] == NOBODY || !places_differ(&goal->places, list, position, owners[i])))
            i++;
        list[position] = i < goal->copies ? owners[i] : NOBODY;
        if (i < goal->copies)
            owners[i] = NOBODY;
    }
}

/* Whether there are as many members as before, and each has the weight and the place that it or its
 * predecessor had. */
static bool are_alike(const struct placement_goal *goal, const struct owners *former,
                      const uint16_t *now) {
    if (former->member_count != goal->member_count || former->copies != goal->copies)
        return false;
    for (uint32_t i = 0; i < former->member_count; i++) {
        const struct ring_member *before = &former->members[i];
        const struct ring_member *member = now[i] == NOBODY ? NULL : &goal->members[now[i]];
        if (member == NULL || !can_replace(before, member) ||
            (before->id == member->id && before->host != member->host))
            return false;
    }
    return true;
}

bool placement_carry(const struct placement_goal *goal, const struct owners *former,
                     uint16_t *lists) {
    for (size_t i = 0; i < (size_t)goal->partition_count * goal->copies; i++)
        lists[i] = NOBODY;
    if (former == NULL)
        return false;
    uint16_t *now = match_members(goal, former);
    bool alike = are_alike(goal, former, now);
    uint32_t copies = former->copies < goal->copies ? former->copies : goal->copies;
    for (uint32_t partition = 0; partition < goal->partition_count; partition++) {
        const uint16_t *owners = placement_owners(former, partition);
        uint16_t *list = lists + (size_t)partition * goal->copies;
        for (uint32_t i = 0; i < copies; i++)
            list[i] = now[owners[i]];
        if (!places_all_differ(&goal->places, list, goal->copies)) {
            take_apart(goal, list);
            alike = false;
        }
    }
    memory_release(now);
    return alike;
}
