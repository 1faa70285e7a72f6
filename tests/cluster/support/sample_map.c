#include "tests/cluster/support/sample_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const char *const NAMES[SAMPLE_MEMBERS_MAX] = {"n0", "n1", "n2", "n3", "n4",  "n5",
                                                      "n6", "n7", "n8", "n9", "n10", "n11"};

struct map_member sample_member(uint32_t number) {
    assert_true(number < SAMPLE_MEMBERS_MAX);
    struct bytes name = bytes_of_text(NAMES[number]);
    return (struct map_member){.name = name, .address = name, .client_address = name, .weight = 2};
}

struct cluster_map *sample_step(struct cluster_map *before, struct cluster_map *after,
                                struct buffer *problem) {
    if (after == NULL)
        fail_msg("refused: %.*s", (int)problem->size, (const char *)problem->data);
    buffer_deinit(problem);
    cluster_map_destroy(before);
    return after;
}

struct cluster_map *sample_map_of(uint32_t member_count, uint32_t partition_count) {
    struct map_member members[SAMPLE_MEMBERS_MAX];
    for (uint32_t i = 0; i < member_count; i++)
        members[i] = sample_member(i);
    struct keyspace_config keyspace = {
        .name = bytes_of_text("default"), .n = 3, .r = 2, .w = 2, .sloppy = true};
    struct map_contents founding = {.protocol = 3,
                                    .members = members,
                                    .member_count = member_count,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = partition_count};
    struct buffer problem = {0};
    return sample_step(NULL, cluster_map_found(&founding, &problem), &problem);
}

struct cluster_map *sample_map(uint32_t member_count) {
    return sample_map_of(member_count, SAMPLE_PARTITIONS);
}

struct cluster_map *sample_stage(struct cluster_map *map, const struct map_change *change) {
    struct buffer problem = {0};
    return sample_step(map, cluster_map_stage(map, change, &problem), &problem);
}

struct cluster_map *sample_commit(struct cluster_map *map) {
    struct buffer problem = {0};
    return sample_step(map, cluster_map_commit(map, &problem), &problem);
}

uint32_t sample_moving(const struct cluster_map *map) {
    const struct map_contents *contents = cluster_map_contents(map);
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++)
        count += contents->partitions[i].next.count > 0;
    return count;
}

struct cluster_map *sample_finish(struct cluster_map *map) {
    const struct map_contents *contents = cluster_map_contents(map);
    uint16_t moving[SAMPLE_PARTITIONS];
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->partition_count; i++) {
        if (map_partition_moves(contents, &contents->partitions[i]))
            moving[count++] = (uint16_t)i;
    }
    struct buffer problem = {0};
    return sample_step(map, cluster_map_finish(map, moving, count, &problem), &problem);
}

struct cluster_map *sample_renew(struct cluster_map *map, uint32_t number, uint64_t life) {
    const struct map_contents *contents = cluster_map_contents(map);
    uint32_t place = 0;
    while (!bytes_equal(contents->members[place].name, sample_member(number).name))
        place++;
    struct buffer problem = {0};
    return sample_step(map, cluster_map_renew(map, contents->members[place].id, life, &problem),
                       &problem);
}

struct cluster_map *sample_full_map(void) {
    struct cluster_map *map = sample_map(5);
    struct map_change change = {.kind = MAP_REMOVE, .name = sample_member(0).name};
    map = sample_finish(sample_commit(sample_stage(map, &change)));
    change = (struct map_change){
        .kind = MAP_REPLACE, .name = sample_member(1).name, .member = sample_member(5)};
    map = sample_renew(sample_commit(sample_stage(map, &change)), 5, 0x123456789abcdef);
    change = (struct map_change){.kind = MAP_ADD, .member = sample_member(6)};
    map = sample_stage(map, &change);
    change = (struct map_change){.kind = MAP_REMOVE, .name = sample_member(2).name};
    map = sample_stage(map, &change);
    change = (struct map_change){
        .kind = MAP_REPLACE, .name = sample_member(5).name, .member = sample_member(7)};
    map = sample_stage(map, &change);
    change = (struct map_change){
        .kind = MAP_WEIGHT, .name = sample_member(3).name, .member = {.weight = 64}};
    map = sample_stage(map, &change);
    change = (struct map_change){
        .kind = MAP_PLACE,
        .name = sample_member(3).name,
        .member = {.rack = bytes_of_text("r1"), .datacentre = bytes_of_text("east")}};
    map = sample_stage(map, &change);
    change = (struct map_change){.kind = MAP_KEYSPACE,
                                 .keyspace = {.name = bytes_of_text("carts"),
                                              .prefix = bytes_of_text("cart:"),
                                              .n = 3,
                                              .r = 1,
                                              .w = 3,
                                              .dw = 2,
                                              .pr = 1,
                                              .pw = 1,
                                              .strict = true,
                                              .siblings = KEYSPACE_ERROR}};
    return sample_stage(map, &change);
}
