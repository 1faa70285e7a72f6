/* holes: where this replica may lack writes that it has acknowledged, and when that is over.
 *
 * A hole belongs to one keyspace in one partition. Replicas with the same hole prove nothing to
 * each other:
 *
 *     n = 3, w = 2     n1  ....####....     a write that only n1 and n2 had may be gone,
 *                      n2  ......####..     so n3 alone cannot close their holes
 *                      n3  ............
 *
 * 1. Damage opens a hole. So does news of another directory of this node (directories.h), except
 *    in linearizable keyspaces of partitions that the other directory has not claimed. A snapshot
 *    or a backup misses its original in the same way.
 * 2. A replica does not vote in a hole, and is not *intact* there. Nor is a replica intact that
 *    has yet to hear of one of its directories.
 * 3. A hole closes once the replica has compared with an intact replica of every write quorum.
 *    To vote, a directory must have such replicas store its note: in a linearizable keyspace,
 *    with a claim of the partition.
 *    A sole other replica may be outdated without knowing it, so a third member must be heard.
 * 4. In other keyspaces, a replica that has compared with the missed directory counts as intact.
 * 5. A loss is reported while rule 3 cannot be met. Only the operator waives that.
 * 6. An old disk that has taken writes by an old map has holes that no replica can close.
 *
 * This module knows no node, store or clock. loss.h tells it what happens, and
 * tests/node/replica/loss_histories_test.c runs it through every history of a small cluster.
 *
 *     if (holes_hear(&holes, &statement, linearizable_keyspaces)) ...   // compare again
 *     holes_note_session(&holes, &view, place, &statement);
 *     if (holes_review(&holes, &view)) ...                             // start sessions
 */
#ifndef DUNLIN_NODE_HOLES_H
#define DUNLIN_NODE_HOLES_H

#include "engine/data/key_scope.h"
#include "engine/data/leaf_ranges.h"
#include "engine/data/ring.h"
#include "engine/node/replica/loss/directories.h"
#include "engine/node/replica/loss/log_positions.h"

enum { HOLES_KEYSPACES_MAX = 32 };

enum hole_kind {
    HOLE_OF_DIRECTORY,  /* what the directories with `is_missed` have acknowledged */
    HOLE_WHOLE,         /* any key of the partition */
    HOLE_IN_QUARANTINE, /* The store knows the ranges, also after a restart. */
    HOLE_DIVERGED,      /* divergence.h */
    HOLE_KINDS,
};

/* The holes of one partition. Each field has a bit for each keyspace. */
struct hole {
    uint32_t open[HOLE_KINDS];
    /* By its map, the node is no replica. The hole is kept, because a newer map may differ. */
    uint32_t dormant;
    uint32_t hopeless; /* By what the other replicas say, they cannot close the hole. */
    /* The hole was still hopeless after the node had fetched all that the replicas have. */
    uint32_t reported;
    /* No holes: the node may have taken writes here by an old map, if an earlier life on the old
     * disk has served like that. SERVED_NOT needs no such life: this process may have. */
    uint32_t astray[SERVICES];
};

struct holes {
    struct directories directories;
    struct hole *of;  /* by partition */
    uint32_t *intact; /* By partition and keyspace, the places that were intact in a session. */
    struct key_scope keyspaces[HOLES_KEYSPACES_MAX]; /* borrowed; the narrowest comes first */
    uint32_t partition_count, keyspace_count;
    /* Numbers of partitions: with any hole, with one that is not dormant, with a reported one. */
    uint32_t open, count, reported;
    uint64_t changes;   /* Grows whenever a hole or the own note changes. */
    bool was_confirmed; /* This directory has served the cluster before it heard of another. */
    bool is_restored;   /* It is a backup, and has yet to learn whether the cluster has gone on. */
    bool doubts_map;    /* map_doubt.h */
    bool is_unsaved;
    /* divergence.h has half of a report, so the record keeps `astray` and `old_after`. */
    bool may_diverge;
    uint64_t
        old_after; /* The disk lacks the lives up to this incarnation. 0: nobody has said so. */
};

/* What a peer has said of its holes and directories. All bytes are borrowed. */
struct statement {
    uint64_t member, directory; /* Directory 0: the cluster's version has no notes. */
    struct bytes leaves;        /* Without notes: the holes of all keyspaces (leaf_ranges.h). */
    struct bytes keyspaces, notes;
    bool is_durable; /* The notes are on the peer's disk. */
    bool is_damaged; /* The peer may lack writes that its present directory has taken. */
    bool doubts_map;
    /* By statement_weigh(): */
    bool is_aware;   /* The peer knows all directories of its own that this node knows of. */
    bool has_stored; /* The peer has this directory's present note on its disk. */
};

/* Who holds one keyspace's keys in a partition. Sets have a bit for each place of a replica. */
struct keyspace_replicas {
    /* Each acknowledged write is on `w` of each side. The joint phase has a second side. */
    struct {
        uint32_t replicas, w;
        bool is_local; /* Each is also on most of the replicas of one data centre. */
    } sides[2];
    bool is_replica;      /* this node, now or after the move */
    bool is_next;         /* only after the move */
    bool is_only_copy;    /* only_copy.h */
    bool has_votes;       /* Some of its writes take a ballot. */
    bool is_linearizable; /* All do, so a directory takes none before it has claimed. */
};

/* One partition, by the node's present map. */
struct partition_view {
    uint16_t partition;
    struct keyspace_replicas keyspaces[HOLES_KEYSPACES_MAX];
    const struct statement *peers[RING_LIST_MAX]; /* the latest of each other replica, or null */
    uint32_t centres[RING_LIST_MAX];              /* the places in the data centre of each place */
    uint32_t given_up;
    bool is_forced; /* The operator has given those up by force, and so accepted any loss. */
    uint32_t withheld; /* keyspaces that get no new report yet */
    struct bytes quarantined; /* this node's leaves */
    bool is_compared;         /* with all other replicas, and no member has named a newer map */
    bool has_second_opinion;  /* Two other members have been heard, or all that there are. */
    bool has_newest_map;      /* No member can have a newer one. */
};

void holes_init(struct holes *holes, uint32_t partition_count);
void holes_deinit(struct holes *holes);
void holes_check(const struct holes *holes);

/* Keyspaces in which any key of the partition may be lacking. */
static inline uint32_t hole_whole_keyspaces(const struct hole *hole) {
    return hole->open[HOLE_OF_DIRECTORY] | hole->open[HOLE_WHOLE] | hole->open[HOLE_DIVERGED];
}
/* Keyspaces that have a hole in the partition, dormant or not. */
static inline uint32_t hole_keyspaces(const struct hole *hole) {
    return hole_whole_keyspaces(hole) | hole->open[HOLE_IN_QUARANTINE];
}
static inline uint32_t holes_in(const struct holes *holes, uint16_t partition) {
    const struct hole *hole = &holes->of[partition];
    return holes->count == 0 ? 0 : hole_keyspaces(hole) & ~hole->dormant;
}
static inline bool hole_is_whole(const struct hole *hole, uint32_t keyspace) {
    return (hole_whole_keyspaces(hole) >> keyspace & 1) != 0;
}

/* --- what happens (holes.c) */

/* Keys keep their holes when they come to another keyspace. */
void holes_take_keyspaces(struct holes *holes, const struct key_scope *keyspaces, uint32_t count);
/* Earlier sessions say nothing of keys that replicas have got since. */
void holes_replicas_changed(struct holes *holes);
/* Bits beyond the last keyspace are ignored. */
void holes_open(struct holes *holes, uint16_t partition, enum hole_kind kind, uint32_t keyspaces);
/* No session so far shows that a peer was intact. */
void holes_forget_sessions(struct holes *holes);
/* A restored backup is a directory of its own, because the original may return too. */
void holes_begin_restored(struct holes *holes, uint64_t id);
/* The cluster has outlived that backup, which therefore counts no more than an empty directory. */
void holes_miss_original(struct holes *holes);
/* The directory is an earlier state of itself. It becomes directory `id`, and misses the later. */
void holes_roll_back(struct holes *holes, uint64_t id);
/* Rule 6, wherever `astray` is set up to this service. False when that is nowhere. */
bool holes_diverge(struct holes *holes, enum service earlier);
/* Merges the notes. True when they tell of another directory of this node, so that no session so
 * far counts. All writes to the keyspaces in `by_consensus` need votes. */
MUST_USE bool holes_hear(struct holes *holes, const struct statement *told, uint32_t by_consensus);
/* A session of the partition is complete. `told` is from its beginning, and weighed just now. */
void holes_note_session(struct holes *holes, const struct partition_view *view, uint32_t place,
                        const struct statement *told);
/* Claims, closes and reports. True when further sessions could close a hole. */
bool holes_review(struct holes *holes, const struct partition_view *view);
/* An earlier process has reported these holes. */
void holes_resume_report(struct holes *holes, uint16_t partition, uint32_t keyspaces);
/* The operator's word closes the reported holes of these keyspaces. Review the partition then. */
void holes_accept(struct holes *holes, uint16_t partition, uint32_t keyspaces);
/* Whether the view's peers could close a new hole in its quarantined leaves. */
bool holes_could_be_filled(const struct holes *holes, const struct partition_view *view);

/* --- statements and the record (holes_codec.c) */

/* What the node has beside its holes. */
struct own_damage {
    struct bytes quarantined, unreadable; /* leaves */
};

/* Adds the leaves for which the node does not vouch in any of these keyspaces. */
void holes_list(const struct holes *holes, uint32_t keyspaces, struct own_damage damage,
                struct buffer *leaves);
/* With the notes about this node and `member`, or with member 0 about all. */
void statement_encode(const struct holes *holes, struct own_damage damage, uint64_t member,
                      bool is_durable, struct buffer *to);
/* False when the bytes are malformed. Sets all but `member` and `leaves`. */
MUST_USE bool statement_decode(struct bytes from, struct statement *told);
void statement_weigh(struct statement *told, const struct directories *known);
/* The leaves for which the peer does not vouch in the keyspace. */
struct bytes statement_leaves(const struct statement *told, struct key_scope keyspace);

/* All but quarantines and sessions. */
void holes_encode(const struct holes *holes, struct buffer *to);
/* Into holes that have their keyspaces, and no directory yet. */
void holes_decode(struct holes *holes, uint64_t self, struct reader *from);

#endif
