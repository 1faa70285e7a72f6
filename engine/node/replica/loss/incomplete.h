/* incomplete: where this replica may lack writes that it has acknowledged, and when that is over.
 *
 * Such keys form an *incomplete range*, within one keyspace and partition. Replicas that are
 * incomplete in the same range prove nothing to each other:
 *
 *     n = 3, w = 2     n1  ....####....     a write that only n1 and n2 had may be gone,
 *                      n2  ......####..     so n3 alone cannot make them complete
 *                      n3  ............
 *
 * 1. Damage makes a range incomplete. So does news of another directory of this node
 *    (directories.h), except in linearizable keyspaces of partitions that the other directory has
 *    not listed. A snapshot or a backup misses its original in the same way.
 * 2. A replica does not vote in an incomplete range, and is not *intact* there. Nor is a replica
 *    intact that has yet to hear of one of its directories.
 * 3. A range is complete again, or *closed*, once the replica has compared with an intact replica
 *    of every write quorum. To vote, a directory must have such replicas store its record, which
 *    for a linearizable keyspace must list the partition. A sole other replica may be outdated
 *    without knowing it, so a third member must be heard.
 * 4. In other keyspaces, a replica that has compared with the missed directory counts as intact.
 * 5. A loss is reported while rule 3 cannot be met. Only the operator waives that.
 * 6. An old disk that has taken writes by an old map has incomplete ranges that no replica can
 *    close.
 *
 * This module knows no node, store or clock. loss.h tells it what happens, and
 * tests/node/replica/loss_histories_test.c runs it through every history of a small cluster.
 *
 *     if (incomplete_hear(&incomplete, &statement, linearizable_keyspaces)) ...   // compare again
 *     incomplete_note_session(&incomplete, &view, place, &statement);
 *     if (incomplete_review(&incomplete, &view)) ...                             // start sessions
 */
#ifndef DUNLIN_NODE_INCOMPLETE_H
#define DUNLIN_NODE_INCOMPLETE_H

#include "engine/data/key_scope.h"
#include "engine/data/leaf_ranges.h"
#include "engine/data/ring.h"
#include "engine/node/replica/loss/directories.h"
#include "engine/node/replica/loss/log_positions.h"

enum { INCOMPLETE_KEYSPACES_MAX = 32 };

enum incomplete_kind {
    INCOMPLETE_OF_DIRECTORY,  /* what the directories with `is_missed` have acknowledged */
    INCOMPLETE_ANY_KEY,       /* any key of the partition */
    INCOMPLETE_IN_QUARANTINE, /* The store knows the ranges, also after a restart. */
    INCOMPLETE_DIVERGED,      /* divergence.h */
    INCOMPLETE_KINDS,
};

/* The incomplete ranges of one partition. Each field has a bit for each keyspace. */
struct incomplete_range {
    uint32_t open[INCOMPLETE_KINDS];
    /* By its map, the node is no replica. The range stays open, because a newer map may differ. */
    uint32_t dormant;
    uint32_t hopeless; /* By what the other replicas say, they cannot close the range. */
    /* The range was still hopeless after the node had fetched all that the replicas have. */
    uint32_t reported;
    /* Not incomplete: the node may have taken writes here by an old map, if an earlier life on the
     * old disk has served like that. SERVED_NOT needs no such life: this process may have. */
    uint32_t astray[SERVICES];
};

struct incomplete_ranges {
    struct directories directories;
    struct incomplete_range *of; /* by partition */
    uint32_t *intact; /* By partition and keyspace, the places that were intact in a session. */
    struct key_scope keyspaces[INCOMPLETE_KEYSPACES_MAX]; /* borrowed; the narrowest comes first */
    uint32_t partition_count, keyspace_count;
    /* Partitions with an open range, with one that is not dormant, and with a reported one. */
    uint32_t open, count, reported;
    uint64_t changes;   /* Grows whenever a range or the own record changes. */
    bool was_confirmed; /* This directory has served the cluster before it heard of another. */
    bool is_restored;   /* It is a backup, and has yet to learn whether the cluster has gone on. */
    bool doubts_map;    /* map_doubt.h */
    bool is_unsaved;
    /* divergence.h has half of a report, so the record keeps `astray` and `old_after`. */
    bool may_diverge;
    /* The disk lacks the lives up to this incarnation. 0: nobody has said so. */
    uint64_t old_after;
};

/* What a peer has said of its incomplete ranges and directories. All bytes are borrowed. */
struct statement {
    uint64_t member, directory; /* Directory 0: the cluster's version has no records. */
    struct bytes leaves;        /* Without records: the ranges of all keyspaces (leaf_ranges.h). */
    struct bytes keyspaces, records;
    bool is_durable; /* The records are on the peer's disk. */
    bool is_damaged; /* The peer may lack writes that its present directory has taken. */
    bool doubts_map;
    /* By statement_weigh(): */
    bool is_aware;   /* The peer knows all directories of its own that this node knows of. */
    bool has_stored; /* The peer has this directory's present record on its disk. */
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
    bool is_linearizable; /* All do, so a directory takes none in an unlisted partition. */
};

/* One partition, by the node's present map. */
struct partition_view {
    uint16_t partition;
    struct keyspace_replicas keyspaces[INCOMPLETE_KEYSPACES_MAX];
    const struct statement *peers[RING_LIST_MAX]; /* the latest of each other replica, or null */
    uint32_t centres[RING_LIST_MAX];              /* the places in the data centre of each place */
    uint32_t given_up;
    bool is_forced;    /* The operator has given those up by force, and so accepted any loss. */
    uint32_t withheld; /* keyspaces that get no new report yet */
    struct bytes quarantined; /* this node's leaves */
    bool is_compared;         /* with all other replicas, and no member has named a newer map */
    bool has_second_opinion;  /* Two other members have been heard, or all that there are. */
    bool has_newest_map;      /* No member can have a newer one. */
};

void incomplete_init(struct incomplete_ranges *incomplete, uint32_t partition_count);
void incomplete_deinit(struct incomplete_ranges *incomplete);
void incomplete_check(const struct incomplete_ranges *incomplete);

/* Keyspaces in which any key of the partition may be lacking. */
static inline uint32_t incomplete_whole_keyspaces(const struct incomplete_range *range) {
    return range->open[INCOMPLETE_OF_DIRECTORY] | range->open[INCOMPLETE_ANY_KEY] |
           range->open[INCOMPLETE_DIVERGED];
}
/* Keyspaces that are incomplete in the partition, dormant or not. */
static inline uint32_t incomplete_keyspaces(const struct incomplete_range *range) {
    return incomplete_whole_keyspaces(range) | range->open[INCOMPLETE_IN_QUARANTINE];
}
static inline uint32_t incomplete_in(const struct incomplete_ranges *incomplete,
                                     uint16_t partition) {
    const struct incomplete_range *range = &incomplete->of[partition];
    return incomplete->count == 0 ? 0 : incomplete_keyspaces(range) & ~range->dormant;
}
static inline bool incomplete_is_any_key(const struct incomplete_range *range, uint32_t keyspace) {
    return (incomplete_whole_keyspaces(range) >> keyspace & 1) != 0;
}

/* --- what happens (incomplete.c) */

/* Keys keep their incomplete ranges when they come to another keyspace. */
void incomplete_take_keyspaces(struct incomplete_ranges *incomplete,
                               const struct key_scope *keyspaces, uint32_t count);
/* Earlier sessions say nothing of keys that replicas have got since. */
void incomplete_replicas_changed(struct incomplete_ranges *incomplete);
/* Bits beyond the last keyspace are ignored. */
void incomplete_open(struct incomplete_ranges *incomplete, uint16_t partition,
                     enum incomplete_kind kind, uint32_t keyspaces);
/* No session so far shows that a peer was intact. */
void incomplete_forget_sessions(struct incomplete_ranges *incomplete);
/* A restored backup is a directory of its own, because the original may return too. */
void incomplete_begin_restored(struct incomplete_ranges *incomplete, uint64_t id);
/* The cluster has outlived that backup, which therefore counts no more than an empty directory. */
void incomplete_miss_original(struct incomplete_ranges *incomplete);
/* The directory is an earlier state of itself. It becomes directory `id`, and misses the later. */
void incomplete_roll_back(struct incomplete_ranges *incomplete, uint64_t id);
/* Rule 6, wherever `astray` is set up to this service. False when that is nowhere. */
bool incomplete_diverge(struct incomplete_ranges *incomplete, enum service earlier);
/* Merges the records. True when they tell of another directory of this node, so that no session so
 * far counts. All writes to the keyspaces in `by_consensus` need votes. */
MUST_USE bool incomplete_hear(struct incomplete_ranges *incomplete, const struct statement *told,
                              uint32_t by_consensus);
/* A session of the partition is complete. `told` is from its beginning, and weighed just now. */
void incomplete_note_session(struct incomplete_ranges *incomplete,
                             const struct partition_view *view, uint32_t place,
                             const struct statement *told);
/* Lists the partition in the own record, closes ranges and reports losses. True when further
 * sessions could close a range. */
bool incomplete_review(struct incomplete_ranges *incomplete, const struct partition_view *view);
/* An earlier process has reported these incomplete ranges. */
void incomplete_resume_report(struct incomplete_ranges *incomplete, uint16_t partition,
                              uint32_t keyspaces);
/* The operator's word closes the reported incomplete ranges of these keyspaces. Review the
 * partition then. */
void incomplete_accept(struct incomplete_ranges *incomplete, uint16_t partition,
                       uint32_t keyspaces);
/* Whether the view's peers could close a new incomplete range in its quarantined leaves. */
bool incomplete_could_be_filled(const struct incomplete_ranges *incomplete,
                                const struct partition_view *view);

/* --- statements and the record (incomplete_codec.c) */

/* What the node has beside its incomplete ranges. */
struct own_damage {
    struct bytes quarantined, unreadable; /* leaves */
};

/* Adds the leaves for which the node does not vouch in any of these keyspaces. */
void incomplete_list(const struct incomplete_ranges *incomplete, uint32_t keyspaces,
                     struct own_damage damage, struct buffer *leaves);
/* With the records about this node and `member`, or with member 0 about all. */
void statement_encode(const struct incomplete_ranges *incomplete, struct own_damage damage,
                      uint64_t member, bool is_durable, struct buffer *to);
/* False when the bytes are malformed. Sets all but `member` and `leaves`. */
MUST_USE bool statement_decode(struct bytes from, struct statement *told);
void statement_weigh(struct statement *told, const struct directories *known);
/* The leaves for which the peer does not vouch in the keyspace. */
struct bytes statement_leaves(const struct statement *told, struct key_scope keyspace);

/* All but quarantines and sessions. */
void incomplete_encode(const struct incomplete_ranges *incomplete, struct buffer *to);
/* The target has its keyspaces, and no directory yet. */
void incomplete_decode(struct incomplete_ranges *incomplete, uint64_t self, struct reader *from);

#endif
