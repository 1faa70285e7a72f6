#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

/* n0 and n1 are in the east, the others in the west. */
enum { NODES = 5, EAST = 2 };

static struct member_config members[NODES];
static struct keyspace_config keyspace;

static void place(struct node_config *config, const struct keyspace_texts *texts) {
    struct setting_problem problem = {0};
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES; i++)
        members[i].datacentre = bytes_of_text(i < EAST ? "east" : "west");
    keyspace = keyspace_config_default();
    assert_true(keyspace_config_read(&keyspace, texts, &problem));
    config->members = members;
    config->keyspaces = &keyspace;
    config->hedge_after = (struct duration){0};
}

static struct small_cluster *create(void (*configure)(struct node_config *)) {
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .sloppy = true, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void all_must_have_it(struct node_config *config) {
    place(config, &(struct keyspace_texts){.n = "{east: 2, west: 3}", .w = "all"});
}

static void stall_west_but(struct small_cluster *cluster, uint32_t spared, bool stalled) {
    for (uint32_t i = EAST; i < NODES; i++) {
        if (i != spared)
            small_cluster_stall(cluster, 0, i, stalled);
    }
}

/* One of the three brings the write to the other two, which n0 does not reach. */
static void a_write_crosses_the_distance_once(void **state) {
    (void)state;
    struct small_cluster *cluster = create(all_must_have_it);
    uint32_t relays = 0;
    for (uint32_t i = EAST; i < NODES; i++) {
        stall_west_but(cluster, i, true);
        relays += strcmp(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK") == 0;
        stall_west_but(cluster, i, false);
        small_cluster_run(cluster, duration_of_seconds(10));
    }
    assert_int_equal(relays, 1);
    small_cluster_destroy(cluster);
}

/* The first message may have to tell the relay's own position, but the second does not. */
static void a_relay_tells_no_log_position_but_its_own(void **state) {
    (void)state;
    struct small_cluster *cluster = create(all_must_have_it);
    struct node *relay = small_cluster_node(cluster, EAST), *next = small_cluster_node(cluster, 3);
    struct buffer foreign = {0};
    log_position_encode(&(struct log_position){7, 7, 7, 7}, &foreign);
    struct peer_message passed = {.kind = PEER_PROBE, .member = relay->member_ids[next->self]};
    for (uint32_t i = 0; i < 2; i++) {
        passed.position = buffer_bytes(&foreign);
        assert_true(peer_send(relay, next->self, &passed));
    }
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_int_equal(loss_peer_of(&next->replica->loss, relay->self)->positions.count, 1);
    buffer_deinit(&foreign);
    small_cluster_destroy(cluster);
}

static void each_must_have_it(struct node_config *config) {
    place(config, &(struct keyspace_texts){.n = "{east: 2, west: 3}", .r = "local", .w = "each"});
}

/* Both data centres have the key. */
static struct small_cluster *create_and_lose_west(void) {
    struct small_cluster *cluster = create(each_must_have_it);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    for (uint32_t i = EAST; i < NODES; i++)
        small_cluster_crash(cluster, i, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_seconds(1));
    return cluster;
}

static void a_refusal_names_the_data_centre(void **state) {
    (void)state;
    struct small_cluster *cluster = create_and_lose_west();
    const char *refusal = small_cluster_ask(cluster, 0, "SET", "k", "w", NULL);
    assert_non_null(strstr(refusal, "too few in data centre west"));
    assert_string_equal(small_cluster_ask(cluster, 0, "GET", "k", NULL), "v");
    small_cluster_destroy(cluster);
}

static bool is_refused(const char *reply) {
    return strncmp(reply, "-UNAVAILABLE", strlen("-UNAVAILABLE")) == 0;
}

/* Then it is a number of owners, wherever they are. */
static void a_quorum_of_the_request_takes_the_place_of_that_of_the_data_centres(void **state) {
    (void)state;
    struct small_cluster *cluster = create_and_lose_west();
    for (uint32_t node = 0; node < EAST; node++) {
        assert_true(is_refused(small_cluster_ask(cluster, node, "DGET", "k", "R", "3", NULL)));
        assert_false(is_refused(small_cluster_ask(cluster, node, "DGET", "k", "R", "2", NULL)));
        assert_true(is_refused(small_cluster_ask(cluster, node, "DSET", "k", "", "w", NULL)));
        assert_true(
            is_refused(small_cluster_ask(cluster, node, "DSET", "k", "", "w", "W", "3", NULL)));
        assert_false(
            is_refused(small_cluster_ask(cluster, node, "DSET", "k", "", "w", "W", "2", NULL)));
    }
    small_cluster_destroy(cluster);
}

static void one_may_stand_in(struct node_config *config) {
    place(config, &(struct keyspace_texts){.n = "{east: 1, west: 2}", .w = "all"});
    config->hedge_after = duration_of_milliseconds(100);
}

/* Two owners in the west are slow, and there is one node that can stand in: for one of them. */
static void one_copy_makes_up_for_one_owner(void **state) {
    (void)state;
    struct small_cluster *cluster = create(one_may_stand_in);
    uint32_t owner = EAST;
    for (uint32_t i = 0; i < 3; i++) {
        uint32_t member = small_cluster_owner(cluster, "k", i);
        if (member >= EAST)
            small_cluster_hold_disk(cluster, member, true);
        else
            owner = member;
    }
    assert_true(owner < EAST);
    assert_non_null(strstr(small_cluster_ask(cluster, owner, "SET", "k", "v", NULL), "-INDOUBT"));
    small_cluster_destroy(cluster);
}

/* The next cluster's: a wish for reads, and whether reads repair. */
static const char *wished;
static bool repairs;

static void as_wished(struct node_config *config) {
    place(config, &(struct keyspace_texts){.n = "{east: 2, west: 3}", .r = wished, .w = "each"});
    config->read_repair = repairs;
}

/* Also while one replica of each data centre that can spare one is down. */
static void every_node_reads_with_every_quorum(void **state) {
    (void)state;
    static const char *const QUORUMS[] = {"local", "each", "1", "2", "3"};
    for (uint32_t i = 0; i < 10; i++) {
        wished = QUORUMS[i / 2];
        repairs = i % 2 == 0;
        for (uint32_t down = EAST; down <= NODES; down++) {
            struct small_cluster *cluster = create(as_wished);
            assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
            small_cluster_run(cluster, duration_of_milliseconds(10));
            if (down < NODES)
                small_cluster_crash(cluster, down, KEEP_WRITTEN);
            small_cluster_run(cluster, duration_of_milliseconds(1));
            for (uint32_t node = 0; node < NODES; node++) {
                if (node == down)
                    continue;
                const char *reply = small_cluster_ask(cluster, node, "GET", "k", NULL);
                if (strcmp(reply, "v") != 0)
                    fail_msg("with r: %s, n%u answers %s", wished, node, reply);
            }
            small_cluster_destroy(cluster);
        }
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_crosses_the_distance_once),
        cmocka_unit_test(a_relay_tells_no_log_position_but_its_own),
        cmocka_unit_test(a_refusal_names_the_data_centre),
        cmocka_unit_test(a_quorum_of_the_request_takes_the_place_of_that_of_the_data_centres),
        cmocka_unit_test(one_copy_makes_up_for_one_owner),
        cmocka_unit_test(every_node_reads_with_every_quorum),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
