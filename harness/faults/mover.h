/* mover: gives nodes other peer addresses, and tells the cluster as an operator does.
 *
 *     move         n2:8000 -> n2:8001. All files are corrected, and count from the next start
 *     readdress    the same, but the files keep the old address
 *
 * A node whose settings lack a member's present address is sent DADDRESS, as by `dunlin cluster
 * address`, once in each of its lives. No other node is told. The old address leads nowhere.
 *
 *     mover_move(mover, node, true);
 *     mover_read_file(mover, &config, members);         // before each start
 */
#ifndef DUNLIN_HARNESS_MOVER_H
#define DUNLIN_HARNESS_MOVER_H

#include "engine/node/core/node_config.h"
#include "sim/world.h"

struct injector;
struct mover;

struct mover *mover_create(struct injector *injector);
void mover_destroy(struct mover *mover);
struct program mover_program(struct mover *mover);
/* The node is down. */
void mover_move(struct mover *mover, uint32_t node, bool corrects_files);
/* From now on `host` answers at the node's present and former peer addresses. If `host` is the node
 * itself, the former addresses lead nowhere. */
void mover_hand_addresses(struct mover *mover, uint32_t node, uint32_t host);
/* Puts the addresses that the files have now into the settings. `members` is their storage. */
void mover_read_file(const struct mover *mover, struct node_config *config,
                     struct member_config *members);
/* The node starts with these settings, and has not been told anything else. */
void mover_note_start(struct mover *mover, uint32_t node, const struct node_config *config);
/* Whether a running node has yet to be told of a move. */
bool mover_is_busy(const struct mover *mover);

#endif
