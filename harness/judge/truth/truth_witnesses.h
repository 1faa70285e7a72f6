/* truth_witnesses: which members must know that a node has written more than an old disk shows.
 *
 *     n1   -- snapshot -- syncs a write -- sends anything ---- x rolled back -- starts -- is told
 *     n2   ------------------------------------ hears it -- saves ------------- is up
 *
 * With such a *witness*, a snapshot or a backup costs no more than an empty disk. This goes by what
 * stores have synced and what the network has delivered, and not by what nodes say of each other.
 * Where it cannot be sure, a member is no witness.
 *
 *     bool is_witnessed = truth_witnesses_begin(history, node, OLD_SNAPSHOT);
 *     if (truth_witnesses_fail(history, node, now)) ...      // the old disk is a silent one
 */
#ifndef DUNLIN_HARNESS_TRUTH_WITNESSES_H
#define DUNLIN_HARNESS_TRUTH_WITNESSES_H

#include "harness/judge/history.h"

/* A backup is a directory of its own, so any write of the node shows that it is old. */
enum old_disk { OLD_SNAPSHOT, OLD_BACKUP, OLD_DISKS };

struct truth_witnesses *truth_witnesses_create(uint32_t node_count);
void truth_witnesses_destroy(struct truth_witnesses *witnesses);

/* --- what members learn, and forget */

void truth_witnesses_note_snapshot(struct history *history, uint32_t node);
/* Whether it matters that the node writes data. */
bool truth_witnesses_await_write(const struct history *history, uint32_t node);
void truth_witnesses_note_write(struct history *history, uint32_t node, uint64_t sequence);
/* The node's store has synced all up to that sequence number. */
void truth_witnesses_note_sync(struct history *history, uint32_t node, uint64_t durable,
                               uint64_t now);
/* The network has delivered a message to `member`. */
void truth_witnesses_note_message(struct history *history, uint32_t node, uint32_t member,
                                  uint64_t now);
void truth_witnesses_note_start(struct history *history, uint32_t node, uint64_t now);
/* Before the node is killed, or loses its power. */
void truth_witnesses_note_crash(struct history *history, uint32_t node, bool loses_power,
                                uint64_t now);
/* The node's disk is replaced. */
void truth_witnesses_note_loss(struct history *history, uint32_t node);

/* --- an old disk */

/* After truth_witnesses_note_loss(). False when no member is a witness. */
bool truth_witnesses_begin(struct history *history, uint32_t node, enum old_disk kind);
/* The network has delivered the member's floor to the node. */
void truth_witnesses_note_floor(struct history *history, uint32_t node, uint32_t member,
                                uint64_t now);
/* True once, when the witnesses of the node's disk can no longer tell it in time. */
bool truth_witnesses_fail(struct history *history, uint32_t node, uint64_t now);
/* Whether the node has an old disk, and a witness has yet to tell its present process. */
bool truth_witnesses_are_awaited(const struct history *history, uint32_t node);

#endif
