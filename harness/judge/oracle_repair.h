/* oracle_repair: a replica that lacks an acknowledged write gets it in time.
 *
 *     if (now - quiet_since >= oracle_repair_time_min(history))
 *         oracle_check_repair(history, ledger, quiet_since, now);
 */
#ifndef DUNLIN_HARNESS_ORACLE_REPAIR_H
#define DUNLIN_HARNESS_ORACLE_REPAIR_H

#include "harness/judge/ledger.h"

/* Nanoseconds without any fault after which no copy is demanded yet. */
uint64_t oracle_repair_time_min(const struct history *history);
/* Nothing has been wrong since `quiet_since`, and keys have kept their owners. */
void oracle_check_repair(struct history *history, const struct ledger *ledger, uint64_t quiet_since,
                         struct instant now);

#endif
