/* other_version: says in the log, now and then, that a handshake fails because the peer has another
 * version of the protocol, and names both versions.
 *
 *     other_version_log(node, link, frame);        // before a handshake is taken
 */
#ifndef DUNLIN_NODE_OTHER_VERSION_H
#define DUNLIN_NODE_OTHER_VERSION_H

#include "engine/base/bytes.h"

struct node;
struct node_link;

/* `frame` may be any bytes. Nothing is logged unless they begin with a whole HELLO or WELCOME. */
void other_version_log(struct node *node, const struct node_link *link, struct bytes frame);

#endif
