/* The maps that the nodes of a flock propose. */
#include "tests/cluster/support/map_flock.h"

#include <stdio.h>

struct cluster_map *flock_stage(const struct cluster_map *map, enum map_change_kind kind,
                                uint32_t old, uint32_t new) {
    struct map_change change = {
        .kind = kind, .name = flock_member(old).name, .member = flock_member(new)};
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_stage(map, &change, &problem);
    buffer_deinit(&problem);
    return next;
}

struct cluster_map *flock_commit(const struct cluster_map *map) {
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_commit(map, &problem);
    buffer_deinit(&problem);
    return next;
}

struct cluster_map *flock_cancel(const struct cluster_map *map) {
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_cancel(map, &problem);
    buffer_deinit(&problem);
    return next;
}

struct cluster_map *flock_finish(const struct cluster_map *map, uint32_t partitions) {
    const struct map_contents *contents = cluster_map_contents(map);
    uint16_t moved[32];
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        if (map_partition_moves(contents, &contents->partitions[i]) && (partitions >> i & 1) != 0)
            moved[count++] = (uint16_t)i;
    }
    struct buffer problem = {0};
    struct cluster_map *next = count == 0 ? NULL : cluster_map_finish(map, moved, count, &problem);
    buffer_deinit(&problem);
    return next;
}

struct cluster_map *flock_renew(const struct flock *flock, uint32_t node) {
    const struct agreement *agreement = flock->nodes[node].agreement;
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_renew(agreement_map(agreement), flock_member(node).id,
                                                 agreement_life(agreement), &problem);
    buffer_deinit(&problem);
    return next;
}

struct cluster_map *flock_force(const struct flock *flock, const struct cluster_map *map,
                                uint32_t lost) {
    struct map_fate fates[FLOCK_NODES];
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        const struct agreement *agreement = flock->nodes[i].agreement;
        uint16_t place = flock_place(map, i);
        if (place != MAP_MEMBER_NONE)
            fates[place] =
                (struct map_fate){.is_lost = (lost >> i & 1) != 0,
                                  .life = agreement == NULL ? 0 : agreement_life(agreement)};
    }
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_force(map, fates, &problem);
    buffer_deinit(&problem);
    return next;
}

struct cluster_map *flock_new_name(struct flock *flock, const struct cluster_map *map) {
    char name[32];
    (void)snprintf(name, sizeof name, "all %llu", (unsigned long long)++flock->names);
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = cluster_map_contents(map)->keyspaces[0]};
    change.keyspace.name = bytes_of_text(name);
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_stage(map, &change, &problem);
    buffer_deinit(&problem);
    flock->new_name = next == NULL ? 0 : cluster_map_digest(next);
    return next;
}
