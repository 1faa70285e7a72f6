/* inspector: a client that asks single replicas what they hold (DLOCAL).
 *
 *     while the workload runs    now and then one replica of one key, for the monotone oracle
 *     after healing              every key from each of its owners, for the final oracles
 *
 * It stands outside of all partitions, its links are always good, and its questions change nothing.
 *
 *     struct inspector *inspector = inspector_create(&setup);
 *     inspector_begin(inspector);        // ask for everything
 *     ... run the world ... inspector_is_done(inspector)
 *     inspector_agrees(inspector, &key)  // false: `key` is one whose owners differ
 */
#ifndef DUNLIN_HARNESS_INSPECTOR_H
#define DUNLIN_HARNESS_INSPECTOR_H

#include "harness/judge/oracles/oracle.h"
#include "sim/world.h"

struct inspector;

struct inspector_setup {
    struct history *history;
    struct world *world;
    uint32_t host; /* that it runs on */
    struct replica_samples *samples;
    const uint16_t *owners; /* [key][NODE_REPLICAS_MAX], and NO_OWNER behind the last */
    /* Whether the node has given the key away since; it may clear it away at any time then. */
    bool (*has_given_away)(const void *context, uint32_t node, uint32_t key);
    const void *context;
};

struct inspector *inspector_create(const struct inspector_setup *setup);
void inspector_destroy(struct inspector *inspector);
struct program inspector_program(struct inspector *inspector);

/* Drops what was learned by an earlier inspection and asks every owner of every key that was ever
 * written. */
void inspector_begin(struct inspector *inspector);
bool inspector_is_done(const struct inspector *inspector);
/* When an owner last said what it holds of a key: an inspection goes on as long as they do. */
struct instant inspector_last_answer(const struct inspector *inspector);
/* Of a done inspection: whether the owners of every key, or of this one, hold the same. */
bool inspector_agrees(const struct inspector *inspector, uint32_t *key);
bool inspector_agrees_on(const struct inspector *inspector, uint32_t key);
/* What the owners of a key hold, taken together; false when one of them has not said. */
bool inspector_tell_end(const struct inspector *inspector, uint32_t key, struct key_end *end);
/* Of an answer to DLOCAL that somebody else has got; null when it is none. */
const struct id_set *inspector_values_in(struct inspector *inspector, struct bytes reply,
                                         uint32_t key);
/* One sentence about what the owners of a key hold. */
void inspector_describe(const struct inspector *inspector, uint32_t key, struct buffer *to);

#endif
