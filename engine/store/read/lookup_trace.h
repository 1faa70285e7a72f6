/* lookup_trace: the steps of point lookups, for a host that shows them.
 *
 * Like marks (engine/base/mark.h), steps come up as values. The store never reads them, so a trace
 * cannot change a run. A lookup that waits for a block begins again, and repeats some of its steps.
 *
 *     store_lend_lookup_trace(store, &trace);
 *     status = store_get(store, key, waiter, &value, effects);
 *     ... read trace.items; trace.count = 0; arena_clear(&trace.keys);
 */
#ifndef DUNLIN_STORE_LOOKUP_TRACE_H
#define DUNLIN_STORE_LOOKUP_TRACE_H

#include "engine/base/arena.h"
#include "engine/store/table/tables.h"

struct store;

enum lookup_step_kind {
    TRACED_FILTER, /* yes: the table's Bloom filter lets the key pass */
    TRACED_BLOCK,  /* yes: it is in memory, and need not be read from the disk */
    TRACED_MISS,   /* the table's block lacks the key; with table 0, all memtables do */
    TRACED_END,    /* yes: there is a value */
    TRACED_ROW,    /* the row cache has the key */
};

struct lookup_step {
    enum lookup_step_kind kind;
    bool yes;
    uint64_t key_hash;
    uint64_t waiter; /* 0 in store_prefetch() */
    uint64_t table;
    struct block_handle block;
    struct bytes key; /* of the end; a copy in the trace's `keys` */
};

/* The zero value is empty. */
struct lookup_trace {
    struct lookup_step *items; /* a list (engine/base/list.h) */
    uint32_t count, capacity;
    struct arena keys;
};

/* The trace must outlive the store's last lookup. */
void store_lend_lookup_trace(struct store *store, struct lookup_trace *trace);
__attribute__((cold)) void lookup_trace_add(struct lookup_trace *trace,
                                            const struct lookup_step *step);

/* Without a trace, this is the test of a null pointer. */
#define TRACE_LOOKUP(store, ...)                                                                   \
    ((store)->read->trace != NULL                                                                  \
         ? lookup_trace_add((store)->read->trace, &(struct lookup_step){.kind = __VA_ARGS__})      \
         : (void)0)

#endif
