/* lost_disks: how a node learns that its empty directory is not its first.
 *
 * By itself, an empty node cannot tell a new cluster from a lost or unmounted disk. So each member
 * remembers the first directory on which it has met each other one, and names it after every
 * handshake. A node that is named another than its own has a hole in every partition (holes.h).
 *
 * A directory's id is the first word of the secret that was drawn for it (core/seals.h). It is
 * durable before the node meets anybody, and begins with the time of its making. So a volume that
 * returns can tell that the directory which has stood in for it was the later one.
 *
 *     message.first_disk = lost_disks_first_of(node, member);
 *     if (lost_disks_hear(node, member, its_directory, message->first_disk)) ...
 */
#ifndef DUNLIN_NODE_LOST_DISKS_H
#define DUNLIN_NODE_LOST_DISKS_H

#include "engine/base/bytes.h"
#include "engine/base/list.h"
#include "engine/node/replica/loss/disk_swaps.h"

struct node;

struct first_disk {
    uint64_t member_id, directory;
};

struct lost_disks {
    LIST_OF(struct first_disk) firsts;
    struct disk_swaps swaps;
    bool is_replacement;  /* This node has been told of an earlier directory of its own. */
    bool has_met_all;     /* This disk has once met every member, so newcomers know of no other. */
    bool has_heard_all;   /* Every living member has had its say since the start. */
    bool doubts_log;      /* Its last votes may be lost (engine/store/store_receipts.h). */
    bool began_with_keys; /* This process has found data on its disk. */
    bool is_unsaved;
};

/* The store has recovered, and no member has been met. */
void lost_disks_note_recovery(struct node *node);
/* 0 when this node has never met the member. */
uint64_t lost_disks_first_of(const struct node *node, uint32_t member);
/* The member runs on `directory`, and has first met this node on `own_first`, unless that is 0.
 * True when the node thereby learns that it has lost a disk. */
MUST_USE bool lost_disks_hear(struct node *node, uint32_t member, uint64_t directory,
                              uint64_t own_first);
/* The member has named its directory. True when it must be told that this has changed. */
MUST_USE bool lost_disks_note_swap(struct node *node, uint32_t member);
/* Acts on what the member has told of this node's directories. Call it after each new map too. */
void lost_disks_hear_of_swap(struct node *node, uint32_t member);
/* Whether some member may still tell this node of an earlier directory. */
bool lost_disks_is_unsure(struct node *node);
/* Whether the node must compare the partition before it votes, because it doubts its log. */
bool lost_disks_bars_votes(const struct node *node, uint16_t partition);
/* After some partition has been compared. */
void lost_disks_note_compared(struct node *node);

/* The record "disks" (docs/formats/node_state.md), which also has the whole holes. */
void lost_disks_load(struct node *node, struct bytes saved);
void lost_disks_stage(struct node *node);
bool lost_disks_is_unsaved(const struct node *node);

#endif
