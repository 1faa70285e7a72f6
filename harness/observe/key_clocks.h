/* key_clocks: the vector clocks of a run's keys, as a textbook would write them.
 *
 * The engine's actors are random numbers, and its counters are sequence numbers of a whole store.
 * Here an actor has its node's name, and a counter is the rank among its writes of the key.
 * That keeps every order between clocks. A node's second actor, as after a restart, is "n1/2".
 *
 *     stored   {6f0c...: 4711, 91aa...: 380}        shown   [n1: 2, n2: 1]
 *
 *     key_clocks_name_actor(&clocks, actor, "n1");
 *     key_clocks_learn(&clocks, key_hash, &object);           // each object that a node stores
 *     puts(key_clocks_version(&clocks, key_hash, object.siblings[0].dot)->clock);
 */
#ifndef DUNLIN_HARNESS_KEY_CLOCKS_H
#define DUNLIN_HARNESS_KEY_CLOCKS_H

#include "engine/base/id_map.h"
#include "engine/data/object/object.h"

struct key_version {
    const char *actor;
    uint32_t rank; /* from 1 */
    /* This version and what it has superseded: the vector of the first object that had the version,
     * without the other siblings. */
    const char *clock;
};

/* The zero value knows nothing. */
struct key_clocks {
    struct id_map nodes;    /* actor -> its node's name */
    struct id_map writers;  /* key and actor -> struct key_writer */
    struct id_map latest;   /* key and node's name -> its latest key_writer */
    struct id_map versions; /* key and dot -> struct key_version */
    struct arena memory;
};

/* Borrows the name. */
void key_clocks_name_actor(struct key_clocks *clocks, uint64_t actor, const char *node);
void key_clocks_learn(struct key_clocks *clocks, uint64_t key, const struct object *object);
/* Null unless a learnt object had this sibling. */
const struct key_version *key_clocks_version(const struct key_clocks *clocks, uint64_t key,
                                             struct dot dot);
void key_clocks_append(const struct key_clocks *clocks, uint64_t key,
                       const struct version_vector *stored, struct buffer *to);
void key_clocks_deinit(struct key_clocks *clocks);

#endif
