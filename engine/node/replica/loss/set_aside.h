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
 * counted. `dunlin backup set-aside` lists the entries, and writes them again.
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

struct set_aside {
    uint64_t first, next;  /* The entries have the numbers from `first` to before `next`. */
    uint64_t bytes;        /* They take so many, with those that wait. */
    struct buffer waiting; /* The store has yet to take these, each with its length before it. */
    uint64_t dropped;      /* So many have found no room since the start. */
    struct task task;
};

/* Takes the record "aside" at the start. */
void set_aside_load(struct node *node, struct bytes saved);
/* Keeps `object` if `other` lacks a live value of it, and knows all writes up to `known`. */
void set_aside_if_overruled(struct node *node, struct bytes key, const struct object *object,
                            const struct object *other, struct timestamp known);
/* Gives the store those that wait. No value may be borrowed from it then. */
void set_aside_store(struct node *node);
/* Removes the oldest entry if its time is over. */
void set_aside_continue(struct node *node);
/* The record may be lost, and is written again. */
void set_aside_save(struct node *node);
/* Nobody is woken after STORE_NEED_BLOCK: the caller asks again. */
MUST_USE enum store_status set_aside_get(struct node *node, uint64_t number, struct bytes *entry);

#endif
