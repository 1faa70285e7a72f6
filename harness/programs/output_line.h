/* output_line: a line of a test runner's output, and the names and results that are read from it.
 *
 *     struct output_line line = output_line_of(printed, &storage);
 *     test_text_append(test.name, bytes_of_text(line.text));
 */
#ifndef DUNLIN_HARNESS_OUTPUT_LINE_H
#define DUNLIN_HARNESS_OUTPUT_LINE_H

#include "engine/base/bytes.h"

#include <regex.h>

enum { TEST_TEXT_MAX = 300 };
enum test_result { TEST_UNFINISHED, TEST_PASSED, TEST_FAILED, TEST_SKIPPED };

struct output_line {
    const char *text; /* This has no colours and no outer blanks. */
    size_t indent;
};

/* The line's text lies in `storage`, which must be empty. */
struct output_line output_line_of(struct bytes printed, struct buffer *storage);
/* Returns no bytes for a group that has not matched. */
struct bytes output_line_group(const char *text, regmatch_t match);
/* Appends to a name or a reason as much printable text as fits. */
void test_text_append(char to[TEST_TEXT_MAX], struct bytes text);

#endif
