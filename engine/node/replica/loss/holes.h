/* holes: where this replica may lack writes that it has acknowledged, and when that is over.
 *
 * A hole is a quarantined range of keys, or a whole partition after a lost disk or a wrong Merkle
 * tree. Comparing with the others puts the replica in sync, but replicas with the same hole prove
 * nothing to each other. A hole closes only once enough *intact* replicas have given what they
 * have:
 *
 *     n = 3, w = 2     n1  ....####....     a write that only n1 and n2 had may be gone,
 *                      n2  ......####..     so n3 alone cannot close their holes
 *                      n3  ............
 *
 * Until the data returns or the operator accepts the loss, the node reports it, does not vote on
 * keys in the hole, and lets no partition with one move. No GC watermark rises there either, so a
 * disk that returns is merged, and not taken for deleted values. Other requests are served.
 *
 *     holes_open(node, partition, HOLE_IN_QUARANTINE);
 *     holes_note_session(node, partition, member, peer_holes);
 *     holes_review(node);
 */
#ifndef DUNLIN_NODE_HOLES_H
#define DUNLIN_NODE_HOLES_H

#include "engine/data/leaf_ranges.h"
#include "engine/node/core/placement.h"

enum hole_extent {
    HOLE_NONE,
    HOLE_IN_QUARANTINE, /* The store knows its ranges, also after a restart. */
    HOLE_WHOLE,         /* The record of lost_disks.h has it. */
};

struct hole {
    enum hole_extent extent;
    uint32_t intact; /* The replicas at these places had no hole here during a session since. */
};

struct holes {
    struct hole *of; /* by partition */
    uint32_t count;
    uint32_t reported; /* So many cannot be closed as the replicas are now. */
    bool has_news;     /* This node's holes or a peer's have changed since the last look. */
    bool is_unsaved;   /* A whole one has opened or closed. */
};

void holes_open(struct node *node, uint16_t partition, enum hole_extent extent);
/* Not while the cluster's version is unknown: replicas that have lost it along with their data keep
 * silent about their holes, as in an old cluster. */
bool holes_can_close(const struct node *node);
/* For each partition of a complete session, with the leaves that the peer did not vouch for. */
void holes_note_session(struct node *node, uint16_t partition, uint32_t member,
                        struct bytes theirs);
/* Closes those that intact replicas have filled. */
void holes_review(struct node *node);
/* Counts those to report, and asks for sessions where the others can fill them now. */
void holes_look(struct node *node);
/* The operator's word: closes those that are reported, and returns how many they were. */
uint32_t holes_accept(struct node *node);
void holes_replicas_changed(struct node *node);
/* Wakes whoever calls holes_look(). */
void holes_note_news(struct node *node);

bool holes_has(const struct node *node, uint16_t partition);
bool holes_cover_key(const struct node *node, const struct placement *place, struct bytes key);
/* Whether a move would hand over a partition whose hole cannot be closed. */
bool holes_block_move(const struct node *node);
/* Whether replicas within reach could close a new hole in these leaves. */
bool holes_could_be_filled(struct node *node, struct leaf_range range);
/* Adds the leaves in holes, and those that the disk cannot read at present. */
void holes_list(const struct node *node, struct buffer *set);
void holes_check(const struct node *node);

#endif
