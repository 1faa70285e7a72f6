#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <yaml.h>

#include <cmocka.h>

#define SAYS(call, expected)                                                                       \
    do {                                                                                           \
        struct buffer to = {0};                                                                    \
        call;                                                                                      \
        buffer_put_u8(&to, 0);                                                                     \
        assert_string_equal((const char *)to.data, expected);                                      \
        buffer_deinit(&to);                                                                        \
    } while (0)

static void json_holds_only_utf8(void **state) {
    (void)state;
    SAYS(append_json_text(&to, "a \"b\" \\ \n\x1f"), "\"a \\\"b\\\" \\\\ \\u000a\\u001f\"");
    SAYS(append_json_text(&to, "gr\xc3\xbc\xc3\x9f \xf0\x9f\x90\xa6"),
         "\"gr\xc3\xbc\xc3\x9f \xf0\x9f\x90\xa6\"");
    /* A lone byte, one that is cut off, a longer form than necessary, half of a pair. */
    SAYS(append_json_text(&to, "\xfc."), "\"\\u00fc.\"");
    SAYS(append_json_text(&to, "\xc3"), "\"\\u00c3\"");
    SAYS(append_json_text(&to, "\xc0\x80"), "\"\\u00c0\\u0080\"");
    SAYS(append_json_text(&to, "\xed\xa0\x80"), "\"\\u00ed\\u00a0\\u0080\"");
}

static json_t *with_data(const char *data) {
    json_t *object = json_object();
    json_set_data(object, "key", bytes_of_text(data));
    return object;
}

static void base64_is_padded(void **state) {
    (void)state;
    static const char *const CASES[][2] = {
        {"\377", "/w=="}, {"\377a", "/2E="}, {"\377ab", "/2Fi"}, {"bird\373\377", "YmlyZPv/"}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        json_t *object = with_data(CASES[i][0]);
        assert_string_equal(json_string_value(json_object_get(object, "key_base64")), CASES[i][1]);
        json_decref(object);
    }
}

static void data_that_is_not_utf8_is_also_written_in_base64(void **state) {
    (void)state;
    SAYS(json_append(&to, with_data("\xc3\xbc")), "{\"key\":\"\\u00FC\"}");
    SAYS(json_append(&to, with_data("\xfc")), "{\"key\":\"\\u00FC\",\"key_base64\":\"/A==\"}");
}

static void json_numbers_keep_all_digits_and_fields_their_order(void **state) {
    (void)state;
    SAYS(json_append(&to, JSON_OBJECT_OF({"z", json_of_count(UINT64_MAX)},
                                         {"a", json_of_decimal(0.25, 4)},
                                         {"m", json_of_known(false, 1)})),
         "{\"z\":\"18446744073709551615\",\"a\":0.25,\"m\":null}");
    SAYS(json_append(&to, json_of_decimal(0.07000001, 3)), "0.07");
    SAYS(json_append(&to, json_of_decimal(86400e6 + 0.001, 3)), "86400000000.001");
    SAYS(json_append(&to, json_of_decimal(41.7, 0)), "42");
}

static void every_count_is_read_back(void **state) {
    (void)state;
    static const uint64_t COUNTS[] = {0, (1ULL << 53) + 1, INT64_MAX, 1ULL << 63, UINT64_MAX};
    uint64_t count;
    for (size_t i = 0; i < sizeof COUNTS / sizeof COUNTS[0]; i++) {
        struct buffer text = {0};
        json_append(&text, json_of_count(COUNTS[i]));
        json_t *value = json_loadb((const char *)text.data, text.size, JSON_DECODE_ANY, NULL);
        assert_true(json_read_count(value, &count));
        assert_int_equal(count, COUNTS[i]);
        assert_int_equal(json_is_integer(value), count <= INT64_MAX);
        json_decref(value);
        buffer_deinit(&text);
    }
    json_t *others = json_pack("[i f s s s n]", -1, 1.5, "", "7x", "18446744073709551616");
    for (size_t i = 0; i <= json_array_size(others); i++)
        assert_false(json_read_count(json_array_get(others, i), &count));
    json_decref(others);
}

static void no_text_leaves_its_json_string_or_line(void **state) {
    (void)state;
    SAYS(json_append(&to, json_of_lines(bytes_of_text("\xe2\x80\xa8\xc2\x9b\n\",\\\n\nend"))),
         "[\"\\u2028\\u009B\",\"\\\",\\\\\",\"\",\"end\"]");
    SAYS(json_append(&to, json_of_text("\xc0\x80\xed\xa0\x80\xf4\x90\xc3")),
         "\"\\u00C0\\u0080\\u00ED\\u00A0\\u0080\\u00F4\\u0090\\u00C3\"");
    SAYS(json_append(&to, json_of_bytes(bytes_of("a\0b", 3))), "\"a\\u0000b\"");
}

/* libyaml judges. */
static void yaml_reads_back_the_text_that_was_quoted(void **state) {
    (void)state;
    static const char *const TEXTS[] = {
        "run #2", "a: b", "",  "-",    "---",  "*x",   "[1]",      "a, b",        "it's \"so\"",
        " x ",    "~",    "%", "a\nb", "\\\t", "\x7f", "\xc2\x85", "\xe2\x80\xa8"};
    for (size_t i = 0; i < sizeof TEXTS / sizeof TEXTS[0]; i++) {
        struct buffer to = {0};
        yaml_parser_t parser;
        yaml_document_t document;
        append_yaml_text(&to, TEXTS[i]);
        assert_true(yaml_parser_initialize(&parser));
        yaml_parser_set_input_string(&parser, to.data, to.size);
        assert_true(yaml_parser_load(&parser, &document));
        const yaml_node_t *root = yaml_document_get_root_node(&document);
        assert_int_equal(root->type, YAML_SCALAR_NODE);
        assert_string_equal((const char *)root->data.scalar.value, TEXTS[i]);
        yaml_document_delete(&document);
        yaml_parser_delete(&parser);
        buffer_deinit(&to);
    }
}

static void xml_holds_no_markup_of_others(void **state) {
    (void)state;
    SAYS(append_xml_text(&to, bytes_of_text("<a b=\"c\"> & \x01\n\xff")),
         "&#60;a b=&#34;c&#34;&#62; &#38; ?\n\xef\xbf\xbd");
}

static void a_line_stays_one_line(void **state) {
    (void)state;
    SAYS(append_one_line(&to, bytes_of_text("a\nb\r\xe2\x80\xa8\xff\xc3\xbc")), "a b   \xc3\xbc");
}

/* The shell itself judges. */
static void a_shell_reads_back_the_word_that_was_quoted(void **state) {
    (void)state;
    static const char *const WORDS[] = {
        "plain/file-1.yaml", "two words", "it's", "$HOME `id`", "a;b&c|d", "*",
        "back\\slash",       "",          "~",    "#x",         "\"",      "ä"};
    for (size_t i = 0; i < sizeof WORDS / sizeof WORDS[0]; i++) {
        struct buffer to = {0};
        char read[64] = "";
        append_format(&to, "printf %%s ");
        append_shell_word(&to, WORDS[i]);
        buffer_put_u8(&to, 0);
        /* NOLINTNEXTLINE(cert-env33-c): a shell is what this test asks. */
        FILE *shell = popen((const char *)to.data, "r");
        assert_non_null(shell);
        read[fread(read, 1, sizeof read - 1, shell)] = 0;
        pclose(shell);
        assert_string_equal(read, WORDS[i]);
        buffer_deinit(&to);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(json_holds_only_utf8),
        cmocka_unit_test(base64_is_padded),
        cmocka_unit_test(data_that_is_not_utf8_is_also_written_in_base64),
        cmocka_unit_test(json_numbers_keep_all_digits_and_fields_their_order),
        cmocka_unit_test(every_count_is_read_back),
        cmocka_unit_test(no_text_leaves_its_json_string_or_line),
        cmocka_unit_test(yaml_reads_back_the_text_that_was_quoted),
        cmocka_unit_test(xml_holds_no_markup_of_others),
        cmocka_unit_test(a_line_stays_one_line),
        cmocka_unit_test(a_shell_reads_back_the_word_that_was_quoted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
