/* Reads that need no value leave a large one where it is, and answer as if they had fetched it. */
#include "engine/node/coordinator/request.h"
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 4, REPLICAS = 3, SHORTER = 5000, LONGER = 200000 };

static struct small_cluster *cluster;
static struct keyspace_config keyspace;

#define ASK(node, ...) small_cluster_ask(cluster, node, __VA_ARGS__, NULL)

static void configure(struct node_config *config) {
    config->keyspaces = &keyspace;
    config->keyspace_count = 1;
    config->handoff_interval = (struct duration){0};
    config->anti_entropy_interval = duration_of_seconds(3600);
}

static int set_up(void **state) {
    keyspace = keyspace_config_default();
    assert_true(keyspace_config_read(&keyspace, *state, &(struct setting_problem){0}));
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = REPLICAS, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    return 0;
}

static int tear_down(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    return 0;
}

/* Its first bytes would be a number. */
static void set_digits(uint32_t node, size_t count) {
    static char value[LONGER + 1];
    memset(value, '1', count);
    value[count] = 0;
    assert_string_equal(ASK(node, "SET", "k", value, "EX", "100000"), "+OK");
    small_cluster_run(cluster, duration_of_milliseconds(10));
}

static void note_largest_object(void *context, struct node *node) {
    size_t *largest = context;
    for (uint32_t i = 0; i < request_capacity(node); i++) {
        const struct request *request = request_at(node, i);
        if (request != NULL && request->object.size > *largest)
            *largest = request->object.size;
    }
}

static void no_node_fetches_the_value(void **state) {
    (void)state;
    set_digits(0, LONGER);
    size_t largest = 0;
    small_cluster_watch(cluster, note_largest_object, &largest);
    for (uint32_t node = 0; node < NODES; node++) {
        ASSERT_REPLY(cluster, node, "EXISTS k", ":1");
        ASSERT_REPLY(cluster, node, "STRLEN k", ":200000");
        ASSERT_REPLY(cluster, node, "TYPE k", "+string");
        ASSERT_REPLY(cluster, node, "TTL k", ":100000");
    }
    small_cluster_watch(cluster, NULL, NULL);
    assert_in_range(largest, 1, 200);
}

static void a_replica_that_is_behind_is_repaired_with_the_whole_value(void **state) {
    (void)state;
    for (uint32_t i = 0; i < NODES * REPLICAS; i++) {
        uint32_t behind = small_cluster_owner(cluster, "k", i % REPLICAS);
        uint32_t writer = small_cluster_owner(cluster, "k", (i + 1) % REPLICAS);
        set_digits(writer, SHORTER);
        small_cluster_stop(cluster, behind);
        set_digits(writer, LONGER);
        small_cluster_start(cluster, behind);
        small_cluster_run(cluster, duration_of_seconds(3));
        ASSERT_REPLY(cluster, i / REPLICAS, "STRLEN k", ":200000");
        small_cluster_run(cluster, duration_of_milliseconds(10));
        assert_true(small_cluster_has_converged(cluster));
        ASSERT_REPLY(cluster, behind, "GETRANGE k 199998 -1", "11");
    }
}

static struct keyspace_texts ordinary = {.sloppy = "false"};
static struct keyspace_texts strict = {.strict = "true", .sloppy = "false"};
static struct keyspace_texts linearizable = {.linearizable = "true"};

#define TEST(name, texts)                                                                          \
    cmocka_unit_test_prestate_setup_teardown(name, set_up, tear_down, &(texts))

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(no_node_fetches_the_value, ordinary),
        TEST(no_node_fetches_the_value, strict),
        TEST(no_node_fetches_the_value, linearizable),
        TEST(a_replica_that_is_behind_is_repaired_with_the_whole_value, ordinary),
        TEST(a_replica_that_is_behind_is_repaired_with_the_whole_value, strict),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
