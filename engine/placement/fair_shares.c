#include "engine/placement/fair_shares.h"

#include "engine/base/memory.h"

#include <string.h>

/* The water stands at a level per unit of weight: below 2^14 partitions, in parts of 2^32. */
enum { LEVEL_BITS = 47 };

struct basin {
    const struct ring_member *members;
    const uint64_t *shares; /* before the water rises */
    uint32_t member_count;
    const struct places *places;
    enum place_kind kind;
    uint64_t *held;   /* by place: scratch */
    uint64_t *levels; /* by place */
    uint64_t full;    /* what a place can hold */
};

static uint64_t share_at(const struct basin *basin, uint32_t member, uint64_t level) {
    uint64_t share = level * basin->members[member].weight;
    return share > basin->shares[member] ? share : basin->shares[member];
}

/* What each place would hold if the water stood at its level, or one bit higher. */
static void fill(struct basin *basin, uint64_t bit) {
    memset(basin->held, 0, basin->places->count[basin->kind] * sizeof *basin->held);
    for (uint32_t i = 0; i < basin->member_count; i++) {
        uint16_t place = basin->places->of[i][basin->kind];
        basin->held[place] += share_at(basin, i, basin->levels[place] | bit);
    }
}

/* Finds the highest level, common to all places, at which they hold no more than `total`. A place
 * that is full holds no more than that, however high the water stands. */
static uint64_t common_level(struct basin *basin, uint64_t total) {
    uint32_t place_count = basin->places->count[basin->kind];
    uint64_t level = 0;
    for (int shift = LEVEL_BITS - 1; shift >= 0; shift--) {
        uint64_t higher = level | (uint64_t)1 << shift;
        for (uint32_t place = 0; place < place_count; place++)
            basin->levels[place] = higher;
        fill(basin, 0);
        uint64_t sum = 0;
        for (uint32_t place = 0; place < place_count; place++)
            sum += basin->held[place] < basin->full ? basin->held[place] : basin->full;
        if (sum <= total)
            level = higher;
    }
    return level;
}

/* Lowers the level in those places that would overflow, to where they are just full. */
static void find_levels(struct basin *basin, uint64_t common) {
    uint32_t place_count = basin->places->count[basin->kind];
    memset(basin->levels, 0, place_count * sizeof *basin->levels);
    for (int shift = LEVEL_BITS - 1; shift >= 0; shift--) {
        uint64_t bit = (uint64_t)1 << shift;
        fill(basin, bit);
        for (uint32_t place = 0; place < place_count; place++) {
            bool fits = basin->held[place] <= basin->full && (basin->levels[place] | bit) <= common;
            basin->levels[place] |= fits ? bit : 0;
        }
    }
}

void fair_shares_raise(uint64_t *shares, const struct ring_member *members, uint32_t member_count,
                       const struct places *places, uint32_t position, uint32_t partition_count) {
    enum place_kind kind = places_kind(places, position);
    struct basin basin = {
        .members = members,
        .shares = shares,
        .member_count = member_count,
        .places = places,
        .kind = kind,
        .held = memory_allocate_zeroed(places->count[kind], sizeof(uint64_t)),
        .levels = memory_allocate_zeroed(places->count[kind], sizeof(uint64_t)),
        .full = partition_count * FAIR_SHARE_ONE,
    };
    find_levels(&basin, common_level(&basin, (position + 1) * basin.full));
    for (uint32_t i = 0; i < member_count; i++)
        shares[i] = share_at(&basin, i, basin.levels[places->of[i][kind]]);
    memory_release(basin.levels);
    memory_release(basin.held);
}
