#include "engine/node/client/session/shedding.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static const struct duration TIMEOUT = {2000000000};
enum { LONG = 1500, SHORT = 250 };

static struct instant at(uint64_t milliseconds) {
    return (struct instant){milliseconds * 1000000};
}

static uint64_t patience(const struct shedding *shedding, uint64_t milliseconds) {
    return shedding_patience(shedding, TIMEOUT, false, at(milliseconds)).nanoseconds / 1000000;
}

/* A client has given up. */
static uint64_t hurried(const struct shedding *shedding, uint64_t milliseconds) {
    return shedding_patience(shedding, TIMEOUT, true, at(milliseconds)).nanoseconds / 1000000;
}

/* A hundred are served in each second, while so many wait. */
static void serve(struct shedding *shedding, uint32_t waiting, uint64_t from, uint64_t until,
                  bool refuses) {
    for (uint64_t now = from; now < until; now += 10) {
        shedding->waiting = waiting - 1;
        shedding_note_served(shedding, TIMEOUT, at(now));
        shedding_note_waiter(shedding, TIMEOUT, at(now));
        if (refuses)
            shedding_note_refusal(shedding, TIMEOUT, at(now));
    }
}

static void no_line_is_shortened_before_somebody_has_waited_in_vain(void **state) {
    (void)state;
    struct shedding shedding = {0};
    serve(&shedding, 10000, 1000, 5000, false);
    assert_int_equal(patience(&shedding, 5000), LONG);
    shedding_note_refusal(&shedding, TIMEOUT, at(5000));
    assert_int_equal(patience(&shedding, 5000), LONG);
}

static void a_flood_shortens_the_line_and_a_slight_overload_does_not(void **state) {
    (void)state;
    struct shedding flooded = {0}, slight = {0};
    serve(&flooded, 450, 1000, 2100, true);
    serve(&slight, 200, 1000, 9000, true);
    assert_int_equal(patience(&flooded, 2100), SHORT);
    assert_int_equal(patience(&slight, 9000), LONG);
}

static void clients_that_a_long_line_would_serve_get_it_back(void **state) {
    (void)state;
    struct shedding shedding = {0};
    serve(&shedding, 450, 1000, 3000, true);
    serve(&shedding, 170, 3000, 6000, true);
    assert_int_equal(patience(&shedding, 6000), SHORT);
    serve(&shedding, 128, 6000, 7100, true);
    assert_int_equal(patience(&shedding, 7100), LONG);
}

static void a_line_that_was_empty_says_nothing_of_what_can_be_served(void **state) {
    (void)state;
    struct shedding shedding = {0};
    serve(&shedding, 450, 1000, 3000, true);
    for (uint64_t now = 3000; now < 8000; now += 1000) {
        shedding.waiting = 0;
        for (uint32_t i = 0; i < 5; i++)
            shedding_note_waiter(&shedding, TIMEOUT, at(now));
        shedding_note_served(&shedding, TIMEOUT, at(now));
        shedding_note_refusal(&shedding, TIMEOUT, at(now));
    }
    assert_int_equal(patience(&shedding, 7000), LONG);
}

/* Three times as many commands come as are served. */
static void flood(struct shedding *shedding, uint32_t waiting, uint64_t from, uint64_t until) {
    for (uint64_t now = from; now < until; now += 10) {
        serve(shedding, waiting, now, now + 10, true);
        shedding_note_refusal(shedding, TIMEOUT, at(now));
    }
}

static void a_line_that_overflows_again_stays_short_until_most_are_served(void **state) {
    (void)state;
    struct shedding shedding = {0};
    flood(&shedding, 450, 1000, 3000);
    flood(&shedding, 75, 3000, 4100);
    assert_int_equal(patience(&shedding, 4100), LONG);
    flood(&shedding, 160, 4100, 4110);
    flood(&shedding, 75, 4110, 12000);
    assert_int_equal(patience(&shedding, 12000), SHORT);
    serve(&shedding, 5, 12000, 13100, false);
    assert_int_equal(patience(&shedding, 13100), LONG);
}

static void a_client_that_leaves_shortens_the_line_while_refusals_go_on(void **state) {
    (void)state;
    struct shedding shedding = {0};
    shedding_note_refusal(&shedding, TIMEOUT, at(1000));
    assert_int_equal(hurried(&shedding, 1000), SHORT);
    serve(&shedding, 50, 1000, 20000, true);
    assert_int_equal(hurried(&shedding, 20000), SHORT);
    assert_int_equal(hurried(&shedding, 22000), LONG);
    shedding_note_refusal(&shedding, TIMEOUT, at(23000));
    assert_int_equal(patience(&shedding, 23000), LONG);
}

static void a_pause_soon_after_a_flood_has_the_long_line(void **state) {
    (void)state;
    struct shedding shedding = {0};
    shedding_note_refusal(&shedding, TIMEOUT, at(1000));
    serve(&shedding, 50, 1000, 5000, true);
    serve(&shedding, 1, 5000, 5400, false);
    assert_int_equal(hurried(&shedding, 5400), SHORT);
    serve(&shedding, 50, 5400, 5600, false);
    assert_int_equal(hurried(&shedding, 5600), SHORT);
    serve(&shedding, 1, 5600, 5610, false);
    assert_int_equal(hurried(&shedding, 5610), LONG);
}

static void a_flood_of_clients_that_leave_has_the_shortest_line(void **state) {
    (void)state;
    struct shedding shedding = {0};
    shedding_note_refusal(&shedding, TIMEOUT, at(1000));
    for (uint32_t i = 0; i < 200; i++)
        shedding_note_refusal(&shedding, TIMEOUT, at(1000));
    serve(&shedding, 50, 1000, 2100, true);
    assert_int_equal(hurried(&shedding, 2100), SHORT / 4);
    serve(&shedding, 50, 2100, 3100, true);
    assert_int_equal(hurried(&shedding, 3100), SHORT);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_line_is_shortened_before_somebody_has_waited_in_vain),
        cmocka_unit_test(a_flood_shortens_the_line_and_a_slight_overload_does_not),
        cmocka_unit_test(clients_that_a_long_line_would_serve_get_it_back),
        cmocka_unit_test(a_line_that_was_empty_says_nothing_of_what_can_be_served),
        cmocka_unit_test(a_line_that_overflows_again_stays_short_until_most_are_served),
        cmocka_unit_test(a_client_that_leaves_shortens_the_line_while_refusals_go_on),
        cmocka_unit_test(a_pause_soon_after_a_flood_has_the_long_line),
        cmocka_unit_test(a_flood_of_clients_that_leave_has_the_shortest_line),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
