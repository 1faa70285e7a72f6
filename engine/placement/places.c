#include "engine/placement/places.h"

#include "engine/base/memory.h"

#include <string.h>

/* Compares a member with the first one of each host, and numbers what it is the first to name. */
static void place_member(struct places *places, const struct ring_member *members, uint32_t index,
                         const uint16_t *first_of_host) {
    const struct ring_member *member = &members[index];
    uint16_t *place = places->of[index];
    for (int kind = 0; kind < PLACE_KINDS; kind++)
        place[kind] = (uint16_t)places->count[kind];
    for (uint32_t host = 0; host < places->count[PLACE_HOST]; host++) {
        const struct ring_member *first = &members[first_of_host[host]];
        const uint16_t *taken = places->of[first_of_host[host]];
        if (first->host == member->host) {
            memcpy(place, taken, sizeof places->of[index]);
            return;
        }
        if (first->datacentre == member->datacentre) {
            place[PLACE_DATACENTRE] = taken[PLACE_DATACENTRE];
            if (first->rack == member->rack)
                place[PLACE_RACK] = taken[PLACE_RACK];
        }
    }
}

void places_init(struct places *places, const struct ring_member *members, uint32_t member_count) {
    *places = (struct places){.of = memory_allocate_zeroed(member_count, sizeof *places->of)};
    uint16_t *first_of_host = memory_allocate_zeroed(member_count, sizeof *first_of_host);
    for (uint32_t i = 0; i < member_count; i++) {
        place_member(places, members, i, first_of_host);
        if (places->of[i][PLACE_HOST] == places->count[PLACE_HOST])
            first_of_host[places->count[PLACE_HOST]] = (uint16_t)i;
        for (int kind = 0; kind < PLACE_KINDS; kind++)
            places->count[kind] += places->of[i][kind] == places->count[kind];
    }
    memory_release(first_of_host);
}

void places_deinit(struct places *places) {
    memory_release(places->of);
    *places = (struct places){0};
}
