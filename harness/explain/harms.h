/* harms: each stale read and lost write of a run, whatever its verdict, and what caused it.
 *
 * The metrics count all of these but one kind. A SET or DEL loses to a wrong clock if a write that
 * had been acknowledged before it began has the later timestamp. Its witness has the figure
 * FIGURE_COUNT, and that earlier write as its rival.
 *
 *     struct harms harms = harms_of(history);
 *     story_append_harm(recording, &harms, 0, &text);
 *     harms_deinit(&harms);
 */
#ifndef DUNLIN_HARNESS_HARMS_H
#define DUNLIN_HARNESS_HARMS_H

#include "harness/judge/record/figure_witnesses.h"

struct harms {
    struct witnesses all; /* in the order of harms_time() */
    uint32_t *winners;    /* [write]: the earlier write to which it loses by a clock; 0: none */
};

/* It has those that the metrics count only if the history keeps a log. */
struct harms harms_of(const struct history *history);
void harms_deinit(struct harms *harms);

/* One entry of `winners`, at the cost of a pass over all writes. */
uint32_t harms_clock_winner(const struct history *history, uint32_t id);
/* When the read was answered, the last copy went, or the losing write was acknowledged. */
uint64_t harms_time(const struct history *history, const struct witness *witness);
/* Appends a clause for any witness, or nothing if no cause is known. */
void harms_append_cause(const struct harms *harms, const struct witness *witness,
                        struct buffer *to);

#endif
