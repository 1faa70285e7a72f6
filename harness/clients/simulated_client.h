/* simulated_client: one simulated client, a program on a host of its own that speaks RESP to the
 * nodes.
 *
 *     IDLE --its time has come--> CONNECTING --opened--> READING --reply--> WRITING --reply--> IDLE
 *                                     \______ a blind write ______________/
 *
 * One operation at a time. Everything that it issues and gets back goes into the history; what it
 * reads before it writes is the causal history of the write. Draws come from the client's own
 * stream, so another client's faults shift nothing.
 *
 *     struct client_setup setup = {.history = history, .world = world, .group = group, ...};
 *     struct program program = client_program(&setup);      // the setup must outlive the world
 */
#ifndef DUNLIN_HARNESS_SIMULATED_CLIENT_H
#define DUNLIN_HARNESS_SIMULATED_CLIENT_H

#include "engine/base/list.h"
#include "harness/judge/history.h"
#include "harness/scenario/mark_wait.h"
#include "sim/world.h"

/* What clients did, as a scenario can write it out: one entry for each attempt, as long as there is
 * room. */
enum { WRITTEN_FAILURES_MAX = 64, WRITTEN_ANCHORS_MAX = 64 };
struct written_operations {
    uint32_t count, capacity;
    struct scenario_operation *operations;
    uint32_t failed[WRITTEN_FAILURES_MAX], failed_count; /* places of the first that failed */
    /* Of the first faults that wait for a mark: mark_wait_anchor(); 0: it is not known. */
    uint64_t anchors[WRITTEN_ANCHORS_MAX];
};

/* Operations that the auditors take one after the other, as far as `limit`. Their keys are
 * numbered as in the history. The world is interrupted when the last one has ended. */
struct audit_queue {
    LIST_OF(struct scenario_operation) operations;
    uint32_t taken, limit, under_way;
};

struct client_setup {
    struct history *history;
    struct world *world;
    const struct client_group *group;
    uint32_t group_index;
    uint32_t client; /* among all clients */
    const char *datacentre; /* null: it stands in none */
    uint32_t node_count;
    uint32_t nodes[SCENARIO_NODES_MAX]; /* the ones that it speaks to */
    uint32_t sequence;                  /* of sequential keys */
    struct client_setup *first_of_group; /* its `sequence` counts the fresh keys that are used */
    void (*use_key)(void *context, uint32_t key); /* before a request for an untouched key */
    void *context;
    struct discovery *discovery;         /* while its program exists */
    struct audit_queue *audit;           /* null: it is no auditor */
    struct written_operations *log;     /* null: nobody wants to know */
    struct prng *prng;                  /* what the client draws from, once it is there */
    bool is_idle;                       /* told to whoever waits for the last operation to end */
    /* Of those of its written operations that have `when`, in their order. */
    struct mark_wait *waits;
    uint32_t wait_count;
};

/* Operations that wait for a mark keep their order, and so go over one connection. */
static inline bool client_has_pool(const struct client_setup *setup) {
    return setup->group->pool_size != 0 && setup->wait_count == 0;
}

struct program client_program(struct client_setup *setup);
/* Lets the operations begin that have waited for this hit. */
void client_hear_mark(struct client_setup *setup, uint32_t mark, uint32_t node);
/* A client that waits for nothing else looks for its next operation. */
void client_wake(struct client_setup *setup);
/* Freezes the client, or lets it go on. */
void client_pause(struct client_setup *setup, bool pauses);
/* A fault has begun or ended, or a map has changed: see `after_changes`. */
void client_hear_change(struct client_setup *setup);

#endif
