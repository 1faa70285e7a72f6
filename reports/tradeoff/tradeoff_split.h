/* tradeoff_split: a partition with clients on both sides, where each setting must choose between
 * answering and being fresh. It has a workload of its own, so every scenario's page can show it.
 *
 *     writers   ---------------------------|
 *     readers   ----------------------------------------------|
 *               0      cut                healed              end
 *
 * The last data centre is cut off, or the last third of the nodes if there is only one. Half of the
 * clients are on each side. Writers stop when the partition heals, so that only repair makes reads
 * fresh again, and not a newer write.
 *
 * Readers of the few keys that are written tell how many reads are stale. They do not tell how many
 * are answered, because a fallback can answer for a key that was just written. Other readers
 * measure that, on many keys that are quiet.
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_SPLIT_H
#define DUNLIN_REPORTS_TRADEOFF_SPLIT_H

#include "harness/judge/record/operation_log.h"
#include "reports/interval.h"

enum { SPLIT_MOMENTS = 30 };

/* Nanoseconds. */
struct split_times {
    uint64_t cut, healed, end;
    uint64_t timeout; /* of a request */
};

/* What one run shows. */
struct split_answers {
    struct tally answered_at[SPLIT_MOMENTS], stale_at[SPLIT_MOMENTS];
    struct tally answered, stale; /* of requests begun during the partition */
    struct tally stale_after;
    uint64_t last_stale; /* nanoseconds after the partition has healed; 0: no stale read */
};

/* What a changed scenario points to. */
struct split {
    struct scenario_fault fault;
    struct buffer nodes[2], sides[2];
};

/* How many nodes are cut off; 0: there is only one. */
uint32_t split_count_cut_off(const struct scenario_cluster *cluster);
struct split_times split_times_of(const struct scenario_cluster *cluster);
/* Replaces the clients, faults and duration of a shallow copy of a scenario. */
void split_arrange(struct split *split, struct scenario *copy);
void split_deinit(struct split *split);
void split_take_answers(const struct operation_log *log, struct split_times times,
                        struct split_answers *answers);

#endif
