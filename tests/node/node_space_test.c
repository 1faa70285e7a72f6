/* Clients and operators learn which disk has no space, and how much is left before that. */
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

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_write_that_fails_for_space_names_the_node_through_whichever_it_comes),
        cmocka_unit_test(info_shows_the_free_space_that_the_host_told_last),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
