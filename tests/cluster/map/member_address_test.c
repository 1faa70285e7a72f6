#include "engine/cluster/map/member_address.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static void only_a_host_with_a_port_that_is_no_wildcard_is_an_address(void **state) {
    (void)state;
    static const struct {
        const char *text;
        bool is_wildcard, is_valid;
    } CASES[] = {
        {"10.0.0.0:7000", false, true},
        {"[::1]:7000", false, true},
        {"db-0.example:65535", false, true},
        {"0.0.0.0:7000", true, false},
        {"0:7000", true, false},
        {"*:7000", true, false},
        {"[::]:7000", true, false},
        {"[0:0:0:0:0:0:0:0]:7000", true, false},
        {"[::FFFF:0.0.0.0]:7000", true, false},
        {"", false, false},
        {":7000", false, false},
        {"db", false, false},
        {"db:0", false, false},
        {"db:65536", false, false},
        {"d b:7000", false, false},
        {"db\r\n:7000", false, false},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct bytes address = bytes_of_text(CASES[i].text);
        if (member_address_is_wildcard(address) != CASES[i].is_wildcard ||
            member_address_is_valid(address) != CASES[i].is_valid)
            fail_msg("'%s'", CASES[i].text);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_host_with_a_port_that_is_no_wildcard_is_an_address),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
