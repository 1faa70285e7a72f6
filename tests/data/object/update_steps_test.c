/* Updates and states as bytes. update_replies_test.c has what the steps do. */
#include "engine/data/object/update.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* At time 5: SET "ab" NX with deadline 9, INCRBY -2, EXPIRE GT at 300, GETDEL. */
static const uint8_t UPDATE[] = {5,    1,    2,    9,    2,    'a', 'b', 3,    0, 0xfe, 0xff, 0xff,
                                 0xff, 0xff, 0xff, 0xff, 0xff, 4,   64,  0xac, 2, 2,    1};

static void an_update_has_the_bytes_of_the_protocol(void **state) {
    (void)state;
    const struct update_step steps[] = {
        {.verb = STEP_SET, .flags = STEP_IF_ABSENT, .deadline = 9, .value = bytes_of_text("ab")},
        {.verb = STEP_ADD, .amount = -2},
        {.verb = STEP_EXPIRE, .flags = STEP_IF_LATER, .deadline = 300},
        {.verb = STEP_DELETE, .flags = STEP_SHOWS_VALUE},
    };
    struct buffer encoded = {0};
    update_encode_time((struct wall_time){5}, &encoded);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++)
        update_encode_step(&steps[i], &encoded);
    assert_true(bytes_equal(buffer_bytes(&encoded), bytes_of(UPDATE, sizeof UPDATE)));
    buffer_deinit(&encoded);
}

static void an_update_that_is_cut_is_accepted_only_between_its_steps(void **state) {
    (void)state;
    for (size_t size = 0; size <= sizeof UPDATE; size++) {
        struct update_summary summary;
        bool is_whole = size == 1 || size == 7 || size == 17 || size == 21 || size == 23;
        assert_int_equal(update_summarize(bytes_of(UPDATE, size), &summary), is_whole);
    }
}

/* Whatever a peer sends, the state that it leaves can be encoded, and read again. */
static void every_update_that_is_accepted_can_run(void **state) {
    (void)state;
    struct buffer encoded = {0};
    for (size_t bit = 0; bit < 8 * sizeof UPDATE; bit++) {
        uint8_t flipped[sizeof UPDATE];
        memcpy(flipped, UPDATE, sizeof UPDATE);
        flipped[bit / 8] ^= (uint8_t)(1U << bit % 8);
        struct update_summary summary;
        struct update_run run = {0};
        struct key_state decoded;
        if (!update_summarize(bytes_of(flipped, sizeof flipped), &summary))
            continue;
        update_run_all(&run, bytes_of(flipped, sizeof flipped));
        buffer_clear(&encoded);
        key_state_encode(&run.state, true, &encoded);
        assert_true(key_state_decode(buffer_bytes(&encoded), &decoded));
        assert_true(bytes_equal(key_state_value(&decoded), key_state_value(&run.state)));
        assert_true(summary.may_replace || !run.replaces);
    }
    buffer_deinit(&encoded);
}

static void a_sum_beyond_64_bits_is_stored_as_a_new_generation(void **state) {
    (void)state;
    struct update_run run = {.state = {.exists = true}};
    key_state_set_value(&run.state, bytes_of_text("-9223372036854775808"));
    struct update_step step = {.verb = STEP_ADD, .amount = INT64_MAX};
    assert_int_equal(update_run_step(&run, &step, (struct wall_time){1}), STEP_DONE);
    assert_false(run.replaces);
    assert_int_equal(update_run_step(&run, &step, (struct wall_time){1}), STEP_DONE);
    assert_true(run.replaces);
    assert_true(bytes_equal(key_state_value(&run.state), bytes_of_text("9223372036854775806")));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_update_has_the_bytes_of_the_protocol),
        cmocka_unit_test(an_update_that_is_cut_is_accepted_only_between_its_steps),
        cmocka_unit_test(every_update_that_is_accepted_can_run),
        cmocka_unit_test(a_sum_beyond_64_bits_is_stored_as_a_new_generation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
