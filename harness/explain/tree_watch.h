/* tree_watch: finds the moment at which a node's Merkle tree ceases to sum up its entries.
 *
 *     n3 > changes its tree as if it held an earlier version of the key: did its store give that?
 *
 * Such a run fails much later, when replicas do not converge. So the watch keeps sums of its own,
 * from the entries that the node writes, and compares them with the leaves after each step.
 *
 *     tree_watch_start(&watch, host);
 *     tree_watch_note(&watch, host, key, &entry, digest);      // what it finds, and what it writes
 *     tree_watch_look(&watch, node, like, recording);          // after its step
 */
#ifndef DUNLIN_HARNESS_TREE_WATCH_H
#define DUNLIN_HARNESS_TREE_WATCH_H

#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "engine/data/entry_key.h"
#include "harness/explain/recording.h"

struct node;

struct leaf_change {
    uint32_t key;
    uint16_t partition;
    uint8_t leaf;
    uint64_t replaced; /* the digest that the entry had before */
};

/* Of one life of a node. */
struct watched_trees {
    struct id_map drops;                 /* partition -> how often the node has dropped it */
    struct id_map entries;               /* -> digest */
    struct id_map leaves;                /* -> XOR of their digests */
    struct id_map earlier;               /* the digests of versions that were replaced */
    LIST_OF(struct leaf_change) changes; /* since the last look */
    bool has_served;
    bool is_damaged; /* it has lost entries, and the watch does not know which */
};

/* The zero value has seen nothing. */
struct tree_watch {
    struct watched_trees nodes[SCENARIO_NODES_MAX];
};

void tree_watch_start(struct tree_watch *watch, uint32_t host);
/* `key` may be KEY_NONE. An entry that is removed has the digest 0. */
void tree_watch_note(struct tree_watch *watch, uint32_t host, uint32_t key,
                     const struct entry_key *entry, uint64_t digest);
void tree_watch_drop(struct tree_watch *watch, uint32_t host, uint16_t partition);
/* `like` gives time and host of the facts that are added. */
void tree_watch_look(struct tree_watch *watch, const struct node *node, struct fact like,
                     struct recording *recording);
void tree_watch_deinit(struct tree_watch *watch);

#endif
