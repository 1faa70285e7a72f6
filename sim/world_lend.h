/* world_lend: a look at a disk from another world, without copying its bytes.
 *
 *     world_lend_disk(other, host, world, lender, LEND_WRITTEN_LOGS);
 *     ...                                       // `world` stands still
 *     world_destroy(other);
 */
#ifndef DUNLIN_SIM_WORLD_LEND_H
#define DUNLIN_SIM_WORLD_LEND_H

#include "sim/world.h"

enum lending {
    LEND_ALL,
    /* Log segments end a little after their last written byte. They are preallocated, and a
     * recovery would otherwise search megabytes of zeros for records. */
    LEND_WRITTEN_LOGS,
};

/* As world_copy_disk(), but the two disks share their blocks until `to` writes to one, and
 * their bad sectors. `to` must be destroyed before `from` goes on. */
void world_lend_disk(struct world *to, uint32_t to_host, const struct world *from,
                     uint32_t from_host, enum lending lending);
/* Like world_lend_disk(), for the checkpoint that world_keep_checkpoint() has copied. */
void world_lend_checkpoint(struct world *to, uint32_t to_host, const struct world *from,
                           uint32_t from_host);
/* Stays the same for as long as programs see the same files with the same bytes. Never 0. */
uint64_t world_disk_stamp(const struct world *world, uint32_t host);

#endif
