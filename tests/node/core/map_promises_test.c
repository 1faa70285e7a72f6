/* What a keyspace promises is the same in the settings and in the map. */
#include "engine/node/core/map_promises.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Of either form: they name their parts alike. */
#define EXPECT_SAME(got, wanted)                                                                   \
    do {                                                                                           \
        assert_int_equal((got).n, (wanted).n);                                                     \
        assert_int_equal((got).r, (wanted).r);                                                     \
        assert_int_equal((got).w, (wanted).w);                                                     \
        assert_int_equal((got).dw, (wanted).dw);                                                   \
        assert_int_equal((got).pr, (wanted).pr);                                                   \
        assert_int_equal((got).pw, (wanted).pw);                                                   \
        assert_int_equal((got).centres.count, (wanted).centres.count);                             \
        assert_int_equal((got).r_place, (wanted).r_place);                                         \
        assert_int_equal((got).w_place, (wanted).w_place);                                         \
        assert_int_equal((got).sloppy, (wanted).sloppy);                                           \
        assert_int_equal((got).strict, (wanted).strict);                                           \
        assert_true(bytes_equal((got).name, (wanted).name));                                       \
        assert_true(bytes_equal((got).prefix, (wanted).prefix));                                   \
    } while (0)

/* No two numbers are the same, and each switch is on by itself. */
static void each_promise_goes_into_the_map_and_comes_back(void **state) {
    (void)state;
    for (int on = 0; on < 3; on++) {
        struct keyspace_config config = {.name = bytes_of_text("carts"),
                                         .prefix = bytes_of_text("cart:"),
                                         .n = 8,
                                         .r = 7,
                                         .w = 6,
                                         .dw = 5,
                                         .pr = 4,
                                         .pw = 3,
                                         .centres = {.count = 2},
                                         .r_place = QUORUM_LOCAL,
                                         .w_place = QUORUM_EACH,
                                         .sloppy = on == 0,
                                         .strict = on == 1,
                                         .siblings = on == 2 ? KEYSPACE_ERROR : KEYSPACE_WINNER};
        struct map_keyspace listed = promises_for_map(&config);
        EXPECT_SAME(listed, config);
        assert_int_equal(listed.siblings_are_errors, on == 2);
        struct keyspace_config back = promises_from_map(&listed);
        EXPECT_SAME(back, config);
        assert_int_equal(back.siblings, config.siblings);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_promise_goes_into_the_map_and_comes_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
