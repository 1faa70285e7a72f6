/* backlog: how far flush and compaction are behind, and the pressure on writers that follows.
 *
 *                   keeps up      its share grows      writers are slowed      writers wait
 *     flush       |-----------|--------------------|-----------------------|---->  memtables
 *                             1                   1.5                     4.5      not written
 *     compaction  |-----------|--------------------|-----------------------|---->  level 0 against
 *                             1                  1.375                    2.5      its target
 *
 * Level 0 stands for all levels: the fullest level goes first, so no other stays fuller than it.
 *
 * Garbage in value tables counts as a level 0 that is a little over its target. It slows writers
 * only mildly, because the more there is, the less work frees a byte of it.
 *
 * A store that is no larger than a piece of compaction (sweep.h) is never slowed. All its work is
 * over sooner than a rate could be measured.
 */
#ifndef DUNLIN_STORE_BACKLOG_H
#define DUNLIN_STORE_BACKLOG_H

#include "engine/store/store_rooms.h"

enum {
    /* In thousandths: of a memtable, and of the target of level 0. */
    BACKLOG_ONE = 1000,
    BACKLOG_FLUSH_SLOWS = 1500,
    BACKLOG_FLUSH_STOPS = 4500,
    BACKLOG_COMPACTION_SLOWS = 1375,
    BACKLOG_COMPACTION_STOPS = 2500,
};

struct backlog {
    uint64_t installs_seen; /* Identifies the version that the next three fields describe. */
    bool is_large;          /* The store is larger than a piece of compaction. */
    uint64_t swept_score;   /* compaction_swept_score() */
    uint64_t garbage_score;
    /* The score of level 0 jumps with each flush and piece. This follows it gradually. */
    uint64_t steady_score;
    uint64_t written; /* Bytes written since `steady_score` last moved. */
};

/* Looks at the version, if that has changed. */
void backlog_measure(struct store *store);
void backlog_note_written(struct store *store, uint64_t bytes);
/* How full level 0 is, or the value tables of garbage; BACKLOG_ONE at the target. */
uint64_t backlog_compaction(const struct store *store);

#endif
