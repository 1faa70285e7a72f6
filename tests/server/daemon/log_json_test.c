#include "server/log/log_json.h"

#include "server/last_words.h"
#include "server/log/notes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <unistd.h>

#include <cmocka.h>

static void a_dying_process_keeps_the_format_at_any_log_level(void **state) {
    (void)state;
    int ends[2], saved = dup(STDERR_FILENO);
    assert_int_equal(pipe(ends), 0);
    assert_int_equal(dup2(ends[1], STDERR_FILENO), STDERR_FILENO);
    notes_set_style(&(struct log_style){.is_json = true, .node = "n1"});
    notes_set_level(NOTE_NONE);
    last_words("check failed: %s", "a == \"b\"");
    assert_int_equal(dup2(saved, STDERR_FILENO), STDERR_FILENO);
    close(ends[1]);
    char line[LOG_LINE_BYTES_MAX] = {0};
    assert_true(read(ends[0], line, sizeof line - 1) > 0);
    assert_non_null(strstr(line, "Z\",\"level\":\"error\",\"node\":\"n1\","
                                 "\"message\":\"check failed: a == \\\"b\\\"\"}\n"));
    close(ends[0]);
    close(saved);
}

static void long_fields_leave_room_for_the_message(void **state) {
    (void)state;
    static const uint8_t ZEROS[3 * LOG_LINE_BYTES_MAX];
    const struct note_field field = {.name = "key", .text = bytes_of(ZEROS, sizeof ZEROS)};
    const struct note_field fields[] = {field, field, field, field, field, {0}};
    char line[LOG_LINE_BYTES_MAX + 1] = {0};
    size_t size = log_json_format(&(struct log_record){"t", "info", "", field.text, fields}, line);
    assert_int_equal(size, strlen(line));
    assert_non_null(strstr(line, "\\u0000...\",\"message\":\"\\u0000"));
    assert_string_equal(line + size - strlen("\\u0000...\"}\n"), "\\u0000...\"}\n");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dying_process_keeps_the_format_at_any_log_level),
        cmocka_unit_test(long_fields_leave_room_for_the_message),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
