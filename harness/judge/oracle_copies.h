/* oracle_copies: excuses a lost write by what happened to its copies, and demands that missing
 * copies are restored. It is told what all disks hold before and after each destructive fault.
 *
 *                  wipe n1                wipe n2
 *     n1  -- #7 ---x       .-- #7 -------------------->    #7 outlived both faults: if it is gone
 *     n2  -- #7 ----------'-------------x                  at the end, they are no excuse
 *
 *     oracle_note_disks_before(history, &census);
 *     ... the fault ...
 *     oracle_note_disks_after(history, &census);
 *     const char *despite = oracle_refutes_excuse(history, id);
 */
#ifndef DUNLIN_HARNESS_ORACLE_COPIES_H
#define DUNLIN_HARNESS_ORACLE_COPIES_H

#include "harness/judge/history.h"

/* Where one write is. Each field has a bit for each node. */
struct copies {
    uint64_t stored;     /* on these disks, as data */
    uint64_t hinted;     /* on these disks, as a hint */
    uint64_t hinted_for; /* hints on trusted disks will be delivered to these nodes */
};

struct census {
    struct copies *of;  /* by the id of the write */
    uint64_t untrusted; /* bits: disks that may lose at any time what they seem to hold */
    uint64_t bytes;     /* of all entries on all disks */
};

/* No fault has destroyed anything since the last look. */
void oracle_note_disks_before(struct history *history, const struct census *census);
void oracle_note_disks_after(struct history *history, const struct census *census);
/* Of a write that is gone at the end: why faults cannot be the reason. Null: they can. */
const char *oracle_refutes_excuse(struct history *history, uint32_t id);

/* Nanoseconds without any fault after which no copy is demanded yet. */
uint64_t oracle_repair_time_min(const struct history *history);
/* Nothing has been wrong since `quiet_since`, and keys have kept their owners. */
void oracle_check_repair(struct history *history, const struct census *census, uint64_t quiet_since,
                         struct instant now);

#endif
