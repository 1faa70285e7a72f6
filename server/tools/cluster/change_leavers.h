/* change_leavers: whether the moves wait for a node that leaves and is down, and why.
 *
 * The nodes pass such a leaver over where the quorums allow it (docs/map.md). They do not tell when
 * they wait, so this module works it out by their rules: those of engine/node/shape/moves.c, and of
 * engine/node/replica/leavers.h.
 *
 *     change_leavers_ask(&client, map, &text);
 *
 *     the moves wait for n3, which is down: keyspace carts has w = 1, so ...
 *     start n3 again, or if it is lost for good: `dunlin cluster give-up n3 --now`
 */
#ifndef DUNLIN_SERVER_CHANGE_LEAVERS_H
#define DUNLIN_SERVER_CHANGE_LEAVERS_H

#include "server/tools/cluster/change_client.h"

/* Appends two lines for each node that is waited for; nothing when the moves end without those that
 * are down. The map may be one that a commit would make. */
void change_leavers_ask(struct change_client *client, const struct map_contents *map,
                        struct buffer *to);
/* The part that needs no node: whether the quorums make the moves wait for the member at this
 * place. Then it appends why. `is_down` goes by the places in the map, too. */
bool change_leavers_explain(const struct map_contents *map, const bool *is_down, uint32_t place,
                            struct buffer *why);

#endif
