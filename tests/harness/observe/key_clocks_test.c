#include "harness/observe/key_clocks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { KEY = 7, N10 = 1, N2 = 2, N2_RESTARTED = 3 };

static struct key_clocks clocks;
static struct object object;

static const char *clock_of_write(uint64_t actor, uint64_t counter, bool has_read) {
    struct version_vector context = {0};
    struct object_write write = {.counter = counter, .value = bytes_of_text("v"), .at = {counter}};
    struct dot dot;
    if (has_read)
        vector_copy(&context, &object.vector);
    assert_int_equal(object_write(&object, actor, &context, &write, &dot), OBJECT_OK);
    key_clocks_learn(&clocks, KEY, &object);
    return key_clocks_version(&clocks, KEY, dot)->clock;
}

static void a_clock_counts_writes_of_the_key_and_leaves_out_its_siblings(void **state) {
    (void)state;
    key_clocks_name_actor(&clocks, N10, "n10");
    key_clocks_name_actor(&clocks, N2, "n2");
    key_clocks_name_actor(&clocks, N2_RESTARTED, "n2");
    assert_string_equal(clock_of_write(N10, 400, true), "[n10: 1]");
    assert_string_equal(clock_of_write(N10, 500, false), "[n10: 2 without 1]");
    assert_string_equal(clock_of_write(N10, 501, false), "[n10: 3 without 1..2]");
    assert_string_equal(clock_of_write(N2, 600, false), "[n2: 1]");
    assert_string_equal(clock_of_write(N2_RESTARTED, 700, true), "[n2: 1, n2/2: 1, n10: 3]");
    key_clocks_deinit(&clocks);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_clock_counts_writes_of_the_key_and_leaves_out_its_siblings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
