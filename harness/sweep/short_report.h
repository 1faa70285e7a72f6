/* short_report: the results of runs as people get them (console.h).
 *
 *     pass  power_cut                    seed 1      1200 requests, 97.5% answered, 3 writes lost
 *     FAIL  quorum                       seed 1      stale_reads at 4.120 s
 *
 *     note  Faults destroyed 3 acknowledged writes ...        once, for all runs together
 */
#ifndef DUNLIN_HARNESS_SHORT_REPORT_H
#define DUNLIN_HARNESS_SHORT_REPORT_H

#include "harness/run/run_report.h"

void short_report_append_line(const struct run_report *report, struct buffer *to);
/* Appends caveats about the runs that passed, whose joined figures these are. */
void short_report_append_caveats(const uint64_t figures[FIGURE_COUNT], struct buffer *to);

#endif
