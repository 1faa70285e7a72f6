/* handoff: delivers the hints that this node keeps for others. docs/internals/hints.md tells a
 * hint's life.
 *
 *     handoff.c           when a pass (hint_pass.h) runs, and what it reads
 *     handoff_replica.c   its driver for a member that stays: PEER_WRITE, asked to be durable
 *     handoff_heirs.c     its driver for a member that leaves: a hint for each heir
 *     hint_relay.c        lets one pass serve all replicas of a distant data centre
 *     handoff_settle.c    does what hint_fate.h says
 *
 * A hint leaves this node's store only after its target has it durably, so that no crash on either
 * side can lose it. Source: DeCandia et al., "Dynamo", SOSP 2007, section 4.6.
 */
#ifndef DUNLIN_NODE_HANDOFF_H
#define DUNLIN_NODE_HANDOFF_H

#include "engine/base/deadlines.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/scheduler.h"
#include "engine/node/repair/hints/hint_pass.h"
#include "engine/store/store.h"

struct node;

struct handoff {
    struct hint_pass pass;
    struct deadline timer; /* for the next pass, or for the companions in the one that runs */
    struct task task;      /* of the pass that runs */
    uint64_t removed;      /* hints, since the last log message */
    struct instant heard_at; /* the pass has begun, or the member has answered it */
    struct instant paced_until; /* while writes stand in a queue at this node's disk */
    bool awaits_turn;        /* behind the pass for another member of its data centre */
    bool is_late;            /* as a companion: it has not answered a relayed hint in time */
    /* Versions of the map when a pass began: the last that brought the member every hint; and, by
     * partition, the last that brought them to its heirs. Null until one has. */
    bool cannot_remove; /* the disk had no space to remove the last hint that was delivered */
    uint64_t passed_map;
    uint64_t *inherited_maps;
};

/* The peer became usable: deliver now. */
void handoff_kick(struct node *node, uint32_t member);
/* Hints that came in are delivered within an interval. */
void handoff_look(struct node *node);
void handoff_on_timer(struct node *node, uint32_t member);
/* A slice of the pass. */
void handoff_continue(struct node *node, uint32_t member);
void handoff_on_reply(struct node *node, uint32_t member, const struct peer_message *message);
void handoff_wake(struct node *node, uint64_t waiter);
/* Its link is gone, or a dial has failed: what was in flight stays a hint. */
void handoff_lose_link(struct node *node, uint32_t member);
/* After each new map, which may have changed who leaves. */
void handoff_follow_map(struct node *node, uint32_t member, bool owners_changed);
void handoff_deinit(struct handoff *handoff);

/* --- shared by the files of this module */

/* What differs between the routes of a pass. */
struct handoff_driver {
    bool (*has_work)(const struct node *node, uint32_t member);
    /* Whether hints can go now. */
    bool (*is_open)(struct node *node, uint32_t member);
    /* Gives the hint that the pass has read a slot, or skips it. */
    void (*take)(struct node *node, uint32_t member, const struct store_entry *entry,
                 const struct entry_key *key);
    /* The pass has delivered every hint. */
    void (*complete)(struct node *node, uint32_t member);
};
extern const struct handoff_driver HANDOFF_TO_REPLICA, HANDOFF_TO_HEIRS;

struct handoff *handoff_at(const struct node *node, uint32_t member);
/* What blocks and answers name. Without a slot, it is the waiter of the reading. */
uint64_t handoff_waiter(const struct node *node, uint32_t member, const struct hint_slot *slot);
void handoff_go_on_later(struct node *node, uint32_t member);
/* Reads the next hint of a pass. STORE_NEED_BLOCK also while the log lacks that hint. */
enum store_status handoff_read(struct node *node, const struct hint_pass *pass, struct bytes prefix,
                               uint64_t waiter, struct store_entry *entry, struct entry_key *key);
/* Pauses or ends a pass that has read no hint, or one that cannot go now. */
void handoff_stop_reading(struct hint_pass *pass, enum store_status read);
struct hint_answer {
    enum peer_status status;
    bool has_it;     /* The replica has stored the hint durably. */
    bool is_for_all; /* Another replica may lack it too (refills.h). */
};
/* handoff_replica.c: the member's answer for this place of the pass with this number. */
void handoff_take_answer(struct node *node, uint32_t member, uint32_t number, uint32_t place,
                         struct hint_answer answer);
/* handoff_heirs.c */
bool handoff_has_space_for_heirs(const struct node *node);
void handoff_serve_heirs(struct node *node, uint32_t member);
/* Before a pass to heirs is dropped: the next one skips the partitions that it has done. */
void handoff_note_inherited(struct node *node, uint32_t member);
/* handoff_settle.c */
struct entry_key handoff_key_of(const struct hint_slot *slot);
/* The slot is released, unless it must wait for the store. */
void handoff_settle(struct node *node, uint32_t member, struct hint_slot *slot);

#endif
