/* oracle_repair: a replica that lacks an acknowledged write gets it in time.
 *
 *     oracle_check_repair(history, ledger, quiet_since, now);
 */
#ifndef DUNLIN_HARNESS_ORACLE_REPAIR_H
#define DUNLIN_HARNESS_ORACLE_REPAIR_H

#include "harness/judge/ledger.h"

/* No fault has been active since `quiet_since`. Each key is judged by its own replicas. */
void oracle_check_repair(struct history *history, const struct ledger *ledger, uint64_t quiet_since,
                         struct instant now);

#endif
