/* change_host: `replace`, `remove`, `give-up` and `place` with --by-host, where the request names
 * hosts. All their nodes change in one edit, because nodes of one host must share their rack.
 *
 *     struct change_request request = {.kind = MAP_REPLACE, .name = "h3", .newcomer = "h4"};
 *     if (change_client_edit(&client, change_host_stage, &request)) ...
 */
#ifndef DUNLIN_SERVER_CHANGE_HOST_H
#define DUNLIN_SERVER_CHANGE_HOST_H

#include "server/procedures/change/change_stage.h"

/* `wanted` is a change_request. What is planned or committed already is not planned again. */
struct cluster_map *change_host_stage(const struct cluster_map *map, const void *wanted,
                                      struct buffer *problem);
/* Whether this planned change is about a node of the request's hosts. */
bool change_host_concerns(const struct cluster_map *map, const struct map_change *change,
                          const struct change_request *request);

#endif
