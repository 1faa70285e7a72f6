#include "engine/placement/fallbacks.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/placement/places.h"

#include <string.h>

/* There always is one: earlier positions cannot have taken all places of the kind. */
static uint16_t find_next(const struct places *places, const uint16_t *list, uint32_t position,
                          const uint64_t *draws, uint32_t member_count) {
    uint32_t best = member_count;
    for (uint32_t i = 0; i < member_count; i++) {
        if ((best == member_count || draws[i] > draws[best]) &&
            places_differ(places, list, position, i))
            best = i;
    }
    CHECK(best < member_count);
    return (uint16_t)best;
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
    uint64_t *draws = memory_allocate_zeroed(owners->member_count, sizeof *draws);
    for (uint32_t partition = 0; partition < ring->partition_count; partition++) {
        uint16_t *list = ring->preference + (size_t)partition * size;
        memcpy(list, placement_owners(owners, partition), owners->copies * sizeof *list);
        for (uint32_t i = 0; i < owners->member_count; i++)
            draws[i] = hash_mix(partition, owners->members[i].id);
        for (uint32_t position = owners->copies; position < size; position++)
            list[position] = find_next(&places, list, position, draws, owners->member_count);
    }
    memory_release(draws);
    places_deinit(&places);
}
