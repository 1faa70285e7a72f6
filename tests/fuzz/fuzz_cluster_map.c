/* For any bytes: the decoder refuses them as a map, or it makes a valid one of the same bytes. A
 * node that agrees on maps takes any message without harm.
 *
 * The checksum keeps random bytes out, so the input is also sealed here.
 */
#include "engine/base/hash.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/cluster/map/cluster_map_change.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { MESSAGES = 8 };

static void check_changes(const struct cluster_map *map) {
    struct buffer problem = {0};
    cluster_map_destroy(cluster_map_commit(map, &problem));
    cluster_map_destroy(cluster_map_cancel(map, &problem));
    uint16_t first = 0;
    cluster_map_destroy(cluster_map_finish(map, &first, 1, &problem));
    buffer_deinit(&problem);
}

static void check_map(struct bytes bytes) {
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &problem);
    if (map != NULL) {
        CHECK(bytes_equal(cluster_map_bytes(map), bytes));
        struct cluster_map *again = cluster_map_make(cluster_map_contents(map), &problem);
        CHECK(again != NULL && bytes_equal(cluster_map_bytes(again), bytes));
        check_changes(map);
        cluster_map_destroy(again);
    }
    cluster_map_destroy(map);
    buffer_deinit(&problem);
}

static void check_sealed(struct bytes checked) {
    struct buffer sealed = {0};
    buffer_append(&sealed, checked);
    buffer_put_u32(&sealed, checksum32(checked));
    check_map(buffer_bytes(&sealed));
    buffer_deinit(&sealed);
}

static struct cluster_map *founding_map(void) {
    struct map_member member = {.name = bytes_of_text("a"), .weight = 1};
    struct keyspace_config keyspace = {.name = bytes_of_text("k"), .n = 1, .r = 1, .w = 1};
    struct map_contents founding = {.protocol = 1,
                                    .members = &member,
                                    .member_count = 1,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = 1};
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_found(&founding, &problem);
    CHECK(map != NULL);
    return map;
}

static void check_agreement(struct bytes payload) {
    struct agreement *agreement = agreement_create(&(struct agreement_options){
        .self = hash64(bytes_of_text("a")), .answer_within = duration_of_seconds(1)});
    if (!agreement_restore(agreement, payload)) {
        struct cluster_map *map = founding_map();
        agreement_begin(agreement, 0, map);
        cluster_map_destroy(map);
    }
    for (uint32_t i = 0; i < MESSAGES; i++) {
        struct instant now = {i};
        enum peer_message_kind kind = (enum peer_message_kind)(PEER_MAP_KNOWN + i % 7);
        struct peer_message message = {.kind = kind, .payload = payload};
        (void)agreement_receive(agreement, i, &message, now);
        struct buffer saved = {0};
        agreement_saved(agreement, agreement_save(agreement, &saved), now);
        buffer_deinit(&saved);
        uint64_t target;
        while (agreement_next_message(agreement, &target, &message))
            CHECK(target == i);
    }
    agreement_destroy(agreement);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct bytes input = bytes_of(data, size);
    check_map(input);
    check_sealed(input);
    check_agreement(input);
    return 0;
}
