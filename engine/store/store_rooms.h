/* store_rooms: a store as its rooms see it: what all of them share, and where each keeps its own.
 *
 *     recovery    from a directory to a store that serves
 *     work        flush, compaction, checkpoints, and how much of them a step does
 *     read        one key, keys in order, snapshots
 *     live        which files live, what the disk has refused or lost
 *     log         what was written last, as records
 *     memtable    what was written last, in key order
 *     cache       blocks of tables, in memory or on their way
 *     table       sorted files
 *
 * A room calls the rooms below it and no other. What it keeps is defined in its door, the header
 * that is named after it, so a room cannot look into those above it: their state has no definition
 * there. store.c puts the rooms together.
 */
#ifndef DUNLIN_STORE_STORE_ROOMS_H
#define DUNLIN_STORE_STORE_ROOMS_H

#include "engine/store/store_subtotals.h"
#include "engine/store/table/tables.h"

struct store {
    struct store_config config;
    struct tickets tickets;
    struct instant now;               /* of the last call that came with a time */
    struct wall_time wall, wall_told; /* the latest that the store was told, and the last */
    struct store_figures figures;     /* each room counts what it does */
    uint64_t entries_touched;
    struct mark_log *marks;           /* null: nobody wants them */
    struct duration stalled_for; /* the disk counts as stalled for so long: store_disk_watch.h */
    bool step_wanted; /* by any room, although no event will bring one; each step begins without */
    bool merges_in_jobs; /* store_threads.h */
    uint64_t bytes_in_jobs;
    store_kind_of_key *kind_of;
    bool keeps_subtotals; /* `kind_of` is in force */

    struct cache *cache;
    struct memtables *memtables;
    struct log_writer *log;
    struct live *live;
    struct read *read;
    struct work *work;
    struct recovery *recovery; /* null before the start, and once its manifest is durable */
};

#endif
