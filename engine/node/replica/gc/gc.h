/* gc: all that the rest of the replica may ask of tombstone GC and expiry. Behind it lie:
 *
 *     horizon, partition_horizon    the GC watermark of the cluster, and of single partitions
 *     clearance, keepers            proof that no hint is the last copy of a write
 *     reaper, expiry, index_walk    removal of tombstones and of expired values
 *     hint_shedding, folding        expired values in hints; old shares of counters
 *
 * tests/purity/check_includes.sh holds the replica's other files to this header.
 *
 *     struct gc_entries before = gc_entries_of(&object);
 *     ... change the object, and begin its batch ...
 *     gc_index(node, &place, key, before, &object, &batch, &grave);
 */
#ifndef DUNLIN_NODE_GC_H
#define DUNLIN_NODE_GC_H

#include "engine/data/object/object.h"
#include "engine/store/store.h"

struct node;
struct placement;
struct replica;

void gc_init(struct node *node);
void gc_deinit(struct replica *replica);
void gc_check(const struct node *node);

/* --- what has happened to the replica */

void gc_note_new_member(struct replica *replica);
/* The current map may be the first without some member. */
void gc_note_removal(struct node *node);
/* What sessions with the former replicas have shown counts no more. */
void gc_note_new_placement(struct replica *replica);
/* After every new map: keyspaces may have come or gone, and keys may be this node's no more. */
void horizon_follow_map(struct node *node);
/* For replica_data_lost(): nothing is known of the partition any more. */
void horizon_doubt(struct node *node, uint16_t partition);
/* For an object whose grave may be lost with a part of the disk. */
MUST_USE enum store_status reaper_dig_again(struct node *node, struct bytes key,
                                            const struct object *object);
/* After that: some were there, and others are new. */
void reaper_count_again(struct node *node);

/* --- the watermark */

/* This node holds every write of such a key up to then, or what superseded it. */
struct timestamp horizon_known(const struct node *node, const struct placement *place);
/* A write of this time is to be passed. */
void horizon_want(struct node *node, struct timestamp at);
/* True when this node has promised to take in nothing so old from a client any more. */
bool horizon_is_closed(const struct node *node, struct timestamp at);
/* For replica_save_records(). */
void horizon_stage(struct node *node);
struct timestamp horizon_as_saved(const struct node *node);
bool horizon_is_unsaved(const struct node *node);
void horizon_save_again(struct node *node);
/* Whether the store says enough of the watermark for a removal of something with this time. */
bool horizon_is_saved_for(const struct node *node, struct timestamp removed);
/* Before something is removed, the store must say that this node knows that time, or all that it
 * does know. STORE_OK when it does. */
MUST_USE enum store_status horizon_note_removal(struct node *node, struct timestamp removed);

/* --- keeping an object small */

/* Few are one for each replica, and as many that were replaced. */
bool horizon_has_many_actors(const struct node *node, const struct object *object);
/* Leaves actors that are gone out of an object's vector, once there are many and the horizon allows
 * it. */
void horizon_fold(const struct node *node, struct object *object);
/* Of an object as it will be stored. When it has many actors or shares, the horizon is to pass it,
 * so that the next write can fold it. */
void horizon_prepare_fold(struct node *node, const struct object *object);
/* Where the horizon does not help, because the key is written all the time or the horizon stands
 * still: leaves out the actors that are longest gone before they fill the vector. After this two
 * objects always have room for each other. `beside` is the one to be merged with, or null. */
void horizon_make_room(const struct node *node, struct object *object, const struct object *beside);
/* For a share that begins now; 0 while the cluster's version has no windows. */
uint64_t folding_window_milliseconds(const struct node *node);
/* This node holds every update of such a key up to then. */
struct timestamp folding_known(const struct node *node, const struct placement *place);
/* Values that have expired by this time are to be shed. 0: none are. */
struct wall_time expiry_sheds_until(const struct node *node);
void gc_count_shed(struct node *node);

/* --- storing an object */

/* Where an object stands in the indexes of tombstones and of deadlines. 0: nowhere. */
struct gc_entries {
    struct timestamp tombstone;
    uint64_t due;
};

struct gc_entries gc_entries_of(const struct object *object);
/* Brings both indexes up to date, in the batch that stores the object. That must be written before
 * the next call, and before `grave` is freed. */
void gc_index(struct node *node, const struct placement *place, struct bytes key,
              struct gc_entries before, const struct object *object, struct store_batch *batch,
              struct buffer *grave);
/* Whether tombstones or expired values wait to be removed. */
bool gc_has_dead_keys(const struct node *node);
/* Whether the disk takes a delete that changes the size of the key's object so. A full one takes
 * all that free space, and others until the tombstones that wait fill a part of its reserve. */
MUST_USE bool reaper_admits_delete(struct node *node, struct bytes key, size_t old_size,
                                   size_t size);
/* The grave that a batch adds or removes, of which there is at most one; or null. */
const struct store_entry *reaper_grave_in(const struct store_batch *batch);
/* The store has taken the batch: only now its grave counts. */
void reaper_note_write(struct node *node, const struct store_batch *batch);
/* A hint was stored, or found at the start. */
void hint_shedding_note(struct node *node, const struct object *hint);

#endif
