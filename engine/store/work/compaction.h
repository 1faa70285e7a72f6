/* compaction: moves tables to a deeper level, merging them with what they overlap there.
 *
 *     level 0   [run 9][run 7] ... [run 3][run 2]    sixteen runs: to the base, whole or in pieces
 *     level 5   [a..f][g..m][n..z]                   over its target: one table goes
 *     level 6   [a..c][d..e]...                      with all that it overlaps
 *
 * One at a time, in slices. Inputs are read in long runs past the cache; outputs are written in
 * tables of a bounded size. A removed entry is dropped when no deeper level can hold its key, and
 * so is one that has expired; until then that one goes on as a removed one. Tables that overlap
 * nothing just change their level; those that have expired as a whole just go. compaction_pick.h
 * says which tables are due.
 *
 * Source: the levelled scheme of LevelDB (its implementation notes).
 */
#ifndef DUNLIN_STORE_COMPACTION_H
#define DUNLIN_STORE_COMPACTION_H

#include "engine/store/work/compaction_pick.h"
#include "engine/store/work/merge_output.h"
#include "engine/store/work/relocation.h"

enum compaction_phase {
    COMPACTION_IDLE,
    COMPACTION_MERGING,
    COMPACTION_INSTALLING,
    COMPACTION_ABANDONING, /* an input cannot be read or an output not be written: what is under
                              way comes home, then all is dropped */
};

/* A piece of level 0 replaces whole tables of the level below, which may begin before it and end
 * behind it. There they are merged alone. Any other compaction is all inside. */
enum compaction_part { COMPACTION_BEFORE, COMPACTION_INSIDE, COMPACTION_BEHIND };

struct store;

struct compaction {
    enum compaction_phase phase;
    enum compaction_kind kind;          /* of the last one, while it is idle */
    uint32_t level, to;                 /* from which tables go, and where to */
    struct version *version;            /* referenced while under way */
    uint32_t upper_at, upper_count;     /* its tables of `level` that go */
    uint32_t lower_at, lower_count;     /* and those of `to` that they overlap */
    const struct table_file *reclaimed; /* the one input that is replaced (reclaim.h), or null */
    uint32_t hiders_at, hiders_end;     /* the runs that may hide entries of that one */
    struct relocation *relocation;      /* null unless its values leave victims (value_gc.h) */
    struct sweep_piece piece; /* all keys, unless it is one */
    enum compaction_part part;
    struct table_list replaced; /* the inputs that leave their level */
    struct merge merge;
    enum merge_result step;
    struct block_stream *streams; /* one per source of the merge */
    uint32_t stream_count;
    struct merge_output output;
    struct merge_job job;
    bool is_pure;                /* it knows of no damage, so its slices may be jobs */
    uint64_t lost_blocks;        /* of the inputs, when it began */
    uint64_t damages_seen;       /* changes of the quarantine that it has looked at */
    bool nothing_due;            /* as far as this version goes, */
    uint64_t version_seen;       /* by the number of installs, */
    struct wall_time expiry_due; /* until then */
};

/* Does a slice that reads and writes so many bytes each; with 0, only what comes before and after
 * the slices. True when another such call would make progress without I/O. */
bool compaction_pump(struct store *store, uint64_t slice, struct instant now,
                     struct effects *effects);
/* True when the next slice need not wait for a file operation. */
bool compaction_slice_is_left(const struct compaction *compaction);
/* When a merge that is held back may go on; INSTANT_NEVER when none is. */
struct instant compaction_deadline(const struct store *store);
/* Something has changed that may make a compaction due. */
static inline void compaction_reconsider(struct compaction *compaction) {
    compaction->nothing_due = false;
}
void compaction_deinit(struct store *store);

#endif
