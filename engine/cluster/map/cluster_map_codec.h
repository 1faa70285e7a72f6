/* cluster_map_codec: the contents of a map as bytes, and back. Only cluster_map.c uses this.
 *
 *     +-----------+-----------------------------------------------------------+-----------+
 *     | format u8 | version, lineage, protocol, members, keyspaces, partitions | check u32 |
 *     +-----------+ staged changes, banned ids                                +-----------+
 *
 * The same contents have one encoding, so that members can compare maps by their digests.
 * docs/formats/cluster_map.md has every field.
 *
 *     map_contents_encode(&contents, &bytes);
 *     struct map_contents came = {0};
 *     if (map_contents_decode(buffer_bytes(&bytes), &came)) ...      // texts lie in `bytes`
 *     map_contents_deinit(&came);                                    // in either case
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_CODEC_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_CODEC_H

#include "engine/cluster/map/cluster_map.h"

/* Whether a keyspace, in force, next or staged, sets this one of the added settings
 * (keyspace_config.h). */
bool map_sets_added(const struct map_contents *contents, uint32_t number);
/* Whether such a keyspace has more than eight replicas, or a partition as many owners. */
bool map_is_wide(const struct map_contents *contents);
/* Whether some keyspace, also a next or staged one, has `dw: w`. */
bool map_has_dw_as_word(const struct map_contents *contents);
/* The lengths of texts and the counts must keep their bounds. */
void map_contents_encode(const struct map_contents *contents, struct buffer *to);
/* False when the bytes are damaged, or of another format. Says nothing of whether the contents make
 * sense. */
MUST_USE bool map_contents_decode(struct bytes from, struct map_contents *contents);
void map_contents_deinit(struct map_contents *contents);
/* A list of keyspaces alone, in the form that they have in a map. */
void map_keyspaces_encode(const struct keyspace_config *keyspaces, uint32_t count,
                          struct buffer *to);
/* Fills only the keyspaces of `contents`, which needs map_contents_deinit() in either case. */
MUST_USE bool map_keyspaces_decode(struct reader *from, struct map_contents *contents);
/* How many maps a map of this version names in its lineage. */
uint32_t map_lineage_size(uint64_t version);

#endif
