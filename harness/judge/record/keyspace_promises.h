/* keyspace_promises: what a keyspace guarantees by its settings alone (docs/guarantees.md). The
 * checker demands these of single requests (key_promises.h).
 *
 *     if (!keyspace->sloppy && keyspace_quorums_meet(keyspace, false)) ...
 */
#ifndef DUNLIN_HARNESS_KEYSPACE_PROMISES_H
#define DUNLIN_HARNESS_KEYSPACE_PROMISES_H

#include "engine/data/keyspace_config.h"

/* Whether a read's quorum and a write's have a replica in common, if no fallback takes part.
 * `share_centre`: both were asked for in one data centre that has replicas. */
bool keyspace_quorums_meet(const struct keyspace_config *keyspace, bool share_centre);
/* Whether later reads must see what a read has returned, where their quorums meet the write's. */
bool keyspace_keeps_reads(const struct keyspace_config *keyspace);
/* Whether the later of two writes wins, whatever the clocks say. */
bool keyspace_orders_writes(const struct keyspace_config *keyspace);
/* Whether GET, SET and DEL are linearizable. */
bool keyspace_promises_order(const struct keyspace_config *keyspace);

#endif
