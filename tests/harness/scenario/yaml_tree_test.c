#include "harness/scenario/yaml_tree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static const char TEXT[] = "name: small\n"
                           "cluster: {nodes: 3, keyspace: {n: 1, r: 1}}\n"
                           "operations:\n"
                           "  - {at: 1ms, client: client1, set: \"c:3\"}\n"
                           "  - {at: 2ms, client: client1, get: \"c:3\"}\n"
                           "nodes: [n1, \"n2 n3\"]\n";

static void assert_written(const struct tree *tree, const char *expected) {
    struct buffer text = {0};
    tree_write(tree, &text);
    buffer_put_u8(&text, 0);
    assert_string_equal((const char *)text.data, expected);
    buffer_deinit(&text);
}

static void a_file_is_written_as_it_was_read(void **state) {
    (void)state;
    struct tree *tree = tree_read(bytes_of_text(TEXT));
    assert_non_null(tree);
    assert_written(tree, TEXT);
    tree_free(tree);
}

static void marked_parts_go_with_all_that_is_in_them(void **state) {
    (void)state;
    struct tree *tree = tree_read(bytes_of_text("{a: {b: 1, c: 2}, d: [3, 4], e: 5}"));
    bool marked[9] = {false};
    assert_int_equal(tree_size(tree), 8);
    marked[2] = marked[4] = true; /* a.b, d */
    tree_drop(tree, marked);
    assert_written(tree, "a: {c: 2}\ne: 5\n");
    tree_free(tree);
}

static void a_path_makes_the_mappings_on_its_way(void **state) {
    (void)state;
    struct tree *tree = tree_read(bytes_of_text("{a: 1}"));
    tree_set(tree, "disk.sync_latency.low", "1ms");
    tree_set(tree, "a", NULL);
    tree_set(tree, "not.there", NULL);
    assert_string_equal(tree_text(tree, "disk.sync_latency.low"), "1ms");
    assert_written(tree, "disk: {sync_latency: {low: 1ms}}\n");
    tree_free(tree);
}

static void what_is_no_mapping_is_no_tree(void **state) {
    (void)state;
    assert_null(tree_read(bytes_of_text("[1, 2]")));
    assert_null(tree_read(bytes_of_text("{a: ")));
    assert_null(tree_read(bytes_of_text("")));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_file_is_written_as_it_was_read),
        cmocka_unit_test(marked_parts_go_with_all_that_is_in_them),
        cmocka_unit_test(a_path_makes_the_mappings_on_its_way),
        cmocka_unit_test(what_is_no_mapping_is_no_tree),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
