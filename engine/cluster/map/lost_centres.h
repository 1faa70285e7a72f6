/* lost_centres: what a forced map makes of keyspaces that name a data centre without members.
 *
 *     east is given up     n: {east: 3, west: 2}   ->   n: {west: 2}
 *                          n: {east: 3}            ->   in the data centre that the operator names
 *
 * The quorums follow as they do for `dunlin cluster keyspace n=...`. That command cannot do this
 * job, because it may need the votes of the lost data centre.
 *
 * A plain n stays as it is, unless the classes would not suffice (cluster_map_keyspaces.h). It then
 * takes the new n of a keyspace that has had the same replicas.
 *
 *     if (!lost_centres_drop(&draft, heir, &has_dropped, &problem)) ...
 */
#ifndef DUNLIN_CLUSTER_LOST_CENTRES_H
#define DUNLIN_CLUSTER_LOST_CENTRES_H

#include "engine/cluster/map/cluster_map.h"

/* The draft has the lost members' standing. `heir` is a data centre, or empty. False when a
 * keyspace would be left without a replica, or with too few hosts in a data centre. */
MUST_USE bool lost_centres_drop(struct map_contents *draft, struct bytes heir, bool *has_dropped,
                                struct buffer *problem);

#endif
