/* first_disks: how a node learns of a lost disk in cluster version 12, which has no notes
 * (directories.h). It goes when that version does.
 *
 * Each member names the directory on which it knows the node. A node that is still filling another
 * directory has a hole in every partition. A volume that returns is not noticed.
 *
 *     message.first_disk = first_disks_of(node, member);
 *     if (first_disks_hear(node, message->first_disk)) ...
 */
#ifndef DUNLIN_NODE_FIRST_DISKS_H
#define DUNLIN_NODE_FIRST_DISKS_H

#include "engine/base/list.h"
#include "engine/cluster/peer_message.h"

struct node;

struct first_disk {
    uint64_t member_id, directory;
    bool is_checked; /* This process has heard the member, so the entry is not an outdated one. */
};

struct first_disks {
    LIST_OF(struct first_disk) members;
    struct buffer swaps; /* Only release 0.8 reads this part of the record, if it comes back. */
    bool is_replacement; /* This node has been told of another directory of its own. */
    bool is_filled;      /* The directory was confirmed and in sync when this process started. */
    bool is_sure;        /* No member is left to name another directory. */
    bool is_stored;      /* The store has the record "disks". */
};

/* What the member must be told. 0: nothing. */
uint64_t first_disks_of(const struct node *node, uint32_t member);
/* Takes the member's floor. True when the member must now be told. */
MUST_USE bool first_disks_meet(struct node *node, uint32_t member,
                               const struct peer_message *floor);
/* True when the node thereby learns that it has lost a disk, and has opened its holes. */
MUST_USE bool first_disks_hear(struct node *node, uint64_t own_first);
/* Whether some member may still tell this node of an earlier directory. */
bool first_disks_is_unsure(struct node *node);

/* The record "disks" (docs/formats/node_state.md), which also has the whole holes. */
void first_disks_load(struct node *node, struct bytes saved);
void first_disks_encode(const struct node *node, struct buffer *to);

#endif
