#include "reports/tour/tour.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/page.h"
#include "reports/template.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <limits.h>
#include <unistd.h>

/* By way of harness/CMakeLists.txt. Form feeds separate the scenarios. */
extern const char TOUR_PAGE[], TOUR_SCRIPT[], TOUR_SCENARIOS[];

/* In their first second, the clusters form and get their data. No chapter shows that. */
static const struct page_wish CHAPTER = {.key = KEY_NONE, .at = NOT_YET, .since = 950000000};

static bool write_files(const char *folder, struct bytes yaml, const struct recording *recording) {
    char name[SCENARIO_NAME_MAX + sizeof ".yaml"];
    struct buffer text = {0};
    buffer_append(&text, yaml);
    (void)snprintf(name, sizeof name, "%s.yaml", recording->scenario->name);
    bool is_written = output_file_write(folder, name, &text);
    buffer_clear(&text);
    page_append(recording, &(struct page_wish){.key = 0, .at = NOT_YET}, &text);
    (void)snprintf(name, sizeof name, "%s.html", recording->scenario->name);
    is_written = is_written && output_file_write(folder, name, &text);
    buffer_deinit(&text);
    return is_written;
}

static bool add_run(const char *folder, struct bytes yaml, struct buffer *data) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(yaml, "tour", &problem);
    CHECK(scenario != NULL);
    struct explained_run explained;
    explained_run_begin(&explained, scenario, 1);
    recorder_observe(explained.recorder, KEY_NONE, (struct instant){0});
    explained_run_execute(&explained, INSTANT_NEVER);
    const struct recording *recording = &explained.recording;
    page_append_data(recording, &CHAPTER, data);
    bool has_passed = recording->result.status == RUN_PASSED;
    if (!has_passed)
        (void)fprintf(stderr, "dunlin-sim tour: %s fails: %s\n", scenario->name,
                      recording->result.sentence);
    bool is_written = write_files(folder, yaml, recording);
    explained_run_end(&explained);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
    return has_passed && is_written;
}

static bool write_index(const char *directory, struct bytes data) {
    struct buffer html = {0}, page = {0};
    template_fill(TOUR_PAGE, &(struct template_value){"CHAPTERS", TOUR_SCRIPT}, 1, &html);
    buffer_put_u8(&html, 0);
    page_fill((const char *)html.data, data, &page);
    bool is_written = output_file_write(directory, "index.html", &page);
    buffer_deinit(&html);
    buffer_deinit(&page);
    return is_written;
}

static json_t *json_of_shell_word(const char *text) {
    struct buffer word = {0};
    append_shell_word(&word, text);
    json_t *json = json_of_bytes(buffer_bytes(&word));
    buffer_deinit(&word);
    return json;
}

bool tour_write(const char *directory) {
    struct buffer path = {0}, data = {0};
    append_format(&path, "%s%s/tour", directory[0] == '-' ? "./" : "", directory);
    buffer_put_u8(&path, 0);
    const char *folder = (const char *)path.data;
    char playground[PATH_MAX];
    (void)snprintf(playground, sizeof playground, "%s/play.html", directory);
    json_t *tour = JSON_OBJECT_OF({"folder", json_of_shell_word(folder)},
                                  {"program", json_of_shell_word(program_invocation_name)},
                                  {"hasPlayground", json_boolean(access(playground, F_OK) == 0)});
    json_append_open(&data, tour, "runs");
    bool is_good = output_directory_make(folder);
    for (const char *yaml = TOUR_SCENARIOS; is_good && *yaml != 0; yaml += *yaml == '\f') {
        size_t size = strcspn(yaml, "\f");
        text_append(&data, yaml == TOUR_SCENARIOS ? "[" : ",");
        is_good = add_run(folder, bytes_of(yaml, size), &data);
        yaml += size;
    }
    text_append(&data, "]}");
    is_good = is_good && write_index(directory, buffer_bytes(&data));
    buffer_deinit(&path);
    buffer_deinit(&data);
    return is_good;
}
