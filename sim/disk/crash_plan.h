/* crash_plan: decides what a loss of power leaves of all that was not synced: by chance, or as one
 * of the numbered outcomes.
 *
 *     sectors not synced   0 1 2 3     names not synced   a b     lengths not synced
 *       none               - - - -       none             - -       kept, or as far as the kept
 *       all                # # # #       all              # #       sectors reach
 *       prefix 2           # # - -       with at most three: every subset
 *       torn 2             # # / -       else: each alone kept, each alone lost
 *       hole 2             # # - #
 *       only 2             - - # -
 *       suffix 2           - - # #     later ones kept, earlier ones lost: reordered
 *
 * All sectors are combined with all names and with none, all names with all sectors and with none.
 *
 *     for (uint32_t number = 0; number < crash_plan_count(&unsynced); number++) {
 *         struct crash_plan plan = crash_plan_numbered(&unsynced, number);
 *         simulated_disk_clone(&crashed, &disk);
 *         simulated_disk_lose_cache(&crashed, &plan);
 *     }
 */
#ifndef DUNLIN_SIM_CRASH_PLAN_H
#define DUNLIN_SIM_CRASH_PLAN_H

#include "engine/base/bytes.h"
#include "engine/base/prng.h"

enum keep_pattern {
    KEEP_NONE,
    KEEP_ALL,
    KEEP_PREFIX,
    KEEP_TORN,
    KEEP_HOLE,
    KEEP_ONLY,
    KEEP_SUFFIX,
    KEEP_SUBSET
};

/* Which items of a sequence of unsynced sectors or names are kept. */
struct row_plan {
    enum keep_pattern pattern;
    uint32_t at;
};

/* How many things of each kind a crash may keep or lose. */
struct crash_unsynced {
    uint32_t sectors, names, lengths;
};

/* The zero value loses everything. A plan serves one crash. */
struct crash_plan {
    struct prng *chance; /* when not null, it decides in place of the fields below */
    struct row_plan sectors, names;
    bool lengths;
    struct crash_unsynced asked; /* how many of each kind the disk has asked about so far */
};

/* How many outcomes a crash may have: at least 1. */
uint32_t crash_plan_count(const struct crash_unsynced *unsynced);
struct crash_plan crash_plan_numbered(const struct crash_unsynced *unsynced, uint32_t number);
/* "sectors: hole 2 of 7; names: all of 1; lengths kept" */
void crash_plan_print(const struct crash_unsynced *unsynced, uint32_t number, struct buffer *to);

/* The disk asks once for each change of a name, each changed sector and each file that has grown,
 * in the order of files and offsets. A file draws the chance of its sectors and length itself. */
bool crash_plan_keeps_name(struct crash_plan *plan);
/* How many of the sector's first `size` bytes are new; the others are old. */
uint32_t crash_plan_keeps_of_sector(struct crash_plan *plan, uint32_t size);
bool crash_plan_keeps_length(struct crash_plan *plan);

#endif
