/* key_places: in which partition each node has a key, to tell what is gone when it drops one.
 *
 *     n2 holds k3 and k7 in partition 5, which moves to n4
 *     -->  "n2 drops partition 5 with k3, k7", and n2 holds nothing of either key
 *
 *     key_places_note(&places, host, key, partition);
 *     key_places_drop(&places, &recording, at, host, partition);
 */
#ifndef DUNLIN_HARNESS_KEY_PLACES_H
#define DUNLIN_HARNESS_KEY_PLACES_H

#include "harness/explain/recording.h"

struct key_places {
    /* [node][key]: one more than the partition; 0: the node has no such key */
    uint32_t *partitions;
    uint32_t keys;
};

void key_places_init(struct key_places *places, uint32_t nodes, uint32_t keys);
void key_places_deinit(struct key_places *places);
void key_places_note(struct key_places *places, uint32_t node, uint32_t key, uint16_t partition);
/* The node starts: what it has is noted anew. */
void key_places_forget(struct key_places *places, uint32_t node);
/* False when the name is not what a partition's entries begin with (entry_key.h). */
bool key_places_read_partition(struct bytes name, uint16_t *partition);
void key_places_drop(struct key_places *places, struct recording *recording, struct instant at,
                     uint32_t node, uint16_t partition);

#endif
