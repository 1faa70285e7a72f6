/* merge_objects: computes what a key holds after an object has come from elsewhere. It writes
 * nothing: merge.c looks the key up before, and stores and answers afterwards.
 *
 *     if (merge_objects(node, &merge) == PEER_OK && merge.changed) ... store merge.value ...
 */
#ifndef DUNLIN_NODE_MERGE_OBJECTS_H
#define DUNLIN_NODE_MERGE_OBJECTS_H

#include "engine/node/replica/replica_state.h"

enum merge_wait { MERGE_GOES_ON, MERGE_AWAITS_SCRUB, MERGE_AWAITS_SET_ASIDE };

/* What a merge found and made. */
struct merge {
    const struct replica_write *write;
    struct object *received; /* what came, then what it has become */
    struct placement place;
    struct bytes entry; /* The object's key in the store. */
    bool found;
    struct bytes old; /* borrowed from the store */
    struct bytes value;
    struct tally_change tally;
    struct gc_entries indexed;
    struct timestamp old_latest; /* object_latest(), if it was due */
    uint64_t old_digest;
    bool changed;
    bool existed;            /* see struct origin */
    uint8_t outbid;          /* likewise */
    struct timestamp newer;  /* see struct origin */
    bool is_gone;            /* nothing is left of the object */
    bool may_lack_later;     /* what was found is older than a value that the disk has lost */
    struct timestamp ballot; /* of the round whose object was merged, or 0 */
    uint64_t waiter;
    uint8_t wait; /* enum merge_wait */
};

/* Merges `received` with `old`. */
MUST_USE enum peer_status merge_objects(struct node *node, struct merge *merge);
/* Sets `old` before that. It may be a mere summary if the write replaces all of it. */
MUST_USE enum store_status merge_find_old(struct node *node, struct merge *merge);

#endif
