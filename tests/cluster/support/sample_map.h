/* sample_map: maps and changes that tests begin with.
 *
 *     struct cluster_map *map = sample_map(4);               // n0 to n3, 64 partitions, n = 3
 *     map = sample_step(map, cluster_map_commit(map, &problem), &problem);    // the next one
 *     struct cluster_map *full = sample_full_map();          // has one of everything
 */
#ifndef DUNLIN_TESTS_SAMPLE_MAP_H
#define DUNLIN_TESTS_SAMPLE_MAP_H

#include "engine/cluster/map/cluster_map_change.h"

enum { SAMPLE_MEMBERS_MAX = 12, SAMPLE_PARTITIONS = 64 };

struct map_member sample_member(uint32_t number);
struct cluster_map *sample_map(uint32_t member_count);
struct cluster_map *sample_map_of(uint32_t member_count, uint32_t partition_count);
/* Fails the test, with the problem, when the step was refused. Destroys the map before. */
struct cluster_map *sample_step(struct cluster_map *before, struct cluster_map *after,
                                struct buffer *problem);
struct cluster_map *sample_stage(struct cluster_map *map, const struct map_change *change);
struct cluster_map *sample_commit(struct cluster_map *map);
/* How many partitions have next owners. */
uint32_t sample_moving(const struct cluster_map *map);
/* All moves end. */
struct cluster_map *sample_finish(struct cluster_map *map);
struct cluster_map *sample_renew(struct cluster_map *map, uint32_t number, uint64_t life);
/* Members of every standing, moves under way, keyspaces, a staged change of each kind, a banned
 * id. */
struct cluster_map *sample_full_map(void);

#endif
