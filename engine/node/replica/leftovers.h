/* leftovers: when a node may remove keys that its map gives to other replicas.
 *
 * A directory that has taken part in the move knows that the next replicas have those keys. Any
 * other may have their last copy: a disk, snapshot or backup from before the move, or a node that
 * has missed it. So it first turns them into hints (repair/hints/leftover_hints.h).
 *
 *     NONE --a move that it has seen through-----------------------------------> RELEASED
 *       |`--a key is found------------------------> FOUND --all are hints now--^
 *       `--any other map, or a start--> SUSPECTED --^
 *
 * Nothing of this is stored. After a start, only the progress of filing.h releases a partition.
 *
 *     if (is_left_over && leftovers_ask_to_remove(node, partition)) ...
 */
#ifndef DUNLIN_NODE_LEFTOVERS_H
#define DUNLIN_NODE_LEFTOVERS_H

#include "engine/base/bytes.h"

struct node;

enum leftover_state { LEFTOVERS_NONE, LEFTOVERS_SUSPECTED, LEFTOVERS_FOUND, LEFTOVERS_RELEASED };

struct leftovers {
    uint8_t *states;           /* by partition */
    uint32_t suspected, found; /* Numbers of partitions in these states. */
    bool wait;                 /* Some were refused, and are looked at again. */
};

void leftovers_init(struct node *node);
void leftovers_deinit(struct leftovers *leftovers);
/* The node owns fewer keys of the partition. `has_taken_part`: it has itself handed them over. */
void leftovers_note(struct node *node, uint16_t partition, bool has_taken_part);
/* Nothing has moved under the first map, unless the node has lost a later one. */
bool leftovers_are_possible(const struct node *node, uint16_t partition);
bool leftovers_are_released(const struct node *node, uint16_t partition);
/* After a refusal the keys wait: to be handed over, or until the node trusts its map. An
 * unconfirmed node may have lost its map, and go by one in which it did not own them yet. */
MUST_USE bool leftovers_ask_to_remove(struct node *node, uint16_t partition);
/* A recount of the partition has ended, and has asked for each key that is left over. */
void leftovers_note_count(struct node *node, uint16_t partition);
/* Finds a partition whose leftovers are to become hints now. */
MUST_USE bool leftovers_next(const struct node *node, uint16_t *partition);
void leftovers_release(struct node *node, uint16_t partition);
/* Whether this node may have the last copy of a key that it has yet to hand over. Tombstone GC
 * waits meanwhile, or the replicas would take that key for deleted. */
bool leftovers_may_be_last_copies(const struct node *node);
/* True once, when keys have waited and may all be removed by now. */
MUST_USE bool leftovers_take(struct node *node);

#endif
