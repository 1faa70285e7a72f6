/* disk_swaps: how a node learns that it has run on another directory since it last ran on this one.
 *
 * A volume that returns looks intact, but it lacks what the node wrote while the volume was away.
 * Other replicas give that back, except for keys that have no other replica. So the members note
 * on which directory they meet each node, and tell it when that has changed:
 *
 *     n3 runs on          its volume     an empty directory     its volume
 *     in incarnation      10             20                     30
 *     a member tells it   nothing        10                     20
 *
 * The members repeat this after every handshake. The node remembers up to which incarnation it has
 * heard of swaps, so that a loss that the operator has accepted is not reported again.
 *
 *     if (disk_swaps_meet(&swaps, member_id, directory, incarnation))
 *         message.swapped_out = disk_swaps_former_of(&swaps, member_id);
 *     if (disk_swaps_hear(&swaps, message->swapped_out, own_incarnation)) ...
 */
#ifndef DUNLIN_NODE_DISK_SWAPS_H
#define DUNLIN_NODE_DISK_SWAPS_H

#include "engine/base/bytes.h"
#include "engine/base/list.h"

struct seen_disk {
    uint64_t member_id, directory;
    uint64_t since;        /* The member came back on this directory in this incarnation. */
    uint64_t former_since; /* The same for the directory before. 0: there was none. */
};

struct disk_swaps {
    LIST_OF(struct seen_disk) seen;
    uint64_t heard_until; /* Swaps of this node up to this incarnation are dealt with. */
};

bool disk_swaps_knows(const struct disk_swaps *swaps, uint64_t member_id);
/* True when the member is new, or was on another directory at the last meeting. */
MUST_USE bool disk_swaps_meet(struct disk_swaps *swaps, uint64_t member_id, uint64_t directory,
                              uint64_t incarnation);
/* What the member must be told. 0 when it has never changed its directory. */
uint64_t disk_swaps_former_of(const struct disk_swaps *swaps, uint64_t member_id);
/* True when what a member tells is news to this node. */
MUST_USE bool disk_swaps_hear(struct disk_swaps *swaps, uint64_t told, uint64_t own_incarnation);
/* The member has left the cluster. */
void disk_swaps_forget_at(struct disk_swaps *swaps, uint32_t index);

/* A part of the record "disks" (docs/formats/node_state.md). It is empty when nothing is known. */
void disk_swaps_encode(const struct disk_swaps *swaps, struct buffer *to);
void disk_swaps_decode(struct disk_swaps *swaps, struct bytes saved);

#endif
