#include "harness/scenario/expected_reply.h"

#include "engine/base/text.h"

static bool parse_range(const char *text, int64_t *least, int64_t *most) {
    const char *dots = strstr(text, "..");
    struct bytes low = dots == NULL ? bytes_of_text(text) : bytes_of(text, (size_t)(dots - text));
    struct bytes high = dots == NULL ? low : bytes_of_text(dots + 2);
    return text_parse_i64(low, least) && text_parse_i64(high, most) && *least <= *most;
}

static bool is_error_code(const char *text) {
    return text[0] != 0 && text[strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == 0 &&
           strcmp(text, "OK") != 0;
}

bool expected_reply_is_valid(const char *expected) {
    static const char *const WORDS[] = {"ok", "no", "nil", "value", "error"};
    int64_t least, most;
    for (size_t i = 0; i < sizeof WORDS / sizeof WORDS[0]; i++) {
        if (strcmp(WORDS[i], expected) == 0)
            return true;
    }
    return is_error_code(expected) || parse_range(expected, &least, &most);
}

bool expected_reply_matches(const char *expected, const char *answer) {
    int64_t least, most, number;
    if (parse_range(expected, &least, &most))
        return text_parse_i64(bytes_of_text(answer), &number) && least <= number && number <= most;
    return strcmp(expected, answer) == 0 ||
           (strcmp(expected, "error") == 0 && is_error_code(answer));
}
