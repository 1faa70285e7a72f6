/* tiny_settings: warns of values that are valid, but so small that a node hardly works with them.
 * Tests use such values; in a node's file they are usually a forgotten unit.
 *
 *     tiny_settings_warn(&config->node, &config->warnings);
 */
#ifndef DUNLIN_SERVER_TINY_SETTINGS_H
#define DUNLIN_SERVER_TINY_SETTINGS_H

#include "engine/node/node.h"

/* Appends a line for each such value. */
void tiny_settings_warn(const struct node_config *node, struct buffer *warnings);

#endif
