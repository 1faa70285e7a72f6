/* admin: what operators and their tools ask of one node: checkpoints, backups, the cluster map and
 * probes; and loads of scripts. None of these is about a key, so none
 * becomes a request of the coordinator.
 */
#ifndef DUNLIN_NODE_ADMIN_H
#define DUNLIN_NODE_ADMIN_H

#include "engine/node/admin/node_backup.h"
#include "engine/node/admin/node_checkpoint.h"
#include "engine/node/admin/node_map.h"
#include "engine/node/admin/node_probe.h"
#include "engine/node/admin/script_spread.h"

struct admin {
    struct node_checkpoint checkpoint;
    struct node_backups backups;
    struct node_map map;
    struct node_probes probes;
    struct script_spreads spreads;
};

bool admin_is_busy(const struct node *node);
/* Answers the clients whose operations have ended. */
void admin_settle(struct node *node);

#endif
