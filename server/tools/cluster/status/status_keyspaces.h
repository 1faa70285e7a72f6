/* status_keyspaces: every setting of each keyspace, as the node that was asked has it.
 *
 *     keyspace cas: prefix=cas: n=3 r=2 w=2 dw=2 pr=0 pw=0 sloppy=false ...
 */
#ifndef DUNLIN_SERVER_STATUS_KEYSPACES_H
#define DUNLIN_SERVER_STATUS_KEYSPACES_H

#include "server/procedures/view/cluster_view.h"

#include <jansson.h>
#include <stdio.h>

/* Returns the number of lines. */
uint32_t status_keyspaces_print(FILE *file, const struct cluster_view *view);
/* An object of texts, or JSON's null. */
json_t *status_keyspaces_describe(const struct cluster_view *view, uint32_t keyspace);

#endif
