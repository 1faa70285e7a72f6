/* key_places: which places of a partition's list hold the keys of a keyspace.
 *
 *     keyspace       list  e u e u e u
 *     {eu: 3}              1 0 1 0 1 0      the first 3 places of eu
 *     {us: 3}              0 1 0 1 0 1
 *     n: 3                 1 1 1 0 0 0      the first 3 places
 *
 * A set of places has a bit for each. It follows from the keyspaces alone (spread.h), never from
 * where members stand: that can change before partitions have moved. So a map's present owners go
 * with its present keyspaces, and the next ones with the next.
 *
 * Keyspaces *nest* if of any two, one has at least as many replicas in every data centre. Then each
 * has the first n places, which is all that a cluster below version 14 knows.
 *
 *     key_places_give(keyspaces, count);
 *     uint8_t n = key_places_pick(key_places(&keyspaces[1]), list, size, owners);
 */
#ifndef DUNLIN_PLACEMENT_KEY_PLACES_H
#define DUNLIN_PLACEMENT_KEY_PLACES_H

#include "engine/data/keyspace_config.h"
#include "engine/placement/spread.h"

enum { KEY_PLACES_KEYSPACES_MAX = 32 };

#define KEY_PLACES_TOO_MANY                                                                        \
    "the most replicas that any keyspace has in each data centre may add up to 15, and no more"

static inline uint16_t key_places_first(uint32_t count) {
    return (uint16_t)((1U << (count < REPLICAS_MAX ? count : REPLICAS_MAX)) - 1);
}
static inline bool key_places_are_first(uint32_t places) {
    return (places & (places + 1)) == 0;
}

/* Of a keyspace that has been through key_places_give(), as those of maps and nodes have. */
static inline uint16_t key_places(const struct keyspace_config *keyspace) {
    return keyspace->places != 0 ? keyspace->places : key_places_first(keyspace->n);
}

/* --- from keyspaces */

struct spread key_places_spread(const struct keyspace_config *keyspaces, uint32_t count);
/* The places of a keyspace with these replicas, which is among those of the spread. */
uint16_t key_places_in(const struct spread *spread, const struct centres *centres, uint8_t n);
/* How many owners a partition needs for all of them. More than REPLICAS_MAX: too many. */
uint32_t key_places_count(const struct keyspace_config *keyspaces, uint32_t count);
/* The first keyspace that does not nest with an earlier one; `count` if all nest. */
uint32_t key_places_find_unnested(const struct keyspace_config *keyspaces, uint32_t count);
/* Sets `places` of each. */
void key_places_give(struct keyspace_config *keyspaces, uint32_t count);
/* Also sets `key_class`, for a cluster that is founded with them. If they need too many classes,
 * some get KEYSPACE_CLASSES_MAX. */
void key_places_found(struct keyspace_config *keyspaces, uint32_t count);

/* --- on lists */

/* Copies the members in these places, in their order. Returns how many. */
uint8_t key_places_pick(uint32_t places, const uint16_t *list, uint32_t size, uint16_t *picked);
/* The same lists with these places first, so that the owners are the first n again and all others
 * may stand in. Rebuilds in place when the ring was built before. */
void key_places_build_ring(uint32_t places, const struct ring *all, struct ring *ring);

#endif
