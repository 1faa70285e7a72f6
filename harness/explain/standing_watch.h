/* standing_watch: what each node believes of each partition, as sentences for the story of a key.
 *
 *     n4 > partition 5 moves from n1 n2 n3 to n2 n3 n4 (filling); it has yet to get it
 *     n4 > partition 5 moves from n1 n2 n3 to n2 n3 n4 (joint); its copy counts
 *     n2 > partition 5 belongs to n2 n3 n4; its copy counts, though a part is in quarantine
 *
 * A sentence is told when it changes. Nothing is told of a cluster's first moments, in which all
 * nodes have yet to compare.
 *
 *     standing_watch_look(&watch, node, like, recording);      // after the node's step
 */
#ifndef DUNLIN_HARNESS_STANDING_WATCH_H
#define DUNLIN_HARNESS_STANDING_WATCH_H

#include "engine/base/id_map.h"
#include "harness/explain/recording.h"

struct node;

/* The zero value has seen nothing. */
struct standing_watch {
    uint64_t states[SCENARIO_NODES_MAX]; /* while it is the same, no sentence changes */
    struct id_map sentences;             /* host and partition -> hash of the last one */
};

/* `like` gives time and host of the facts that are added. */
void standing_watch_look(struct standing_watch *watch, const struct node *node, struct fact like,
                         struct recording *recording);
void standing_watch_deinit(struct standing_watch *watch);

#endif
