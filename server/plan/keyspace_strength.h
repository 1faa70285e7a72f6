/* keyspace_strength: compares the guarantees of two keyspaces, and combines them.
 *
 *     struct keyspace_config both = keyspace_strengthened(saved, own);
 *     if (keyspace_weakens(own, &both, &names)) ...            // "w, siblings"
 */
#ifndef DUNLIN_SERVER_KEYSPACE_STRENGTH_H
#define DUNLIN_SERVER_KEYSPACE_STRENGTH_H

#include "engine/data/keyspace_config.h"

/* Whether `next` guarantees less than `now`. `names` is set to the settings in which it does. */
bool keyspace_weakens(const struct keyspace_config *now, const struct keyspace_config *next,
                      struct buffer *names);
/* Whether `next` allows a data centre that `now` does not. A plain `n` allows all. */
bool keyspace_spreads_further(const struct keyspace_config *now,
                              const struct keyspace_config *next);
/* `base`, raised to the guarantees of `least`. Some settings exclude each other, so the result may
 * still weaken either. Its texts are borrowed from both. */
struct keyspace_config keyspace_strengthened(const struct keyspace_config *base,
                                             const struct keyspace_config *least);
/* Whether every read quorum meets every write quorum, wherever their clients are. A majority in
 * each data centre meets a majority in any one, although r + w may not be more than n. */
bool keyspace_reads_see_all_writes(const struct keyspace_config *keyspace);

#endif
