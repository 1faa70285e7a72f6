/* change_blockers: for which nodes the moves wait until the operator acts, why, and what to do.
 * These are nodes that are down, and nodes whose disk has lost keys with one replica.
 *
 * The reasons are the engine's: for whom a move waits (engine/cluster/move_quorum.h), and why a
 * commit would not give a leaving node up (change_survey.h).
 *
 *     AWAIT(change_blockers_ask(tool, &client, map, &text));
 *
 *     the moves wait for n3, which is down: keyspace carts has w = 1, so ...
 *     start n3 again, or if it is lost for good: `dunlin cluster give-up n3 --now`
 */
#ifndef DUNLIN_SERVER_CHANGE_BLOCKERS_H
#define DUNLIN_SERVER_CHANGE_BLOCKERS_H

#include "server/procedures/core/change_client.h"

/* Appends two lines for each node that is waited for; nothing when the moves end by themselves.
 * The map may be one that a commit would make. */
void change_blockers_ask(struct tool *tool, struct change_client *client,
                         const struct map_contents *map, struct buffer *to);

#endif
