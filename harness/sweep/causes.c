#include "harness/sweep/causes.h"

#include "engine/base/text.h"
#include "harness/sweep/known_failures.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* A failure names so many of the scenarios that it happened in. */
enum { NAMES_MAX = 6 };

void cause_shape(const struct run_report *report, struct buffer *to) {
    struct signature signature = run_report_signature(report);
    struct bytes failure;
    for (const char *at = signature.failures; signature_next(&at, &failure);) {
        buffer_append(to, failure);
        text_append(to, *at == 0 ? "" : "; ");
    }
    if (signature.is_claim)
        append_format(to, " in %s", signature.scenario);
    text_append(to, report->is_known ? " (known)" : "");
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
                               (report->out == NULL ? 0 : strlen(report->out)) +
                               (report->overrides == NULL ? 0 : strlen(report->overrides)) + 4);
    cause->shortest = *report;
    cause->shortest.scenario = keep_text(memory, report->scenario);
    cause->shortest.path = keep_text(memory, report->path);
    cause->shortest.overrides = keep_text(memory, report->overrides);
    cause->shortest.out = keep_text(memory, report->out);
    cause->shortest.crash = keep_bytes(memory, report->crash);
    cause->shortest.story = keep_bytes(memory, report->story);
}

static void count_scenario(struct cause *cause, const struct run_report *report) {
    const char *name = report->scenario;
    uint32_t i = 0;
    while (i < cause->scenarios.count && strcmp(cause->scenarios.items[i].name, name) != 0)
        i++;
    if (i == cause->scenarios.count) {
        *LIST_ADD(&cause->scenarios) = (struct affected_scenario){.name = strdup(name)};
        CHECK(cause->scenarios.items[i].name != NULL);
        if (!report->is_known)
            known_failures_append_entries(report, &cause->entries);
    }
    cause->scenarios.items[i].count++;
}

/* Telling a run takes longer than running it. Runs that miss an objective all go to their end, so
 * only the order of magnitude of their events counts, and then the lower seed. */
static bool is_shorter(const struct run_report *report, const struct run_report *than) {
    uint64_t events = report->result.events, others = than->result.events;
    bool are_alike = !report->crashed && report->result.violation.oracle >= ORACLE_FIGURES &&
                     __builtin_clzll(events | 1) == __builtin_clzll(others | 1);
    return are_alike ? report->seed < than->seed : events < others;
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
    if (is_new || is_shorter(report, &cause->shortest))
        keep_report(cause, report);
    if (report->out != NULL) {
        run_report_append_place(report, &cause->folders);
        buffer_put_u8(&cause->folders, 0);
    }
    cause->count++;
    count_scenario(cause, report);
    return is_new;
}

const struct cause *causes_find(const struct causes *causes, const struct run_report *report) {
    struct buffer shape = {0};
    cause_shape(report, &shape);
    const struct cause *cause = find(causes, buffer_bytes(&shape));
    buffer_deinit(&shape);
    return cause;
}

bool causes_want(const struct causes *causes, const struct run_report *report) {
    if (run_report_property(report) == NULL)
        return false;
    const struct cause *cause = causes_find(causes, report);
    return cause == NULL || is_shorter(report, &cause->shortest);
}

void cause_append_scenarios(const struct cause *cause, struct buffer *to) {
    for (uint32_t i = 0; i < cause->scenarios.count && i < NAMES_MAX; i++)
        append_format(to, "%s%s %" PRIu64, i == 0 ? "" : ", ", cause->scenarios.items[i].name,
                      cause->scenarios.items[i].count);
    if (cause->scenarios.count > NAMES_MAX)
        append_format(to, " and %u more", cause->scenarios.count - NAMES_MAX);
}

static void append_cause(const struct cause *cause, struct buffer *to) {
    struct run_report shown = cause->shortest;
    append_format(to, "\n%s%s: ", run_report_property(&shown), shown.is_known ? " (known)" : "");
    if (cause->count > 1) {
        append_format(to, "%" PRIu64 " failures (", cause->count);
        cause_append_scenarios(cause, to);
        text_append(to, "). The shortest is ");
    }
    append_format(to, "%s, seed %" PRIu64 ":\n", shown.scenario, shown.seed);
    if (shown.is_known)
        shown.story.size = 0;
    run_report_append_failure(&shown, to);
    if (cause->entries.size > 0)
        text_append(to, "      " CAUSE_HOW_TO_ACCEPT "\n");
    buffer_append(to, buffer_bytes(&cause->entries));
}

/* The new ones come last, where people look in a log. */
void causes_append(const struct causes *causes, struct buffer *to) {
    for (int is_known = 1; is_known >= 0; is_known--) {
        for (uint32_t i = 0; i < causes->count; i++) {
            if (causes->items[i].shortest.is_known == is_known)
                append_cause(&causes->items[i], to);
        }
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
        buffer_deinit(&cause->entries);
        buffer_deinit(&cause->folders);
    }
    LIST_DEINIT(causes);
}
