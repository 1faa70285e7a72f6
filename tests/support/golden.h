/* golden: fails when the bytes of a format change and its version does not.
 *
 * tests/releases/golden.txt has a line "name version hex" for each sample. A test encodes a fixed
 * sample and calls golden_matches(), which prints the line to add when there is none.
 *
 *     assert_true(golden_matches("object", OBJECT_VERSION, buffer_bytes(&encoded)));
 */
#ifndef DUNLIN_TESTS_GOLDEN_H
#define DUNLIN_TESTS_GOLDEN_H

#include "engine/base/text.h"
#include "tests/support/source_path.h"

#include <stdio.h>
#include <stdlib.h>

/* The line that begins with `start`, to be freed; null when there is none. */
static inline char *golden_line(struct bytes start) {
    FILE *file = fopen(source_path("tests/releases/golden.txt"), "r");
    CHECK(file != NULL);
    char *line = NULL;
    size_t room = 0;
    bool found = false;
    while (!found && getline(&line, &room, file) > 0)
        found = strncmp(line, (const char *)start.data, start.size) == 0;
    (void)fclose(file);
    if (found)
        return line;
    free(line);
    return NULL;
}

static inline bool golden_matches(const char *name, uint32_t version, struct bytes encoded) {
    struct buffer made = {0};
    text_append(&made, name);
    text_append(&made, " ");
    text_append_u64(&made, version);
    text_append(&made, " ");
    char *kept = golden_line(buffer_bytes(&made));
    for (size_t i = 0; i < 2 * encoded.size; i++)
        buffer_put_u8(&made,
                      (uint8_t)"0123456789abcdef"[encoded.data[i / 2] >> (i % 2 ? 0 : 4) & 15]);
    text_append(&made, "\n");
    bool matches = kept != NULL && bytes_equal(bytes_of_text(kept), buffer_bytes(&made));
    if (!matches)
        (void)fprintf(stderr, "%s\n%.*s",
                      kept == NULL ? "Add this line to tests/releases/golden.txt:"
                                   : "These bytes have changed. If a release has this version, "
                                     "raise it; otherwise replace its line in "
                                     "tests/releases/golden.txt:",
                      (int)made.size, (const char *)made.data);
    free(kept);
    buffer_deinit(&made);
    return matches;
}

#endif
