/* view: what sessions read of the node, besides what node.h shows to everyone. They never look
 * inside it. */
#ifndef DUNLIN_NODE_VIEW_H
#define DUNLIN_NODE_VIEW_H

#include "engine/node/core/members.h"
#include "engine/node/core/seals.h"
#include "engine/node/node.h"

struct key_runner;

const struct node_config *node_configuration(const struct node *node);
const struct seals *node_seals(const struct node *node);
/* Whether it knows the secrets of all founders (peers/write_floor.h). */
bool node_knows_seals(const struct node *node);
struct instant node_now(const struct node *node);
struct wall_time node_wall(const struct node *node);
struct instant node_started_at(const struct node *node);
/* For updates that have calls. It is the node's, and has its present settings and time. */
struct key_runner *node_runner(struct node *node);

/* Whether the node may originate what this version has added. Once true, it stays so. */
static inline bool cluster_allows(const struct node *node, uint32_t version) {
    return node_cluster_version(node) >= version;
}

/* Whether conditional writes of ordinary keys take a ballot. A node that does not know the version
 * yet would rather fail among older members than grant a lock twice. */
static inline bool cluster_has_ballots(const struct node *node) {
    uint32_t version = node_cluster_version(node);
    return (version != 0 ? version : node_configuration(node)->protocol_newest) >=
           PROTOCOL_DEFAULTS;
}

#endif
