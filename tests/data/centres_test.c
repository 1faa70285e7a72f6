#include "engine/data/centres.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct centres centres_of(const char *text) {
    struct centres centres;
    assert_true(centres_parse(bytes_of_text(text), &centres));
    return centres;
}

static void replicas_of_data_centres_are_read_in_any_order(void **state) {
    (void)state;
    struct centres centres = centres_of("{west: 2,east:3 , north: 0}");
    struct buffer text = {0};
    centres_append(&text, &centres);
    assert_true(bytes_equal(buffer_bytes(&text), bytes_of_text("{east: 3, west: 2}")));
    assert_int_equal(centres_total(&centres), 5);
    assert_int_equal(centres_n(&centres, bytes_of_text("west")), 2);
    assert_int_equal(centres_n(&centres, bytes_of_text("north")), 0);
    buffer_deinit(&text);
}

static void what_is_no_number_for_each_data_centre_is_refused(void **state) {
    (void)state;
    static const char *const TEXTS[] = {"",           "east",        "east:",   "east: x",
                                        ": 3",        "east: 0",     "east: 16", "east: 8, west: 8",
                                        "a: 1, a: 1", "a: 1,, b: 1", "a: 1: 2"};
    for (size_t i = 0; i < sizeof TEXTS / sizeof TEXTS[0]; i++) {
        struct centres centres;
        assert_false(centres_parse(bytes_of_text(TEXTS[i]), &centres));
    }
}

static void they_come_back_from_their_bytes(void **state) {
    (void)state;
    struct centres centres = centres_of("east: 3, west: 2"), decoded;
    struct buffer bytes = {0};
    centres_encode(&centres, &bytes);
    struct reader reader = reader_of(buffer_bytes(&bytes));
    centres_decode(&reader, &decoded);
    assert_true(reader_finished(&reader) && centres_equal(&centres, &decoded));
    for (size_t size = 0; size < bytes.size; size++) {
        reader = reader_of(bytes_slice(buffer_bytes(&bytes), 0, size));
        centres_decode(&reader, &decoded);
        assert_false(reader_finished(&reader));
    }
    buffer_deinit(&bytes);
}

static void one_keyspace_nests_in_another_with_more_everywhere(void **state) {
    (void)state;
    struct centres large = centres_of("east: 3, west: 2"), small = centres_of("west: 1"),
                   other = centres_of("east: 1, west: 3"), anywhere = {0};
    assert_true(centres_nest(&large, &small) && centres_nest(&small, &large));
    assert_true(centres_nest(&large, &anywhere) && centres_nest(&small, &other));
    assert_false(centres_nest(&large, &other));
}

static void quorums_of_data_centres_count_most_replicas_there(void **state) {
    (void)state;
    struct centres centres = centres_of("east: 5, west: 2");
    assert_int_equal(centres_quorum(&centres, QUORUM_LOCAL), 2);
    assert_int_equal(centres_quorum(&centres, QUORUM_EACH), 5);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(replicas_of_data_centres_are_read_in_any_order),
        cmocka_unit_test(what_is_no_number_for_each_data_centre_is_refused),
        cmocka_unit_test(they_come_back_from_their_bytes),
        cmocka_unit_test(one_keyspace_nests_in_another_with_more_everywhere),
        cmocka_unit_test(quorums_of_data_centres_count_most_replicas_there),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
