/* trust: what this replica may do for a partition, and if it may not, why and whom it waits for.
 *
 *     it may                 when it has synced (completed an anti-entropy session)
 *     answer reads           with the other replicas, since it was last empty, restored or damaged
 *     let a move finish      also since the move began, if that could lose writes otherwise
 *     advance the watermark  also with every peer, after all members made their promises
 *
 * Only a replica that is given up is left out, whatever the failure detector says. Before a dead
 * one is given up, each member is asked whether it needs that one (engine/cluster/give_up.h):
 *
 *     a write with w = 2 is on    n1 (dead, leaves)   and   n2
 *     the next replica gets it from                         n2, if n2 still has it
 *
 * n2 cannot vouch for that when it is out of sync, or after a restart that may have cost it writes.
 *
 * This module knows no node, store or clock. trust_events.h tells it what happens.
 *
 *     trust_data_lost(&trust, partition, TRUST_DAMAGED);
 *     struct trust_obstacle obstacle = trust_obstacle(&trust, TRUST_READS, partition);
 *     if (obstacle.reason != TRUST_OK) ...                  // start a session with obstacle.member
 */
#ifndef DUNLIN_NODE_TRUST_H
#define DUNLIN_NODE_TRUST_H

#include "engine/base/list.h"
#include "engine/data/object/causal.h"
#include "engine/data/ring.h"
#include "engine/node/core/members.h"

enum trust_duty { TRUST_READS, TRUST_MOVE, TRUST_WATERMARK };

/* Why a replica must sync. The text completes "it must compare the partition with n2 ...". */
#define TRUST_REASONS(X)                                                                           \
    X(OK, "")                                                                                      \
    /* The replica is out of sync, and answers no reads: */                                        \
    X(INCOMPLETE, "after a start with an empty or incomplete store")                               \
    X(NEW_REPLICA, "as a new replica")                                                             \
    X(DAMAGED, "after disk damage")                                                                \
    X(OLD_COPY, "after a start from an old copy of its disk")                                      \
    X(MISSED_MOVE, "after it has missed a topology change")                                        \
    /* A move needs one more session: */                                                           \
    X(NEW_KEYS, "to get keys that it did not own")                                                 \
    X(NEW_KEYSPACES, "before the keyspaces change")                                                \
    X(CHANGEOVER, "to get the last writes from before `linearizable` changed")                     \
    X(REPLICAS_LEAVE, "before replicas leave that may have the only copies of a write")            \
    X(ONLY_REPLICA, "as the only replica so far")                                                  \
    X(DATA_RETURNS, "to get back what it has lost")                                                \
    X(BROKEN_LOG, "before it votes, because it may have lost the end of its log")                  \
    X(HINTS_LEAVE, "before a node leaves that may still store hints")                              \
    /* Only why a dead member is still needed: */                                                  \
    X(RESTARTED, "after a restart that may have cost it writes")                                   \
    X(HINTS_LOST, "after a restart or disk damage, since either may have kept a write as a hint")

#define AS_REASON(name, text) TRUST_##name,
enum trust_reason { TRUST_REASONS(AS_REASON) };
#undef AS_REASON

struct trust_obstacle {
    enum trust_reason reason;
    uint32_t member; /* awaited, a dead one first; MEMBER_NONE: none is left */
};

/* The replicas of a partition; during a move, the current and the next ones. */
struct replica_set {
    uint16_t members[RING_LIST_MAX];
    uint8_t count;
    /* A bit for each place in `members`: */
    uint32_t self;    /* 0: this node is no replica */
    uint32_t current; /* The places that were replicas before the move, too. */
    uint32_t sharing; /* the others that own some of the same keys as this node */
    /* A bit for each class of keys: */
    uint8_t owned;       /* The classes of keys that this node owns, now or after the move. */
    uint8_t not_current; /* that move, and of which this node is no current replica */
    bool moves;
    bool loses_copies;  /* The replicas that leave may have the only copies of a write. */
    bool shrinks;       /* some keys will have fewer replicas */
    uint32_t handovers; /* how often the partition has got other replicas */
};

/* The bit of the member's place; 0 when it is no replica. */
uint32_t replica_set_place_bit(const struct replica_set *set, uint32_t member);
/* The places of the other replicas, in any keyspace; 0 when this node is none itself. */
static inline uint32_t replica_set_others(const struct replica_set *set) {
    return set->self == 0 ? 0 : ((1U << set->count) - 1) & ~(uint32_t)set->self;
}
/* Goes on to the next of these places. */
static inline bool replica_set_next_other(const struct replica_set *set, uint32_t *place) {
    while (*place < set->count && (replica_set_others(set) >> *place & 1) == 0)
        ++*place;
    return *place < set->count;
}

struct trust_partition {
    struct replica_set replicas;
    enum trust_reason gap;  /* Why the partition is out of sync. Only whether it is, is saved. */
    enum trust_reason debt; /* why a move needs one more session */
    uint32_t synced;        /* places with which a session has completed since */
    uint32_t given;         /* the same for sessions in which this node had no space to take */
};

/* Of the writes that this node has acknowledged with a fallback in place of a peer. */
enum trust_hinted { HINTED_NONE, HINTED_UNSYNCED, HINTED_IN_SESSION };

struct trust_peer {
    enum member_parting parting;
    enum trust_hinted hinted;
    bool is_dead;      /* only says which member a reason names */
    bool shares;       /* some partition with this node */
    bool is_caught_up; /* a session of all that they share has completed since the start */
    /* These three flags outlast a restart that loses nothing (intact.h). Since any other restart,
     * the peer: */
    bool was_met;         /* has answered */
    bool was_seen;        /* was seen without last copies; also since data was last lost */
    bool was_compared;    /* has been caught up with */
    uint64_t incarnation; /* The peer's incarnation that answered last. 0: none yet. */
    uint64_t generation;  /* when the session under way began */
    /* The least promise when that session began, and when the last complete one did. 0: none. */
    struct timestamp session_promise, synced_promise;
};

struct trust {
    struct trust_partition *partitions;
    struct trust_peer *peers; /* by member */
    LIST_OF(uint16_t) own;    /* the partitions of which this node is a replica, ascending */
    uint32_t partner_count;   /* of the peers that share any of them */
    uint32_t partition_count, peer_count, self;
    uint32_t out_of_sync, to_compare; /* own partitions with a gap; with only a debt */
    uint64_t generation;              /* grows whenever earlier sessions cease to count */
    bool unsaved;                     /* the durable bits have changed */

    bool may_have_lost_writes; /* at some stop, because they were not synced */
    /* The node has writes of an earlier incarnation; trust_note_hinted() was called. */
    bool has_restarted, has_hinted;
    bool is_sloppy;              /* some keyspace is */
    bool has_given, was_refused; /* any trust_note_given(), trust_note_refused() in this life */
    bool is_joining;
    struct mark_log *marks;
};

void trust_init(struct trust *trust, uint32_t partitions, uint32_t members, uint32_t self);
void trust_deinit(struct trust *trust);
void trust_lend_marks(struct trust *trust, struct mark_log *log);
void trust_check(const struct trust *trust);

/* --- what the replica may do (trust_rules.c) */

/* Of a partition that this node owns; nothing stands in the way of any other. */
struct trust_obstacle trust_obstacle(const struct trust *trust, enum trust_duty duty,
                                     uint16_t partition);
/* The same for all partitions, of which `count` have one. An obstacle with a dead member comes
 * first. */
struct trust_obstacle trust_first_obstacle(const struct trust *trust, enum trust_duty duty,
                                           uint32_t *count);
/* How many obstacles a move has here, mostly without a walk over the partitions. */
uint32_t trust_count_move_obstacles(const struct trust *trust);
/* How far the watermark may advance: the least promise with which all peers that share a partition
 * have synced. `last` is the peer that holds it there; MEMBER_NONE when none shares any. */
struct timestamp trust_synced_promise(const struct trust *trust, uint32_t *last);
/* Why the member may have the last copy of a write that this node has acknowledged. */
enum trust_reason trust_needs_member(const struct trust *trust, uint32_t member);
/* Whether a restart may have cost this node writes that it shared with the member alone. */
bool trust_may_have_unsynced(const struct trust *trust, uint32_t member);
/* Whether the member may have any write that this node has lost by a restart, or as a hint. */
bool trust_may_have_more(const struct trust *trust, uint32_t member);
/* Whether a replica may lack a write of this node, because a fallback took it instead. */
bool trust_rests_on_hints(const struct trust *trust);
const char *trust_reason_text(enum trust_reason reason);

static inline const struct replica_set *trust_replicas(const struct trust *trust,
                                                       uint16_t partition) {
    return &trust->partitions[partition].replicas;
}
static inline bool trust_is_out_of_sync(const struct trust *trust, uint16_t partition) {
    const struct trust_partition *state = &trust->partitions[partition];
    return state->replicas.self != 0 && state->gap != TRUST_OK;
}
static inline bool trust_is_in_sync(const struct trust *trust, uint16_t partition) {
    const struct trust_partition *state = &trust->partitions[partition];
    return state->replicas.self != 0 && state->gap == TRUST_OK;
}
/* The classes of keys that the replica gets in a move, and may still lack. */
static inline uint32_t trust_unfilled(const struct trust_partition *state) {
    bool is_filled = state->debt == TRUST_OK || state->debt == TRUST_CHANGEOVER;
    return is_filled ? 0 : state->replicas.not_current;
}
/* TRUST_READS for one class of keys. A replica that gets more keys still answers for the rest. */
static inline bool trust_answers_reads(const struct trust *trust, uint16_t partition,
                                       uint32_t key_class) {
    const struct trust_partition *state = &trust->partitions[partition];
    return trust_is_in_sync(trust, partition) && (trust_unfilled(state) >> key_class & 1) == 0;
}

/* --- which sessions are needed (trust_rules.c) */

static inline bool trust_must_sync(const struct trust *trust, uint16_t partition) {
    return trust_is_out_of_sync(trust, partition) || trust->partitions[partition].debt != TRUST_OK;
}
static inline uint32_t trust_count_to_sync(const struct trust *trust) {
    return trust->out_of_sync + trust->to_compare;
}
/* The places with which the partition must sync, whether it has or not; and those still left. */
uint32_t trust_required(const struct trust *trust, uint16_t partition);
uint32_t trust_awaited(const struct trust *trust, uint16_t partition);
/* Whether no further session with the member is needed for the partition. */
bool trust_has_synced(const struct trust *trust, uint16_t partition, uint32_t member);
/* Whether the move can do with a session in which this node takes nothing. */
bool trust_may_only_give(const struct trust *trust, uint16_t partition);
/* Whether it can, and there has been one with the member. */
bool trust_has_given(const struct trust *trust, uint16_t partition, uint32_t member);
/* Why a partition that is streamed needs one more session. */
enum trust_reason trust_debt_of_move(const struct trust *trust, uint16_t partition,
                                     bool keyspaces_change);
/* A member leaves or is given up. Its hints may be second copies of writes in any partition. */
bool trust_hints_may_leave(const struct trust *trust);

/* --- what happens (trust.c) */

enum { TRUST_ALL_PARTITIONS = -1, TRUST_NO_PARTITION = -2 };
/* Data may be lost: of a partition, of all, or only hints. No earlier session makes up for that. */
void trust_data_lost(struct trust *trust, int32_t partition, enum trust_reason why);

/* `is_new`: it has joined while this node runs, so it has nothing that this node lost before. */
void trust_add_peer(struct trust *trust, uint32_t member, bool is_new);
void trust_remove_peer(struct trust *trust, uint32_t member);
/* What the failure detector says. */
void trust_note_status(struct trust *trust, uint32_t member, bool is_dead);
/* The member itself has said whether a write may rest on it and one other node's hint or copy. */
void trust_note_seen(struct trust *trust, uint32_t member, bool may_keep_last_copies);
/* A write was acknowledged with a fallback in place of the member. */
void trust_note_hinted(struct trust *trust, uint32_t member);
void trust_set_replicas(struct trust *trust, uint16_t partition, const struct replica_set *set);
/* At the start. A partition without other replicas is in sync, whatever was saved. */
void trust_begin(struct trust *trust, uint16_t partition, bool was_in_sync);
/* The partition has other replicas or another phase. `stayed`: this node was one all the time. */
void trust_replicas_changed(struct trust *trust, uint16_t partition, bool stayed);
/* After these: earlier sessions say nothing of keys that this node did not own then. */
void trust_placement_changed(struct trust *trust);
void trust_require_sync(struct trust *trust, uint16_t partition, enum trust_reason why);

/* `promise`: the least of all members, or 0 if the session leaves out some shared partition. */
void trust_session_begins(struct trust *trust, uint32_t member, struct timestamp promise);
/* The session under way lets no watermark advance, whatever it began with. */
void trust_session_is_partial(struct trust *trust, uint32_t member);
/* The member may have lost data, so only sessions that begin from now on count. */
void trust_void_sessions(struct trust *trust, uint32_t member);
/* Each answer tells which incarnation of the member gave it. */
void trust_session_answered(struct trust *trust, uint32_t member, uint64_t incarnation);
/* False when either side may have lost data since the session began: then it proves nothing. */
bool trust_session_counts(const struct trust *trust, uint32_t member);
/* For each partition of a complete session that counts. True when no other session is needed. */
MUST_USE bool trust_note_synced(struct trust *trust, uint16_t partition, uint32_t member);
/* In place of that, if this node took nothing. The debt stays, and holds the watermark back. */
void trust_note_given(struct trust *trust, uint16_t partition, uint32_t member);
/* A session goes on although the peer had no space for what it was sent. */
void trust_note_refused(struct trust *trust);
/* After these. True when trust_synced_promise() may have grown. */
MUST_USE bool trust_session_ends(struct trust *trust, uint32_t member, bool has_caught_up);
/* True when the partition has just ceased to need sessions, as when a replica was given up. */
MUST_USE bool trust_review(struct trust *trust, uint16_t partition);

#endif
