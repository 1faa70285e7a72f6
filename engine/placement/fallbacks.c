#include "engine/placement/fallbacks.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/placement/places.h"

#include <string.h>

/* About so many members with the highest draws are tried before all are. */
enum { FAVOURITES = 2 * RING_LIST_MAX };

/* The members whose draws for a partition reach some value. */
struct draws {
    uint64_t *values;
    uint16_t *members;
    uint32_t count;
};

static void draw(struct draws *draws, const struct owners *owners, uint32_t partition,
                 uint64_t least) {
    draws->count = 0;
    for (uint32_t i = 0; i < owners->member_count; i++) {
        draws->values[draws->count] = hash_mix(partition, owners->members[i].id);
        draws->members[draws->count] = (uint16_t)i;
        draws->count += draws->values[draws->count] >= least;
    }
}

/* Without a branch that the processor would guess wrong. */
static uint32_t find_highest(const struct draws *draws) {
    uint32_t best = draws->count;
    uint64_t highest = 0;
    for (uint32_t i = 0; i < draws->count; i++) {
        best = draws->values[i] > highest ? i : best;
        highest = draws->values[i] > highest ? draws->values[i] : highest;
    }
    return best;
}

/* The highest draw that fits this position; `draws->count` when none does. */
static uint32_t find_next(const struct places *places, const uint16_t *list, uint32_t position,
                          const struct draws *draws) {
    uint32_t best = find_highest(draws);
    if (best < draws->count && places_differ(places, list, position, draws->members[best]))
        return best;
    best = draws->count;
    for (uint32_t i = 0; i < draws->count; i++) {
        if ((best == draws->count || draws->values[i] > draws->values[best]) &&
            places_differ(places, list, position, draws->members[i]))
            best = i;
    }
    return best;
}

static void fill_list(const struct places *places, const struct owners *owners, uint32_t partition,
                      struct draws *draws, uint16_t *list, uint32_t size) {
    uint32_t others = owners->member_count > FAVOURITES ? owners->member_count - FAVOURITES : 0;
    draw(draws, owners, partition, UINT64_MAX / owners->member_count * others);
    for (uint32_t position = owners->copies; position < size; position++) {
        uint32_t best = find_next(places, list, position, draws);
        if (best == draws->count) {
            draw(draws, owners, partition, 0);
            best = find_next(places, list, position, draws);
        }
        /* Earlier positions cannot have taken all places of the kind. */
        CHECK(best < draws->count);
        list[position] = draws->members[best];
        draws->values[best] = 0; /* it fits no later position */
    }
}

void ring_build_from_owners(struct ring *ring, const struct owners *owners) {
    ring_deinit(ring);
    ring->partition_count = owners->partition_count;
    ring->member_count = owners->member_count;
    if (owners->member_count == 0)
        return;
    struct places places;
    places_init(&places, owners->members, owners->member_count);
    uint32_t hosts = places.count[PLACE_HOST];
    uint32_t size = hosts < RING_LIST_MAX ? hosts : RING_LIST_MAX;
    CHECK(owners->copies <= size);
    ring->list_size = size;
    ring->owners = owners->copies;
    ring->preference =
        memory_allocate_zeroed((size_t)ring->partition_count * size, sizeof *ring->preference);
    struct draws draws = {.values = memory_allocate(owners->member_count * sizeof *draws.values),
                          .members = memory_allocate(owners->member_count * sizeof *draws.members)};
    for (uint32_t partition = 0; partition < ring->partition_count; partition++) {
        uint16_t *list = ring->preference + (size_t)partition * size;
        memcpy(list, placement_owners(owners, partition), owners->copies * sizeof *list);
        fill_list(&places, owners, partition, &draws, list, size);
    }
    memory_release(draws.values);
    memory_release(draws.members);
    places_deinit(&places);
}
