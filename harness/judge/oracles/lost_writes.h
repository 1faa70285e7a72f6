/* lost_writes: counts acknowledged writes, updates and deletes as lost, each once.
 *
 * The final state shows some losses (oracle_end.c, oracle_updates.c). A later write, delete or
 * expiry hides the other losses, so those writes have `lost_at`: from the ledger, which sees the
 * last copy go, or on real nodes from the first reply that lacked them.
 *
 *     lost_writes_count_covered(history, key, &live, now);
 */
#ifndef DUNLIN_HARNESS_LOST_WRITES_H
#define DUNLIN_HARNESS_LOST_WRITES_H

#include "harness/judge/history.h"

void lost_writes_count(struct history *history, uint32_t id);
/* What has destroyed the write, as a clause for people. */
const char *lost_writes_cause(const struct history *history, uint32_t id);
/* Adds the write to one metric, for whose story it is kept. */
void lost_writes_count_as(struct history *history, enum figure figure, uint32_t id);
/* The oracle that fails when faults have destroyed this write. */
enum oracle lost_writes_oracle(const struct history *history, uint32_t id);
/* A reply has lacked the write. On real nodes, that is all that can be seen of a loss. */
void lost_writes_note_missed(struct history *history, uint32_t id, struct instant now);
/* `live` is what the key's replicas hold at the end. */
void lost_writes_count_covered(struct history *history, uint32_t key, const struct id_set *live,
                               struct instant now);

#endif
