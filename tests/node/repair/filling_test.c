/* What a node says of its progress, beside the keys that it has and the time that it takes. */
#include "engine/node/core/core.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { KEYS = 3000, SECONDS_MAX = 600 };

static void slow_repairs(struct node_config *config) {
    config->partition_count = 64;
    config->repair_rate = SCHEDULER_PIECE_BYTES;
}

static struct small_cluster *create_full(void) {
    struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = slow_repairs};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    for (int i = 0; i < KEYS; i++) {
        char key[16], value[512];
        snprintf(key, sizeof key, "k%d", i);
        snprintf(value, sizeof value, "%500d", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
    }
    return cluster;
}

static void serve_for_a_second(struct small_cluster *cluster) {
    for (int i = 0; i < 2; i++) {
        (void)small_cluster_ask(cluster, 0, "SET", "k0", "v", NULL);
        small_cluster_run(cluster, duration_of_milliseconds(500));
    }
}

static uint64_t told(struct small_cluster *cluster, const char *name) {
    const char *line = strstr(small_cluster_ask(cluster, 2, "INFO", NULL), name);
    assert_non_null(line);
    return strtoull(line + strlen(name), NULL, 10);
}

static void progress_follows_the_keys_and_foretells_the_end(void **state) {
    (void)state;
    struct small_cluster *cluster = create_full();
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    int64_t partitions = node_configuration(small_cluster_node(cluster, 2))->partition_count;
    uint64_t seconds = 0, foretold = 0, percent = 0;
    while (percent < 100) {
        assert_in_range(++seconds, 1, SECONDS_MAX);
        serve_for_a_second(cluster);
        percent = told(cluster, "filled_percent:");
        int64_t has = 100 * (int64_t)told(cluster, "keys_held:") / KEYS;
        assert_in_range(llabs(has - (int64_t)percent), 0, 6);
        int64_t to_stream = (int64_t)told(cluster, "partitions_to_stream:");
        assert_in_range(llabs(100 - 100 * to_stream / partitions - has), 0, 7);
        if (foretold == 0 && percent >= 40)
            foretold = seconds + told(cluster, "filled_in_seconds:");
    }
    assert_in_range(seconds, 20, SECONDS_MAX);
    assert_in_range(foretold, seconds * 3 / 4, seconds * 5 / 4);
    small_cluster_destroy(cluster);
}

static void a_rate_that_is_set_holds_without_clients(void **state) {
    (void)state;
    struct small_cluster *cluster = create_full();
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_in_range(told(cluster, "filled_percent:"), 10, 60);
    small_cluster_destroy(cluster);
}

enum { RATE = 1 << 20 };

static void limited_repairs(struct node_config *config) {
    config->partition_count = 64;
    config->repair_rate = RATE;
}

static void refill_at_the_rate(uint32_t nodes, uint32_t value_bytes) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .configure = limited_repairs};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    char *value = calloc(value_bytes + 1, 1);
    memset(value, 'v', value_bytes);
    for (uint32_t i = 0; i < nodes * 8 * RATE / value_bytes; i++) {
        char key[16];
        snprintf(key, sizeof key, "k%u", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
    }
    free(value);
    small_cluster_run(cluster, duration_of_seconds(2));
    uint64_t keys = told(cluster, "keys_held:"), seconds = 0;
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    for (uint64_t held = 0; held < keys;) {
        small_cluster_run(cluster, duration_of_seconds(1));
        held = told(cluster, "keys_held:");
        assert_in_range(++seconds, 1, keys * value_bytes / RATE * 3 / 2);
        /* Each sender may be one value ahead. */
        assert_in_range(held, 0, seconds * RATE / value_bytes + nodes);
    }
    small_cluster_destroy(cluster);
}

static void a_rate_that_is_set_holds_for_large_values_from_many_senders(void **state) {
    (void)state;
    refill_at_the_rate(3, 250000);
    refill_at_the_rate(6, 250000);
    refill_at_the_rate(6, 900000);
}

enum { LOW_RATE = 8 << 10 };

static void lowest_repairs(struct node_config *config) {
    config->partition_count = 64;
    config->repair_rate = LOW_RATE;
}

/* The pause after each value outlasts the minute after which a silent session would end. */
static void a_rate_below_the_size_of_a_value_holds_on_average(void **state) {
    (void)state;
    enum { VALUES = 12, VALUE_BYTES = 100 * LOW_RATE, NODES = 3 };
    struct small_cluster_options options = {
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = lowest_repairs};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    static char value[VALUE_BYTES + 1];
    memset(value, 'v', VALUE_BYTES);
    /* They share a partition, and so a session. */
    for (uint32_t i = 0; i < VALUES; i++) {
        char key[16];
        snprintf(key, sizeof key, "{a}%u", i);
        assert_string_equal(small_cluster_ask(cluster, 0, "SET", key, value, NULL), "+OK");
    }
    small_cluster_run(cluster, duration_of_seconds(2));
    small_cluster_crash(cluster, 2, LOSE_DISK);
    small_cluster_start(cluster, 2);
    for (uint64_t held = 0, seconds = 10; held < VALUES; seconds += 10) {
        small_cluster_run(cluster, duration_of_seconds(10));
        held = told(cluster, "keys_held:");
        assert_in_range(seconds, 1, VALUES * VALUE_BYTES / LOW_RATE * 3 / 2);
        assert_in_range(held, 0, seconds * LOW_RATE / VALUE_BYTES + NODES);
    }
    for (uint32_t i = 0; i < NODES; i++)
        assert_int_equal(small_cluster_node(cluster, i)->figures.tree_timeouts, 0);
    small_cluster_destroy(cluster);
}

static bool gives_way(struct small_cluster *cluster, uint32_t index) {
    const struct node *node = small_cluster_node(cluster, index);
    return !scheduler_is_idle(&node->scheduler);
}

static void the_schedulers_of_all_replicas_give_way_until_requests_cease(void **state) {
    (void)state;
    struct small_cluster *cluster = create_full();
    for (uint32_t i = 0; i < 3; i++)
        assert_true(gives_way(cluster, i));
    small_cluster_run(cluster, duration_of_seconds(2));
    for (uint32_t i = 0; i < 3; i++)
        assert_false(gives_way(cluster, i));
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(progress_follows_the_keys_and_foretells_the_end),
        cmocka_unit_test(a_rate_that_is_set_holds_without_clients),
        cmocka_unit_test(a_rate_that_is_set_holds_for_large_values_from_many_senders),
        cmocka_unit_test(a_rate_below_the_size_of_a_value_holds_on_average),
        cmocka_unit_test(the_schedulers_of_all_replicas_give_way_until_requests_cease),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
