#include "engine/base/key_map.h"

void key_map_deinit(struct key_map *map) {
    id_map_deinit(&map->by_hash);
    *map = (struct key_map){0};
}

void *key_map_find(const struct key_map *map, struct hashed_key key) {
    struct key_entry *entry = id_map_get(&map->by_hash, key.hash);
    while (entry != NULL && !bytes_equal(entry->key.bytes, key.bytes))
        entry = entry->next;
    return entry;
}

void key_map_add(struct key_map *map, struct key_entry *entry, struct hashed_key key) {
    CHECK(key_map_find(map, key) == NULL);
    *entry = (struct key_entry){key, id_map_get(&map->by_hash, key.hash)};
    id_map_put(&map->by_hash, key.hash, entry);
    map->count++;
    map->key_bytes += key.bytes.size;
}

void key_map_remove(struct key_map *map, struct key_entry *entry) {
    struct key_entry *first = id_map_remove(&map->by_hash, entry->key.hash), **link = &first;
    while (*link != entry) {
        CHECK(*link != NULL);
        link = &(*link)->next;
    }
    *link = entry->next;
    if (first != NULL)
        id_map_put(&map->by_hash, entry->key.hash, first);
    map->count--;
    map->key_bytes -= entry->key.bytes.size;
}

void *key_map_next(const struct key_map *map, struct key_map_walk *walk) {
    uint64_t hash;
    struct key_entry *entry =
        walk->next != NULL ? walk->next : id_map_next(&map->by_hash, &walk->position, &hash);
    walk->next = entry != NULL ? entry->next : NULL;
    return entry;
}
