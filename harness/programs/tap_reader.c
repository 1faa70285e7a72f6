#include "harness/programs/tap_reader.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

enum { SUBTEST_INDENT = 4, YAML_INDENT = 2 };
static const char BLANKS[] = " \t", DIGITS[] = "0123456789";

static bool ends_word(char next) {
    return next == 0 || isblank((unsigned char)next);
}

/* Returns what follows the word and its blanks, or null if the text begins otherwise. */
static const char *after_word(const char *text, const char *word) {
    size_t size = strlen(word);
    return strncmp(text, word, size) == 0 && ends_word(text[size])
               ? text + size + strspn(text + size, BLANKS)
               : NULL;
}

/* A block may quote test points, as in the message of an error. */
static bool is_yaml(struct tap_reader *reader, struct output_line line) {
    bool is_marker = reader->yaml_indent != 0 && line.indent == reader->yaml_indent &&
                     strcmp(line.text, reader->is_in_yaml ? "..." : "---") == 0;
    if (is_marker)
        reader->is_in_yaml = !reader->is_in_yaml;
    else if (line.text[0] != 0 && line.indent < reader->yaml_indent)
        reader->is_in_yaml = false;
    return is_marker || reader->is_in_yaml;
}

/* `rest` follows a "#". "# Skipped" is a directive, and "#skipAhead" is the name of a method. */
static bool is_directive(const char *rest) {
    const char *word = rest + strspn(rest, BLANKS);
    return (strncasecmp(word, "skip", strlen("skip")) == 0 ||
            strncasecmp(word, "todo", strlen("todo")) == 0) &&
           (word > rest || ends_word(word[strlen("skip")]));
}

/* An unknown directive is part of the name, except for node-tap's time, which differs by run. A
 * test of Node.js that fails as expected is "ok", and says as little as one that is skipped. */
static void take_description(const char *text, struct tap_point *point) {
    struct buffer name = {0};
    bool may_delimit = true, has_delimiter = false;
    for (const char *at = text; *at != 0; at++) {
        bool is_escape = at[0] == '\\' && (at[1] == '\\' || at[1] == '#');
        if (*at == '#' && may_delimit && !has_delimiter) {
            bool must_fail = after_word(at, "# EXPECTED FAILURE") != NULL;
            if (is_directive(at + 1) || (must_fail && point->result == TEST_PASSED))
                point->result = TEST_SKIPPED;
            if (point->result == TEST_SKIPPED || must_fail ||
                strncmp(at, "# time=", strlen("# time=")) == 0)
                break;
            has_delimiter = ends_word(at[1]);
        }
        at += is_escape;
        may_delimit = isblank((unsigned char)*at) || (is_escape && *at == '\\');
        buffer_put_u8(&name, (uint8_t)*at);
    }
    while (name.size > 0 && isblank(name.data[name.size - 1]))
        name.size--;
    test_text_append(point->name, buffer_bytes(&name));
    buffer_deinit(&name);
}

static void begin_document(struct tap_reader *reader, uint64_t planned) {
    reader->is_in_document = true;
    reader->points = 0;
    reader->planned = planned;
}

static void end_document(struct tap_reader *reader) {
    reader->is_in_document = false;
    reader->points = reader->planned = 0;
}

static void take_plan(struct tap_reader *reader, uint64_t planned) {
    bool is_last = reader->points > 0 && reader->planned == 0;
    reader->is_disordered |= is_last && reader->points != planned;
    if (is_last || planned == 0)
        end_document(reader);
    else
        begin_document(reader, planned);
}

static void count_point(struct tap_reader *reader, bool has_number, uint64_t number) {
    reader->points++;
    reader->is_disordered |= reader->is_in_document && has_number && number != reader->points;
    if (reader->points == reader->planned)
        end_document(reader);
}

static bool take_point(struct tap_reader *reader, struct output_line line,
                       struct tap_point *point) {
    const char *negated = after_word(line.text, "not");
    const char *rest = after_word(negated != NULL ? negated : line.text, "ok");
    if (rest == NULL)
        return false;
    size_t digits = strspn(rest, DIGITS);
    bool has_number = digits > 0 && ends_word(rest[digits]);
    if (reader->is_in_document ? line.indent % SUBTEST_INDENT != 0 : !has_number)
        return false;
    uint64_t number = has_number ? strtoull(rest, NULL, 10) : reader->points + 1;
    rest += has_number ? digits + strspn(rest + digits, BLANKS) : 0;
    const char *description = after_word(rest, "-");
    *point = (struct tap_point){.result = negated != NULL ? TEST_FAILED : TEST_PASSED};
    take_description(description != NULL ? description : rest, point);
    if (point->name[0] == 0)
        (void)snprintf(point->name, sizeof point->name, "test %" PRIu64, number);
    reader->yaml_indent = line.indent + YAML_INDENT;
    if (line.indent == 0)
        count_point(reader, has_number, number);
    return true;
}

bool tap_read(struct tap_reader *reader, struct output_line line, struct tap_point *point) {
    static const char PLAN[] = "1..", BAIL_OUT[] = "Bail out!";
    if (is_yaml(reader, line))
        return false;
    if (take_point(reader, line, point))
        return true;
    if (strncasecmp(line.text, BAIL_OUT, strlen(BAIL_OUT)) == 0) {
        *point = (struct tap_point){.result = TEST_FAILED};
        test_text_append(point->name, bytes_of_text(line.text));
        end_document(reader);
        return true;
    }
    if (line.indent == 0 && after_word(line.text, "TAP version") != NULL) {
        begin_document(reader, 0);
    } else if (line.indent == 0 && strncmp(line.text, PLAN, strlen(PLAN)) == 0) {
        const char *count = line.text + strlen(PLAN);
        if (isdigit((unsigned char)*count) && ends_word(count[strspn(count, DIGITS)]))
            take_plan(reader, strtoull(count, NULL, 10));
    }
    return false;
}
