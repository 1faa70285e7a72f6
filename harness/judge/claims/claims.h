/* claims: checks what a node says of its data against the ledger, at the moment when it says so.
 *
 * A false claim often does no harm, because another repair comes first. These oracles do not wait
 * for the harm. Each states what must be true of the copies, or what evidence the claim needs.
 *
 *     claims_copies.c     follows the stores; what a start finds     acknowledgements
 *     claims_checkpoint.c "the checkpoint is made"                   acknowledgements
 *     claims_sync.c       "I have compared", "I am in sync", "ready" compared, in_sync, handover
 *     evidence_time.c     whether a time is proved (evidence.h)      watermark, expiry
 *     claims_watermark.c  "I know all writes up to T", and its uses  watermark
 *     claims_expiry.c     "this has expired everywhere"              expiry
 *     claims_quorum.c     "it is written", "others have it now"      acknowledgements, handover
 *     claims_map.c        "I will not forget this vote, or map"      durable_map
 *
 *     struct claims *claims = claims_create(history, &beliefs);
 *     claims_entry(claims, node, name, value, sequence);     // for each entry that a store takes
 *     claims_in_sync(claims, node, partition);
 *     if (history->verdict.failed) -> claims_falsehood(claims)
 */
#ifndef DUNLIN_HARNESS_CLAIMS_H
#define DUNLIN_HARNESS_CLAIMS_H

#include "engine/cluster/agreement/agreement_message.h"
#include "engine/cluster/membership.h"
#include "engine/node/key_standing.h"
#include "harness/judge/ledger.h"

/* How to ask a running node what it claims of its copy (engine/node/key_standing.h), and the time.
 * Owners and members are read from the map that the node goes by, or from the scenario. */
struct beliefs {
    void *context;
    /* False when the node does not serve. */
    bool (*standing)(void *context, uint32_t node, struct bytes key, struct key_standing *standing);
    /* Null while the node goes by the founders' settings. */
    const struct cluster_map *(*map)(void *context, uint32_t node);
    struct instant (*now)(void *context);
};

/* "n2 CLAIM, but TRUTH" is the verdict. */
struct falsehood {
    uint32_t node;
    /* The version that refutes the claim; null: the claim is about no key. */
    const struct version *version;
    struct buffer claim, truth;
};

/* A write's quorums, as its coordinator was asked for them. A value above NODE_REPLICAS_MAX means
 * the keyspace's quorum. */
struct asked_quorums {
    uint8_t w, dw, pw;
    bool precedes_move; /* the map that names the next owners came later in the same step */
    uint64_t ballot;    /* of a round on this key that has just ended; 0: none */
};

/* How a node comes to know a time: by the promises of all members, by a round of a partition's
 * replicas, or from the peer of its last session. */
enum learning { LEARNING_BY_GOSSIP, LEARNING_BY_ROUND, LEARNING_BY_ADOPTION };

struct claims;

struct claims *claims_create(struct history *history, const struct beliefs *beliefs);
void claims_destroy(struct claims *claims);
const struct ledger *claims_ledger(const struct claims *claims);
/* Null unless the run has failed by a claim. */
const struct falsehood *claims_falsehood(const struct claims *claims);
/* In seconds of the nodes' clocks since the run began: "12.345", or with a counter "12.345+2". */
void claims_append_timestamp(const struct claims *claims, struct timestamp at, struct buffer *to);

/* "#12 of k3" */
void claims_append_version(const struct claims *claims, const struct version *version,
                           struct buffer *to);
/* What the node does at this moment with the version, and on what grounds. */
void claims_tell_quorum(const struct claims *claims, uint32_t node, const struct version *version,
                        struct buffer *to);
void claims_tell_discard(const struct claims *claims, uint32_t node, const struct version *version,
                         struct buffer *to);

/* Appends what some owner stores with a deadline up to `due`. False when there is nothing. */
bool claims_tell_expired(const struct claims *claims, uint64_t due, struct buffer *to);

/* --- what happens to stores */

/* To read the disk of a node that is down: begin, call claims_entry() with sequence 0 for each
 * entry and claims_doubt_range() for each unreadable range, and end. */
void claims_begin_reading(struct claims *claims, uint32_t node);
void claims_end_reading(struct claims *claims, uint32_t node);
/* Entries from `from` to `to` may be lost; an empty `to` is the end of all. `is_silent`: the store
 * does not know that. */
void claims_damaged(struct claims *claims, uint32_t node, struct bytes from, struct bytes to,
                    bool is_silent);
/* claims_damaged() in steps, for a running node whose disk still shows some of the entries. */
void claims_begin_damage(struct claims *claims, uint32_t node);
void claims_doubt_range(struct claims *claims, uint32_t node, struct bytes from, struct bytes to,
                        bool is_silent);
void claims_survived(struct claims *claims, uint32_t node, struct bytes name, struct bytes value);
void claims_end_damage(struct claims *claims, uint32_t node, bool is_silent);
void claims_start(struct claims *claims, uint32_t node);
/* A process has begun to serve. Until then, all that is unsynced on its disk was acknowledged under
 * the sync policy of an earlier process. */
void claims_sync_policy(struct claims *claims, uint32_t node, bool syncs_always);
/* The newest cluster map has changed. */
void claims_replicas_changed(struct claims *claims);
/* `name` is an entry's key (entry_key.h). An empty value removes the entry. */
void claims_entry(struct claims *claims, uint32_t node, struct bytes name, struct bytes value,
                  uint64_t sequence);
void claims_advance(struct claims *claims, uint32_t node, uint64_t written, uint64_t durable);
void claims_partition_dropped(struct claims *claims, uint32_t node, uint32_t partition);
void claims_set_aside(struct claims *claims, struct bytes name);

/* --- what nodes say */

/* The node has read its records, and so repeats the claims in them. */
void claims_serving(struct claims *claims, uint32_t node);
void claims_map_adopted(struct claims *claims, uint32_t node, uint64_t version);
void claims_in_sync(struct claims *claims, uint32_t node, uint32_t partition);
/* The node ends the quarantine of these entries. */
void claims_healed(struct claims *claims, uint32_t node, struct bytes from, struct bytes to);
void claims_session_begun(struct claims *claims, uint32_t node, uint64_t peer_id);
/* Like claims_session_complete(), when the node had no space and took nothing. */
void claims_session_gave(struct claims *claims, uint32_t node, uint64_t peer_id,
                         struct bytes trees);
/* `trees`: the numbers of the trees that the node counts as compared, a uint32_t each. */
void claims_session_complete(struct claims *claims, uint32_t node, uint64_t peer_id,
                             struct bytes trees);
/* The claims that follow in this step come after this write of the node's store. */
void claims_stored(struct claims *claims, uint32_t node, uint64_t sequence);
/* The node's sessions have proved a time, which the node will know once its disk has synced. */
void claims_learned(struct claims *claims, uint32_t node, enum learning learning);
/* The node's known time for the partition has advanced. */
void claims_known(struct claims *claims, uint32_t node, uint32_t partition, struct timestamp known,
                  enum learning learning);
/* Checks the evidence for what the node knows now. */
void claims_step_ends(struct claims *claims, uint32_t node);
void claims_promise(struct claims *claims, uint32_t node, struct timestamp promised);
void claims_gossip(struct claims *claims, uint32_t node, const struct member_horizon *told);
/* The node claims that no member keeps a hint from before the node's start. `asked`: the members
 * that have answered this process. */
void claims_cleared(struct claims *claims, uint32_t node, struct node_set asked);
void claims_watermark(struct claims *claims, uint32_t node, struct timestamp watermark);
void claims_partition_watermark(struct claims *claims, uint32_t node, uint32_t partition,
                                struct timestamp watermark);
/* The node removes tombstones up to `up_to`, and what had expired by `cutoff` unless that is 0. */
void claims_removal(struct claims *claims, uint32_t node, struct bytes key, struct timestamp up_to,
                    uint64_t cutoff);
void claims_folded(struct claims *claims, uint32_t node, struct bytes key, struct timestamp up_to);
void claims_discarded(struct claims *claims, uint32_t node, struct bytes key, struct dot dot);
void claims_acknowledged(struct claims *claims, uint32_t node, struct bytes key, struct dot dot,
                         struct asked_quorums asked);
/* The node has made the checkpoint that was requested after `asked`. `entries` are the checkpoint's
 * names and values, with a length before each. */
void claims_checkpoint(struct claims *claims, uint32_t node, uint64_t asked, struct bytes entries);
void claims_vote(struct claims *claims, uint32_t node, bool accepts,
                 const struct agreement_message *vote);
/* The members have said that they do not need the dead `nodes`, which are therefore given up. */
void claims_unneeded(struct claims *claims, uint32_t asked, struct node_set nodes);
/* The node tells a member or an operator that it has stored this version of the map durably. */
void claims_map_is_durable(struct claims *claims, uint32_t node, uint64_t version);

#endif
