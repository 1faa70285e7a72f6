/* expiry: removes expired generations, so that their space comes back without a read.
 *
 *     SET cart x EX 60    writes  'd' ... cart            the object
 *                         and     'e' 12:01:07 ... cart   its entry in the index of deadlines
 *
 * A node must not go by its own clock. Another owner, whose clock is slower, may still extend the
 * deadline, or may have done so behind a partition. Gossip carries its sender's wall clock, and
 * removal takes three steps:
 *
 *     1. When an entry is due by the slowest of them, the node notes a cutoff: that time of day,
 *        and a new timestamp of its own. It asks for the GC watermark to pass the timestamp.
 *     2. The watermark passes it. That takes anti-entropy sessions which began after step 1, so
 *        the node now holds every update that any member made before that time of day.
 *     3. It walks the index, and removes what had expired by then and has not changed since.
 *
 * Step 2 waits until every node has stored the writes that it has missed, and a full or dead one
 * cannot. So from running out of space, or seeing a member dead, until the next cutoff has passed,
 * a node sheds expired values (engine/data/object/object_shed.h). That needs no watermark.
 *
 * The index has one entry for each object with a deadline, written in the object's batch. Entries
 * of partitions that have moved away stay until they are due.
 *
 *     uint64_t due = expiry_due(&object);                       // before the object changes
 *     expiry_index(node, &place, key, due, &object, &batch);    // after, into its batch
 */
#ifndef DUNLIN_NODE_EXPIRY_H
#define DUNLIN_NODE_EXPIRY_H

#include "engine/data/object/generation.h"
#include "engine/node/replica/gc/gc.h"
#include "engine/node/replica/gc/index_walk.h"

struct node;
struct placement;

struct expiry_cutoff {
    struct wall_time wall; /* every member's clock has shown this; 0: there is no cutoff */
    struct timestamp noted_at;
};

enum expiry_purpose {
    EXPIRY_LOOKS, /* for the first entry */
    EXPIRY_REMOVES,
    EXPIRY_SHEDS,
};

struct expiry {
    struct expiry_cutoff pending; /* waits for the watermark */
    struct expiry_cutoff passed;
    bool has_new_cutoff; /* no walk has removed up to `passed` yet */
    bool was_held_up;    /* by a full disk or a dead member, since `passed` was set */

    uint64_t first_due; /* no entry is earlier; 0: unknown; UINT64_MAX: there is none */
    struct index_walk walk;
    enum expiry_purpose purpose; /* of the walk */
    uint64_t first_left;   /* the earliest entry that the walk has left, or that came meanwhile */
    uint64_t revisit_from; /* for single partitions' cutoffs; UINT64_MAX: none has advanced */
    uint64_t shed_until;   /* the values of earlier entries are shed, or about to be */

    struct buffer old_name, new_name; /* keys in the store, for the batch at hand */
    uint64_t removed, shed;
    uint64_t late_arrivals;
};

void expiry_init(struct node *node);
void expiry_deinit(struct expiry *expiry);

/* The time of the object's entry in the index: not before the first deadline of a generation that
 * is not hidden. 0 when it needs none. */
uint64_t expiry_due(const struct object *object);
/* Moves the entry of `object` from `due_before`, in the batch that stores the object. The batch
 * must be written before the next call. */
void expiry_index(struct node *node, const struct placement *place, struct bytes key,
                  uint64_t due_before, const struct object *object, struct store_batch *batch);

/* Whether every owner may remove this generation, and none can hold a later update of it. */
bool expiry_has_passed(const struct node *node, const struct sibling *sibling);

/* The node begins to serve. */
void expiry_start(struct node *node);
/* Steps 1 and 2, whenever the watermark may have moved. */
void expiry_on_watermark(struct node *node);
/* While a member is dead, each partition has its own cutoff (partition_horizon.h). It goes by this
 * clock, which leaves the dead out. */
struct wall_time expiry_slowest_living_clock(const struct node *node);
/* A partition's cutoff has advanced, and the partition may have entries from this time on. */
void expiry_revisit(struct node *node, uint64_t from);
/* The next walk also comes to the entries that earlier ones have passed over. */
void expiry_revisit_all(struct node *node);
/* A slice of step 3. */
void expiry_continue(struct node *node);

/* Keys, since the node started. */
uint64_t expiry_removed(const struct node *node);
uint64_t expiry_shed(const struct node *node);
/* For how long the oldest key that is still stored has been expired, by this node's clock. */
uint64_t expiry_lag_milliseconds(const struct node *node);
/* What keeps expired keys from being removed: "n3 is away". Nothing while none waits, or for no
 * longer than is usual. */
void expiry_explain(struct node *node, struct buffer *to);

/* --- shared by the files of this module */

/* Whether the watermark, and what this node knows itself, have passed the cutoff. */
bool expiry_knows(const struct node *node, const struct expiry_cutoff *cutoff);
/* Whether the generation had expired by the cutoff, and has not changed since. */
bool expiry_cutoff_covers(const struct expiry_cutoff *cutoff, const struct sibling *sibling);
/* Passes another member's cutoff. False if that is not later, or this node cannot vouch for it. */
MUST_USE bool expiry_adopt(struct node *node, const struct expiry_cutoff *cutoff);
/* Whether step 3 has yet to reach the cutoff that has passed. */
bool expiry_is_removing(const struct expiry *expiry);
/* The index has an entry of the partition that its own cutoff has yet to meet. */
void expiry_leave_to_partition(struct node *node, uint16_t partition, uint64_t due);
/* The part of expiry_on_watermark() that comes before the walk. */
void expiry_advance_cutoff(struct node *node);
/* Step 1, after a walk. */
void expiry_note_cutoff(struct node *node);

#endif
