/* storm_parts: what the files that draw a storm (storm.h) share.
 *
 * All times are written for a request_timeout of STORM_TIMEOUT, and are stretched at the end.
 */
#ifndef DUNLIN_HARNESS_STORM_PARTS_H
#define DUNLIN_HARNESS_STORM_PARTS_H

#include "harness/explore/draft.h"
#include "harness/explore/storm.h"

#define STORM_TIMEOUT (200 * MILLISECOND)

struct storm {
    struct draft draft;
    struct storm_choices choices;
    uint64_t end;     /* The load stops at this time. */
    uint64_t stretch; /* All times will be multiplied by this. */
    /* These are in milliseconds. Each period has its squall at the same place. */
    uint32_t periods, period, squall_begin, squall_length;
};

static inline uint32_t storm_between(const struct storm *storm, uint32_t least, uint32_t most) {
    return least + draft_below(&storm->draft, most - least + 1);
}

/* --- storm_modes.c */

const char *storm_mode_name(uint32_t mode);
/* Also chooses the end of the load, because some modes need a long one. */
void storm_choose_modes(struct storm *storm);
void storm_apply_modes(const struct storm *storm);

/* --- storm_load.c */

/* The keyspaces depend on the commands, so call this before the cluster is drawn. */
struct tree *storm_draw_mix(struct storm *storm);
/* Takes ownership of `mix`. */
void storm_add_load(const struct storm *storm, struct tree *mix);

/* --- storm_faults.c */

bool storm_draws_fault(enum fault_kind kind);
/* Also adds the audits, and sets the duration. */
void storm_add_faults(struct storm *storm);

#endif
