/* An initializer of one member clears the rest of its union. C does not promise that, and gcc does
 * it only with -fzero-init-padding-bits (CMakeLists.txt). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

struct tagged {
    int kind;
    union {
        uint8_t small;
        uint64_t large[8];
    };
};

static void set_small(struct tagged *value) {
    *value = (struct tagged){.kind = 1, .small = 0};
}

static void the_other_members_are_zero(void **state) {
    (void)state;
    void (*volatile set)(struct tagged *) = set_small; /* as if it lay in another file */
    struct tagged value;
    memset(&value, 0xff, sizeof value);
    set(&value);
    for (size_t i = 0; i < sizeof value.large / sizeof *value.large; i++)
        assert_int_equal(value.large[i], 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_other_members_are_zero)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
