/* interval: a figure, and between which values the truth lies in 95 of 100 cases.
 *
 *     run 1   9,990 of 10,000 hit  \
 *     run 2   9,981 of 10,000       >   share_of()   ->   99.86 %, between 99.79 and 99.91 %
 *     run 3   9,987 of 10,000      /
 *
 * Requests of one run are alike: they have the same keys on the same nodes. So what counts is how
 * far whole runs lie apart. Wilson's interval for shares is widened by as much as the runs differ
 * more than chance alone would make them (the design effect of surveys).
 */
#ifndef DUNLIN_REPORTS_INTERVAL_H
#define DUNLIN_REPORTS_INTERVAL_H

#include <math.h>
#include <stdint.h>

struct interval {
    double value, low, high;
    uint64_t requests; /* that it rests on */
};

/* A share of fewer requests says too little to be told, or to be compared. */
enum { SHARE_REQUESTS_MIN = 30 };

/* A figure with too few samples is unknown: it is NaN, and so neither better nor worse than any. */
static inline struct interval interval_if(bool is_known, struct interval interval) {
    return is_known ? interval : (struct interval){NAN, NAN, NAN, interval.requests};
}

static inline struct interval interval_exactly(double value) {
    return (struct interval){.value = value, .low = value, .high = value};
}

static inline bool interval_is_known(struct interval interval) {
    return !isnan(interval.value);
}

/* Whether the slowest of so many requests lies beyond this percentile in 95 of 100 cases. */
static inline bool percentile_is_known(uint64_t requests, double share) {
    return requests >= SHARE_REQUESTS_MIN && (double)requests * (1 - share) >= 3;
}

/* Of one run. */
struct tally {
    uint32_t hits, all;
};

static inline void tally_count(struct tally *tally, bool hits) {
    tally->all++;
    tally->hits += hits;
}

/* The share of hits, from 0 to 1. Without anything to count it may be anything. */
struct interval share_of(const struct tally *runs, uint32_t count);
/* The same, but unknown with fewer than SHARE_REQUESTS_MIN. */
struct interval share_if_known(const struct tally *runs, uint32_t count);
/* Wilson's interval, for so many independent requests in so many runs. */
struct interval share_among(double share, double requests, uint32_t runs);
/* Of those values that are not NaN. A single one has no width, and none is unknown. */
struct interval interval_of_mean(const double *values, uint32_t count);
/* How much more the runs differ than they would if each request were on its own; at least 1. */
double interval_design_effect(const struct tally *runs, uint32_t count);
/* How many times as wide as `width` it is. Of an unknown one that more runs can tell, above 1. */
double interval_excess(struct interval interval, double width);
/* About how many runs it takes until that is 1, when it is so much now. */
uint32_t interval_runs_wanted(uint32_t runs, double excess);
/* How many standard errors an interval reaches to each side when so many runs tell the error. */
double interval_reach(uint32_t runs);

#endif
