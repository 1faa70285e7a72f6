/* paced_load: clients that send GET and SET at a fixed rate, and time every answer.
 *
 *     due      |     |     |     |     |
 *     sent     x-    x-----------x-x-  x-      a request that waits for the one before it
 *                                              is timed from the moment at which it was due
 *
 *     struct paced_load load = {.cluster = &cluster, .nodes = 3, .keys = 1000, ...};
 *     paced_load_fill(&load);
 *     paced_load_start(&load);
 *     ... the cluster changes ...
 *     paced_load_stop(&load, &times);
 */
#ifndef DUNLIN_TESTS_PACED_LOAD_H
#define DUNLIN_TESTS_PACED_LOAD_H

#include "engine/base/prng.h"
#include "harness/base/histogram.h"
#include "tests/server/support/processes.h"

#include <pthread.h>
#include <stdatomic.h>

enum { PACED_CLIENTS = 12, PACED_VALUE_MAX = 1 << 16 };

struct paced_times {
    struct histogram reads, writes;
    uint64_t failed; /* errors, and keys that were read as absent */
};

struct paced_client {
    const struct paced_load *load;
    redisContext *connection;
    pthread_t thread;
    struct prng prng;
    uint64_t due;
    struct paced_times times;
};

struct paced_load {
    const struct test_cluster *cluster;
    int nodes;          /* the clients speak to the first ones */
    const char *prefix; /* of the keys */
    int keys, value_size;
    int rate; /* requests a second, of all clients together */
    bool has_random_gaps;
    atomic_bool end;
    struct paced_client clients[PACED_CLIENTS];
};

uint64_t paced_nanoseconds_now(void);
/* Writes every key once, with a value that cannot be compressed. */
void paced_load_fill(const struct paced_load *load);
void paced_load_start(struct paced_load *load);
void paced_load_stop(struct paced_load *load, struct paced_times *times);

#endif
