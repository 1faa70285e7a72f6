#include "engine/placement/placement_goal.h"

#include "engine/base/bits.h"
#include "engine/base/memory.h"
#include "engine/placement/fair_shares.h"

#include <string.h>

static void find_shares(struct placement_goal *goal) {
    uint32_t count = goal->member_count;
    goal->shares = memory_allocate_zeroed((size_t)count * goal->copies, sizeof *goal->shares);
    goal->most = memory_allocate_zeroed((size_t)count * goal->copies, sizeof *goal->most);
    for (uint32_t position = 0; position < goal->copies; position++) {
        uint64_t *shares = goal->shares + (size_t)position * count;
        if (position > 0)
            memcpy(shares, shares - count, count * sizeof *shares);
        fair_shares_raise(shares, goal->members, count, &goal->places, position,
                          goal->partition_count);
        for (uint32_t i = 0; i < count; i++)
            goal->most[(size_t)position * count + i] = fair_share_most(shares[i]);
    }
}

/* Gives a bit to each place that is full at this position, unless it has one. No more than
 * position + 1 places can be full, so the three kinds have bits enough. */
static void find_full_places(struct placement_goal *goal, uint32_t position, uint64_t *bits,
                             uint32_t *bit_count) {
    enum place_kind kind = places_kind(&goal->places, position);
    const uint64_t *shares = goal->shares + (size_t)position * goal->member_count;
    uint64_t *sums = memory_allocate_zeroed(goal->places.count[kind], sizeof *sums);
    for (uint32_t i = 0; i < goal->member_count; i++)
        sums[goal->places.of[i][kind]] += shares[i];
    uint64_t full = goal->partition_count * FAIR_SHARE_ONE - FAIR_SHARE_ONE / 1024;
    for (uint32_t place = 0; place < goal->places.count[kind]; place++) {
        if (sums[place] < full)
            continue;
        if (bits[place] == 0) {
            CHECK(*bit_count < 64);
            bits[place] = (uint64_t)1 << (*bit_count)++;
        }
        goal->due[position] |= bits[place];
    }
    memory_release(sums);
}

static void find_all_full_places(struct placement_goal *goal) {
    uint32_t bit_count = 0;
    goal->stands_in = memory_allocate_zeroed(goal->member_count, sizeof *goal->stands_in);
    uint64_t *bits = memory_allocate_zeroed(goal->member_count, sizeof *bits);
    for (uint32_t position = 0; position < goal->copies; position++) {
        enum place_kind kind = places_kind(&goal->places, position);
        /* That a list reaches all places of a kind follows from taking none twice. */
        if (position + 1 < goal->places.count[kind])
            find_full_places(goal, position, bits, &bit_count);
        if (position + 1 < goal->copies && places_kind(&goal->places, position + 1) == kind)
            continue;
        for (uint32_t i = 0; i < goal->member_count; i++)
            goal->stands_in[i] |= bits[goal->places.of[i][kind]];
        memset(bits, 0, goal->member_count * sizeof *bits);
    }
    memory_release(bits);
}

void placement_goal_init(struct placement_goal *goal, const struct ring_member *members,
                         uint32_t member_count, uint32_t partition_count, uint32_t copies) {
    *goal = (struct placement_goal){
        .members = members, .member_count = member_count, .partition_count = partition_count};
    places_init(&goal->places, members, member_count);
    uint32_t hosts = goal->places.count[PLACE_HOST];
    goal->copies = copies < hosts ? copies : hosts;
    find_shares(goal);
    find_all_full_places(goal);
}

void placement_goal_deinit(struct placement_goal *goal) {
    memory_release(goal->stands_in);
    memory_release(goal->most);
    memory_release(goal->shares);
    places_deinit(&goal->places);
    *goal = (struct placement_goal){0};
}

uint64_t goal_urgent(const struct placement_goal *goal, const uint16_t *list, uint32_t position) {
    uint64_t reached = 0;
    for (uint32_t i = 0; i < position; i++)
        reached |= goal->stands_in[list[i]];
    for (uint32_t later = position; later < goal->copies; later++) {
        uint64_t missing = goal->due[later] & ~reached;
        if (missing != 0 && bits_count(missing) > later - position)
            return missing;
    }
    return 0;
}
