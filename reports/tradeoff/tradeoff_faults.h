/* tradeoff_faults: which probes are answered while a fault lasts, and which are stale.
 *
 *     fault       |=====================================|
 *     probes      |-- counted ------------------|-- not |     as long as the slowest answer took
 *
 * A probe counts as answered only if that happens before the fault ends: to wait for its end is no
 * availability. So the last probes, which had too little time, are left out.
 *
 *     tradeoff_probe_fault(run, prober, DURING_NODE_DOWN, &answers);    // runs to the duration
 *     struct tally met = tradeoff_count_probes(run, prober, objective);
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_FAULTS_H
#define DUNLIN_REPORTS_TRADEOFF_FAULTS_H

#include "reports/prober.h"
#include "reports/tradeoff/tradeoff.h"

/* Plans the probes that the scenario's objectives on freshness need during this fault. */
void tradeoff_plan_rereads(struct prober *prober, const struct scenario *scenario,
                           enum during during, uint32_t count, struct span time);
void tradeoff_probe_fault(struct run *run, struct prober *prober, enum during during,
                          struct run_answers *answers);
/* Of the probes that the objective is about, those that meet it. */
struct tally tradeoff_count_probes(const struct run *run, struct prober *prober,
                                   const struct tradeoff_objective *asked);

#endif
