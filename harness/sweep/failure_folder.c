#include "harness/sweep/failure_folder.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/explain/page.h"
#include "harness/explain/program_story.h"
#include "harness/explain/story.h"
#include "harness/export/history_file.h"
#include "harness/export/trace_file.h"
#include "harness/scenario/scenario_files.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/sweep/known_failures.h"
#include "harness/sweep/moved_scenario.h"

#include <inttypes.h>
#include <limits.h>
#include <unistd.h>

static const struct story_options WHOLE = {.key = KEY_NONE, .node = HOST_NONE, .until = NOT_YET};

static bool write_scenario(const char *folder, const struct scenario *scenario, uint64_t seed) {
    char path[PATH_MAX];
    struct buffer text = {0};
    (void)snprintf(path, sizeof path, "%s/scenario.yaml", folder);
    FILE *file = output_file_open(path);
    if (file == NULL)
        return false;
    if (scenario_has_programs(scenario)) {
        struct tree *tree = moved_scenario_make(scenario, path);
        tree_write(tree, &text);
        tree_free(tree);
    } else {
        buffer_append(&text, buffer_bytes(&scenario->text));
    }
    append_format(&text, "\n" SCENARIO_SEED_COMMENT "%" PRIu64 "\n", seed);
    release_stamp_append_line(&text);
    bool is_written = output_file_close(file, path, &text);
    buffer_deinit(&text);
    return is_written;
}

static bool write_page(const char *folder, const struct recording *recording,
                       const struct run_report *report, bool has_index) {
    struct buffer replay = {0}, text = {0};
    struct page_wish wish = PAGE_ANY;
    run_report_append_replay(report, &replay);
    buffer_put_u8(&replay, 0);
    wish.replay = (const char *)replay.data;
    wish.has_index = has_index;
    page_append(recording, &wish, &text);
    bool is_written = output_file_write(folder, "page.html", &text);
    buffer_deinit(&replay);
    buffer_deinit(&text);
    return is_written;
}

static bool write_texts(const char *folder, const struct recording *recording,
                        const struct run_report *report) {
    struct buffer text = {0};
    text_append(&text, KNOWN_FAILURES_KEY ":\n");
    known_failures_append_entries(report, &text);
    bool is_written = output_file_write(folder, "known.yaml", &text);
    if (recording->programs != NULL) {
        buffer_clear(&text);
        program_story_append_output(recording, &text);
        is_written = is_written && output_file_write(folder, "output.txt", &text);
    }
    buffer_clear(&text);
    story_append(recording, &WHOLE, &text);
    is_written = is_written && output_file_write(folder, "story.txt", &text);
    buffer_clear(&text);
    run_report_append_line(report, &text);
    run_report_append_failure(report, &text);
    is_written = is_written && output_file_write(folder, "report.txt", &text);
    buffer_deinit(&text);
    return is_written;
}

/* The run for other programs. */
static bool write_exports(const char *directory, const struct recording *recording) {
    char history_path[PATH_MAX], trace_path[PATH_MAX];
    (void)snprintf(history_path, sizeof history_path, "%s/history.jsonl", directory);
    (void)snprintf(trace_path, sizeof trace_path, "%s/trace.json", directory);
    FILE *history = output_file_open(history_path);
    if (history == NULL)
        return false;
    history_file_write(recording->history, &WHOLE, HISTORY_JSON, history);
    FILE *trace = output_file_end(history, history_path) ? output_file_open(trace_path) : NULL;
    if (trace == NULL)
        return false;
    trace_file_write(recording, &WHOLE, trace);
    return output_file_end(trace, trace_path);
}

bool failure_folder_write(const struct recording *recording, const struct run_report *report,
                          bool has_index) {
    struct buffer place = {0};
    run_report_append_place(report, &place);
    buffer_put_u8(&place, 0);
    const char *folder = (const char *)place.data;
    bool is_written = recording->programs != NULL ? output_private_directory_make(folder)
                                                  : output_directory_make(folder);
    is_written = is_written && write_scenario(folder, recording->scenario, report->seed) &&
                 write_texts(folder, recording, report) &&
                 write_page(folder, recording, report, has_index) &&
                 write_exports(folder, recording);
    buffer_deinit(&place);
    return is_written;
}

bool failure_folder_has(const char *folder, const char *name) {
    char path[PATH_MAX];
    return snprintf(path, sizeof path, "%s/%s", folder, name) < PATH_MAX && access(path, F_OK) == 0;
}

static bool can_be_replayed(const char *folder, struct buffer *problem) {
    if (!failure_folder_has(folder, "scenario.yaml")) {
        append_format(problem,
                      "%s has no scenario.yaml: name a scenario file, or the folder of "
                      "one failed run, such as out/NAME-seed7",
                      folder);
        return false;
    }
    if (failure_folder_has(folder, "nodes")) {
        append_format(problem,
                      "%s is from real nodes, whose run cannot be repeated exactly. Give "
                      "its scenario.yaml to `run --real`, or a recording in its nodes/ to `replay`",
                      folder);
        return false;
    }
    return true;
}

struct scenario_source *failure_folder_open(const char *path,
                                            const struct scenario_overrides *overrides,
                                            uint64_t *seed, struct buffer *problem) {
    char inside[PATH_MAX];
    bool is_folder = failure_folder_has(path, ".");
    if (is_folder && !can_be_replayed(path, problem))
        return NULL;
    (void)snprintf(inside, sizeof inside, "%s/scenario.yaml", path);
    struct scenario_source *source =
        scenario_source_open_with(is_folder ? inside : path, overrides, problem);
    *seed = 1;
    if (source == NULL || scenario_source_failing_seed(source, seed) || !is_folder)
        return source;
    append_format(problem, "%s does not name its seed: give that file and --seed N", inside);
    scenario_source_close(source);
    return NULL;
}
