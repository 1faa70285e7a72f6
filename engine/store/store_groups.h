/* store_groups: for an owner that scans and removes its keys in groups, as a node does with its
 * partitions. A group is all keys with the same first bytes.
 *
 *     tables of keys    | group 1 | group 1 | group 2 | group 3, group 4 |
 *     value tables      | group 1 | group 1 | group 2 | group 3, group 4 |
 *
 * A large store then ends its tables between groups (work/groups.h), moves the values of
 * neighbouring keys into common files (work/gathering.h), and frees the files of a removed prefix
 * at once (work/trim.h). All files keep their formats.
 *
 *     store_group_keys(store, 3, 1024);
 */
#ifndef DUNLIN_STORE_STORE_GROUPS_H
#define DUNLIN_STORE_STORE_GROUPS_H

#include "engine/store/store.h"

/* The first `prefix_size` bytes of a key name its group; 8 at most. With 0, as at first, there are
 * no groups. `count` estimates their number, and only decides when the store counts as large. */
void store_group_keys(struct store *store, uint32_t prefix_size, uint32_t count);
/* Returns the bytes of the values that lie apart from those of their neighbours. */
uint64_t store_scattered_bytes(const struct store *store);
/* Whether the compaction under way only gathers values, and no other work presses. */
bool store_may_delay_compaction(const struct store *store);

#endif
