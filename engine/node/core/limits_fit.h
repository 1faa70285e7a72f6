/* limits_fit: makes the limits of a node agree with its memory budget (budget.h).
 *
 * A file that names no `limits.memory` may ask for more than the default budget holds; files for
 * release 0.1, which had no budget, often do. The node then starts with what fits, and says so:
 *
 *     limits.client_output: 512MiB does not fit limits.memory, so it is 256MiB: set ...
 */
#ifndef DUNLIN_NODE_LIMITS_FIT_H
#define DUNLIN_NODE_LIMITS_FIT_H

#include "engine/node/core/node_config.h"

/* Appends one line to `warnings` for each limit that it changes. */
void limits_fit(struct node_config *config, struct buffer *warnings);
/* Raises limits.peer_output to the values of one request, with such a line. With less, one large
 * write would make its replicas count as overloaded. */
void limits_fit_values(struct node_config *config, struct buffer *warnings);

#endif
