/* sole_founder: keeps a cluster's only founder from becoming a second cluster after it has lost its
 * disk. Its file names no other member, so nobody can tell it that the cluster exists already.
 *
 *     empty directory --`founding` allows it, or --found--> serves alone
 *         --a member of the real cluster dials it--> refuses, and starts no more
 *         --`join`--> its files are set aside, and it streams its data from the others
 *
 * Both steps are recorded as files beside the store, which older programs ignore.
 *
 *     if (!sole_founder_may_start(&config, &problem)) ...          // after join_cluster()
 */
#ifndef DUNLIN_SERVER_SOLE_FOUNDER_H
#define DUNLIN_SERVER_SOLE_FOUNDER_H

#include "server/daemon/config/server_config.h"

/* `dunlin serve --found`: the directory may hold a cluster of its own. It also ends a refusal. */
MUST_USE bool sole_founder_found(const struct server_config *config, struct buffer *problem);
MUST_USE bool sole_founder_may_start(const struct server_config *config, struct buffer *problem);
/* If a node that had refused has now joined, it must start with an empty store. */
MUST_USE bool sole_founder_rejoin(const struct server_config *config, struct buffer *problem);
/* Between steps: records whether the node refuses. `was_refusing` begins as false. */
void sole_founder_watch(const struct server_config *config, const struct node *node,
                        bool *was_refusing);

#endif
