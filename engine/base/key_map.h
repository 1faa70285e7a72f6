/* key_map: finds entries by a client's key. Keys with the same hash are told apart by their bytes.
 *
 * An entry is the first member of the user's own structure. The user owns both it and the key's
 * bytes. The order of a walk never depends on addresses.
 *
 *     struct lock { struct key_entry entry; ... } *lock = ...;
 *     key_map_add(&map, &lock->entry, (struct hashed_key){name, siphash(name, secret)});
 *     lock = key_map_find(&map, key);     // null when absent
 *     key_map_remove(&map, &lock->entry);
 */
#ifndef DUNLIN_BASE_KEY_MAP_H
#define DUNLIN_BASE_KEY_MAP_H

#include "engine/base/bytes.h"
#include "engine/base/id_map.h"

/* Clients must not be able to compute the hash, or they could make the search slow. */
struct hashed_key {
    struct bytes bytes;
    uint64_t hash;
};

struct key_entry {
    struct hashed_key key;
    struct key_entry *next; /* with the same hash */
};

/* The zero value is an empty map. */
struct key_map {
    struct id_map by_hash;
    size_t count, key_bytes;
};

/* The zero value is the start of a walk. */
struct key_map_walk {
    size_t position;
    struct key_entry *next;
};

void key_map_deinit(struct key_map *map);
void *key_map_find(const struct key_map *map, struct hashed_key key);
/* The key must be absent. */
void key_map_add(struct key_map *map, struct key_entry *entry, struct hashed_key key);
void key_map_remove(struct key_map *map, struct key_entry *entry);
/* Null at the end. The walk does not touch an entry again, so a map that is being given up may have
 * it freed, or added to another map. */
void *key_map_next(const struct key_map *map, struct key_map_walk *walk);

#endif
