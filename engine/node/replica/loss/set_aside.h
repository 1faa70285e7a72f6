/* set_aside: live values that only absence has overruled, kept in case that was wrong.
 *
 * A replica that lacks a value below its GC watermark concludes that the value was deleted, and all
 * replicas then drop it (docs/internals/tombstones.md). That keeps an old disk from reviving
 * deleted keys, but it is an inference. So the node that draws it first puts the object into a
 * queue:
 *
 *     'm' '~' number u64, big-endian  ->  time u64, key bytes, object
 *
 * An entry goes after timing.set_aside_for. Beyond limits.set_aside, further values are only
 * counted, except those of hints and leftovers. `dunlin backup set-aside` lists the entries, and
 * writes them again or drops them. A flush drops them too.
 *
 *     set_aside_if_overruled(node, key, &received, &local, known);
 *     object_drop_superseded(&received, &local, known);
 */
#ifndef DUNLIN_NODE_SET_ASIDE_H
#define DUNLIN_NODE_SET_ASIDE_H

#include "engine/data/object/object.h"
#include "engine/node/core/scheduler.h"
#include "engine/store/store.h"

struct node;
struct placement;

struct set_aside {
    uint64_t first, next;  /* The entries have the numbers from `first` to before `next`. */
    uint64_t bytes;        /* Size of all entries, including those not yet stored. */
    struct buffer waiting; /* The store has yet to take these, each with its length before it. */
    uint64_t dropped;      /* Number of values that have found no room since the start. */
    uint64_t last_copy;    /* The digest of the last hint or leftover that was kept. */
    struct buffer filters; /* of the drops that are under way, each with its length before it */
    uint64_t filter_until; /* The filters have yet to see the entries below this number. */
    struct task task;
};

/* Takes the record "aside" at the start. */
void set_aside_load(struct node *node, struct bytes saved);
/* Keeps `object` if `other` lacks a live value of it, and knows all writes up to `known`. */
void set_aside_if_overruled(struct node *node, struct bytes key, const struct object *object,
                            const struct object *other, struct timestamp known);
/* Keeps `own`, which an old disk has brought, if a round of consensus has stored an older value of
 * the key again at a later ballot. */
void set_aside_if_outvoted(struct node *node, struct bytes key, const struct object *own,
                           const struct object *other);
/* Both for a hint, which may be a last copy, and goes when it is answered. So it is kept beyond the
 * limit. True: call set_aside_store(), and ask again before the answer. */
MUST_USE bool set_aside_hint(struct node *node, const struct placement *place, struct bytes key,
                             const struct object *hint, const struct object *own);
/* Stores a leftover (leftovers.h), also beyond the limit. After STORE_BUSY, ask again. */
MUST_USE enum store_status set_aside_leftover(struct node *node, struct bytes key,
                                              struct bytes encoded);
/* Drops the entries whose keys match one of the patterns. Each has its length before it. */
void set_aside_drop(struct node *node, struct bytes patterns);
/* The same for a flush of some databases, on all members within reach. */
void set_aside_flush(struct node *node, uint32_t databases, struct bytes patterns);
/* Takes the payload of PEER_DROP_ASIDE. */
void set_aside_add_filter(struct node *node, struct bytes filter);
/* Gives the store those that wait. No value may be borrowed from it then. */
void set_aside_store(struct node *node);
/* Removes the oldest entry if its time is over, or a filter drops it. */
void set_aside_continue(struct node *node);
/* The record may be lost, and is written again. */
void set_aside_save(struct node *node);
/* Nobody is woken after STORE_NEED_BLOCK: the caller asks again. */
MUST_USE enum store_status set_aside_get(struct node *node, uint64_t number, struct bytes *entry);

#endif
