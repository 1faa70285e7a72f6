/* keyspace_guarantees: all that a keyspace guarantees in a cluster, by the checker's own rules for
 * reads (keyspace_promises.h) and for acknowledged writes (quorum_rule.h). `tradeoff` uses it.
 *
 *     if (keyspace_guarantees(cluster, keyspace) & GUARANTEE_BIT(FRESH_READS)) ...
 */
#ifndef DUNLIN_HARNESS_KEYSPACE_GUARANTEES_H
#define DUNLIN_HARNESS_KEYSPACE_GUARANTEES_H

#include "harness/scenario/scenario.h"

enum {
    GUARANTEES_OF_FRESHNESS = GUARANTEE_BIT(FRESH_READS) | GUARANTEE_BIT(FRESH_LOCAL_READS) |
                              GUARANTEE_BIT(OVERLAP) | GUARANTEE_BIT(LOCAL_OVERLAP)
};

/* Whether the founder may store keys of the keyspace, as a replica or a fallback. */
bool keyspace_may_use(const struct keyspace_config *keyspace, const struct scenario_node *node);
/* Whether any node, also one that joins later, can take a write for a key that it has no replica
 * of. If none can, `sloppy` changes nothing. */
bool keyspace_has_spare_nodes(const struct scenario_cluster *cluster,
                              const struct keyspace_config *keyspace);
/* A GUARANTEE_BIT() for each that it gives among the cluster's founders. */
uint32_t keyspace_guarantees(const struct scenario_cluster *cluster,
                             const struct keyspace_config *keyspace);

#endif
