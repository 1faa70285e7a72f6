/* tradeoff_faults: which probes are answered while the scenario's faults last.
 *
 *     fault       |=====================================|
 *     probes      |-- counted ------------------|-- not |     as long as the slowest answer took
 *
 * A probe counts as answered only if that happens before the fault ends: to wait for its end is no
 * availability. So the last probes, which had too little time, are left out.
 *
 *     tradeoff_probe_faults(run, prober, &answers);      // runs to the scenario's duration
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_FAULTS_H
#define DUNLIN_REPORTS_TRADEOFF_FAULTS_H

#include "reports/prober.h"
#include "reports/tradeoff/tradeoff.h"

void tradeoff_probe_faults(struct run *run, struct prober *prober, struct run_answers *answers);

#endif
