#include "engine/node/coordinator/quorum/route_cache.h"

#include "engine/base/memory.h"
#include "engine/base/prefetch.h"
#include "engine/node/coordinator/quorum/route.h"
#include "engine/node/core/core.h"

enum { PLACES_MIN = 16 };

void route_cache_deinit(struct route_cache *cache) {
    memory_release(cache->places);
    *cache = (struct route_cache){0};
}

static bool is_void(const struct route_cache *cache, const struct node *node) {
    return cache->place_count == 0 || cache->placement_changes != node->placement_changes;
}

static void renew(struct route_cache *cache, const struct node *node, uint32_t place_count) {
    route_cache_deinit(cache);
    cache->places = memory_allocate_zeroed(place_count, sizeof *cache->places);
    cache->place_count = place_count;
    cache->placement_changes = node->placement_changes;
}

static bool should_grow(const struct route_cache *cache, const struct node *node) {
    return cache->misses >= cache->place_count && cache->place_count < ROUTE_CACHE_PLACES_MAX &&
           cache->place_count < node->keyspace_count * node->config.partition_count;
}

static uint32_t place_of(const struct route_cache *cache, const struct node *node,
                         const struct keyspace *keyspace, uint16_t partition) {
    uint32_t first = (uint32_t)(keyspace - node->keyspaces) * node->config.partition_count;
    return (first + partition) & (cache->place_count - 1);
}

void route_cache_prefetch(const struct route_cache *cache, const struct node *node,
                          const struct placement *place) {
    if (is_void(cache, node))
        return;
    const struct quorum *quorum =
        &cache->places[place_of(cache, node, place->keyspace, place->partition)];
    prefetch(quorum);
    prefetch(&quorum->wished);
    prefetch(&quorum->centres);
}

static struct quorum *use_place(struct route_cache *cache, const struct node *node,
                                const struct keyspace *keyspace, uint16_t partition) {
    cache->latest = place_of(cache, node, keyspace, partition);
    return &cache->places[cache->latest];
}

static const struct quorum *plan_anew(struct route_cache *cache, const struct node *node,
                                      const struct keyspace *keyspace, uint16_t partition,
                                      const struct wished_quorums *wished) {
    struct placement place = placement_in(node, keyspace, partition);
    if (!route_plan_lasts(node, &place))
        return route_plan(node, &place, wished, &cache->unkept) ? &cache->unkept : NULL;
    if (is_void(cache, node))
        renew(cache, node, PLACES_MIN);
    else if (should_grow(cache, node))
        renew(cache, node, 2 * cache->place_count);
    cache->misses++;
    struct quorum *quorum = use_place(cache, node, keyspace, partition);
    if (route_plan(node, &place, wished, quorum))
        return quorum;
    quorum->keyspace = NULL;
    return NULL;
}

const struct quorum *route_cache_plan(struct route_cache *cache, const struct node *node,
                                      const struct keyspace *keyspace, uint16_t partition,
                                      const struct wished_quorums *wished) {
    if (!is_void(cache, node)) {
        const struct quorum *known = use_place(cache, node, keyspace, partition);
        if (known->keyspace == keyspace && known->partition == partition &&
            memcmp(&known->wished, wished, sizeof *wished) == 0)
            return known;
    }
    return plan_anew(cache, node, keyspace, partition, wished);
}

void route_cache_check(const struct route_cache *cache, const struct node *node) {
    if (is_void(cache, node) || cache->places[cache->latest].keyspace == NULL)
        return;
    const struct quorum *known = &cache->places[cache->latest];
    struct placement place = placement_in(node, known->keyspace, known->partition);
    struct quorum fresh;
    CHECK(route_plan(node, &place, &known->wished, &fresh) && quorum_equal(&fresh, known));
}
