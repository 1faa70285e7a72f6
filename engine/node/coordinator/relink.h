/* relink: replaces a dialled link that the host's TLS settings have outdated, and leaves no request
 * in doubt.
 *
 *     EVENT_LINK_OUTDATED    new requests do without the member; those under way keep its link
 *     they are answered      the link closes, and the member is dialled at once
 *
 * Every request has a timeout, so the wait ends. The member is told nothing, and may be of any
 * version.
 */
#ifndef DUNLIN_NODE_RELINK_H
#define DUNLIN_NODE_RELINK_H

#include "engine/base/event.h"

struct node;

void relink_begin(struct node *node, struct link_id id);
void relink_settle(struct node *node);

#endif
