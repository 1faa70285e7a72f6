/* dead_bytes: the account of the bytes in tables that no reader can see any more.
 *
 * A write does not know what it hides, and four bytes may hide a megabyte. So the store measures
 * it. A *survey* draws up to 512 bytes evenly from all tables, and probes each (byte_probe.h). That
 * finds the dead share to about two percentage points, at the same cost for a store of any size,
 * whether the cause was an overwrite, a delete, a removed range or expiry, in this life or before.
 *
 * Each finding is booked on the table whose rewrite frees it, and leaves the account with that
 * table. The account only says when work is worth doing (reclaim.h). What that work drops is
 * decided by its merge, entry by entry, so a wrong estimate can cost time or space, but no data.
 *
 *     bool has_ended = dead_bytes_pump(&account, store, effects);     // once a step
 *     uint64_t bytes = dead_bytes_of(&account, version, BYTE_HIDDEN);
 */
#ifndef DUNLIN_STORE_DEAD_BYTES_H
#define DUNLIN_STORE_DEAD_BYTES_H

#include "engine/store/work/byte_probe.h"

struct dead_finding {
    uint64_t holder, bytes;
    enum byte_fate fate;
};

struct dead_findings {
    struct dead_finding *items;
    uint32_t count, capacity;
};

/* The zero value is an empty account. */
struct dead_bytes {
    struct dead_findings booked, found; /* by the last survey, and by the one under way */
    uint32_t probe_count, probes_done;  /* These two counts differ while a survey is under way. */
    struct byte_probe probe;
    struct instant began_at, probe_began_at;
    struct instant paused_until; /* between two probes of a slow disk; 0: no pause */
    struct instant soon, late;   /* when the next one begins, if much or little has changed */
    struct instant pressing;     /* the same after a removed range, which may hide half of all */
    struct instant earliest;     /* The earliest start that the speed of the disk allows. */
    /* The store as it was when the last one began. */
    uint64_t entries, writes, installs, ranges_removed;
    struct wall_time next_expiry; /* among the entries that it found needed; 0: none */
};

void dead_bytes_deinit(struct dead_bytes *account, struct store *store);
/* True when a survey has just ended. */
bool dead_bytes_pump(struct dead_bytes *account, struct store *store, struct effects *effects);
/* The writes have ceased, so there is no point in waiting for more of them. */
void dead_bytes_hurry(struct dead_bytes *account);
/* Whether the next pump would go on without waiting for a read. */
bool dead_bytes_has_work(const struct dead_bytes *account);
/* When the next survey begins; INSTANT_NEVER while nothing has changed. */
struct instant dead_bytes_deadline(const struct dead_bytes *account, const struct store *store);
uint64_t dead_bytes_of(const struct dead_bytes *account, struct version *version,
                       enum byte_fate fate);
uint64_t dead_bytes_total(const struct dead_bytes *account, struct version *version);

#endif
