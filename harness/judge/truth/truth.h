/* truth: the ground truth of a run, which is what the simulator did and saw. Every excuse of an
 * oracle is a question to it about one key or node and one span of time. It holds nothing that a
 * node believes.
 *
 *     truth_copies.c   what the losses in the ledger (ledger.h) mean for a write
 *     truth_disks.c    what faults did to each disk, and when its node was faulty
 *     truth_clocks.c   what each wall clock showed
 *     truth_maps.c     whom the cluster map names for a key
 *     truth_guesses.c  the worst that can have happened inside real nodes
 *
 * truth_notes.h has the functions that write the record.
 *
 *     if (!truth_may_miss(history, id, unasked, (struct span){read->begun, now}))
 *         history_fail(...);
 */
#ifndef DUNLIN_HARNESS_TRUTH_H
#define DUNLIN_HARNESS_TRUTH_H

#include "harness/judge/record/node_set.h"
#include "harness/tables/excuses.h"

struct history;

/* Nanoseconds of virtual time, both ends included. `until` may be UINT64_MAX. */
struct span {
    uint64_t from, until;
};

static const struct span WHOLE_RUN = {0, UINT64_MAX};

static inline bool spans_overlap(struct span left, struct span right) {
    return left.from <= right.until && right.from <= left.until;
}

static inline uint64_t larger_of(uint64_t left, uint64_t right) {
    return left > right ? left : right;
}

struct truth {
    struct uptime *uptime; /* who was up, and who reached whom */
    struct truth_disks *disks;
    struct truth_clocks *clocks;
    struct truth_maps *maps;
    struct truth_reports *reports;
    struct truth_witnesses *witnesses;
    struct truth_meetings *meetings;
    struct truth_consensus *consensus; /* null: no key ever takes a ballot */
    /* When the first node went by the cluster version that gives every key ballots (UINT64_MAX:
     * none has yet), and when a node last went by an older one. */
    uint64_t ballots_from, old_version_until;
    /* Members are trusted, so what any node stores or says may rest on lies from then on. */
    bool has_met_liar;
    bool is_beyond_model;      /* A fault has left the model, with `within_fault_model: false`. */
    bool is_unneeded;          /* all oracles that look into nodes are off */
    struct node_set destroyed; /* machines that the operator was asked to give up */
    /* The nodes are real processes, into which nobody looks. Then also: since when no fallback can
     * have been needed (UINT64_MAX: one may be now), and when the network last reset a connection
     * of a client with each node. */
    bool is_real;
    uint64_t calm_since, reset_at[SCENARIO_NODES_MAX];
};

/* Whether the ledger knows what every store holds. */
static inline bool truth_follows_stores(const struct truth *truth) {
    return !truth->has_met_liar && !truth->is_real && !truth->is_unneeded;
}

/* Whether a conditional write may take a ballot by now, also outside linearizable keyspaces. */
static inline bool truth_has_ballots(const struct truth *truth) {
    return truth->ballots_from != UINT64_MAX;
}

/* Since when every conditional write must take one; UINT64_MAX: not yet. */
static inline uint64_t truth_ballots_since(const struct truth *truth) {
    return larger_of(truth->ballots_from, truth->old_version_until);
}

/* --- copies */

/* Whether the write may rightly be gone: faults have destroyed its last copy, and as many copies as
 * its acknowledgement promised. Or a node that could not know better has misplaced it. */
bool history_is_excused(const struct history *history, uint32_t id);
/* Like history_is_excused(), for a backup that began at `since`. The backup may be older than
 * whatever has replaced the write. */
bool history_was_excused_since(const struct history *history, uint32_t id, uint64_t since);
/* When the losses began that have destroyed the write, if the cluster must still report them
 * (truth_reports.h); otherwise 0. */
uint64_t truth_loss_to_report(const struct history *history, uint32_t id);
/* For an excused write: whether it would exist had it been synced before the power failed. */
bool history_was_lost_unsynced(const struct history *history, uint32_t id);
/* For an excused write: the row of excuses.h that excuses its loss. */
enum excuse excuse_for_loss(const struct history *history, uint32_t id);
/* Whether the write was excused at any time. An unacknowledged write may have had a single copy. */
bool history_may_be_lost(const struct history *history, uint32_t id);
/* Why the faults that destroyed copies of the write do not excuse it; null: there were none, or
 * they do. */
const char *truth_refutes_excuse(const struct history *history, uint32_t id);
/* Whether faults had destroyed so many copies of the write that a read in this span, of all
 * replicas but `unasked`, may miss it. A replica that can know of its loss must answer no read. */
bool truth_may_miss(const struct history *history, uint32_t id, uint32_t unasked, struct span read);
/* Like truth_may_miss(), for a write quorum, which may include a replica that knows of its loss. */
bool truth_may_pass_over(const struct history *history, uint32_t id, uint32_t unasked,
                         struct span write);
/* Whether the delete may have taken effect: it was acknowledged, or some store has taken a new
 * tombstone of its key since it began. */
bool truth_may_have_deleted(const struct history *history, uint32_t id);
/* Whether any store has taken the write's value. */
bool truth_was_stored(const struct history *history, uint32_t id);
/* Whether a fault has destroyed any copy of the write, and whether no replica had one then. */
bool truth_has_lost_copy(const struct history *history, uint32_t id);
bool truth_has_left_replicas(const struct history *history, uint32_t id);
/* Whether some node lacked, in this span, a copy of the key that a fault had destroyed. */
bool truth_key_has_lost(const struct history *history, uint32_t key, struct span span);

/* --- disks */

/* When a fault last took synced data from the node, which may rightly put it out of sync for any
 * key; 0: never. While its disk goes on doing harm, that is UINT64_MAX. */
uint64_t truth_data_lost_at(const struct history *history, uint32_t node);
/* Whether faults have taken the last copy of this cluster map from these nodes. All of them must
 * have lost data, because a vote on an intact disk could bring the map back. */
bool truth_have_lost_map(const struct history *history, struct node_set nodes, uint64_t version);
/* When any node last lost data, synced or not; 0: never. */
uint64_t truth_last_loss(const struct history *history);
/* Whether the node lost data, synced or not, in this span. */
bool truth_had_loss(const struct history *history, uint32_t node, struct span span);
/* When the node's disk was last replaced, if the node can know that; otherwise 0. */
uint64_t truth_known_loss_at(const struct history *history, uint32_t node);
/* Whether the disk has corrupted or failed anything since it was last emptied. */
bool truth_disk_is_harmed(const struct history *history, uint32_t node);
/* Whether the disk has ever corrupted or failed anything. */
bool truth_disk_was_harmed(const struct history *history, uint32_t node);
/* True when all that a node has shown from `since` to `at` was on its disk by then, and the disk
 * has lost nothing since. */
bool history_is_on_disk(const struct history *history, uint32_t node, uint64_t since, uint64_t at);

/* --- clocks */

enum { ANY_NODE = SCENARIO_NODES_MAX };

/* Nanoseconds by which a timestamp that was given by the time `earlier` may be ahead of the wall
 * clock that `node` shows in the span `later`. Logical clocks follow the fastest wall clock. */
uint64_t truth_clock_lead(const struct history *history, uint64_t earlier, uint32_t node,
                          struct span later);
/* truth_clock_lead() for any node, and any timestamp up to the end of the span. */
uint64_t truth_clock_skew(const struct history *history, struct span span);

/* Milliseconds by which a wall clock was ahead of the true time. */
struct clock_range {
    int64_t least, most;
};

bool truth_clock_has_run(const struct history *history, uint32_t node);
/* Of a node that has run, from `since` until now. */
struct clock_range truth_clock_range(const struct history *history, uint32_t node, uint64_t since);
/* The milliseconds between the slowest and the fastest time that any clocks have shown. */
int64_t truth_clock_spread(const struct history *history);

/* --- placement */

/* The nodes that own the key when the map rests; none, while that is not known. */
struct node_set history_owners_of(const struct history *history, uint32_t key);

#endif
