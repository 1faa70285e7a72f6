/* loss: connects the rule for lost data (incomplete.h) to the node.
 *
 *     loss.c            shows the rule each partition by the present map, and acts on its answers
 *     loss_telling.c    makes the statements for peers
 *     loss_hearing.c    takes the statements of peers
 *     loss_record.c     keeps incomplete ranges and directories on the disk
 *     loss_votes.c      says where the replica must not vote, and what operators are told
 *
 * While a range is incomplete, its partition does not move, and no GC watermark rises there. So a
 * disk that returns is merged, and not taken for deleted values. Requests that need no vote are
 * served.
 *
 *     if (loss_of_member(node, node->self, partition).lost != 0) ...
 */
#ifndef DUNLIN_NODE_LOSS_H
#define DUNLIN_NODE_LOSS_H

#include "engine/cluster/peer_message.h"
#include "engine/node/core/keyspace_losses.h"
#include "engine/node/core/placement.h"
#include "engine/node/replica/loss/divergence.h"
#include "engine/node/replica/loss/incomplete.h"
#include "engine/node/replica/loss/log_positions.h"
#include "engine/node/replica/loss/loss_causes.h"
#include "engine/node/replica/loss/map_doubt.h"
#include "engine/node/replica/loss/refills.h"

/* A statement, with the bytes from which it borrows. The zero value has said nothing. */
struct kept_statement {
    struct buffer bytes, leaves;
    struct statement told;
};

struct loss_peer {
    struct kept_statement latest;    /* from the member's last write floor */
    struct peer_positions positions; /* rollback.h */
    struct timestamp refilled_at;    /* refills.h; 0: never */
    uint64_t told_digest;            /* of what this node has last told the member */
    bool is_due;                     /* The member may have to be told again. */
};

struct loss_state {
    struct incomplete_ranges incomplete;
    LIST_OF(struct loss_peer) peers; /* by member */
    struct instant reports_from;     /* A range has lately become hopeless. */
    bool withholds_report;           /* until then */
    bool has_news;        /* Own ranges or a peer's may have changed since the last look. */
    bool has_heard_all;   /* Every member has told this process its floor. */
    bool doubts_log;      /* The node's last votes may be lost (engine/store/store_receipts.h). */
    bool lacks_unsynced;  /* A peer has confirmed that doubt, so reads wait too. */
    bool has_old_disk;    /* A peer has shown that (divergence.h). */
    bool starts_restored; /* This process has found a checkpoint that the operator put in place. */
    bool is_forced;       /* The present move follows a forced map that this process has seen. */
    bool replaces_disks;  /* The next save removes the record "disks" (engine/node/migration.h). */
    bool awaits_disk;     /* A member waits to hear that the record is durable. */
};

static inline struct loss_peer *loss_peer_of(const struct loss_state *loss, uint32_t member) {
    CHECK(member < loss->peers.count);
    return &loss->peers.items[member];
}

/* --- loss.c */

void loss_init(struct node *node);
void loss_add_member(struct node *node, uint32_t member);
void loss_deinit(struct loss_state *loss);
void kept_statement_deinit(struct kept_statement *kept);
/* Wakes whoever calls loss_review(). */
void loss_note_news(struct node *node);
void loss_placement_changed(struct node *node);
/* The node goes by another map. `has_forced`: this process has agreed to force it. Only then can
 * the operator have meant its losses, because a later process may run on another disk. */
void loss_note_map(struct node *node, bool has_forced);
/* Closes and reports incomplete ranges, and asks for sessions where the others can fill them
 * now. */
void loss_review(struct node *node);
/* The operator's word: closes the reported incomplete ranges in `keyspaces[partition]`. False
 * without any. */
bool loss_accept(struct node *node, const uint32_t *keyspaces);
/* Not while the cluster's version is unknown: the node has then met no member that knows the
 * cluster's past. */
bool loss_can_close_ranges(const struct node *node);
/* The node may lack writes of these keyspaces in the partition. */
void loss_open_range(struct node *node, uint16_t partition, uint32_t keyspaces);
/* A session of these trees is complete. */
void loss_note_session(struct node *node, uint32_t member, struct statement *told,
                       const uint32_t *trees, uint32_t count);
/* Whether this node is incomplete in a partition that it shares with the member. */
bool loss_may_need_member(const struct node *node, uint32_t member);
/* Whether replicas within reach could close a new incomplete range in these leaves. */
bool loss_could_be_filled(struct node *node, struct leaf_range range);
void loss_list_quarantine(const struct node *node, struct buffer *leaves);

/* --- loss_telling.c */

/* Appends the leaves for which the node does not vouch, in any keyspace. */
void loss_list_leaves(const struct node *node, struct buffer *leaves);
/* Appends the statement for a floor. A new link gets all records. */
void loss_tell(struct node *node, uint32_t member, bool is_new_link, struct buffer *to);
/* Appends the statement for a peer that has asked for one in a session. */
void loss_tell_session(const struct node *node, struct buffer *to);
/* Whether the member must be told again. */
bool loss_has_news_for(struct node *node, uint32_t member);
void loss_note_own_change(struct node *node);

/* --- loss_hearing.c */

/* Takes the statement of a floor or of tree sums into `kept`. False when it is malformed. */
MUST_USE bool loss_hear(struct node *node, uint32_t member, const struct peer_message *message,
                        struct kept_statement *kept);
MUST_USE bool loss_hear_floor(struct node *node, uint32_t member,
                              const struct peer_message *message);

/* --- loss_record.c */

/* At the start, in this order. A record that the node does not have is empty. */
void loss_load(struct node *node, struct bytes directories);
void loss_begin(struct node *node);
/* An id that no directory has had. */
uint64_t loss_draw_directory(const struct node *node);
/* For a migration. A copy that was restored below version 13 has the id of its original. So the
 * directory keeps its listed partitions, and goes by a new id. No peer may hear of that before it
 * is durable, or a power loss would look like the return of another directory. */
void loss_rename_directory(struct node *node);
void loss_stage(struct node *node);
bool loss_is_unsaved(const struct node *node);
bool loss_is_durable(const struct node *node);

/* --- disks_record.c */

/* Before loss_begin(). `saved` is the record's body, or empty. A directory at version 13 may still
 * have one. */
void loss_read_disks(struct node *node, struct bytes saved);

/* --- loss_votes.c */

/* Of another member, the node knows only the `incomplete`. */
struct keyspace_losses loss_of_member(const struct node *node, uint32_t member, uint16_t partition);
/* The keyspaces of which damage may have taken only copies that nobody has given up. */
uint32_t loss_damaged_only_copies(const struct node *node, uint16_t partition);
/* Whether this node has a loss that may have taken the key. */
bool loss_covers_key(const struct node *node, const struct placement *place, struct bytes key);
/* Whether the member is incomplete in this keyspace and partition, as far as the node knows. */
bool loss_is_incomplete(const struct node *node, const struct placement *place, uint32_t member);
/* Whether most replicas of the key are incomplete there, so that no ballot succeeds. */
bool loss_stops_key(const struct node *node, const struct placement *place);
/* Whether the node casts no vote there until it has compared with a replica that is up. */
bool loss_checks_log_in(const struct node *node, uint16_t partition);
/* These four are for duty.h. */
bool loss_lacks_unsynced_in(const struct node *node, uint16_t partition);
bool loss_may_be_outdated(const struct node *node, uint16_t partition,
                          const struct keyspace *keyspace);
bool loss_doubts_log_in(const struct node *node, uint16_t partition);
bool loss_is_quarantined(const struct node *node, const struct placement *place, struct bytes key);
/* The log may have lost its last records. `why` is for the operator. */
void loss_doubt_log(struct node *node, const char *why);
/* Ends that doubt, if the node has compared with all replicas that are up. */
void loss_review_log(struct node *node);

#endif
