#include "harness/sweep/known_files.h"

#include "engine/base/text.h"
#include "harness/scenario/scenario_files.h"
#include "harness/scenario/scenario_words.h"
#include "harness/sweep/failure_folder.h"
#include "harness/sweep/sweep_runs.h"
#include "server/yaml/config_marks.h"
#include "server/yaml/config_reader.h"

#include <inttypes.h>
#include <libgen.h>

enum { ENTRIES_MAX = 1000, KINDS_MAX = 64 };
static const char FAILS_BY[] = "# fails by: ", NEEDS_FAULTS[] = "# needs faults: ";

/* A misspelled kind would be ignored, and so widen its entry. */
static void set_faults(struct known_failure *entry, struct bytes kinds, struct buffer *problem) {
    char *at = entry->signature.faults;
    (void)snprintf(at, sizeof entry->signature.faults, "%.*s", (int)kinds.size,
                   (const char *)kinds.data);
    do {
        struct bytes word = bytes_of(at, strcspn(at, ", "));
        bool is_kind = bytes_equal(word, bytes_of_text("none"));
        for (const char *const *kind = FAULT_WORDS; *kind != NULL; kind++)
            is_kind |= bytes_equal(word, bytes_of_text(*kind));
        if (!is_kind)
            append_format(problem, "%s: faults: '%.*s' is not a kind of fault\n", entry->place,
                          (int)word.size, at);
        at += word.size + strspn(at + word.size, ", ");
    } while (*at != 0);
}

/* --- lists ------------------------------------------------------------------------------------ */

struct written_entry {
    char *scenario, *failure, **faults;
    uint32_t faults_count;
};

struct written_list {
    struct written_entry *entries;
    uint32_t entries_count;
};

static const cyaml_schema_value_t KIND = {
    CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char, 0, CONFIG_TEXT_MAX)};
static const cyaml_schema_field_t ENTRY_FIELDS[] = {
    CONFIG_TEXT(written_entry, scenario), CONFIG_TEXT(written_entry, failure),
    CYAML_FIELD_SEQUENCE("faults", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct written_entry,
                         faults, &KIND, 0, KINDS_MAX),
    CYAML_FIELD_END};
static const cyaml_schema_value_t ENTRY = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct written_entry, ENTRY_FIELDS)};
static const cyaml_schema_field_t LIST_FIELDS[] = {
    CYAML_FIELD_SEQUENCE(KNOWN_FAILURES_KEY, CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL,
                         struct written_list, entries, &ENTRY, 0, ENTRIES_MAX),
    CYAML_FIELD_END};
static const cyaml_schema_value_t LIST = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct written_list, LIST_FIELDS)};

static void take_entry(const struct written_entry *written, struct known_failure *entry,
                       struct buffer *problem) {
    struct signature *to = &entry->signature;
    if (written->failure != NULL)
        (void)snprintf(to->failures, sizeof to->failures, "%s", written->failure);
    if (signature_is_assertion(to) && written->scenario == NULL && written->faults_count == 0)
        return;
    if (strchr(to->failures, ':') == NULL ||
        (written->scenario == NULL) == (written->faults_count == 0)) {
        append_format(problem,
                      "%s: an entry needs the whole `failure`, and either `scenario` or "
                      "`faults`. Paste the entry that the failed run prints\n",
                      entry->place);
        return;
    }
    if (written->scenario != NULL) {
        (void)snprintf(to->scenario, sizeof to->scenario, "%s", written->scenario);
        return;
    }
    struct buffer kinds = {0};
    for (uint32_t i = 0; i < written->faults_count; i++)
        append_format(&kinds, "%s ", written->faults[i]);
    set_faults(entry, buffer_bytes(&kinds), problem);
    buffer_deinit(&kinds);
}

static void add_list(struct known_failures *known, const char *path, struct buffer *problem) {
    struct config_problem found = {0};
    struct buffer text = {0};
    struct written_list *list = config_read_text(path, 1, &text, &found)
                                    ? config_read(buffer_bytes(&text), &LIST, &found)
                                    : NULL;
    for (uint32_t i = 0; list != NULL && i < list->entries_count; i++) {
        char key[64];
        struct known_failure entry = {0};
        (void)snprintf(key, sizeof key, KNOWN_FAILURES_KEY "[%u]", i);
        (void)snprintf(entry.place, sizeof entry.place, "%s:%" PRIu64, path,
                       config_line_of(buffer_bytes(&text), key));
        take_entry(&list->entries[i], &entry, problem);
        *LIST_ADD(known) = entry;
    }
    if (list != NULL) {
        config_free(list, &LIST);
    } else {
        config_problem_append(&found, path, problem);
        text_append(problem, "\n");
    }
    buffer_deinit(&text);
}

/* --- scenarios -------------------------------------------------------------------------------- */

static void add_scenario(struct known_failures *known, const char *path, struct buffer *problem) {
    struct known_failure entry = {0};
    entry.source = failure_folder_open(path, NULL, &entry.seed, problem);
    struct scenario *scenario =
        entry.source == NULL ? NULL : scenario_source_draw(entry.source, entry.seed, problem);
    if (scenario == NULL) {
        text_append(problem, "\n--known takes a scenario without programs, a failure's folder, or "
                             "a file that begins with `" KNOWN_FAILURES_KEY ":`\n");
        scenario_source_close(entry.source);
        return;
    }
    struct tree *tree = tree_read_scenario(buffer_bytes(&scenario->text));
    struct bytes needed = scenario_source_comment(entry.source, NEEDS_FAULTS);
    (void)snprintf(entry.place, sizeof entry.place, "%s", path);
    (void)snprintf(entry.signature.scenario, sizeof entry.signature.scenario, "%s",
                   scenario_source_name(entry.source));
    if (needed.size > 0)
        set_faults(&entry, needed, problem);
    else
        known_failures_name_faults(tree, &entry.signature);
    *LIST_ADD(known) = entry;
    tree_free(tree);
    scenario_destroy(scenario);
}

static bool may_fail_by(const struct known_failure *entry, const char *property) {
    struct bytes stated = scenario_source_comment(entry->source, FAILS_BY);
    return property != NULL && (stated.size == 0 || bytes_equal(stated, bytes_of_text(property)));
}

static bool take_run(void *context, const struct run_report *report) {
    struct known_failure *entry = context;
    if (!may_fail_by(entry, run_report_property(report))) {
        (void)fprintf(stderr,
                      "dunlin-sim: %s does not fail as expected with seed %" PRIu64
                      ", so it makes no failure known\n",
                      entry->place, entry->seed);
        return true;
    }
    struct signature found = run_report_signature(report);
    memcpy(entry->signature.failures, found.failures, sizeof found.failures);
    if (found.is_claim) /* it says nothing about other scenarios */
        entry->signature.faults[0] = 0;
    return true;
}

void known_files_run(struct known_failures *known, const char *name, const char *property) {
    for (uint32_t i = 0; i < known->count; i++) {
        struct known_failure *entry = &known->items[i];
        if (entry->source == NULL ||
            (strcmp(entry->signature.scenario, name) != 0 && !may_fail_by(entry, property)))
            continue;
        struct sweep sweep = {.sources = {.items = &entry->source, .count = 1},
                              .first_seed = entry->seed,
                              .last_seed = entry->seed,
                              .shard = 1,
                              .shards = 1};
        (void)sweep_runs_do(&(struct sweep_runs){.sweep = &sweep,
                                                 .at_once = 1,
                                                 .is_interruptible = true,
                                                 .context = entry,
                                                 .take = take_run});
        scenario_source_close(entry->source);
        entry->source = NULL;
    }
}

/* --- folders ---------------------------------------------------------------------------------- */

/* A search's corpus passes, and a failure's folder has a list of its own. */
static void add_scenario_of_folder(struct known_failures *known, const char *path,
                                   struct buffer *problem) {
    char copy[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    char *folder = dirname(copy);
    bool is_of_failure =
        failure_folder_has(folder, "scenario.yaml") && failure_folder_has(folder, "report.txt");
    if (!is_of_failure && strcmp(basename(folder), "corpus") != 0)
        add_scenario(known, path, problem);
}

bool known_files_add(struct known_failures *known, const char *path, struct buffer *problem) {
    struct scenario_files files = {.takes_known_failures = true};
    struct buffer unread = {0};
    /* A folder is empty once its last failure is fixed. */
    if (!scenario_files_add(&files, path, &unread))
        (void)fprintf(stderr, "%.*s\n", (int)unread.size, (const char *)unread.data);
    for (uint32_t i = 0; i < files.paths.count; i++) {
        const char *file = files.paths.items[i];
        if (scenario_file_role(file) == YAML_KNOWN_FAILURES)
            add_list(known, file, problem);
        else if (strcmp(file, path) == 0)
            add_scenario(known, file, problem);
        else
            add_scenario_of_folder(known, file, problem);
    }
    scenario_files_deinit(&files);
    buffer_deinit(&unread);
    if (problem->size == 0)
        return true;
    problem->size--; /* the end of the last line */
    return false;
}
