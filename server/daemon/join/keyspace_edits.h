/* keyspace_edits: files found a cluster, and only commands change its keyspaces.
 *
 * A node remembers the `keyspaces` with which it has last run, in a file beside its store. It
 * refuses to start if they were edited into something that the cluster does not have. An unchanged
 * entry stays valid, however the cluster map moves on. A node that has only the first map also asks
 * the other founders, if that memory is missing or may be out of date.
 *
 *     cluster version u32, keyspaces (cluster_map_codec.h), check u32
 *
 *     if (!keyspace_edits_are_allowed(&config, &problem)) ...      // before the start
 *     keyspace_edits_remember(&config, node, &is_remembered);      // after each step
 */
#ifndef DUNLIN_SERVER_KEYSPACE_EDITS_H
#define DUNLIN_SERVER_KEYSPACE_EDITS_H

#include "server/daemon/config/server_config.h"

/* False with a sentence that has the command which makes the edit. It needs no lock. */
MUST_USE bool keyspace_edits_are_allowed(const struct server_config *config,
                                         struct buffer *problem);
/* Waits until the node has met its cluster, so that a founder can still correct its file.
 * `is_remembered` begins as false. */
void keyspace_edits_remember(const struct server_config *config, const struct node *node,
                             bool *is_remembered);

#endif
