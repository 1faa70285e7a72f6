/* gc: tombstone GC and expiry, as the rest of the replica sees them: it reports events, and makes
 * queries. Behind this header lie:
 *
 *     horizon, partition_horizon    the GC watermark of the cluster, and of single partitions
 *     clearance, keepers            proof that no hint is the last copy of a write
 *     reaper, expiry, index_walk    removal of tombstones and of expired values
 *     removal_front                 the same removals on two replicas that compare their trees
 *     hint_shedding                 removal of expired values from hints
 *
 * tests/purity/check_includes.sh holds the replica's other files to this header.
 *
 *     struct gc_entries before = gc_entries_of(&object);
 *     ... change the object, and begin its batch ...
 *     gc_index(node, &place, key, before, &object, &batch, &entry_key);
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

/* --- events */

enum gc_map_change {
    GC_MEMBER_ADDED,
    GC_MEMBER_REMOVED,   /* the current map may be the first without some member */
    GC_REPLICAS_CHANGED, /* sessions with the former replicas no longer count */
    GC_MAP_INSTALLED,    /* the keyspaces, and the keys that this node owns, may have changed */
};

void gc_on_map(struct node *node, enum gc_map_change change);
/* The store has taken the batch. */
void gc_on_write(struct node *node, const struct store_batch *batch);
/* A hint was stored, or found at the start. */
void gc_on_hint(struct node *node, const struct object *hint);
/* An object was stored without its expired values. */
void gc_on_shed(struct node *node);
/* Data of the partition may be lost, so its watermark is void. */
void gc_on_loss(struct node *node, uint16_t partition);
/* The scan after a loss has found this object. Writes its index entries again. */
MUST_USE enum store_status gc_on_rescan(struct node *node, struct bytes key,
                                        const struct object *object);
void gc_on_rescan_end(struct node *node);

/* --- queries */

/* Whether tombstones or expired values wait to be removed. */
bool gc_has_dead_keys(const struct node *node);
/* Whether the disk takes a delete that changes the size of the key's object so. A full disk takes
 * every delete that frees space, and others until tombstones fill a part of its reserve. */
MUST_USE bool gc_admits_delete(struct node *node, struct bytes key, size_t old_size, size_t size);
/* The latest deadline of values that may be dropped early (object_shed.h); 0 if none may. */
struct wall_time gc_sheds_until(const struct node *node);
/* object_would_drop_live() by the slowest living clock. This node's own may be ahead. */
bool expiry_would_drop_live(const struct node *node, const struct object *object,
                            const struct object *other, struct timestamp known);

/* --- the indexes of tombstones and of deadlines */

/* An object's positions in the indexes; 0 where it has no entry. */
struct gc_entries {
    struct timestamp tombstone;
    uint64_t due;
};

struct gc_entries gc_entries_of(const struct object *object);
/* Updates both indexes, in the batch that stores the object. The batch must be written before the
 * next call, and before `entry_key` is freed. */
void gc_index(struct node *node, const struct placement *place, struct bytes key,
              struct gc_entries before, const struct object *object, struct store_batch *batch,
              struct buffer *entry_key);
/* The one tombstone index entry that a batch adds or removes, or null. */
const struct store_entry *gc_tombstone_entry_in(const struct store_batch *batch);
/* The time of an entry is a deadline, rounded up. These bound each of the two by the other. */
uint64_t expiry_earliest_deadline(uint64_t due);
uint64_t expiry_latest_due(uint64_t deadline);
/* No entry of the index of deadlines is earlier. */
uint64_t expiry_first_due(const struct node *node);
/* Counts the objects that had expired already when they were stored. */
uint64_t expiry_late_arrivals(const struct node *node);

/* --- the watermark */

/* The time up to which this node holds every write in this place, or what superseded it. */
struct timestamp horizon_known(const struct node *node, const struct placement *place);
/* Whether this node has promised to take no client's write that is so old. */
bool horizon_is_closed(const struct node *node, struct timestamp at);
/* Asks for the watermark to pass this time. */
void horizon_want(struct node *node, struct timestamp at);

/* Stages the watermark's record for replica_save_records(), if it is unsaved. */
void horizon_stage(struct node *node);
void horizon_save_again(struct node *node);
bool horizon_is_unsaved(const struct node *node);
struct timestamp horizon_as_saved(const struct node *node);
/* Whether the saved watermark allows the removal of something with this timestamp. */
bool horizon_is_saved_for(const struct node *node, struct timestamp removed);

/* --- pruning version vectors by the watermark */

/* Whether the vector has enough actors to prune. */
bool horizon_has_many_actors(const struct node *node, const struct object *object);
/* Prunes former actors from such a vector, as far as the watermark allows. */
void horizon_fold(const struct node *node, struct object *object);
/* Asks for the watermark to pass an object with many actors or shares that is about to be stored,
 * so that the next write can prune it. */
void horizon_prepare_fold(struct node *node, const struct object *object);
/* Drops the oldest actors before they fill the vector, so that two objects can always be merged.
 * That is needed where a key is written all the time, or the watermark stands still. `beside` is
 * the object to be merged with, or null. */
void horizon_make_room(const struct node *node, struct object *object, const struct object *beside);
const struct reaper *gc_reaper(const struct node *node);
/* A block has arrived for one of the walks over an index. */
void gc_wake_walks(struct node *node, uint64_t number);

#endif
