#include "engine/node/client/metrics/metric_writer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void assert_written(struct buffer *text, const char *expected) {
    buffer_put_u8(text, 0);
    assert_string_equal((const char *)text->data, expected);
    buffer_deinit(text);
}

static void any_bytes_make_a_valid_label(void **state) {
    (void)state;
    static const char NAME[] = "a\"b\\c\nd\0\xc3\xa9\xff\xed\xa0\x80\xc3";
    struct buffer text = {0};
    struct metric_writer writer = {.form = METRICS_AS_PROMETHEUS, .to = &text};
    assert_true(metric_begin(&writer, &(struct metric){"", "x_total{member,unit}", "Help."}));
    metric_label(&writer, "member", bytes_of(NAME, sizeof NAME - 1));
    metric_label(&writer, "unit", (struct bytes){0});
    metric_number(&writer, 7);
    assert_written(&text, "# HELP x_total Help.\n# TYPE x_total counter\nx_total{member="
                          "\"a\\\"b\\\\c\\nd\\\\x00\xc3\xa9\\\\xff\\\\xed\\\\xa0\\\\x80\\\\xc3\","
                          "unit=\"\"} 7\n");
}

static void decimals_keep_their_sign_and_zeros(void **state) {
    (void)state;
    struct buffer text = {0};
    struct metric_writer writer = {.form = METRICS_AS_INFO, .to = &text};
    assert_false(metric_begin(&writer, &(struct metric){"", "x", "Help."}));
    assert_true(metric_begin(&writer, &(struct metric){"x", "", "Help."}));
    metric_decimal(&writer, -5, 3);
    metric_decimal(&writer, 1200000, 6);
    metric_decimal(&writer, INT64_MIN, 0);
    assert_written(&text, "x:-0.005\r\nx:1.200000\r\nx:-9223372036854775808\r\n");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_bytes_make_a_valid_label),
        cmocka_unit_test(decimals_keep_their_sign_and_zeros),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
