/* No dot is given twice, and a key's vector stays bounded however often processes end. */
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static struct small_cluster *create(uint32_t nodes) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = 3, .r = 2, .w = 2, .sloppy = true, .sync = STORE_SYNC_INTERVAL};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void restart(struct small_cluster *cluster, uint32_t node, enum crash_mode mode) {
    small_cluster_crash(cluster, node, mode);
    small_cluster_start(cluster, node);
    for (uint32_t other = 0; other < 3; other++) {
        for (uint32_t i = 0; i < 100 && other != node; i++) {
            if (small_cluster_believes_in(cluster, other, node) &&
                small_cluster_believes_in(cluster, node, other))
                break;
            small_cluster_run(cluster, duration_of_milliseconds(100));
        }
    }
}

static void write_hot_key(struct small_cluster *cluster, uint32_t node, uint32_t number) {
    char value[16];
    (void)snprintf(value, sizeof value, "%u", number);
    if (number % 2 == 0) {
        assert_string_equal(small_cluster_ask(cluster, node, "SET", "hot", value, NULL), "+OK");
    } else {
        const char *context = small_cluster_context(cluster, node, "hot");
        assert_true(small_cluster_ask(cluster, node, "DSET", "hot", context, value, NULL)[0] !=
                    '-');
    }
    assert_string_equal(small_cluster_ask(cluster, (node + 1) % 3, "GET", "hot", NULL), value);
}

/* The key never rests, so the watermark never passes it. */
static void a_key_stays_bounded_through_the_kills_of_its_owners(void **state) {
    (void)state;
    enum { TOKEN_BYTES_PER_ACTOR_MAX = 16, ACTORS_MAX = VECTOR_ENTRIES_MAX / 2 + 3 };
    struct small_cluster *cluster = create(3);
    for (uint32_t i = 0; i < 300; i++) {
        restart(cluster, i % 3, KEEP_WRITTEN);
        write_hot_key(cluster, i % 3, i);
        write_hot_key(cluster, i % 3, i + 1);
        assert_true(strlen(small_cluster_context(cluster, 0, "hot")) <=
                    TOKEN_BYTES_PER_ACTOR_MAX * ACTORS_MAX);
    }
    small_cluster_destroy(cluster);
}

/* The copy was closed cleanly, and no member is left that remembers what came after it. */
static void an_old_disk_that_nobody_notices_supersedes_no_later_write(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    small_cluster_stop(cluster, 0);
    small_cluster_save_disk(cluster, 0);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(3));
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "before", "W", "3", NULL);
    for (uint32_t node = 0; node < 3; node++)
        small_cluster_stop(cluster, node);
    small_cluster_restore_disk(cluster, 0);
    small_cluster_start_all(cluster);
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "after", "W", "3", NULL);
    const char *values = small_cluster_values(cluster, 1, "k");
    assert_true(strstr(values, "before") != NULL && strstr(values, "after") != NULL);
    small_cluster_destroy(cluster);
}

static void a_write_gets_past_a_log_that_stands_still(void **state) {
    (void)state;
    struct small_cluster *cluster = create(3);
    small_cluster_hold_files(cluster, 0, FILE_LOG, true);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_stays_bounded_through_the_kills_of_its_owners),
        cmocka_unit_test(an_old_disk_that_nobody_notices_supersedes_no_later_write),
        cmocka_unit_test(a_write_gets_past_a_log_that_stands_still),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
