#include "harness/observe/state_log.h"
#include "server/text/json_values.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { CHANGES = 70000, APART = 1000, FOCUS = 12345 };

static json_int_t number_at(const json_t *array, size_t index) {
    return json_integer_value(json_array_get(array, index));
}

static void a_long_track_is_bounded_exact_at_the_focus_and_true_elsewhere(void **state) {
    (void)state;
    uint64_t moment = (uint64_t)FOCUS * APART;
    struct state_log log = {.focus.moments = {moment, moment}};
    for (unsigned i = 0; i < CHANGES; i++) {
        state_log_put(&log, (struct track_name){.kind = TRACK_LOG}, (uint64_t)i * APART,
                      json_sprintf("%998u", i));
    }
    assert_in_range(log.kinds[TRACK_LOG].bytes, 1, 49 << 20);
    struct buffer text = {0};
    state_log_append_json(&log, &log.focus, &text);
    assert_in_range(text.size, 1, 800 << 10);
    json_t *all = json_loadb((const char *)text.data, text.size, 0, NULL);
    const json_t *samples = json_array_get(json_array_get(json_object_get(all, "log"), 0), 4);
    unsigned near = 0, far = 0;
    for (size_t i = 0; i + 1 < json_array_size(samples); i++) {
        const json_t *sample = json_array_get(samples, i);
        json_int_t value = strtoll(json_string_value(json_array_get(sample, 2)), NULL, 10);
        json_int_t until = number_at(sample, 1);
        assert_int_equal(number_at(sample, 0), value * APART);
        assert_int_equal(until != 0 ? until : number_at(json_array_get(samples, i + 1), 0),
                         (value + 1) * APART);
        near += value >= FOCUS - 20 && value < FOCUS + 20;
        far += value > CHANGES / 2;
    }
    assert_int_equal(near, 40);
    assert_in_range(far, 10, 200);
    json_decref(all);
    buffer_deinit(&text);
    state_log_deinit(&log);
}

static void the_key_in_focus_is_shown_however_late_it_came(void **state) {
    (void)state;
    struct state_log log = {.focus.key = STATE_KEYS_MAX + 1};
    for (uint32_t key = 0; key <= log.focus.key; key++) {
        state_log_put(&log, (struct track_name){.kind = TRACK_KEY, .subject = key}, 0,
                      json_object());
        assert_int_equal(state_log_shows_key(&log, &log.focus, key), key != STATE_KEYS_MAX);
    }
    state_log_deinit(&log);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_long_track_is_bounded_exact_at_the_focus_and_true_elsewhere),
        cmocka_unit_test(the_key_in_focus_is_shown_however_late_it_came),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
