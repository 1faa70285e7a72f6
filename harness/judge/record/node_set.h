/* node_set: a set of a scenario's nodes, as large as SCENARIO_NODES_MAX allows. It is a value, and
 * the zero value is empty.
 *
 *     struct node_set holders = node_set_of(minter);
 *     node_set_add(&holders, other);
 *     struct node_set missing = node_set_minus(replicas, holders);
 *     for (uint32_t node = 0; node_set_next(missing, &node); node++) ...
 */
#ifndef DUNLIN_HARNESS_NODE_SET_H
#define DUNLIN_HARNESS_NODE_SET_H

#include "harness/scenario/scenario.h"

enum { NODE_SET_WORDS = (SCENARIO_NODES_MAX + 63) / 64 };
#define NODE_SET_UNROLLED _Pragma("GCC unroll 16")

struct node_set {
    uint64_t words[NODE_SET_WORDS];
};

/* False for a number that is no node's. */
static inline bool node_set_has(struct node_set set, uint32_t node) {
    return node < SCENARIO_NODES_MAX && (set.words[node / 64] >> (node % 64) & 1) != 0;
}

static inline void node_set_add(struct node_set *set, uint32_t node) {
    CHECK(node < SCENARIO_NODES_MAX);
    set->words[node / 64] |= (uint64_t)1 << (node % 64);
}

static inline void node_set_remove(struct node_set *set, uint32_t node) {
    CHECK(node < SCENARIO_NODES_MAX);
    set->words[node / 64] &= ~((uint64_t)1 << (node % 64));
}

static inline void node_set_put(struct node_set *set, uint32_t node, bool is_in) {
    if (is_in)
        node_set_add(set, node);
    else
        node_set_remove(set, node);
}

static inline struct node_set node_set_of(uint32_t node) {
    struct node_set set = {0};
    node_set_add(&set, node);
    return set;
}

/* The nodes 0 to `count` - 1. */
static inline struct node_set node_set_first(uint32_t count) {
    struct node_set set = {0};
    CHECK(count <= SCENARIO_NODES_MAX);
    for (uint32_t i = 0; i * 64 < count; i++)
        set.words[i] = count - i * 64 >= 64 ? UINT64_MAX : ((uint64_t)1 << count % 64) - 1;
    return set;
}

static inline struct node_set node_set_union(struct node_set left, struct node_set right) {
    NODE_SET_UNROLLED
    for (uint32_t i = 0; i < NODE_SET_WORDS; i++)
        left.words[i] |= right.words[i];
    return left;
}

static inline struct node_set node_set_common(struct node_set left, struct node_set right) {
    NODE_SET_UNROLLED
    for (uint32_t i = 0; i < NODE_SET_WORDS; i++)
        left.words[i] &= right.words[i];
    return left;
}

static inline struct node_set node_set_minus(struct node_set left, struct node_set right) {
    NODE_SET_UNROLLED
    for (uint32_t i = 0; i < NODE_SET_WORDS; i++)
        left.words[i] &= ~right.words[i];
    return left;
}

/* Whether all members lie in the set's first word, as in most runs. */
static inline bool node_set_is_narrow(struct node_set set) {
    uint64_t any = 0;
    NODE_SET_UNROLLED
    for (uint32_t i = 1; i < NODE_SET_WORDS; i++)
        any |= set.words[i];
    return any == 0;
}

static inline uint32_t node_set_count(struct node_set set) {
    if (node_set_is_narrow(set))
        return (uint32_t)__builtin_popcountll(set.words[0]);
    uint32_t count = 0;
    for (uint32_t i = 0; i < NODE_SET_WORDS; i++)
        count += set.words[i] == 0 ? 0 : (uint32_t)__builtin_popcountll(set.words[i]);
    return count;
}

static inline bool node_set_is_empty(struct node_set set) {
    return set.words[0] == 0 && node_set_is_narrow(set);
}

static inline bool node_set_meets(struct node_set left, struct node_set right) {
    return !node_set_is_empty(node_set_common(left, right));
}

static inline bool node_set_includes(struct node_set whole, struct node_set part) {
    return node_set_is_empty(node_set_minus(part, whole));
}

static inline bool node_set_equal(struct node_set left, struct node_set right) {
    return node_set_includes(left, right) && node_set_includes(right, left);
}

/* Moves `node` on to the first member that is not below it. False when there is none. */
static inline bool node_set_next(struct node_set set, uint32_t *node) {
    for (uint32_t from = *node; from < SCENARIO_NODES_MAX; from = (from / 64 + 1) * 64) {
        uint64_t rest = set.words[from / 64] >> (from % 64);
        if (rest != 0) {
            *node = from + (uint32_t)__builtin_ctzll(rest);
            return true;
        }
        if (from < 64 && node_set_is_narrow(set))
            return false;
    }
    return false;
}

/* The set must not be empty. */
static inline uint32_t node_set_lowest(struct node_set set) {
    uint32_t node = 0;
    bool has_any = node_set_next(set, &node);
    CHECK(has_any);
    return node;
}

#endif
