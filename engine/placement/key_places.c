#include "engine/placement/key_places.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/min_max.h"

/* --- from keyspaces --------------------------------------------------------------------------- */

struct spread key_places_spread(const struct keyspace_config *keyspaces, uint32_t count) {
    struct spread spread;
    const struct centres *lists[KEY_PLACES_KEYSPACES_MAX] = {0};
    CHECK(count <= KEY_PLACES_KEYSPACES_MAX);
    for (uint32_t i = 0; i < count; i++)
        lists[i] = &keyspaces[i].centres;
    spread_init(&spread, lists, count);
    return spread;
}

uint16_t key_places_in(const struct spread *spread, const struct centres *centres, uint8_t n) {
    if (centres->count == 0)
        return key_places_first(n);
    uint32_t places = 0;
    for (uint32_t i = 0; i < centres->count; i++) {
        uint64_t centre = hash64(centres->list[i].name);
        uint32_t left = centres->list[i].n;
        for (uint32_t place = 0; place < spread->count && left > 0; place++) {
            places |= (uint32_t)(spread->centre[place] == centre) << place;
            left -= spread->centre[place] == centre;
        }
    }
    return (uint16_t)places;
}

uint32_t key_places_count(const struct keyspace_config *keyspaces, uint32_t count) {
    struct spread spread = key_places_spread(keyspaces, count);
    uint32_t most = spread.count + spread.overflows;
    for (uint32_t i = 0; i < count; i++)
        most = max_u32(most, keyspaces[i].n);
    return most;
}

uint32_t key_places_find_unnested(const struct keyspace_config *keyspaces, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = 0; j < i; j++) {
            if (!centres_nest(&keyspaces[j].centres, &keyspaces[i].centres))
                return i;
        }
    }
    return count;
}

void key_places_give(struct keyspace_config *keyspaces, uint32_t count) {
    struct spread spread = key_places_spread(keyspaces, count);
    for (uint32_t i = 0; i < count; i++) {
        uint16_t places = key_places_in(&spread, &keyspaces[i].centres, keyspaces[i].n);
        keyspaces[i].places = key_places_are_first(places) ? 0 : places;
    }
}

static bool is_narrow(const struct keyspace_config *keyspace) {
    return keyspace->places == 0 && keyspace->n >= 1 && keyspace->n <= REPLICAS_NARROW_MAX;
}

/* The first n places have class n - 1, up to 8. The others take what is left, the least set first.
 * Stored trees are filed by these numbers. */
static uint8_t first_class(const struct keyspace_config *keyspaces, uint32_t count,
                           const struct keyspace_config *keyspace) {
    if (is_narrow(keyspace))
        return (uint8_t)(keyspace->n - 1);
    uint32_t used = 0, earlier = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t places = key_places(&keyspaces[i]), first = 0;
        while (key_places(&keyspaces[first]) != places)
            first++;
        if (is_narrow(&keyspaces[i]))
            used |= 1U << (keyspaces[i].n - 1);
        else
            earlier += first == i && places < key_places(keyspace);
    }
    uint32_t key_class = 0;
    for (; key_class < KEYSPACE_CLASSES_MAX; key_class++) {
        if ((used >> key_class & 1) == 0 && earlier-- == 0)
            break;
    }
    return (uint8_t)key_class;
}

void key_places_found(struct keyspace_config *keyspaces, uint32_t count) {
    key_places_give(keyspaces, count);
    for (uint32_t i = 0; i < count; i++)
        keyspaces[i].key_class = first_class(keyspaces, count, &keyspaces[i]);
}

/* --- on lists --------------------------------------------------------------------------------- */

uint8_t key_places_pick(uint32_t places, const uint16_t *list, uint32_t size, uint16_t *picked) {
    uint8_t count = 0;
    for (uint32_t i = 0; i < size; i++) {
        if ((places >> i & 1) != 0)
            picked[count++] = list[i];
    }
    return count;
}

void key_places_build_ring(uint32_t places, const struct ring *all, struct ring *ring) {
    ring_deinit(ring);
    *ring = *all;
    uint32_t size = all->list_size;
    ring->preference = memory_allocate((size_t)all->partition_count * size * sizeof(uint16_t));
    for (uint32_t partition = 0; partition < all->partition_count; partition++) {
        const uint16_t *from = ring_preference(all, (uint16_t)partition);
        uint16_t *to = ring->preference + (size_t)partition * size;
        (void)key_places_pick(~places, from, size, to + key_places_pick(places, from, size, to));
    }
}
