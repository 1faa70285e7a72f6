/* ledger: every version of every key, and every copy of it, as the nodes' stores have them now.
 *
 *     k3    n1  {#7 #9}             a copy: what one node stores, as data or as a hint
 *           n2  {#7}
 *           n4  {#9} for n2         #9 is a version: one dot, where it has been, how it ended
 *
 * The history knows what clients did, and the ledger what became of it. It is told each entry that
 * a node gives to its store, and what a node finds on its disk when it starts. It judges nothing:
 * claims.h does.
 *
 *     struct stored stored = {.key = key, .node = 0, .target = AS_DATA};
 *     ledger_store(ledger, &stored, &object, now);
 *     ledger_advance(ledger, 0, written, durable);
 *     if (!copy_knows(ledger_copy(ledger, key, 1, AS_DATA), sibling)) ...
 */
#ifndef DUNLIN_HARNESS_LEDGER_H
#define DUNLIN_HARNESS_LEDGER_H

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "engine/data/object.h"
#include "harness/judge/history.h"

enum {
    AS_DATA = SCENARIO_NODES_MAX, /* in place of the target of a hint */
    /* A copy that has a successor in place of a version counts for its acknowledgement. That is
     * followed for so many of a key's newest versions. */
    LEDGER_RECENT = 16,
};

static inline uint64_t node_bit(uint32_t node) {
    return (uint64_t)1 << node;
}

/* Bits: the nodes that have had a version, or what superseded it. A loss clears none. */
struct reached {
    uint64_t stored;
    uint64_t logged; /* as safely as the node's sync policy demands for an acknowledgement */
    uint64_t synced;
};

struct generation;

struct version {
    struct dot dot;
    struct timestamp at;
    uint64_t minted_at, acknowledged_at;
    struct version *older;         /* of the same key */
    struct generation *generation; /* generations.h; null: a tombstone, or nobody follows them */
    struct reached data, hints;
    uint64_t lost_by; /* bits: a fault has destroyed their copies */
    uint32_t key;
    uint32_t number; /* among those of its key, from 0 */
    uint32_t write;  /* 0: a delete, and it is not known which */
    uint8_t minter;
    uint8_t promised_copies; /* by its acknowledgement; 0: there was none */
    bool has_full_quorum;    /* that were as many as its keyspace asks for */
    bool was_acknowledged_in_move;
    bool deletes;
    bool is_superseded; /* on some node */
    bool is_discarded;  /* by some node, as already deleted */
    bool is_removed;    /* by some node, as expired */
    bool is_excused;    /* faults have destroyed all its copies, or let it be minted too early */
};

struct held_sibling {
    struct version *version;
    struct timestamp at;
    uint64_t since;    /* this copy has had it without a break */
    uint64_t sequence; /* of the store's write that brought it */
};

struct copy {
    uint32_t node, target;
    struct timestamp reach; /* it hides what is not later than this */
    LIST_OF(struct dot) vector;
    LIST_OF(struct held_sibling) siblings;
};

struct ledger_key {
    struct bytes name;
    uint32_t partition;
    uint32_t next; /* key of the same partition, plus one */
    struct version *newest;
    struct timestamp reach;         /* the greatest of any copy so far */
    const struct version *reach_of; /* null: several have it, and may hide each other */
    LIST_OF(struct version *) open; /* not superseded */
    LIST_OF(struct copy) copies;
};

struct unsynced {
    uint64_t sequence;
    struct reached *reached;
};

struct ledger_node {
    bool syncs_always;
    uint64_t written, durable;
    LIST_OF(struct unsynced) unsynced; /* by sequence */
    uint32_t logged_count, synced_count;
    uint32_t hint_count;
    uint64_t *sums; /* by partition: equal for nodes with the same versions as data */
};

struct ledger {
    struct history *history;
    uint32_t node_count, partition_count;
    struct ledger_key *keys; /* as the history numbers them */
    uint32_t *first_keys;    /* by partition: a key plus one */
    struct id_map names;     /* hash of a name -> key */
    struct id_map versions;  /* hash of key and dot -> version */
    struct arena memory;
    struct ledger_node nodes[SCENARIO_NODES_MAX];
    uint64_t untrusted; /* bits: disks that may lose, unseen, what they seem to hold */
    LIST_OF(struct held_sibling) scratch;
};

struct stored {
    uint32_t key, node, target;
    uint64_t sequence; /* 0: it was found on the disk */
};

void ledger_init(struct ledger *ledger, struct history *history);
void ledger_deinit(struct ledger *ledger);
/* False when no client uses this name. */
bool ledger_find_key(const struct ledger *ledger, struct bytes name, uint32_t *key);
/* Null when no store has had it. */
struct version *ledger_version(const struct ledger *ledger, uint32_t key, struct dot dot);
/* Null when the node has none. Valid until the key's copies change. */
const struct copy *ledger_copy(const struct ledger *ledger, uint32_t key, uint32_t node,
                               uint32_t target);

/* The object takes the place of the node's copy. Returns the version that it brings into the world,
 * if any. */
struct version *ledger_store(struct ledger *ledger, const struct stored *stored,
                             const struct object *object, struct instant now);
void ledger_remove(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target);
/* A fault has destroyed the node's copy of the version. */
void ledger_note_lost(struct ledger *ledger, struct version *version, uint32_t node);
/* The same for all that the node has. */
void ledger_erase(struct ledger *ledger, uint32_t node);
/* The watermarks of the node's store. */
void ledger_advance(struct ledger *ledger, uint32_t node, uint64_t written, uint64_t durable);

/* Null when it does not hold the version. The copy may be null. */
const struct held_sibling *copy_sibling(const struct copy *copy, const struct version *version);
/* Whether it has the sibling, or what supersedes or hides it. The copy may be null. */
bool copy_knows(const struct copy *copy, const struct held_sibling *sibling);
/* Whether no write has taken the version's place anywhere. */
bool ledger_is_current(const struct ledger *ledger, const struct version *version);

#endif
