/* plain_keyspaces: keeps a keyspace with a plain `n` in its data centres when others change.
 *
 *     before               {us: 3}   n: 3               the list is u u u
 *     the plan adds        {eu: 3}                      the list is e u e u e u
 *     so the commit makes  {us: 3}   {us: 3}   {eu: 3}
 *
 * A plain `n` has the first places of the list, and those follow from the other keyspaces
 * (engine/placement/key_places.h). So it can only stay by naming its data centres. One that the
 * plan sets itself is left as the operator wants it, and so is one whose hosts leave.
 *
 *     plain_keyspaces_keep(&draft, &former);      // after the staged changes
 */
#ifndef DUNLIN_CLUSTER_PLAIN_KEYSPACES_H
#define DUNLIN_CLUSTER_PLAIN_KEYSPACES_H

#include "engine/cluster/map/cluster_map.h"
#include "engine/placement/spread.h"

/* The draft's partitions were last placed by `former`. */
void plain_keyspaces_keep(struct map_contents *draft, const struct spread *former);

#endif
