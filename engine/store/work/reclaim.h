/* reclaim: gives back the space of dead entries, on an idle store, under load and on a full disk.
 *
 * A delete or a short value takes little room in the memtable and in level 0, so it makes neither a
 * flush nor a compaction due, however much it hides. When dead_bytes.h finds a fifth of the tables
 * dead, or less on a disk that lacks room, a pass begins:
 *
 *     idle --freeze--> flushing --the deletes lie in a table--> rewriting --no table left--> idle
 *
 * The pass rewrites each older table in its own level, without the entries that younger tables
 * hide, without expired values, and without deletions that have nothing left to hide. A compaction
 * needs space for all that it merges; this needs space for one table.
 *
 * Deletes, their flush and that one table need space, too. So the store tells its owner to stop
 * adding data while there is still a reserve: see store_tell_space().
 *
 *     reclaim_pump(store, effects);              // once a step
 *     if (reclaim_pick(store, &pick)) ...        // the next table of the pass
 */
#ifndef DUNLIN_STORE_RECLAIM_H
#define DUNLIN_STORE_RECLAIM_H

#include "engine/store/work/compaction_pick.h"
#include "engine/store/work/dead_bytes.h"

static const char RECLAIM_SHORT_OF_SPACE[] =
    "the disk is nearly full: the rest is reserved for deletes, and other writes are refused";

enum reclaim_phase { RECLAIM_IDLE, RECLAIM_FLUSHING, RECLAIM_REWRITING };

struct reclaim {
    enum reclaim_phase phase;
    bool is_urgent;            /* space has run short during this pass, so it comes first */
    uint64_t awaited_sequence; /* of the last write before the pass */
    uint64_t first_new_table;  /* the pass rewrites tables with smaller numbers */
    /* Since the last pass began: bytes of which the owner has told, and the count of removals. */
    uint64_t deleted_bytes, removals_before;
    uint64_t writes_seen; /* when a pass was last considered, which walks over all tables */
    bool has_news;        /* the account or the load has changed since then */
    bool was_resting;
    struct dead_bytes account;
    struct instant window_ends; /* the load is measured in windows of time */
    uint64_t log_bytes_at_window, log_bytes_in_last_window;
    uint64_t reserve_bytes;
    uint64_t compaction_bytes_max; /* that an ordinary compaction may write */
    /* The store is short of space once the log has written so many bytes in all; UINT64_MAX while
     * nothing is known of the disk. */
    uint64_t short_from_log_bytes;
    uint64_t full_from_log_bytes; /* likewise, when the reserve is used up too */
    bool has_room;                /* the disk could take the tables once more */
    bool was_short;               /* at the last store_tell_space() */
};

void reclaim_init(struct reclaim *reclaim);
bool reclaim_is_short_of_space(const struct store *store);
/* Whether the compaction under way is about to take the space that deletes need. */
bool reclaim_stops_compaction(const struct store *store);
/* A full level 0 that lacks the space to be compacted must not hold deletes up. The reserve limits
 * its growth instead. */
bool reclaim_lets_level_0_grow(const struct store *store);
/* How many bytes a pass must free to be worth its work: `least`, or less on a disk that is nearly
 * full. */
uint64_t reclaim_least_worth(const struct store *store, uint64_t least);
/* The garbage in value tables that is left alone while nothing is written. */
uint64_t reclaim_garbage_tolerated(const struct store *store);
/* Dead bytes that are left to ordinary compactions, because writes will soon bring those about:
 * as many as the present load writes in half a minute, or in a minute while the disk has room. */
uint64_t reclaim_allowance(const struct store *store);
/* True when most dead bytes are out of the reach of a pass, so that level 0 is to go down. */
bool reclaim_wants_merge(const struct store *store);
/* True when work is left that waits for no I/O. */
bool reclaim_pump(struct store *store, struct effects *effects);
/* Whether the pass comes before all other compactions, which may lack the space that they need. */
bool reclaim_is_urgent(const struct store *store);
/* False when there is no pass, or it pauses for damage, or it has just ended. */
bool reclaim_pick(struct store *store, struct compaction_pick *pick);
/* The runs that are younger than a table of this level: so many at the front of version->runs. */
uint32_t reclaim_younger_runs(const struct version *version, uint32_t level,
                              const struct table_file *file);
void reclaim_hurry_survey(struct store *store);

#endif
