/* A node takes the map of a peer that is none of its members, but only one that fits. */
#include "engine/base/hash.h"
#include "engine/cluster/agreement/agreement_message.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/node/core/core.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum flaw { NONE, NO_IDENTITY, OTHER_IDENTITY, OTHER_PAST, OTHER_ADDRESS, NO_MEMBER, DAMAGED };

static struct buffer problem;

static const struct cluster_map *map_of(struct small_cluster *cluster) {
    return shape_map(small_cluster_node(cluster, 0), &problem);
}

static struct cluster_map *plan_weight(const struct cluster_map *map, uint32_t weight) {
    struct map_change change = {
        .kind = MAP_WEIGHT, .name = bytes_of_text("n1"), .member = {.weight = weight}};
    return cluster_map_stage(map, &change, &problem);
}

static void replace(struct cluster_map **map, struct cluster_map *next) {
    assert_non_null(next);
    cluster_map_destroy(*map);
    *map = next;
}

/* A later map, in which n7 has joined. */
static void add_stranger(struct cluster_map **map, enum flaw flaw) {
    struct bytes name = bytes_of_text("n7"), address = bytes_of_text("n7:8000");
    struct map_change change = {
        .kind = MAP_ADD, .member = {.name = name, .address = address, .host = name, .weight = 1}};
    replace(map, cluster_map_stage(*map, &change, &problem));
    if (flaw != NO_MEMBER)
        replace(map, cluster_map_commit(*map, &problem));
    if (flaw == OTHER_ADDRESS)
        replace(map,
                cluster_map_readdress(*map, hash64(bytes_of_text("n1")), bytes_of_text("copy:8000"),
                                      (struct bytes){0}, &problem));
}

static void offer(struct small_cluster *cluster, const struct cluster_map *map, enum flaw flaw) {
    const struct node *node = small_cluster_node(cluster, 0);
    struct puppet puppet = {.cluster = cluster};
    struct link_id link = small_cluster_open(cluster, 0, LINK_PEER);
    struct cluster_id identity = {.value = node->cluster_id.value + (flaw == OTHER_IDENTITY)};
    if (flaw == NO_IDENTITY || flaw == OTHER_PAST)
        identity.value = 0;
    struct buffer payload = {0};
    buffer_put_u64(&payload, 1);
    cluster_id_encode(&identity, &payload);
    struct peer_message message = {.kind = PEER_HELLO,
                                   .version = PEER_PROTOCOL_VERSION,
                                   .cluster = bytes_of_text("test"),
                                   .member = hash64(bytes_of_text("n7")),
                                   .incarnation = 1,
                                   .digest = node->layout_digest,
                                   .payload = buffer_bytes(&payload)};
    puppet_says(&puppet, 0, link, &message);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(small_cluster_is_open(cluster, 0, link), flaw != OTHER_IDENTITY);

    struct agreement_message told = {.map = cluster_map_bytes(map)};
    told.map.size -= flaw == DAMAGED;
    buffer_clear(&payload);
    agreement_message_encode(&told, &payload);
    message = (struct peer_message){.kind = PEER_WELCOME,
                                    .status = PEER_OTHER_MAP,
                                    .version = PEER_PROTOCOL_VERSION,
                                    .payload = buffer_bytes(&payload)};
    if (flaw != OTHER_IDENTITY)
        puppet_says(&puppet, 0, link, &message);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_false(small_cluster_is_open(cluster, 0, link));
    buffer_deinit(&payload);
}

static bool is_taken(enum flaw flaw) {
    struct small_cluster *cluster = small_cluster_running(2, 2, 1, 1, false);
    small_cluster_run(cluster, duration_of_seconds(3));
    struct cluster_map *own = plan_weight(map_of(cluster), 2);
    struct cluster_map *offered = plan_weight(map_of(cluster), flaw == OTHER_PAST ? 3 : 2);
    struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text("PROPOSE"),
                            cluster_map_bytes(own)};
    small_cluster_send_words(cluster, 0, words, 3);
    assert_string_equal(small_cluster_reply(cluster, 0), "+OK");
    add_stranger(&offered, flaw);
    offer(cluster, offered, flaw);
    bool taken = small_cluster_node(cluster, 0)->map > cluster_map_contents(own)->version;
    cluster_map_destroy(own);
    cluster_map_destroy(offered);
    small_cluster_destroy(cluster);
    buffer_deinit(&problem);
    return taken;
}

static void a_later_map_of_the_same_cluster_is_taken(void **state) {
    (void)state;
    assert_true(is_taken(NONE));
    assert_true(is_taken(NO_IDENTITY));
}

static void the_map_of_another_cluster_or_of_copies_is_refused(void **state) {
    (void)state;
    assert_false(is_taken(OTHER_IDENTITY));
    assert_false(is_taken(OTHER_PAST));
    assert_false(is_taken(OTHER_ADDRESS));
}

static void a_map_that_lacks_its_sender_or_is_damaged_is_refused(void **state) {
    (void)state;
    assert_false(is_taken(NO_MEMBER));
    assert_false(is_taken(DAMAGED));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_later_map_of_the_same_cluster_is_taken),
        cmocka_unit_test(the_map_of_another_cluster_or_of_copies_is_refused),
        cmocka_unit_test(a_map_that_lacks_its_sender_or_is_damaged_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
