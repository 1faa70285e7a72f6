#include "harness/shrink/case_file.h"

#include "engine/base/text.h"
#include "harness/base/release_stamp.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Cases are run with seed 1, so one that needs another seed has the difference in its file. */
static void keep_seed(struct shrinking *shrinking) {
    const char *before = tree_text(shrinking->tree, "seed_offset");
    uint64_t offset = (before == NULL ? 0 : strtoull(before, NULL, 10)) + shrinking->seed - 1;
    char number[24];
    (void)snprintf(number, sizeof number, "%" PRIu64, offset);
    tree_set(shrinking->tree, "seed_offset", offset == 0 ? NULL : number);
    shrinking->seed = 1;
}

/* Reports call a case by its file. */
static void name_case(struct tree *tree, const char *path) {
    static const char ALLOWED[] = "abcdefghijklmnopqrstuvwxyz0123456789_-";
    char name[SCENARIO_NAME_MAX + 1];
    const char *begin = strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1;
    size_t size = strspn(begin, ALLOWED);
    if (size == 0 || size > SCENARIO_NAME_MAX || (begin[size] != 0 && begin[size] != '.'))
        return;
    (void)snprintf(name, sizeof name, "%.*s", (int)size, begin);
    tree_set(tree, "name", name);
}

/* Word by word, on lines that are not too long. */
static void append_comment(const char *words, struct buffer *to) {
    enum { WIDTH = 98 };
    size_t column = 1;
    text_append(to, "#");
    while (*words != 0) {
        size_t size = strcspn(words, " ");
        bool fits = column + 1 + size <= WIDTH;
        text_append(to, fits ? " " : "\n# ");
        append_one_line(to, bytes_of(words, size));
        column = (fits ? column : 1) + 1 + size;
        words += size + strspn(words + size, " ");
    }
    text_append(to, "\n");
}

void case_file_append(struct shrinking *shrinking, const char *path, const char *origin,
                      struct buffer *to) {
    char comment[2 * sizeof shrinking->outcome.sentence];
    keep_seed(shrinking);
    name_case(shrinking->tree, path);
    (void)snprintf(comment, sizeof comment, "Made by dunlin-sim %.256s. It failed by %s: %s",
                   origin, reason_name(&shrinking->outcome.reason), shrinking->outcome.sentence);
    append_comment(comment, to);
    tree_write(shrinking->tree, to);
    release_stamp_append_line(to);
}
