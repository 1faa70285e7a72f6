/* freshness: how long the requests of each group of clients take, and how soon after a write they
 * read it, in a scenario as it is. Probes (prober.h) tell the latter.
 *
 *     seed 1 -> run -> operations \
 *     seed 2 -> run -> operations  >-- by group --> exact percentiles, with intervals
 *     seed 3 -> run -> operations /
 *
 *     struct freshness *freshness = freshness_create(scenario);
 *     freshness_measure(freshness, 1, 20, &progress);
 *     if (freshness_runs_wanted(freshness) > 20) ...                     // measure more
 *     struct interval reads = series_percentile(&freshness->groups[0].read_times, 0.999);
 *     struct interval fresh = freshness_moment(&freshness->groups[0].reads, 1000);
 *     freshness_destroy(freshness);
 */
#ifndef DUNLIN_REPORTS_FRESHNESS_H
#define DUNLIN_REPORTS_FRESHNESS_H

#include "harness/scenario/scenario.h"
#include "reports/series.h"

/* Times are those of all requests but one in so many. */
enum { FRESHNESS_RARE = 1000 };

struct group_freshness {
    struct series read_times, write_times; /* nanoseconds */
    struct series reads;                   /* as visibility.h has them */
    LIST_OF(struct tally) answers;         /* to its probes, in each run */
};

struct freshness {
    const struct scenario *scenario;
    bool is_passive;     /* no probes are sent, and the clients' own reads tell the staleness */
    uint64_t operations; /* that were answered */
    uint64_t failed;
    uint32_t runs;
    struct group_freshness groups[SCENARIO_GROUPS_MAX];
};

struct progress;

struct freshness *freshness_create(const struct scenario *scenario);
void freshness_destroy(struct freshness *freshness);
/* Adds the runs of these seeds, up to the scenario's duration, on all processors. The result does
 * not depend on their number. */
void freshness_measure(struct freshness *freshness, uint64_t first_seed, uint64_t last_seed,
                       struct progress *progress);
/* About how many seeds it takes until the intervals are narrow; not more than there have been: they
 * are. */
uint32_t freshness_runs_wanted(const struct freshness *freshness);

/* How long after the write, in nanoseconds, one in `rare` reads still misses it; 0: fewer do from
 * the beginning. With enough stale reads around that moment, their share is taken to fall
 * exponentially there, which tells it better than visibility_moment() does. */
struct interval freshness_moment(const struct series *reads, uint32_t rare);

#endif
