#include "engine/placement/fallbacks.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/placement/places.h"

#include <string.h>

/* For each position of a list, about so many of the highest draws are tried before all are. */
enum { FAVOURITES = 2 };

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

/* It must be in the data centre of the member `near`, unless that is NOBODY. */
static bool fits(const struct places *places, const uint16_t *list, uint32_t position,
                 uint16_t near, uint16_t member) {
    return (near == NOBODY ||
            places->of[member][PLACE_DATACENTRE] == places->of[near][PLACE_DATACENTRE]) &&
           places_differ(places, list, position, member);
}

/* The highest draw that fits this position; `draws->count` when none does. */
static uint32_t find_next(const struct places *places, const uint16_t *list, uint32_t position,
                          uint16_t near, const struct draws *draws) {
    uint32_t best = find_highest(draws);
    if (best < draws->count && fits(places, list, position, near, draws->members[best]))
        return best;
    best = draws->count;
    for (uint32_t i = 0; i < draws->count; i++) {
        if ((best == draws->count || draws->values[i] > draws->values[best]) &&
            fits(places, list, position, near, draws->members[i]))
            best = i;
    }
    return best;
}

static void fill_list(const struct places *places, const struct owners *owners, uint32_t partition,
                      struct draws *draws, uint16_t *list, uint32_t size) {
    uint32_t favourites = FAVOURITES * size;
    uint32_t others = owners->member_count > favourites ? owners->member_count - favourites : 0;
    bool is_wide = owners->copies > REPLICAS_NARROW_MAX;
    draw(draws, owners, partition, UINT64_MAX / owners->member_count * others);
    for (uint32_t position = owners->copies; position < size; position++) {
        uint16_t near = is_wide ? list[position - owners->copies] : (uint16_t)NOBODY;
        uint32_t best = find_next(places, list, position, near, draws);
        if (best == draws->count && draws->count < owners->member_count) {
            draw(draws, owners, partition, 0);
            best = find_next(places, list, position, near, draws);
        }
        if (best == draws->count)
            best = find_next(places, list, position, NOBODY, draws);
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
    uint32_t wanted = ring_list_size(owners->copies), size = hosts < wanted ? hosts : wanted;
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
