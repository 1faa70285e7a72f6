/* reaper: removes tombstones that the horizon has passed.
 *
 *     DEL cart    writes  'd' ... cart          the object, a tombstone now
 *                 and     'g' 12:00:07 ... cart a grave: where the tombstone lies, in order of time
 *
 *     graves:     12:00:07 cart   12:00:09 basket  |  12:04:31 list ...
 *                 removed with their tombstones    |  horizon
 *
 * So the reaper never searches: it takes the graves from the oldest to the horizon
 * (index_walk.h). A key that was written anew since costs its grave entry only. A tombstone beside
 * live siblings goes too; the object stays.
 *
 * Nothing is removed while this node knows nothing of some partition itself, because its disk has
 * lost something there (replica_note_loss()).
 *
 *     reaper_add_grave(&place, key, object, before, &batch, &grave);  // in the tombstone's write
 *     reaper_kick(node);                                              // the horizon may have moved
 */
#ifndef DUNLIN_NODE_REAPER_H
#define DUNLIN_NODE_REAPER_H

#include "engine/data/object/causal.h"
#include "engine/node/replica/gc/index_walk.h"

struct node;
struct object;
struct placement;

struct reaper {
    struct index_walk walk;
    bool is_counted;     /* the graves of earlier lives are. Until then the walk only counts */
    bool has_left_grave; /* behind the walk, because the node knew less by the time of its visit */
    uint64_t first_skipped; /* behind the walk, of a partition that waits; UINT64_MAX: none */
    struct buffer entry;    /* the key of the object at hand */
    uint64_t graves, removed;
};

void reaper_init(struct node *node);
void reaper_deinit(struct reaper *reaper);
/* The node begins to serve or knows more, or the horizon has moved. */
void reaper_kick(struct node *node);
/* The watermark of one partition has advanced from this time. */
void reaper_revisit(struct node *node, struct timestamp from);
/* A slice of counting or removing. */
void reaper_continue(struct node *node);

/* The newest tombstone of an object; 0 when there is none. */
struct timestamp reaper_newest_tombstone(const struct object *object);
/* Adds a grave to the batch that stores `object`, when its newest tombstone is another than
 * `before`. `grave` holds the entry's key for as long as the batch is used. */
void reaper_add_grave(struct node *node, const struct placement *place, struct bytes key,
                      const struct object *object, struct timestamp before,
                      struct store_batch *batch, struct buffer *grave);

#endif
