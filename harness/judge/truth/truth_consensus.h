/* truth_consensus: when a key's keyspace is linearizable, and when its ballots are within the fault
 * model.
 *
 *     map          1 .... 2 (turns it on) .... 4 (has ended) ......... 5 (turns it off) ....
 *     promised                                 |-----------------------|
 *
 * A key's promise lapses when its replicas lose more than any Paxos can bear (docs/guarantees.md),
 * and holds again once they agree. Losses that the cluster must report are no such reason: the key
 * has to answer with an error until the operator accepts them (truth_reports.h).
 *
 *     for (uint32_t i = 0; truth_consensus_span(history, key, i, &span); i++) ...
 */
#ifndef DUNLIN_HARNESS_TRUTH_CONSENSUS_H
#define DUNLIN_HARNESS_TRUTH_CONSENSUS_H

#include "engine/cluster/map/cluster_map.h"
#include "harness/judge/history.h"

/* Why a key is not promised to be linearizable. */
enum consensus_lapse {
    LAPSE_NONE,
    LAPSE_OTHER_MODE,    /* The keyspace is not linearizable, or that is changing. */
    LAPSE_SILENT_LOSS,   /* A replica has lost data in a way that it need not notice. */
    LAPSE_MAJORITY_LOST, /* Most replicas have lost data, and the cluster may go on without it. */
    LAPSE_OVERRULED,     /* A map was forced, files differ, or a node has lied. This never ends. */
};

/* Sets `has_ballots` and `spelling` of the keys. Returns null if no key ever takes a ballot. */
struct truth_consensus *truth_consensus_create(struct history *history);
void truth_consensus_destroy(struct truth_consensus *consensus);

/* No node has gone by a map this new before. */
void truth_consensus_note_map(struct history *history, const struct cluster_map *map, uint64_t now);
/* A fault has taken synced data from the node. */
void truth_consensus_note_loss(struct history *history, uint32_t node, uint64_t now);
/* The node has its disk back, and the members can tell it what it has missed. */
void truth_consensus_note_return(struct history *history, uint32_t node, uint64_t now);
/* The node starts without data or promises that it had synced, and need not notice. */
void truth_consensus_note_silent_loss(struct history *history, uint32_t node, uint64_t now);
/* A replica has lost this one key, and need not notice. */
void truth_consensus_note_hidden_key(struct history *history, uint32_t key, uint64_t now);
/* The operator has told the node to go on without what it has lost. */
void truth_consensus_note_acceptance(struct history *history, uint32_t node, uint64_t now);
/* Whether a loss has hit the key, and its only remaining effect can be that the replicas differ. */
bool truth_consensus_awaits_repair(const struct history *history, uint32_t key, uint64_t now);
/* All replicas of a key that awaited repair now hold the same. */
void truth_consensus_note_repaired(struct history *history, uint32_t key, uint64_t now);
/* An owner runs a round on the key. */
void truth_consensus_note_round(struct history *history, uint32_t key, uint64_t now);
/* When an owner last ran a round on the key, or 0. Consensus on the key must have begun. */
uint64_t truth_consensus_last_round(const struct history *history, uint32_t key);
/* A node is given a file with these settings. */
void truth_consensus_note_file(struct history *history, const struct scenario_cluster *cluster,
                               uint64_t now);

/* False when the key has no such span. A span that still lasts ends at UINT64_MAX. */
bool truth_consensus_span(const struct history *history, uint32_t key, uint32_t index,
                          struct span *span);
/* The first span from that time on in which the key's conditional writes must form a sequence,
 * whatever its keyspace is. False when there is none. */
bool truth_consensus_sequence_span(const struct history *history, uint32_t key, uint64_t from,
                                   struct span *span);
/* The first lapse of the key within the span. */
enum consensus_lapse truth_consensus_lapse(const struct history *history, uint32_t key,
                                           struct span span);
/* Whether the key has stayed within the fault model in the span. Ignores LAPSE_OTHER_MODE. */
bool truth_consensus_holds_in(const struct history *history, uint32_t key, struct span span);
/* Whether the key has stayed within the fault model throughout the run. */
bool truth_consensus_holds(const struct history *history, uint32_t key);
/* Whether a node may have run consensus on the key by now, also outside the promise. */
bool truth_consensus_has_begun(const struct history *history, uint32_t key);

/* Whether this write replaces earlier ones, as in last write wins. A key that becomes linearizable
 * keeps only the newest of its siblings. */
static inline bool write_replaces_earlier(const struct history *history,
                                          const struct write_record *write) {
    return write->blind || truth_consensus_has_begun(history, write->key);
}

#endif
