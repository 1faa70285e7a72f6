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

static void base64_is_padded(void **state) {
    (void)state;
    SAYS(append_json_base64(&to, bytes_of_text("")), "\"\"");
    SAYS(append_json_base64(&to, bytes_of_text("bird")), "\"YmlyZA==\"");
    SAYS(append_json_base64(&to, bytes_of_text("birds")), "\"YmlyZHM=\"");
    SAYS(append_json_base64(&to, bytes_of_text("dunlin")), "\"ZHVubGlu\"");
}

static json_t *with_data(const char *data) {
    json_t *object = json_object();
    json_set_data(object, "key", bytes_of_text(data));
    return object;
}

static void data_that_is_not_utf8_is_also_written_in_base64(void **state) {
    (void)state;
    SAYS(json_append(&to, with_data("\xc3\xbc")), "{\"key\":\"\xc3\xbc\"}");
    SAYS(json_append(&to, with_data("\xfc")), "{\"key\":\"\\u00fc\",\"key_base64\":\"/A==\"}");
}

static void json_numbers_keep_all_digits_and_fields_their_order(void **state) {
    (void)state;
    SAYS(json_append(&to, JSON_OBJECT_OF({"z", json_of_count(UINT64_MAX)},
                                         {"a", json_of_decimal(0.25, 4)},
                                         {"m", json_of_known(false, 1)})),
         "{\"z\":18446744073709551615,\"a\":0.2500,\"m\":null}");
}

/* U+FFFF is how json_values.c marks what it writes as it is. */
static void no_text_leaves_its_json_string(void **state) {
    (void)state;
    SAYS(json_append(&to,
                     json_of_lines(bytes_of_text("\xef\xbf\xbftrue\n\"\xef\xbf\xbf,\\\n\nend"))),
         "[\"\\ufffftrue\",\"\\\"\\uffff,\\\\\",\"\",\"end\"]");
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
        cmocka_unit_test(no_text_leaves_its_json_string),
        cmocka_unit_test(yaml_reads_back_the_text_that_was_quoted),
        cmocka_unit_test(xml_holds_no_markup_of_others),
        cmocka_unit_test(a_line_stays_one_line),
        cmocka_unit_test(a_shell_reads_back_the_word_that_was_quoted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
