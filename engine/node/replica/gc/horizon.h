/* horizon: the time before which no member lacks any write, so that tombstones may be forgotten.
 *
 *     writes   ......................................|..............|............> time
 *                                                 horizon        promised      now
 *              every owner knows these, or what took their       no member takes in
 *              place; nothing older can turn up any more         a new write from here back
 *
 * Three numbers do it. Each member tells its own with its heartbeat; all are timestamps, none is
 * compared with a clock.
 *
 *     promised   the member will neither mint nor take in from a client any write at or below it,
 *                and keeps no hint that has one. Durable before it is told, so that no restart can
 *                break it.
 *     known      every write at or below it that this member should hold is known here: held, or
 *                superseded. It is the least promise that had been heard of when an exchange of
 *                trees began, once such exchanges are complete with all members that share a
 *                partition with this one.
 *     horizon    the least `known` of all members.
 *
 * Why an exchange gives that: a member that minted a write below its promise had it in its store
 * before it made the promise, and gives it now. Had it lost the write since, its incarnation is
 * another one: then all exchanges before that count for nothing, because a copy may have moved from
 * a replica that was not yet compared to one that was. docs/internals/tombstones.md goes through it
 * case by case.
 *
 * A promise costs a durable write, so members promise only while a deletion waits (`wanted`): an
 * idle cluster writes nothing.
 *
 * Here is what this node has promised and what it knows, with what that means for the objects that
 * it stores. How both grow: horizon_progress.h.
 *
 * Source: Goncalves, Almeida, Baquero, Fonte, "DottedDB: anti-entropy without Merkle trees, deletes
 * without tombstones", SRDS 2017, for the idea that knowledge of a whole node can stand in for what
 * each key remembers.
 */
#ifndef DUNLIN_NODE_HORIZON_H
#define DUNLIN_NODE_HORIZON_H

#include "engine/base/deadlines.h"
#include "engine/data/node_record.h"
#include "engine/data/object/causal.h"
#include "engine/node/core/node_config.h"
#include "engine/node/replica/gc/gc.h"
#include "engine/store/store.h"

struct node;
struct placement;
struct object;

/* Which keys the rows of `known` are about: the scopes of keyspaces, the narrowest first. */
struct known_keys {
    uint32_t count;
    struct key_scope scopes[NODE_KEYSPACES_MAX];
};

struct horizon {
    struct deadline timer;

    /* Promises: noted, then written and kept, then durable and told. */
    struct timestamp noted; /* the slowest clock when the timer fired last */
    struct timestamp promising, promised;
    uint64_t promising_sequence;
    /* A promise under an older map than this may not cover the hints that a node has transferred
     * before it was removed (repair/hints/hint_transfer.h). */
    uint64_t removal_map;

    /* Knowledge: learned by exchanges, then durable and known. */
    struct timestamp learned;
    uint64_t learned_sequence;
    struct known_keys keys;
    struct timestamp *known;      /* [keyspace][partition]; 0 for keys that are not this node's */
    struct timestamp known_least; /* over the keys that this node owns */
    struct timestamp saved;       /* the same, as the store has it before any more data */
    bool knows_more_than_saved;
    /* something is known no more, or from others, and the store does not say so yet */
    bool unsaved;

    struct timestamp wanted;  /* the newest tombstone here */
    bool wants_to_fold;       /* some object has many actors or shares */
    struct timestamp reached; /* the greatest horizon so far: what it once was stays true */
};

/* A node removes nothing beyond what it knows itself, which is nothing after a loss. */
static inline struct timestamp horizon_removal_limit(const struct horizon *horizon) {
    return timestamp_earlier(horizon->reached, horizon->known_least);
}

void horizon_init(struct node *node);
void horizon_deinit(struct horizon *horizon);
/* Takes over what an earlier life had saved. */
void horizon_load(struct node *node, struct node_record saved);
/* This node has got all that another owner holds of the tree, and so knows what that one knew. From
 * then on it refuses values from before a delete, which a third owner may still hold. */
void horizon_adopt(struct node *node, uint32_t tree, struct timestamp known);
/* The least of horizon_known() over the keys of a tree. */
struct timestamp horizon_known_in_tree(const struct node *node, uint32_t tree);

/* None lies here, neither of this life nor of an earlier one. */
void horizon_want_nothing(struct node *node);

/* True when nothing but tombstones that the horizon has passed is left: the object is as good as
 * gone, here and everywhere. */
bool horizon_has_passed(const struct node *node, const struct object *object);

/* Of what is removed up to this time, only what the node knows keeps stale copies out. */
void horizon_check_removal(const struct node *node, const struct placement *place,
                           struct timestamp up_to);
void horizon_check(const struct node *node);

#endif
