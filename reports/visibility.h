/* visibility: how soon a write shows in reads.
 *
 *     share of reads that miss the newest write
 *       |##
 *       |##__                  fitted so that it never rises
 *       |####|___
 *     1 in 1,000 - - - - - -
 *       |########|______       the moment is where it falls below that
 *       +--------^-------------> time since the write
 *
 * Hardly any read near the moment is stale, so an estimate of its error from a few groups of runs
 * is far too small. Instead each moment is asked whether it could be the one: by how much the best
 * fit that crosses there is less likely than the best of all. The interval are those that are not
 * much less likely (Banerjee and Wellner, "Likelihood ratio tests for monotone functions", 2001).
 * Reads of one run are alike, so it is widened by how much runs differ more than chance would make
 * them.
 *
 *     *LIST_ADD(&series.values) = visibility_read(nanoseconds_since_write, is_stale);
 *     series_end_run(&series);
 *     series_sort(&series);
 *     struct interval moment = visibility_moment(&series, 1000);     // in nanoseconds
 */
#ifndef DUNLIN_REPORTS_VISIBILITY_H
#define DUNLIN_REPORTS_VISIBILITY_H

#include "reports/series.h"

/* A read as a value of a series: sorted by its time since the newest write of its key. */
static inline uint64_t visibility_read(uint64_t since, bool is_stale) {
    return since << 1 | is_stale;
}
static inline uint64_t visibility_since(uint64_t read) {
    return read >> 1;
}
static inline bool visibility_is_stale(uint64_t read) {
    return (read & 1) != 0;
}

/* How long after the write fewer than one in `rare` reads still miss it; 0: at once. */
struct interval visibility_moment(const struct series *reads, uint32_t rare);
/* Makes it unknown unless `rare` reads came later: fewer cannot show that stale ones are rare. */
struct interval visibility_if_known(const struct series *reads, uint32_t rare,
                                    struct interval moment);

#endif
