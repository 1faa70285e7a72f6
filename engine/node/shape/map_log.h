/* map_log: the log message for each new cluster map: its version, what changed, and who asked.
 *
 *     cluster map 4: n4 joins; 768 of 1024 partitions wait for a joining node (proposed by n1 for
 *     user admin at 10.0.0.9:51234)
 *
 * The map does not record who made it. So only the node that was asked knows the client. A voter
 * knows the proposer from the ballot, and other nodes know neither.
 */
#ifndef DUNLIN_NODE_MAP_LOG_H
#define DUNLIN_NODE_MAP_LOG_H

#include "engine/cluster/map/cluster_map.h"

struct node;

struct map_log {
    struct cluster_map *known;  /* a copy of the last map, to compare the next one with */
    uint64_t proposed;          /* the digest of this node's last proposal */
    struct buffer user, client; /* who asked for that; empty: the node itself */
};

void map_log_deinit(struct map_log *log);
/* This node has proposed the map. */
void map_log_proposed(struct map_log *log, const struct cluster_map *map);
/* A client has asked for the map with these bytes. Ignored unless that is the last proposal. */
void map_log_asked(struct map_log *log, struct bytes map, struct bytes user, struct bytes client);
/* Remembers the node's present map without a message: the one that it starts from. */
void map_log_begin(struct node *node);
/* Logs how the node's present map differs from the remembered one, and remembers it. */
void map_log_change(struct node *node);

#endif
