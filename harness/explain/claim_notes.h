/* claim_notes: what nodes claim of their data, as facts of a recording, and which of them matter to
 * a verdict.
 *
 *     [  3.387601] n1 > gives #313 of k39 timestamp 3.387
 *     [  3.387639] n1 > has its quorum for #313 of k39, w = 1 of n1 n2 n4: it is written on n1
 *     [  4.680608] n4 > knows all writes up to timestamp 3.748
 *
 * Timestamps are told only where they may have decided something. A node's promise and its known
 * time advance often, so only the advance that passes a write of the verdict is told.
 */
#ifndef DUNLIN_HARNESS_CLAIM_NOTES_H
#define DUNLIN_HARNESS_CLAIM_NOTES_H

#include "engine/base/mark.h"
#include "harness/explain/subject.h"
#include "harness/judge/claims/claims.h"

struct claim_watch {
    struct recording *recording;
    const struct claims *claims;
    struct id_map stamps; /* version -> the timestamp that was told last */
    struct arena memory;
    struct timestamp promises[SCENARIO_NODES_MAX];
};

/* A run_mark_watch; `context` is the claim_watch. */
void claim_watch_hit(void *context, struct instant at, uint32_t host, const struct mark_hit *hit);
/* Adds the claim by which the run has failed, if any. */
void claim_watch_finish(struct claim_watch *watch, uint64_t violated_at);
void claim_watch_deinit(struct claim_watch *watch);

struct claim_choice {
    const struct recording *recording;
    const struct subject *subject; /* null: every write of the key */
    uint32_t key, partition;
    bool tells_stamps, tells_gc;
    uint32_t stamp_count;
    uint64_t stamps[SUBJECT_IDS_MAX];
    /* Last timestamp, by node and kind of claim. */
    uint64_t passed[SCENARIO_NODES_MAX][CLAIM_KINDS];
};

void claim_choice_init(struct claim_choice *choice, const struct recording *recording, uint32_t key,
                       const struct subject *subject);
/* Whether the story tells this fact. Call it for each fact with a claim, in order. */
bool claim_choice_takes(struct claim_choice *choice, const struct fact *fact);

#endif
