#include "harness/base/stack.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

/* Functions that no compiler merges into each other, nor leaves before they are done. */
#define FRAME __attribute__((noinline))

static volatile int calls;

FRAME static void tell_of_check(struct buffer *to) {
    stack_append(to, "outermost");
    calls++;
}

FRAME static void innermost(struct buffer *to) {
    tell_of_check(to);
    calls++;
}

FRAME static void between(struct buffer *to) {
    innermost(to);
    calls++;
}

FRAME static void outermost(struct buffer *to) {
    between(to);
    calls++;
}

static void a_failed_check_names_its_callers_from_the_inside_out(void **state) {
    (void)state;
    struct buffer names = {0};
    outermost(&names);
    assert_true(bytes_equal(buffer_bytes(&names), bytes_of_text("innermost < between")));
    buffer_deinit(&names);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failed_check_names_its_callers_from_the_inside_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
