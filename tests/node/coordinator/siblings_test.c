/* Which writes become siblings, and what ends them, through whichever node. */
#include "tests/node/support/whole/small_cluster.h"

#include "engine/data/object/object.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void a_sequence_of_blind_sets_leaves_no_siblings(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 1, 1, true);
    static const char *const VALUES[] = {"a", "b", "c", "d", "e", "f", "g", "h"};
    for (uint32_t i = 0; i < 8; i++)
        assert_string_equal(small_cluster_ask(cluster, i % 5, "SET", "k", VALUES[i], NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(1));
    for (uint32_t node = 0; node < 5; node++)
        assert_string_equal(small_cluster_values(cluster, node, "k"), "[h]");
    assert_true(small_cluster_has_converged(cluster));
    small_cluster_destroy(cluster);
}

static void concurrent_updates_become_siblings_and_a_merge_ends_them(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    (void)small_cluster_ask(cluster, 0, "DSET", "k", "", "first", NULL);
    const char *context = small_cluster_context(cluster, 0, "k");
    (void)small_cluster_ask(cluster, 1, "DSET", "k", context, "left", NULL);
    (void)small_cluster_ask(cluster, 2, "DSET", "k", context, "right", NULL);
    const char *values = small_cluster_values(cluster, 0, "k");
    assert_true(strcmp(values, "[left, right]") == 0 || strcmp(values, "[right, left]") == 0);
    context = small_cluster_context(cluster, 1, "k");
    (void)small_cluster_ask(cluster, 1, "DSET", "k", context, "merged", NULL);
    assert_string_equal(small_cluster_values(cluster, 2, "k"), "[merged]");
    small_cluster_destroy(cluster);
}

static void the_context_of_a_write_supersedes_it_and_never_an_unseen_sibling(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(1, 1, 1, 1, false);
    char context[256];
    (void)strcpy(context, small_cluster_ask(cluster, 0, "DSET", "k", "", "a", NULL));
    assert_true(context[0] != 0);
    (void)strcpy(context, small_cluster_ask(cluster, 0, "DSET", "k", context, "b", NULL));
    assert_string_equal(small_cluster_values(cluster, 0, "k"), "[b]");
    /* Another client, who has seen nothing: its next write supersedes its own alone. */
    (void)strcpy(context, small_cluster_ask(cluster, 0, "DSET", "k", "", "c", NULL));
    assert_string_equal(small_cluster_values(cluster, 0, "k"), "[b, c]");
    (void)small_cluster_ask(cluster, 0, "DSET", "k", context, "d", NULL);
    assert_string_equal(small_cluster_values(cluster, 0, "k"), "[b, d]");
    small_cluster_destroy(cluster);
}

static void a_lone_client_that_passes_contexts_on_keeps_one_value(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 2, 2, true);
    char context[512];
    char value[16];
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "job", "x", NULL), "+OK");
    assert_string_equal(small_cluster_ask(cluster, 1, "DEL", "job", NULL), ":1");
    (void)strcpy(context, small_cluster_ask(cluster, 2, "DSET", "job", "", "a", NULL));
    for (uint32_t i = 0; i < 300; i++) {
        (void)snprintf(value, sizeof value, "v%u", i);
        const char *reply = small_cluster_ask(cluster, i % 5, "DSET", "job", context, value, NULL);
        assert_true(reply[0] != '-' && strlen(reply) < sizeof context);
        (void)strcpy(context, reply);
    }
    assert_string_equal(small_cluster_values(cluster, 0, "job"), "[v299]");
    small_cluster_destroy(cluster);
}

static void a_write_tells_on_request_whether_other_values_exist(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(5, 3, 2, 2, true);
    for (uint32_t node = 0; node < 5; node++) {
        char key[2] = {(char)('a' + node), 0};
        const char *reply =
            small_cluster_ask(cluster, node, "DSET", key, "", "v", "SIBLINGS", NULL);
        assert_string_equal(strchr(reply, ','), ", :0]");
        reply = small_cluster_ask(cluster, node, "DSET", key, "", "w", "W", "2", "SIBLINGS", NULL);
        assert_string_equal(strchr(reply, ','), ", :1]");
    }
    small_cluster_destroy(cluster);
}

/* A token by a client that knows how contexts are made, but not the secret. A checksum alone would
 * let it in. */
static void a_context_that_a_client_invented_changes_nothing(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    char forged[512];
    (void)strcpy(forged, small_cluster_ask(cluster, 0, "DSET", "k", "", "v", NULL));
    for (uint32_t i = 0; i < strlen(forged); i++) {
        char right = forged[i];
        forged[i] = right == 'A' ? 'B' : 'A';
        const char *reply = small_cluster_ask(cluster, i % 3, "DSET", "k", forged, "w", NULL);
        assert_true(begins_with(reply, "-BADCONTEXT"));
        forged[i] = right;
    }
    assert_true(small_cluster_ask(cluster, 1, "DSET", "k", forged, "w", NULL)[0] != '-');
    assert_string_equal(small_cluster_values(cluster, 2, "k"), "[w]");
    small_cluster_destroy(cluster);
}

static void every_reader_shows_a_value_that_nobody_has_deleted(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(3, 3, 2, 2, true);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "tw", "base", NULL), "+OK");
    char context[512];
    (void)strcpy(context, small_cluster_context(cluster, 0, "tw"));
    (void)small_cluster_ask(cluster, 0, "DSET", "tw", context, "milk", NULL);
    (void)small_cluster_ask(cluster, 1, "DDEL", "tw", context, NULL);
    assert_string_equal(small_cluster_ask(cluster, 2, "GET", "tw", NULL), "milk");
    assert_string_equal(small_cluster_ask(cluster, 2, "MGET", "tw", NULL), "[milk]");
    assert_string_equal(small_cluster_ask(cluster, 2, "EXISTS", "tw", NULL), ":1");
    assert_string_equal(small_cluster_ask(cluster, 2, "STRLEN", "tw", NULL), ":4");
    assert_string_equal(small_cluster_ask(cluster, 2, "TYPE", "tw", NULL), "+string");
    assert_string_equal(small_cluster_values(cluster, 2, "tw"), "[milk]");
    small_cluster_destroy(cluster);
}

/* The same sentence, whether the node that is asked owns the key or has to hand the write over. */
static void a_key_with_too_many_siblings_takes_no_more_through_whichever_node(void **state) {
    (void)state;
    struct small_cluster *cluster = small_cluster_running(4, 3, 2, 2, true);
    for (uint32_t i = 0; i < OBJECT_SIBLINGS_WRITE_MAX; i++)
        assert_true(small_cluster_ask(cluster, 0, "DSET", "k", "", "v", NULL)[0] != '-');
    for (uint32_t node = 0; node < 4; node++) {
        const char *reply = small_cluster_ask(cluster, node, "DSET", "k", "", "more", NULL);
        assert_string_equal(reply, "-REFUSED nothing was written: the key has too many siblings");
    }
    const char *context = small_cluster_context(cluster, 3, "k");
    assert_true(small_cluster_ask(cluster, 3, "DSET", "k", context, "merged", NULL)[0] != '-');
    assert_string_equal(small_cluster_values(cluster, 0, "k"), "[merged]");
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_sequence_of_blind_sets_leaves_no_siblings),
        cmocka_unit_test(concurrent_updates_become_siblings_and_a_merge_ends_them),
        cmocka_unit_test(the_context_of_a_write_supersedes_it_and_never_an_unseen_sibling),
        cmocka_unit_test(a_lone_client_that_passes_contexts_on_keeps_one_value),
        cmocka_unit_test(a_write_tells_on_request_whether_other_values_exist),
        cmocka_unit_test(a_context_that_a_client_invented_changes_nothing),
        cmocka_unit_test(every_reader_shows_a_value_that_nobody_has_deleted),
        cmocka_unit_test(a_key_with_too_many_siblings_takes_no_more_through_whichever_node),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
