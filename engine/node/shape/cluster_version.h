/* cluster_version: how a node finds out which version its cluster uses, and keeps that.
 *
 * The version limits what nodes send and store, so that the program before this one can be a member
 * too. It never falls, and so a node takes the greatest that it finds:
 *
 *     in its directory         the mark. An older directory is migrated (engine/node/migration.h)
 *     in a chosen map          `dunlin cluster upgrade` proposes a map with a higher `protocol`
 *     on a link                peers/protocol_range.h
 *     by meeting ALL members   if none of them knows one, the cluster is new: the newest that all
 *                              speak. Fewer would not do: they may be the wiped part of an old one
 *
 * The mark is kept twice. The record "protocol" reaches the log before any data of the new version
 * (replica/records.h). The manifest follows, so that older programs and their tools refuse the
 * directory and its checkpoints before they change a file.
 */
#ifndef DUNLIN_NODE_CLUSTER_VERSION_H
#define DUNLIN_NODE_CLUSTER_VERSION_H

#include "engine/cluster/map/cluster_map.h"

struct node;
struct node_link;

/* At the start, before the map. `saved` is the record's body, or empty. True if the directory is
 * older than any version that this program speaks: its manifest is then left to the migration. */
MUST_USE bool cluster_version_load(struct node *node, struct bytes saved);
/* Puts the version in use into the manifest. */
void cluster_version_mark(struct node *node);
/* Also when damage may have taken the record. */
void cluster_version_save(struct node *node);
/* For a node without keys that has founded a cluster of its own by mistake. */
void cluster_version_forget(struct node *node);
/* After each WELCOME and INTRODUCTION. */
void cluster_version_hear(struct node *node, struct node_link *link);
/* False when this program is too old for the map. */
MUST_USE bool cluster_version_follow(struct node *node, const struct cluster_map *map);
void cluster_version_settle(struct node *node);
/* False, with a sentence, when the map has a version that some member may be unable to speak. */
MUST_USE bool cluster_version_may_propose(const struct node *node, const struct cluster_map *next,
                                          struct buffer *problem);
/* True, with a sentence, when the node must stop because its program is too old. */
MUST_USE bool cluster_version_is_too_new(const struct node *node, struct buffer *why);

#endif
