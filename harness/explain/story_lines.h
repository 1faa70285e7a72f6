/* story_lines: the lines of a story, in the order of time, and which of them are left when there is
 * no room for all.
 *
 *     story_lines_begin(&lines, at);
 *     text_append(&lines.texts, "n1 > holds #121\n");
 *     story_lines_end(&lines, LINE_NAMES);               // or story_lines_forget(&lines);
 *     story_lines_sort(&lines);
 *     story_lines_append(&lines, 60, &text);             // "... 12 lines more ..." in the gaps
 */
#ifndef DUNLIN_HARNESS_STORY_LINES_H
#define DUNLIN_HARNESS_STORY_LINES_H

#include "engine/base/bytes.h"

enum line_weight {
    LINE_REPEATED, /* it was said before, and is said again later: only a whole story has it */
    LINE_BESIDE,   /* what happened meanwhile. The nearer to a turn, the sooner it is kept */
    LINE_NAMES,    /* it is about a write that the verdict names */
    LINE_FAULT,    /* a fault begins or ends */
    LINE_TURNS,    /* here something went wrong */
};

struct line {
    uint64_t at;
    uint32_t order;
    enum line_weight weight;
    size_t begins, size; /* among the texts */
    bool is_kept;
};

/* The zero value is an empty story. */
struct story_lines {
    struct line *lines;
    uint32_t count, capacity;
    struct buffer texts;
};

void story_lines_begin(struct story_lines *lines, uint64_t at);
void story_lines_end(struct story_lines *lines, enum line_weight weight);
/* Takes back the line that was begun last. */
void story_lines_forget(struct story_lines *lines);
void story_lines_sort(struct story_lines *lines);
/* About so many at most, the last one among them. */
void story_lines_append(struct story_lines *lines, uint32_t most, struct buffer *to);
void story_lines_deinit(struct story_lines *lines);

#endif
