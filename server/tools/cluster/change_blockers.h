/* change_blockers: for which nodes that are down the moves wait, why, and what the operator can do.
 *
 * The reasons are the engine's: its quorum check (engine/cluster/move_quorum.h), and what the other
 * nodes say that they need of the one that is down.
 *
 *     change_blockers_ask(&client, map, &text);
 *
 *     the moves wait for n3, which is down: keyspace carts has w = 1, so ...
 *     start n3 again, or if it is lost for good: `dunlin cluster give-up n3 --now`
 */
#ifndef DUNLIN_SERVER_CHANGE_BLOCKERS_H
#define DUNLIN_SERVER_CHANGE_BLOCKERS_H

#include "server/tools/cluster/change_client.h"

/* Appends two lines for each node that is waited for; nothing when the moves end without those that
 * are down. The map may be one that a commit would make. */
void change_blockers_ask(struct change_client *client, const struct map_contents *map,
                         struct buffer *to);

#endif
