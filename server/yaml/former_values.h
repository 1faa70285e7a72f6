/* former_values: values in a node's file that release 0.1 took, and that lie outside today's
 * bounds. They keep the meaning they had there:
 *
 *     clients: 0      as if the key were left out; also partitions, vnodes, requests, pipeline,
 *                     n, r and w
 *     log_spares: 9   the most that there can be
 */
#ifndef DUNLIN_SERVER_FORMER_VALUES_H
#define DUNLIN_SERVER_FORMER_VALUES_H

#include "server/yaml/config_file.h"

/* Rewrites such values in `file`, and appends one line to `warnings` for each. */
void former_values_translate(struct config_file *file, struct buffer *warnings);

#endif
