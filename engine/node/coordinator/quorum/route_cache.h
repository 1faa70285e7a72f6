/* route_cache: the quorums that this node has planned, by keyspace and partition.
 *
 * A plan follows from the cluster map and the client's wish alone. Who is up, and which partitions
 * are in sync, is not in it: route.h asks that anew for each request. The exception is
 * `local` in a data centre without replicas, so such a plan is never kept.
 *
 * Each keyspace and partition has one place, which others may share. The table begins small, and
 * grows while plans displace each other. Other owners void all of it (placement_changed()).
 *
 *     const struct quorum *quorum = route_cache_plan(cache, node, keyspace, partition, &wished);
 */
#ifndef DUNLIN_NODE_ROUTE_CACHE_H
#define DUNLIN_NODE_ROUTE_CACHE_H

#include "engine/node/core/quorum.h"

enum { ROUTE_CACHE_PLACES_MAX = 4096 };

/* The zero value is empty. */
struct route_cache {
    struct quorum *places; /* A quorum without a keyspace marks a vacant place. */
    uint32_t place_count;  /* a power of two, or 0 */
    uint32_t misses;       /* Misses since the cache has had its present size. */
    uint32_t latest;       /* the place that was used last */
    uint64_t placement_changes;
    struct quorum unkept;
};

void route_cache_deinit(struct route_cache *cache);
/* Valid until the next call. Null when a wish is greater than the number of replicas. */
const struct quorum *route_cache_plan(struct route_cache *cache, const struct node *node,
                                      const struct keyspace *keyspace, uint16_t partition,
                                      const struct wished_quorums *wished);
void route_cache_prefetch(const struct route_cache *cache, const struct node *node,
                          const struct placement *place);
/* Between two steps: the plan that was used last is the one that would be made now. */
void route_cache_check(const struct route_cache *cache, const struct node *node);

#endif
