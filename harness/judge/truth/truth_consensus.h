/* truth_consensus: when a key's keyspace is linearizable, within the fault model.
 *
 *     map          1 .... 2 (turns it on) .... 4 (has ended) ......... 5 (turns it off) ....
 *     promised                                 |-----------------------|
 *
 * The promise ends for good when more is lost than any Paxos can bear (docs/guarantees.md): a
 * disk goes back unnoticed, a map is forced, or as many nodes lack data at once as make a majority.
 *
 *     for (uint32_t i = 0; truth_consensus_span(history, key, i, &span); i++) ...
 */
#ifndef DUNLIN_HARNESS_TRUTH_CONSENSUS_H
#define DUNLIN_HARNESS_TRUTH_CONSENSUS_H

#include "engine/cluster/map/cluster_map.h"
#include "harness/judge/history.h"

/* Sets `has_ballots` of the history's keys. Null if none has. */
struct truth_consensus *truth_consensus_create(struct history *history);
void truth_consensus_destroy(struct truth_consensus *consensus);

/* No node has gone by a map this new before. */
void truth_consensus_note_map(struct history *history, const struct cluster_map *map, uint64_t now);
/* A fault has taken synced data from the node. `is_silent`: it may not notice. */
void truth_consensus_note_loss(struct history *history, uint32_t node, bool is_silent,
                               uint64_t now);
/* A node is given a file with these settings. */
void truth_consensus_note_file(struct history *history, const struct scenario_cluster *cluster,
                               uint64_t now);

/* False when the key has no such span. One that goes on ends at UINT64_MAX. */
bool truth_consensus_span(const struct history *history, uint32_t key, uint32_t index,
                          struct span *span);
/* Whether the promise has not ended for good. */
bool truth_consensus_holds(const struct history *history, uint32_t key);
/* Whether a node may have run consensus on the key by now, also outside the promise. */
bool truth_consensus_has_begun(const struct history *history, uint32_t key);

/* Whether the last write wins if this one does. A key that becomes linearizable keeps only the
 * newest of its siblings. */
static inline bool write_replaces_earlier(const struct history *history,
                                          const struct write_record *write) {
    return write->blind || truth_consensus_has_begun(history, write->key);
}

#endif
