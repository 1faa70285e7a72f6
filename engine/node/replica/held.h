/* held: which partitions this node holds in full.
 *
 * A node whose store was born empty may have lost what it once acknowledged. It takes writes, but
 * its reads must not count until it has compared each partition with every other owner: otherwise
 * r + w > n would no longer mean that a read meets the last write. The bitmap is durable, so a
 * restart does not begin anew.
 *
 * Before keyspaces change what they promise, all owners compare what they hold once more: a write
 * that two of three had to acknowledge may be missing on the third, and the next read may ask that
 * one alone. Their reads go on to count meanwhile. They also compare before a member leaves a
 * sloppy keyspace, because its hints may go with it.
 */
#ifndef DUNLIN_NODE_HELD_H
#define DUNLIN_NODE_HELD_H

#include "engine/base/bytes.h"

struct node;

struct held {
    uint8_t *bits;           /* one per partition */
    uint16_t *compared;      /* per partition: places of the preference list that were compared */
    uint8_t *owed;           /* one bit per partition: held, and to be compared nevertheless */
    uint8_t *owed_to_former; /* one bit per partition: owed, but not to its next owners */
    uint32_t owed_count;
    uint32_t missing;           /* owned and not held */
    uint64_t doubts;            /* how often it came up that something may be lacking */
    uint64_t compared_sequence; /* of the store, when a partition of a move was last compared */
    bool unsaved;
    bool map_is_unsaved; /* so no key may be removed yet */
};

void held_init(struct node *node);
/* Nothing is held, but for partitions that no other node owns. Again when a map that was saved, or
 * that a newcomer brings, says who owns what. */
void held_begin(struct node *node);
/* Takes over what an earlier life had saved, or nothing when it had not. What was held under a
 * former layout counts for what this node owned then; bytes that fit neither are ignored. */
void held_load(struct node *node, struct bytes saved);
/* An exchange of this partition with `member` is complete, and no doubt came up since it began. */
void held_compared(struct node *node, uint16_t partition, uint32_t member);
/* A member that leaves may have died: others need not be compared with it. */
void held_look_again(struct node *node);
/* Something of the partition may be lost: it is not held until it was compared anew with all other
 * owners. */
void held_doubt(struct node *node, uint16_t partition);
/* True when this node owns the partition and does not hold it. */
bool held_misses(const struct node *node, uint16_t partition);
/* The partition is to be compared with all other owners before its next ones take over. */
void held_owe(struct node *node, uint16_t partition);
/* Like held_owe(), but leaves the next owners out. They fetch the partition themselves, and a
 * comparison from here would push the same keys a second time. */
void held_owe_to_former(struct node *node, uint16_t partition);
/* True when this node misses the partition, or owes that. */
bool held_must_compare(const struct node *node, uint16_t partition);
/* How many partitions these are. */
uint32_t held_count_to_compare(const struct node *node);
/* The same without a walk, but a partition that is both missing and owed counts twice. */
uint32_t held_left(const struct node *node);
/* What the comparisons of a move have brought is not durable yet. The move must not go on: after a
 * loss of power this node would own keys that it lacks, and call their writes superseded. */
bool held_awaits_disk(const struct node *node);
/* Whether reads of keys in this class count here: this node holds the partition, and is no new
 * owner of these keys that has yet to compare them. */
bool held_answers(const struct node *node, uint16_t partition, uint32_t key_class);
/* The partition has other owners. `owned`: this node was one of them; `stayed`: and has been one
 * all the time. What it newly owns it does not hold yet. What it owns no more it drops, with all
 * keys. */
void held_owners_changed(struct node *node, uint16_t partition, bool owned, bool stayed);
/* After all of these. */
void held_count(struct node *node);
/* Keys that have moved away are removed only behind the map in the log. A restart with the former
 * map would otherwise find this node their owner, in sync and knowing all of them, and empty. */
void held_note_map(struct node *node, bool is_unsaved);
/* At the start: drops the partitions that the last process had given away and could not drop,
 * because the store was full or busy. True when there were some. */
MUST_USE bool held_drop_left_overs(struct node *node);
/* What is here may be an old copy: nothing is held until it was compared anew. What the copy knows
 * (horizon.h) is still true of it. */
void held_forget(struct node *node);
bool held_is_compared(const struct node *node, uint16_t partition, uint32_t member);
/* Makes a change durable; when the store has no room, at the end of a later step. */
void held_save(struct node *node);
bool held_partition(const struct node *node, uint16_t partition);
void held_check(const struct node *node);
void held_deinit(struct held *held);

#endif
