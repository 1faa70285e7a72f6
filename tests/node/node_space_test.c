/* Clients and operators learn which disk has no space, and how much is left before that. */
#include "engine/base/hash.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void every_write_needs_space(struct node_config *config) {
    config->store.log_allocates = false;
}

static struct small_cluster *create(void) {
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 1, .w = 3, .configure = every_write_needs_space});
    small_cluster_start_all(cluster);
    return cluster;
}

static void expect_in(const char *reply, const char *part) {
    if (strstr(reply, part) == NULL)
        fail_msg("'%s' is not in '%s'", part, reply);
}

/* A node learns of it by the first write, which then waits for space. */
static void a_write_that_fails_for_space_names_the_node_through_whichever_it_comes(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    small_cluster_fail_writes(cluster, 2, DISK_FULL);
    (void)small_cluster_ask(cluster, 0, "SET", "k", "v", NULL);
    for (uint32_t node = 0; node < 2; node++)
        expect_in(small_cluster_ask(cluster, node, "SET", "k", "v", NULL),
                  "no space is left on the disk of node n2");
    small_cluster_fail_writes(cluster, 2, DISK_OK);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_destroy(cluster);
}

static void info_shows_the_free_space_that_the_host_told_last(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    small_cluster_tell_space(cluster, 0, 9000);
    small_cluster_tell_space(cluster, 0, 7000);
    small_cluster_run(cluster, duration_of_seconds(3));
    expect_in(small_cluster_ask(cluster, 0, "INFO", NULL), "disk_free_bytes:7000\r");
    small_cluster_destroy(cluster);
}

static void collects_late(struct node_config *config) {
    config->request_timeout = duration_of_seconds(60); /* GC waits for several of these */
    config->anti_entropy_interval = duration_of_seconds(60);
    config->store.memtable_bytes = 32 << 10;
}

static const char *ask_about(struct small_cluster *cluster, const char *command, uint32_t number,
                             const char *value) {
    char key[16];
    (void)snprintf(key, sizeof key, "k%u", number);
    return small_cluster_ask(cluster, 0, command, key, value, NULL);
}

static void tombstones_that_free_nothing_get_only_a_part_of_the_reserve(void **state) {
    (void)state;
    enum { KEYS = 200, DELETES_MAX = 2000 };
    struct small_cluster *cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = collects_late});
    small_cluster_start_all(cluster);
    char value[1000] = {0};
    uint64_t noise = 1;
    for (uint32_t key = 0; key < KEYS; key++) {
        for (size_t i = 0; i < sizeof value - 1; i++)
            value[i] = (char)('0' + (noise = hash_mix(noise, i)) % 64);
        assert_string_equal(ask_about(cluster, "SET", key, value), "+OK");
    }
    small_cluster_tell_space(cluster, 0, 1);
    uint32_t deletes = 0;
    while (deletes < DELETES_MAX && ask_about(cluster, "DEL", KEYS + deletes, NULL)[0] == ':')
        deletes++;
    assert_in_range(deletes, 50, 200);
    expect_in(ask_about(cluster, "DEL", KEYS + deletes, NULL), "-FULL");
    assert_string_equal(ask_about(cluster, "DEL", 0, NULL), ":1");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_that_fails_for_space_names_the_node_through_whichever_it_comes),
        cmocka_unit_test(info_shows_the_free_space_that_the_host_told_last),
        cmocka_unit_test(tombstones_that_free_nothing_get_only_a_part_of_the_reserve),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
