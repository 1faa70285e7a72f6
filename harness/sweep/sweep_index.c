#include "harness/sweep/sweep_index.h"

#include "engine/base/text.h"
#include "harness/base/exit_code.h"
#include "harness/base/output.h"
#include "harness/sweep/document.h"
#include "harness/sweep/failure_folder.h"

#include <inttypes.h>
#include <stdlib.h>

/* Takes the text. */
static void add_text(struct document *to, enum document_block block, enum tone tone,
                     struct buffer *text) {
    buffer_put_u8(text, 0);
    document_add(to, block, tone, "%s", (const char *)text->data);
    buffer_deinit(text);
}

static void begin_table(struct document *to, const char *title, const char *const *columns) {
    document_add(to, BLOCK_SECTION, TONE_PLAIN, "%s", title);
    for (; *columns != NULL; columns++)
        document_add(to, BLOCK_HEADER_CELL, TONE_PLAIN, "%s", *columns);
    document_end_row(to);
}

static void add_count(struct document *to, uint64_t count, enum tone tone) {
    document_add(to, BLOCK_CELL, count == 0 ? TONE_PLAIN : tone, "%" PRIu64, count);
}

static void add_lines(struct document *to, const char *title, enum tone tone, struct bytes lines) {
    if (lines.size == 0)
        return;
    document_add(to, BLOCK_SECTION, tone, "%s", title);
    document_add_code(to, lines);
}

/* --- causes ----------------------------------------------------------------------------------- */

/* False if either directory does not exist. */
static bool append_relative_path(const char *folder, const char *target, struct buffer *to) {
    char from[PATH_MAX], whole[PATH_MAX];
    if (realpath(folder, from) == NULL || realpath(target, whole) == NULL)
        return false;
    size_t size = strlen(from);
    while (strncmp(from, whole, size) != 0 || whole[size] != '/') {
        text_append(to, "../");
        size = (size_t)((const char *)memrchr(from, '/', size) - from);
    }
    text_append(to, whole[size + 1] == '-' ? "./" : ""); /* not an option */
    text_append(to, whole + size + 1);
    return true;
}

static void add_page_and_replay(struct document *to, const struct run_report *report,
                                const char *folder) {
    struct buffer place = {0}, path = {0}, command = {0}, moved = {0};
    if (report->out != NULL)
        run_report_append_place(report, &place);
    buffer_put_u8(&place, 0);
    bool has_folder = append_relative_path(folder, (const char *)place.data, &path);
    buffer_put_u8(&path, 0);
    run_report_append_replay(report, &command);
    if (has_folder && !report->result.is_real) {
        text_append(&moved, "dunlin-sim replay ");
        append_shell_word(&moved, (const char *)path.data);
    }
    path.size--;
    text_append(&path, "/page.html");
    if (has_folder)
        document_add_link(to, buffer_bytes(&path));
    document_add_code(to, buffer_bytes(&command));
    if (moved.size > 0) {
        document_add(to, BLOCK_PARAGRAPH, TONE_PLAIN, "In a copy of this page's folder:");
        document_add_code(to, buffer_bytes(&moved));
    }
    buffer_deinit(&moved);
    buffer_deinit(&place);
    buffer_deinit(&path);
    buffer_deinit(&command);
}

static void add_other_pages(struct document *to, const struct cause *cause, const char *folder) {
    struct buffer shown = {0}, path = {0};
    bool is_first = true;
    if (cause->shortest.out != NULL)
        run_report_append_place(&cause->shortest, &shown);
    for (size_t at = 0; at < cause->folders.size;) {
        const char *place = (const char *)cause->folders.data + at;
        at += strlen(place) + 1;
        buffer_clear(&path);
        if (bytes_equal(bytes_of_text(place), buffer_bytes(&shown)) ||
            !failure_folder_has(place, "page.html") || !append_relative_path(folder, place, &path))
            continue;
        if (is_first)
            document_add(to, BLOCK_PARAGRAPH, TONE_PLAIN, "Other runs with this cause:");
        is_first = false;
        text_append(&path, "/page.html");
        document_add_link(to, buffer_bytes(&path));
    }
    buffer_deinit(&shown);
    buffer_deinit(&path);
}

static uint64_t runs_of_its_scenarios(const struct results *results, const struct cause *cause) {
    uint64_t runs = 0;
    for (uint32_t i = 0; i < results->scenarios.count; i++) {
        const struct scenario_tally *tally = &results->scenarios.items[i];
        for (uint32_t j = 0; j < cause->scenarios.count; j++)
            runs += strcmp(tally->name, cause->scenarios.items[j].name) == 0 ? tally->runs : 0;
    }
    return runs;
}

static void add_cause(struct document *to, const struct results *results, const struct cause *cause,
                      const char *folder) {
    const struct run_report *report = &cause->shortest;
    struct buffer text = {0};
    append_format(&text, "%s: %" PRIu64 " of %" PRIu64 " runs (", run_report_property(report),
                  cause->count, runs_of_its_scenarios(results, cause));
    if (cause->scenarios.count > 1)
        cause_append_scenarios(cause, &text);
    else
        text_append(&text, report->scenario);
    text_append(&text, ")");
    add_text(to, BLOCK_HEADING, report->is_known ? TONE_DOUBT : TONE_BAD, &text);
    document_add(to, BLOCK_PARAGRAPH, TONE_PLAIN, "Seed %" PRIu64 " of %s: %s", report->seed,
                 report->scenario, run_report_reason(report));
    buffer_append(&text, report->crash);
    run_report_append_further(report, &text);
    if (text.size > 0)
        document_add_code(to, buffer_bytes(&text));
    buffer_deinit(&text);
    add_page_and_replay(to, report, folder);
    add_other_pages(to, cause, folder);
    if (cause->entries.size > 0) {
        document_add(to, BLOCK_PARAGRAPH, TONE_PLAIN, CAUSE_HOW_TO_ACCEPT);
        document_add_code(to, buffer_bytes(&cause->entries));
    }
}

static void add_causes(struct document *to, const struct results *results, bool are_known,
                       const char *folder) {
    if ((are_known ? results->known : results->failed) > 0)
        document_add(to, BLOCK_SECTION, TONE_PLAIN, are_known ? "Known failures" : "Failures");
    for (uint32_t i = 0; i < results->causes.count; i++) {
        if (results->causes.items[i].shortest.is_known == are_known)
            add_cause(to, results, &results->causes.items[i], folder);
    }
}

/* --- tables ----------------------------------------------------------------------------------- */

static void add_scenarios(struct document *to, const struct results *results) {
    static const char *const COLUMNS[] = {"scenario",
                                          "seeds",
                                          "passed",
                                          "failed",
                                          "known",
                                          "no verdict",
                                          "lost writes in passed runs",
                                          NULL};
    begin_table(to, "Scenarios", COLUMNS);
    for (uint32_t i = 0; i < results->scenarios.count; i++) {
        const struct scenario_tally *tally = &results->scenarios.items[i];
        struct buffer seeds = {0};
        if (tally->runs <= tally->last_seed - tally->first_seed)
            append_format(&seeds, "%" PRIu64 " of ", tally->runs);
        text_append_u64(&seeds, tally->first_seed);
        if (tally->last_seed > tally->first_seed)
            append_format(&seeds, "..%" PRIu64, tally->last_seed);
        document_add(to, BLOCK_CELL, TONE_PLAIN, "%s", tally->name);
        add_text(to, BLOCK_CELL, TONE_PLAIN, &seeds);
        add_count(to, tally->passed, TONE_GOOD);
        add_count(to, tally->failed, TONE_BAD);
        add_count(to, tally->known, TONE_DOUBT);
        add_count(to, tally->without_verdict, TONE_BAD);
        add_count(to, tally->writes_lost, TONE_DOUBT);
        document_end_row(to);
    }
    document_end_table(to);
}

static void add_objectives(struct document *to, const struct results *results) {
    static const char *const COLUMNS[] = {"objective", "at least",  "worst",
                                          "its seed",  "missed in", NULL};
    begin_table(to, "Objectives", COLUMNS);
    for (uint32_t i = 0; i < results->objectives.count; i++) {
        const struct worst_objective *worst = &results->objectives.items[i];
        struct buffer share = {0};
        document_add(to, BLOCK_CELL, TONE_PLAIN, "%s: %s", worst->scenario, worst->result.text);
        append_per_million(&share, worst->result.least_per_million);
        add_text(to, BLOCK_CELL, TONE_PLAIN, &share);
        if (worst->result.due == 0)
            text_append(&share, "no samples");
        else
            append_per_million(&share, objective_per_million(&worst->result));
        add_text(to, BLOCK_CELL, worst->misses == 0 ? TONE_GOOD : TONE_BAD, &share);
        add_count(to, worst->seed, TONE_PLAIN);
        document_add(to, BLOCK_CELL, TONE_PLAIN, "%" PRIu64 " of %" PRIu64, worst->misses,
                     worst->runs);
        document_end_row(to);
    }
    document_end_table(to);
}

static void add_key_figures(struct document *to, const struct scenario_tally *tally) {
    static const char *const COLUMNS[] = {"figure", "over all runs", NULL};
    struct buffer text = {0};
    if (tally->figures.runs == 0)
        return;
    append_format(&text, "Figures of %s%c", tally->name, 0);
    begin_table(to, (const char *)text.data, COLUMNS);
    for (uint32_t row = 0; row < KEY_FIGURE_ROWS; row++) {
        if (!key_figures_tell(&tally->figures, row, &text))
            continue;
        document_add(to, BLOCK_CELL, TONE_PLAIN, "%s", key_figures_label(row));
        document_add(to, BLOCK_CELL, TONE_PLAIN, "%s", (const char *)text.data);
        document_end_row(to);
    }
    document_end_table(to);
    buffer_deinit(&text);
}

bool sweep_index_write(const struct results *results, const char *folder, struct bytes missing) {
    const struct bad_files *bad_files = results->settings.bad_files;
    struct document document = {0};
    struct buffer text = {0};
    text_append(&text, "dunlin-sim: ");
    results_append_counts(results, &text);
    bool is_good = results->worst == EXIT_PASSED && missing.size == 0 &&
                   results->passed + results->known + results->beyond_budget == results->total;
    document_begin(&document, buffer_bytes(&text), is_good ? TONE_GOOD : TONE_BAD);
    buffer_clear(&text);
    for (uint32_t i = 0; i < bad_files->count; i++)
        append_format(&text, "%s\n", bad_files->items[i].problem);
    add_lines(&document, "Bad files", TONE_BAD, buffer_bytes(&text));
    add_lines(&document, "Missing runs", TONE_BAD, missing);
    add_causes(&document, results, false, folder);
    add_lines(&document, "No verdict", TONE_BAD, buffer_bytes(&results->without_verdict));
    add_causes(&document, results, true, folder);
    if (results->scenarios.count > 0)
        add_scenarios(&document, results);
    if (results->objectives.count > 0)
        add_objectives(&document, results);
    for (uint32_t i = 0; i < results->scenarios.count; i++)
        add_key_figures(&document, &results->scenarios.items[i]);
    buffer_clear(&text);
    known_failures_append_unmatched(results->settings.known, &text);
    add_lines(&document, "Notes", TONE_PLAIN, buffer_bytes(&text));
    bool is_written = output_file_write(folder, "index.html", &document.html) &&
                      output_file_write(folder, "summary.md", &document.markdown);
    buffer_deinit(&text);
    document_deinit(&document);
    return is_written;
}
