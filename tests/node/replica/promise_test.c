/* A node keeps its promise to take no write that is older, whoever hands it one. */
#include "engine/base/hash.h"
#include "engine/cluster/member_record.h"
#include "engine/data/object/object.h"
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/puppet.h"
#include "tests/node/support/whole/repair_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* A heartbeat of n1, as if it knew everything that n0 could wait for. */
static void beat(struct puppet *puppet, struct link_id link, uint64_t heartbeat, uint64_t map) {
    struct member_record record = {.id = hash64(bytes_of_text("n1")),
                                   .incarnation = 1,
                                   .heartbeat = heartbeat,
                                   .status = MEMBER_ALIVE,
                                   .horizon = {.clock = {UINT64_MAX}, .promised = {UINT64_MAX}}};
    record.horizon.map = map;
    struct buffer payload = {0};
    member_records_encode(&record, 1, &payload);
    struct peer_message gossip = {.kind = PEER_GOSSIP, .payload = buffer_bytes(&payload)};
    puppet_says(puppet, 0, link, &gossip);
    buffer_deinit(&payload);
}

/* A client's write that another node coordinates. */
static void hand_write(struct puppet *puppet, struct link_id link, const char *key,
                       struct timestamp at) {
    static struct object object;
    struct object_write write = {.value = bytes_of_text("v"), .at = at, .blind = true};
    struct peer_message message = {.kind = PEER_WRITE, .request = 1, .key = bytes_of_text(key)};
    struct buffer payload = {0};
    object_clear(&object);
    assert_int_equal(object_write(&object, 7, NULL, &write, &message.dot), OBJECT_OK);
    object_encode(&object, &payload);
    message.payload = buffer_bytes(&payload);
    puppet_says(puppet, 0, link, &message);
    buffer_deinit(&payload);
}

/* So that n0 does not know up to when it has every write: that would be another reason to refuse an
 * old one. */
static bool compares_nothing(struct puppet *puppet, const struct peer_message *asked,
                             struct peer_message *answer) {
    (void)puppet;
    (void)answer;
    return asked->kind != PEER_TREE_ROOTS;
}

/* The key's owner mints a DEL, and the puppet would store none. */
static const char *key_of_n0(struct small_cluster *cluster) {
    static char key[] = "a";
    while (small_cluster_owner(cluster, key, 0) != 0)
        key[0]++;
    return key;
}

static void a_write_from_before_a_promise_is_not_taken(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = repair_cluster_repairs_often};
    struct small_cluster *cluster = small_cluster_create(&options);
    struct puppet puppet = {.twist = compares_nothing};
    puppet_play(&puppet, cluster, 1);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", key_of_n0(cluster), "v", NULL), "+OK");
    struct timestamp before = puppet.clock;
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", key_of_n0(cluster), NULL), ":1");
    struct link_id link = puppet_dial(&puppet, 0);
    for (uint32_t i = 1; i <= 10; i++) {
        beat(&puppet, link, 1000 + i, 0);
        small_cluster_run(cluster, duration_of_seconds(1));
    }
    hand_write(&puppet, link, "late", before);
    hand_write(&puppet, link, "timely", puppet.clock);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_string_equal(small_cluster_ask(cluster, 0, "DLOCAL", "late", NULL), "[]");
    assert_string_not_equal(small_cluster_ask(cluster, 0, "DLOCAL", "timely", NULL), "[]");
    puppet_end(&puppet);
    small_cluster_destroy(cluster);
}

/* Under that map, writes may lie on replicas that n0 does not know of. */
static void no_promise_counts_while_a_member_gossips_a_newer_map(void **state) {
    (void)state;
    struct small_cluster_options options = {
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = repair_cluster_repairs_often};
    struct small_cluster *cluster = small_cluster_create(&options);
    struct puppet puppet = {.twist = compares_nothing};
    puppet_play(&puppet, cluster, 1);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", key_of_n0(cluster), "v", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 0, "DEL", key_of_n0(cluster), NULL), ":1");
    struct link_id link = puppet_dial(&puppet, 0);
    for (uint32_t i = 1; i <= 10; i++) {
        beat(&puppet, link, 1000 + i, 0);
        small_cluster_run(cluster, duration_of_seconds(1));
    }
    assert_int_not_equal(horizon_least_promise(small_cluster_node(cluster, 0)).value, 0);
    beat(&puppet, link, 2000, 7);
    small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_int_equal(horizon_least_promise(small_cluster_node(cluster, 0)).value, 0);
    puppet_end(&puppet);
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_from_before_a_promise_is_not_taken),
        cmocka_unit_test(no_promise_counts_while_a_member_gossips_a_newer_map),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
