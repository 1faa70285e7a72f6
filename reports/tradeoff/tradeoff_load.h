/* tradeoff_load: what a setting means for the scenario's own clients. A keyspace may refuse one of
 * their commands, and their commands may get less than the keyspace guarantees to GET and SET.
 *
 *     struct workload_refusal refusal = load_refusal_of(scenario, subject, &changed);
 *     if (refusal.command != NULL) ...      // "WATCH", by "a keyspace that is not linearizable"
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_LOAD_H
#define DUNLIN_REPORTS_TRADEOFF_LOAD_H

#include "reports/workload.h"

/* The first command that would be refused if `own`, one of the scenario's keyspaces, were changed
 * to `keyspace`. */
struct workload_refusal load_refusal_of(const struct scenario *scenario,
                                        const struct keyspace_config *own,
                                        const struct keyspace_config *keyspace);

/* Each is a set of GUARANTEE_BIT(). */
struct load_guarantees {
    uint32_t given;           /* by the keyspace, to every command of the clients */
    uint32_t lost_by_request; /* through the quorums of a group's `request` */
};

/* If the trade-off's subject were changed to `keyspace`. */
struct load_guarantees load_guarantees_of(const struct scenario *scenario,
                                          const struct keyspace_config *keyspace);

#endif
