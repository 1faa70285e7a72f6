/* search_log: how a search is getting on, for people.
 *
 *     meanwhile    [######......] 12/60  4120 runs, corpus 610, marks 71/80, 0 failed
 *     at the end   the marks that few or no runs reached, the counts, and out/coverage.csv, .svg
 *                  and .png
 */
#ifndef DUNLIN_HARNESS_SEARCH_LOG_H
#define DUNLIN_HARNESS_SEARCH_LOG_H

#include "harness/base/progress.h"
#include "harness/explore/candidates.h"
#include "harness/explore/findings.h"
#include "harness/explore/search.h"
#include "harness/explore/storm_pairs.h"

struct search_log {
    const struct search_settings *settings;
    const struct corpus *corpus;
    const struct findings *findings;
    uint64_t runs, digest;          /* of the hashes of all runs */
    uint64_t figures[FIGURE_COUNT]; /* summed over all runs */
    uint32_t unreadable;            /* number of kept entries that could not be read */
    struct {
        uint64_t runs, work;
    } sources[STREAMS];
    struct storm_pairs pairs;
    struct progress progress;
    uint64_t next_row_at; /* in processor time */
    FILE *rows;
};

/* Returns false after a message when the log's file cannot be written. */
bool search_log_begin(struct search_log *log, const struct search_settings *settings,
                      const struct corpus *corpus, const struct findings *findings);
/* After each run. `cpu` is what the search has used so far, in nanoseconds. */
void search_log_note(struct search_log *log, uint64_t cpu);
/* Returns false after a message when the log's file could not be written. */
bool search_log_end(struct search_log *log, uint64_t cpu, uint32_t kinds_of_failure);

#endif
