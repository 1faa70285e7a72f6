/* oracle_counters: whether what a reply shows of a counter holds the increments that were
 * acknowledged before the request began. It goes by the clients' history alone.
 *
 * A sum does not say which increments it holds, but it has bounds:
 *
 *     least   all earlier increments, less every decrement that may have been applied
 *     most    every increment that may have been applied, less all earlier decrements
 *
 * An increment belongs to the value that its reply has shown: a `reset`, or none. A counter that
 * began with an increment may have begun anew after a delete or a deadline, so there only later
 * increments are demanded.
 *
 *     struct missed_increments missed = oracle_check_counter_read(history, &read, now);
 *     if (missed.count > 0) ...                        // the read was stale
 */
#ifndef DUNLIN_HARNESS_ORACLE_COUNTERS_H
#define DUNLIN_HARNESS_ORACLE_COUNTERS_H

#include "harness/judge/history.h"

struct missed_increments {
    /* When the last increment that the read had to show was acknowledged; 0: none. */
    uint64_t newest_at;
    uint64_t oldest_at; /* the read has missed an increment acknowledged then, or earlier */
    uint32_t oldest;    /* the id of that increment */
    uint32_t count;     /* a lower bound on the missed increments */
};

struct counters *counters_create(void);
void counters_destroy(struct counters *counters);

void oracle_counters_begin(struct history *history, uint32_t id);
void oracle_counters_end(struct history *history, uint32_t id, const struct write_answer *answer,
                         struct instant now);
/* For a read that has shown no other value than `read->shown`. */
struct missed_increments oracle_check_counter_read(struct history *history,
                                                   const struct read_record *read,
                                                   struct instant now);
/* At the end of a run on real nodes, for a key whose owners agree and hold no written value.
 * Increments that its sum lacks count as lost, although no client has missed them. */
void oracle_counters_note_final_sum(struct history *history, uint32_t key, int64_t sum,
                                    struct instant now);

#endif
