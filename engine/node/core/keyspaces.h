/* keyspaces: which keys have how many replicas, and what their requests wait for.
 *
 *     keyspaces_take_configured(node, configs, count);     // at the start
 *     keyspaces_take(node, terms, count, is_joint);        // when a map has others
 */
#ifndef DUNLIN_NODE_KEYSPACES_H
#define DUNLIN_NODE_KEYSPACES_H

#include "engine/node/node.h"

/* What a keyspace promises before and after the change under way; the same when there is none. Both
 * have one prefix. */
struct keyspace_terms {
    struct keyspace_config before, after;
    uint8_t key_class;
};

/* Both copy them. The ring must be there: no key has more replicas than there are hosts. */
void keyspaces_take_configured(struct node *node, const struct keyspace_config *configs,
                               uint32_t count);
/* `is_joint`: reads keep the promises after the change already (moving.h). */
void keyspaces_take(struct node *node, const struct keyspace_terms *terms, uint32_t count,
                    bool is_joint);
/* After the ring has changed while the keyspaces stay. */
void keyspaces_follow_ring(struct node *node);
/* Under the first map, a file means what it meant to the release that founded the cluster. True
 * if other keyspaces are in force now. */
bool keyspaces_follow_founding(struct node *node, bool may_be_new);
/* Fills `old` with what a file's keyspaces mean in a cluster of release 0.9, and returns their
 * number. Of the built-in ones, such a cluster has only the first. */
uint32_t keyspaces_of_old_cluster(const struct keyspace_config *configs, uint32_t count,
                                  bool are_built_in, struct keyspace_config *old);
/* Fills `keyspaces` with those in force, in the order of a map. */
void keyspaces_list(const struct node *node, struct keyspace_config *keyspaces);
/* Equal on two nodes that treat every key alike. Never 0. */
uint64_t keyspaces_digest(const struct node *node);

#endif
