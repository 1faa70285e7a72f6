/* reaper: removes tombstones that the horizon has passed.
 *
 *     DEL cart    writes  'd' ... cart          the object, a tombstone now
 *                 and     'g' 12:00:07 ... cart a grave: where the tombstone lies, in order of time
 *
 *     graves:     12:00:07 cart   12:00:09 basket  |  12:04:31 list ...
 *                 removed with their tombstones    |  horizon
 *
 * So the reaper never searches: it takes the graves from the oldest to the horizon, a few in a
 * step. A key that was written anew since costs its grave entry only. A tombstone beside live
 * siblings goes too; the object stays.
 *
 * Nothing is removed while this node knows nothing of some partition itself, because its disk has
 * lost something there (replica_data_lost()).
 *
 *     reaper_add_grave(&place, key, object, before, &batch, &grave);  // in the tombstone's write
 *     reaper_kick(node);                                              // the horizon may have moved
 */
#ifndef DUNLIN_NODE_REAPER_H
#define DUNLIN_NODE_REAPER_H

#include "engine/base/deadlines.h"
#include "engine/data/causal.h"
#include "engine/store/store.h"

struct node;
struct object;
struct placement;

enum { REAPER_SLICE = 64 /* graves in one step */, REAPER_PAUSE_MICROSECONDS = 500 };

struct reaper {
    struct deadline timer;
    bool is_counted;      /* the graves of earlier lives are */
    struct buffer cursor; /* the last grave that was counted, then the last that was removed */
    uint64_t walks;       /* from the first grave, in this life */
    struct buffer grave,
        entry; /* that are being removed: the keys of the grave and of its object */
    uint64_t graves, removed;
};

void reaper_init(struct node *node);
void reaper_deinit(struct reaper *reaper);
/* The node begins to serve or knows more, the horizon has moved, or a block has come. */
void reaper_kick(struct node *node);
void reaper_on_timer(struct node *node);

/* The newest tombstone of an object; 0 when there is none. */
struct timestamp reaper_newest_tombstone(const struct object *object);
/* Adds a grave to the batch that stores `object`, when its newest tombstone is another than
 * `before`. `grave` holds the entry's key for as long as the batch is used. */
void reaper_add_grave(struct node *node, const struct placement *place, struct bytes key,
                      const struct object *object, struct timestamp before,
                      struct store_batch *batch, struct buffer *grave);
/* The grave that a batch adds or removes, of which there is at most one; or null. */
const struct store_entry *reaper_grave_in(const struct store_batch *batch);
/* The store has taken the batch: only now its grave counts. */
void reaper_note_write(struct node *node, const struct store_batch *batch);
/* For an object whose grave may be lost with a part of the disk. */
MUST_USE enum store_status reaper_dig_again(struct node *node, struct bytes key,
                                            const struct object *object);
/* After that: some were there, and others are new. */
void reaper_count_again(struct node *node);

#endif
