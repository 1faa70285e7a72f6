#include "harness/sweep/causes.h"

#include "engine/base/text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* A failure names so many of the scenarios that it happened in. */
enum { NAMES_MAX = 6 };

static struct bytes take_line(struct bytes *text) {
    const uint8_t *end = memchr(text->data, '\n', text->size);
    size_t size = end == NULL ? text->size : (size_t)(end - text->data);
    struct bytes line = bytes_slice(*text, 0, size);
    size += end != NULL;
    *text = bytes_slice(*text, size, text->size - size);
    return line;
}

/* The line that names the place, as it is; without one, the shape of the first line. */
static void append_crash_shape(struct bytes crash, struct buffer *to) {
    static const char *const PLACES[] = {"check failed: ", "SUMMARY: "};
    struct bytes first = {0};
    while (crash.size > 0) {
        struct bytes line = take_line(&crash);
        first = first.size == 0 ? line : first;
        for (size_t i = 0; i < sizeof PLACES / sizeof PLACES[0]; i++) {
            if (bytes_start_with(line, bytes_of_text(PLACES[i]))) {
                text_append(to, " ");
                buffer_append(to, line);
                return;
            }
        }
    }
    violation_append_shape(first, to);
}

void cause_shape(const struct run_report *report, struct buffer *to) {
    text_append(to, run_report_property(report));
    text_append(to, ":");
    if (report->crashed)
        append_crash_shape(report->crash, to);
    else
        append_format(to, " %s", report->result.violation.rule);
}

static struct cause *find(const struct causes *causes, struct bytes shape) {
    for (uint32_t i = 0; i < causes->count; i++) {
        if (bytes_equal(buffer_bytes(&causes->items[i].shape), shape))
            return &causes->items[i];
    }
    return NULL;
}

static const char *keep_text(struct buffer *memory, const char *text) {
    const uint8_t *kept = memory->data + memory->size;
    if (text == NULL)
        return NULL;
    buffer_append(memory, bytes_of(text, strlen(text) + 1));
    return (const char *)kept;
}

static struct bytes keep_bytes(struct buffer *memory, struct bytes bytes) {
    const uint8_t *kept = memory->data + memory->size;
    buffer_append(memory, bytes);
    return bytes_of(kept, bytes.size);
}

static void keep_report(struct cause *cause, const struct run_report *report) {
    struct buffer *memory = &cause->memory;
    buffer_clear(memory);
    /* At once, so that nothing moves. */
    buffer_reserve(memory, strlen(report->scenario) + strlen(report->path) + report->crash.size +
                               report->story.size +
                               (report->out == NULL ? 0 : strlen(report->out)) + 3);
    cause->shortest = *report;
    cause->shortest.scenario = keep_text(memory, report->scenario);
    cause->shortest.path = keep_text(memory, report->path);
    cause->shortest.out = keep_text(memory, report->out);
    cause->shortest.crash = keep_bytes(memory, report->crash);
    cause->shortest.story = keep_bytes(memory, report->story);
}

static void count_scenario(struct cause *cause, const char *name) {
    uint32_t i = 0;
    while (i < cause->scenarios.count && strcmp(cause->scenarios.items[i].name, name) != 0)
        i++;
    if (i == cause->scenarios.count) {
        *LIST_ADD(&cause->scenarios) = (struct affected_scenario){.name = strdup(name)};
        CHECK(cause->scenarios.items[i].name != NULL);
    }
    cause->scenarios.items[i].count++;
}

bool causes_add(struct causes *causes, const struct run_report *report) {
    struct buffer shape = {0};
    if (run_report_property(report) == NULL)
        return false;
    cause_shape(report, &shape);
    struct cause *cause = find(causes, buffer_bytes(&shape));
    bool is_new = cause == NULL;
    if (is_new) {
        cause = LIST_ADD(causes);
        *cause = (struct cause){.shape = shape};
    } else {
        buffer_deinit(&shape);
    }
    if (is_new || report->result.events < cause->shortest.result.events)
        keep_report(cause, report);
    cause->count++;
    count_scenario(cause, report->scenario);
    return is_new;
}

bool causes_want(const struct causes *causes, const struct run_report *report) {
    struct buffer shape = {0};
    if (run_report_property(report) == NULL)
        return false;
    cause_shape(report, &shape);
    const struct cause *cause = find(causes, buffer_bytes(&shape));
    buffer_deinit(&shape);
    return cause == NULL || report->result.events < cause->shortest.result.events;
}

static void append_scenarios(const struct cause *cause, struct buffer *to) {
    for (uint32_t i = 0; i < cause->scenarios.count && i < NAMES_MAX; i++)
        append_format(to, "%s%s %" PRIu64, i == 0 ? "" : ", ", cause->scenarios.items[i].name,
                      cause->scenarios.items[i].count);
    if (cause->scenarios.count > NAMES_MAX)
        append_format(to, " and %u more", cause->scenarios.count - NAMES_MAX);
}

void causes_append(const struct causes *causes, struct buffer *to) {
    for (uint32_t i = 0; i < causes->count; i++) {
        const struct cause *cause = &causes->items[i];
        append_format(to, "\n%s: ", run_report_property(&cause->shortest));
        if (cause->count > 1) {
            append_format(to, "%" PRIu64 " failures (", cause->count);
            append_scenarios(cause, to);
            text_append(to, "). The shortest is ");
        }
        append_format(to, "%s, seed %" PRIu64 ":\n", cause->shortest.scenario,
                      cause->shortest.seed);
        run_report_append_failure(&cause->shortest, to);
    }
    text_append(to, causes->count == 0 ? "" : "\n");
}

void causes_deinit(struct causes *causes) {
    for (uint32_t i = 0; i < causes->count; i++) {
        struct cause *cause = &causes->items[i];
        for (uint32_t j = 0; j < cause->scenarios.count; j++)
            free(cause->scenarios.items[j].name);
        LIST_DEINIT(&cause->scenarios);
        buffer_deinit(&cause->shape);
        buffer_deinit(&cause->memory);
    }
    LIST_DEINIT(causes);
}
