#include "harness/explain/story_lines.h"

#include "engine/base/text.h"
#include "harness/run/run_report.h"

#include <stdlib.h>

void story_lines_begin(struct story_lines *lines, uint64_t at) {
    if (lines->count == lines->capacity) {
        lines->capacity = lines->capacity * 2 + 256;
        lines->lines = realloc(lines->lines, lines->capacity * sizeof *lines->lines);
        CHECK(lines->lines != NULL);
    }
    lines->lines[lines->count] =
        (struct line){.at = at, .order = lines->count, .begins = lines->texts.size};
    lines->count++;
}

void story_lines_end(struct story_lines *lines, enum line_weight weight) {
    struct line *line = &lines->lines[lines->count - 1];
    line->size = lines->texts.size - line->begins;
    line->weight = weight;
}

void story_lines_forget(struct story_lines *lines) {
    lines->texts.size = lines->lines[--lines->count].begins;
}

static int compare(const void *left, const void *right) {
    const struct line *a = left, *b = right;
    if (a->at != b->at)
        return a->at < b->at ? -1 : 1;
    return (a->order > b->order) - (a->order < b->order);
}

void story_lines_sort(struct story_lines *lines) {
    if (lines->count > 1)
        qsort(lines->lines, lines->count, sizeof *lines->lines, compare);
}

/* --- what is left ----------------------------------------------------------------------------- */

static bool keep(struct line *line, uint32_t *room) {
    if (line->is_kept || line->weight == LINE_REPEATED || *room == 0)
        return false;
    line->is_kept = true;
    --*room;
    return true;
}

/* The first and the last lines of this weight: how it began, and how it ended. */
static void keep_weight(struct story_lines *lines, enum line_weight weight, uint32_t *room) {
    uint32_t half = *room / 2, rest = *room - half;
    uint32_t first = half, last = rest;
    for (uint32_t i = 0; i < lines->count && first > 0; i++)
        first -= lines->lines[i].weight == weight && keep(&lines->lines[i], room);
    for (uint32_t i = lines->count; i > 0 && last > 0; i--)
        last -= lines->lines[i - 1].weight == weight && keep(&lines->lines[i - 1], room);
}

/* What happened right before the turns, and before the end. */
static void keep_beside(struct story_lines *lines, uint32_t *room) {
    for (uint32_t distance = 0; distance<lines->count && * room> 0; distance++) {
        for (uint32_t i = lines->count; i > distance; i--) {
            if (i == lines->count || lines->lines[i - 1].weight == LINE_TURNS)
                (void)keep(&lines->lines[i - 1 - distance], room);
        }
    }
}

/* A single line takes no more room than the word that it is missing. */
static void keep_single(struct story_lines *lines) {
    for (uint32_t i = 1; i + 1 < lines->count; i++)
        lines->lines[i].is_kept |= lines->lines[i - 1].is_kept && lines->lines[i + 1].is_kept;
}

static void choose(struct story_lines *lines, uint32_t most) {
    uint32_t room = most;
    for (uint32_t i = 0; i < lines->count; i++)
        lines->lines[i].is_kept = lines->count <= most;
    if (lines->count <= most)
        return;
    (void)keep(&lines->lines[lines->count - 1], &room);
    keep_weight(lines, LINE_TURNS, &room);
    /* A storm has more faults than a story has lines. */
    uint32_t faults = room / 2;
    room -= faults;
    keep_weight(lines, LINE_FAULT, &faults);
    room += faults;
    uint32_t beside = room / 4;
    room -= beside;
    keep_weight(lines, LINE_NAMES, &room);
    room += beside;
    keep_beside(lines, &room);
    keep_single(lines);
}

void story_lines_append(struct story_lines *lines, uint32_t most, struct buffer *to) {
    uint32_t gap = 0;
    choose(lines, most);
    for (uint32_t i = 0; i < lines->count; i++) {
        const struct line *line = &lines->lines[i];
        gap += !line->is_kept;
        if (!line->is_kept)
            continue;
        if (gap > 0)
            append_format(to, "               ... %u lines more ...\n", gap);
        gap = 0;
        buffer_append(to, bytes_of(lines->texts.data + line->begins, line->size));
    }
}

void story_lines_deinit(struct story_lines *lines) {
    free(lines->lines);
    buffer_deinit(&lines->texts);
    *lines = (struct story_lines){0};
}
