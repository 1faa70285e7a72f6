#include "harness/judge/oracles/matching.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { SIDE = 3 };

static bool allows(uint32_t graph, uint32_t seeker, uint32_t partner) {
    return (graph >> (seeker * SIDE + partner) & 1) != 0;
}

static uint32_t most_by_trying_all(uint32_t graph) {
    static const uint32_t ORDERS[][SIDE] = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2},
                                            {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};
    uint32_t most = 0;
    for (size_t i = 0; i < sizeof ORDERS / sizeof ORDERS[0]; i++) {
        uint32_t served = 0;
        for (uint32_t seeker = 0; seeker < SIDE; seeker++)
            served += allows(graph, seeker, ORDERS[i][seeker]);
        most = served > most ? served : most;
    }
    return most;
}

static void as_many_are_served_as_any_choice_could(void **state) {
    (void)state;
    for (uint32_t graph = 0; graph < 1 << SIDE * SIDE; graph++) {
        struct matching matching;
        uint32_t served = 0;
        matching_init(&matching, SIDE, SIDE);
        for (uint32_t i = 0; i < SIDE * SIDE; i++) {
            if (allows(graph, i / SIDE, i % SIDE))
                matching_allow(&matching, i / SIDE, i % SIDE);
        }
        for (uint32_t seeker = 0; seeker < SIDE; seeker++)
            served += matching_serve(&matching, seeker);
        assert_int_equal(served, most_by_trying_all(graph));
        matching_deinit(&matching);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(as_many_are_served_as_any_choice_could)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
