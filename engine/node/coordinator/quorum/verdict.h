/* verdict: how a keyspace stands, from a picture of the cluster (copies.h).
 *
 * `status`, `health`, `backup` and `export` ask here, and the metric `dunlin_may_fail` shows the
 * same margins. The simulator asks too, so its oracles judge what operators are told.
 *
 *     struct keyspace_verdict verdict = {.config = keyspace};
 *     verdict_judge(&verdict, &copies, FAILS_NODE);
 *     if (verdict_is_at_risk(&verdict, FAILS_NODE) || verdict.lost_partitions > 0) ...
 */
#ifndef DUNLIN_NODE_VERDICT_H
#define DUNLIN_NODE_VERDICT_H

#include "engine/node/coordinator/quorum/tolerance.h"

struct keyspace_verdict {
    struct keyspace_config config; /* The texts of this configuration are borrowed. */
    struct tolerance now[FAILURE_UNITS][LOSSES];
    uint32_t allowed[LOSSES]; /* tolerance_at_best() */
    uint32_t lost_partitions; /* Number of partitions that may have lost writes. */
};

/* Fills in the verdict for its `config`, with the margins of this one unit. */
void verdict_judge(struct keyspace_verdict *verdict, const struct copies *copies,
                   enum failure_unit unit);
/* Whether keys have stopped, or one more failure does harm that the settings would survive. */
bool verdict_is_at_risk(const struct keyspace_verdict *verdict, enum failure_unit unit);
/* Whether some replica reports a loss there, or will when it has fetched what is left. */
bool verdict_is_lost(const struct copies *copies, struct key_scope keyspace, uint32_t partition);

#endif
