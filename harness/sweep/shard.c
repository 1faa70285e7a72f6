#include "harness/sweep/shard.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "server/text/json_values.h"

#include <cyaml/cyaml.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

enum { PATH_SIZE = 4096, NANOSECONDS = 1000000000 };

/* JSON is YAML, so the reader of scenario files reads it too. */
struct head {
    char *sweep;
    uint64_t shard, shards, runs, beyond_budget;
    struct bad_file *bad_files;
    uint32_t bad_files_count;
};

static const cyaml_schema_field_t BAD_FILE_FIELDS[] = {
    CYAML_FIELD_STRING_PTR("file", CYAML_FLAG_POINTER, struct bad_file, path, 0, CYAML_UNLIMITED),
    CYAML_FIELD_STRING_PTR("problem", CYAML_FLAG_POINTER, struct bad_file, problem, 0,
                           CYAML_UNLIMITED),
    CYAML_FIELD_END};
static const cyaml_schema_value_t BAD_FILE = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct bad_file, BAD_FILE_FIELDS)};

static const cyaml_schema_field_t HEAD_FIELDS[] = {
    CYAML_FIELD_STRING_PTR("sweep", CYAML_FLAG_POINTER, struct head, sweep, 1, CYAML_UNLIMITED),
    CYAML_FIELD_SEQUENCE("bad_files", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct head,
                         bad_files, &BAD_FILE, 0, CYAML_UNLIMITED),
    CYAML_FIELD_UINT("shard", CYAML_FLAG_DEFAULT, struct head, shard),
    CYAML_FIELD_UINT("shards", CYAML_FLAG_DEFAULT, struct head, shards),
    CYAML_FIELD_UINT("runs", CYAML_FLAG_DEFAULT, struct head, runs),
    CYAML_FIELD_UINT("beyond_budget", CYAML_FLAG_OPTIONAL, struct head, beyond_budget),
    CYAML_FIELD_END};
static const cyaml_schema_value_t HEAD = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct head, HEAD_FIELDS)};

struct line_figures {
    uint64_t of[FIGURE_COUNT];
};
#define FIGURE_FIELD(enumerator, name)                                                             \
    CYAML_FIELD_UINT(#name, CYAML_FLAG_OPTIONAL, struct line_figures, of[FIGURE_##enumerator]),
static const cyaml_schema_field_t FIGURE_FIELDS[] = {FIGURES(FIGURE_FIELD) CYAML_FIELD_END};

struct line_excuses {
    uint64_t of[EXCUSE_COUNT];
};
#define EXCUSE_FIELD(enumerator, name, sentence)                                                   \
    CYAML_FIELD_UINT(#name, CYAML_FLAG_OPTIONAL, struct line_excuses, of[EXCUSE_##enumerator]),
static const cyaml_schema_field_t EXCUSE_FIELDS[] = {EXCUSES(EXCUSE_FIELD) CYAML_FIELD_END};

struct line_objective {
    char objective[OBJECTIVE_TEXT_MAX];
    double at_least_percent, *window_from_seconds;
    uint64_t due, good;
};
static const cyaml_schema_field_t OBJECTIVE_FIELDS[] = {
    CYAML_FIELD_STRING("objective", CYAML_FLAG_DEFAULT, struct line_objective, objective, 0),
    CYAML_FIELD_FLOAT("at_least_percent", CYAML_FLAG_DEFAULT, struct line_objective,
                      at_least_percent),
    CYAML_FIELD_FLOAT_PTR("window_from_seconds", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL,
                          struct line_objective, window_from_seconds),
    CYAML_FIELD_UINT("due", CYAML_FLAG_DEFAULT, struct line_objective, due),
    CYAML_FIELD_UINT("good", CYAML_FLAG_DEFAULT, struct line_objective, good),
    CYAML_FIELD_END};
static const cyaml_schema_value_t OBJECTIVE = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct line_objective, OBJECTIVE_FIELDS)};

struct line_bound {
    char *figure;
    struct bound_result result;
    uint64_t *at_most;
};
static const cyaml_schema_field_t BOUND_FIELDS[] = {
    CYAML_FIELD_STRING_PTR("figure", CYAML_FLAG_POINTER, struct line_bound, figure, 0,
                           CYAML_UNLIMITED),
    CYAML_FIELD_STRING("clients", CYAML_FLAG_DEFAULT, struct line_bound, result.clients, 0),
    CYAML_FIELD_UINT("value", CYAML_FLAG_DEFAULT, struct line_bound, result.value),
    CYAML_FIELD_BOOL("met", CYAML_FLAG_DEFAULT, struct line_bound, result.is_met),
    CYAML_FIELD_UINT("at_least", CYAML_FLAG_DEFAULT, struct line_bound, result.least),
    CYAML_FIELD_UINT_PTR("at_most", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct line_bound,
                         at_most),
    CYAML_FIELD_END};
static const cyaml_schema_value_t BOUND = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct line_bound, BOUND_FIELDS)};

struct line_group {
    char name[SCENARIO_NAME_MAX + 1];
    struct line_figures figures;
};
static const cyaml_schema_field_t GROUP_FIELDS[] = {
    CYAML_FIELD_STRING("name", CYAML_FLAG_DEFAULT, struct line_group, name, 0),
    CYAML_FIELD_MAPPING("figures", CYAML_FLAG_DEFAULT, struct line_group, figures, FIGURE_FIELDS),
    CYAML_FIELD_END};
static const cyaml_schema_value_t GROUP = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct line_group, GROUP_FIELDS)};

struct line_node {
    char name[SCENARIO_NAME_MAX + 1];
    double percent[RESOURCES];
    uint32_t saturated;
};
static const cyaml_strval_t SATURATED[RESOURCES] = {{"processor", 1 << RESOURCE_PROCESSOR},
                                                    {"disk", 1 << RESOURCE_DISK},
                                                    {"network", 1 << RESOURCE_NETWORK}};
static const cyaml_schema_field_t NODE_FIELDS[] = {
    CYAML_FIELD_STRING("name", CYAML_FLAG_DEFAULT, struct line_node, name, 0),
    CYAML_FIELD_FLOAT("processor_percent", CYAML_FLAG_DEFAULT, struct line_node,
                      percent[RESOURCE_PROCESSOR]),
    CYAML_FIELD_FLOAT("disk_percent", CYAML_FLAG_DEFAULT, struct line_node, percent[RESOURCE_DISK]),
    CYAML_FIELD_FLOAT("network_percent", CYAML_FLAG_OPTIONAL, struct line_node,
                      percent[RESOURCE_NETWORK]),
    CYAML_FIELD_FLAGS("saturated", CYAML_FLAG_OPTIONAL, struct line_node, saturated, SATURATED,
                      RESOURCES),
    CYAML_FIELD_END};
static const cyaml_schema_value_t NODE = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct line_node, NODE_FIELDS)};

struct line_busiest {
    struct busiest_resource result;
    double percent;
};
static const cyaml_strval_t RESOURCE_WORDS[RESOURCES] = {
    {"processor", RESOURCE_PROCESSOR}, {"disk", RESOURCE_DISK}, {"network", RESOURCE_NETWORK}};
static const cyaml_schema_field_t BUSIEST_FIELDS[] = {
    CYAML_FIELD_STRING("name", CYAML_FLAG_DEFAULT, struct line_busiest, result.name, 0),
    CYAML_FIELD_ENUM("resource", CYAML_FLAG_STRICT, struct line_busiest, result.resource,
                     RESOURCE_WORDS, RESOURCES),
    CYAML_FIELD_FLOAT("percent", CYAML_FLAG_DEFAULT, struct line_busiest, percent),
    CYAML_FIELD_END};

static const cyaml_schema_field_t RAMP_FIELDS[] = {
    CYAML_FIELD_FLOAT("highest_tried", CYAML_FLAG_DEFAULT, struct ramp_result, highest_tried),
    CYAML_FIELD_FLOAT("highest_met", CYAML_FLAG_DEFAULT, struct ramp_result, highest_met),
    CYAML_FIELD_FLOAT("saturated_at", CYAML_FLAG_DEFAULT, struct ramp_result, saturated_at),
    CYAML_FIELD_STRING("saturated", CYAML_FLAG_DEFAULT, struct ramp_result, saturated, 0),
    CYAML_FIELD_END};

struct line_cause {
    struct signature signature;
    char **failures;
    uint32_t failures_count;
};
static const cyaml_schema_value_t FAILURE = {
    CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char, 0, CYAML_UNLIMITED)};
static const cyaml_schema_field_t CAUSE_FIELDS[] = {
    CYAML_FIELD_SEQUENCE("failures", CYAML_FLAG_POINTER, struct line_cause, failures, &FAILURE, 0,
                         CYAML_UNLIMITED),
    CYAML_FIELD_BOOL("claim", CYAML_FLAG_DEFAULT, struct line_cause, signature.is_claim),
    CYAML_FIELD_STRING("scenario", CYAML_FLAG_DEFAULT, struct line_cause, signature.scenario, 0),
    CYAML_FIELD_STRING("faults", CYAML_FLAG_DEFAULT, struct line_cause, signature.faults, 0),
    CYAML_FIELD_END};

/* What run_report_append_json() writes, but for what follows from the figures. */
struct run_line {
    struct line_figures figures;
    struct line_excuses excuses;
    struct line_objective *objectives;
    struct line_group *clients;
    struct line_node *nodes;
    struct line_bound *bounds;
    uint32_t bounds_count, objectives_count, clients_count, nodes_count;
    char *fault_without_effect, *without_effect, *not_judged, *program_notes, *repeated, *overrides;
    struct line_cause cause;
    struct ramp_result ramp;
    struct line_busiest busiest;
    bool real, recorded, known;
    char *scenario, *result, *hash, *release, *commit;
    char *property, *rule, *because, *crash, *story, *file, *directory;
    uint64_t seed, events, operations, reads_answered;
    double virtual_seconds, load_seconds, cpu_seconds, wall_seconds, *failed_at_seconds;
};

#define TEXT(member, flags)                                                                        \
    CYAML_FIELD_STRING_PTR(#member, CYAML_FLAG_POINTER | (flags), struct run_line, member, 0,      \
                           CYAML_UNLIMITED)
#define NUMBER(member) CYAML_FIELD_UINT(#member, CYAML_FLAG_DEFAULT, struct run_line, member)
#define SWITCH(member) CYAML_FIELD_BOOL(#member, CYAML_FLAG_OPTIONAL, struct run_line, member)
#define SECONDS(member) CYAML_FIELD_FLOAT(#member, CYAML_FLAG_DEFAULT, struct run_line, member)
#define FAILED_AT                                                                                  \
    CYAML_FIELD_FLOAT_PTR("failed_at_seconds", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL,           \
                          struct run_line, failed_at_seconds)
#define ALL_FIGURES                                                                                \
    CYAML_FIELD_MAPPING("figures", CYAML_FLAG_OPTIONAL, struct run_line, figures, FIGURE_FIELDS)
#define CAUSE                                                                                      \
    CYAML_FIELD_MAPPING("cause", CYAML_FLAG_OPTIONAL, struct run_line, cause, CAUSE_FIELDS)
#define ENTRIES(member, entry, most)                                                               \
    CYAML_FIELD_SEQUENCE(#member, CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct run_line,       \
                         member, &(entry), 0, most)
static const cyaml_schema_field_t LINE_FIELDS[] = {
    TEXT(scenario, CYAML_FLAG_DEFAULT),
    TEXT(file, CYAML_FLAG_DEFAULT),
    TEXT(result, CYAML_FLAG_DEFAULT),
    TEXT(hash, CYAML_FLAG_DEFAULT),
    NUMBER(seed),
    NUMBER(events),
    NUMBER(operations),
    SECONDS(virtual_seconds),
    SECONDS(cpu_seconds),
    SECONDS(wall_seconds),
    TEXT(property, CYAML_FLAG_OPTIONAL),
    TEXT(release, CYAML_FLAG_OPTIONAL),
    TEXT(commit, CYAML_FLAG_OPTIONAL),
    TEXT(rule, CYAML_FLAG_OPTIONAL),
    TEXT(because, CYAML_FLAG_OPTIONAL),
    TEXT(crash, CYAML_FLAG_OPTIONAL),
    TEXT(story, CYAML_FLAG_OPTIONAL),
    FAILED_AT,
    TEXT(directory, CYAML_FLAG_OPTIONAL),
    TEXT(fault_without_effect, CYAML_FLAG_OPTIONAL),
    TEXT(without_effect, CYAML_FLAG_OPTIONAL),
    TEXT(overrides, CYAML_FLAG_OPTIONAL),
    TEXT(not_judged, CYAML_FLAG_OPTIONAL),
    TEXT(program_notes, CYAML_FLAG_OPTIONAL),
    TEXT(repeated, CYAML_FLAG_OPTIONAL),
    SWITCH(real),
    SWITCH(recorded),
    SWITCH(known),
    CAUSE,
    ALL_FIGURES,
    CYAML_FIELD_MAPPING("excuses", CYAML_FLAG_OPTIONAL, struct run_line, excuses, EXCUSE_FIELDS),
    CYAML_FIELD_FLOAT("load_seconds", CYAML_FLAG_OPTIONAL, struct run_line, load_seconds),
    CYAML_FIELD_UINT("reads_answered", CYAML_FLAG_OPTIONAL, struct run_line, reads_answered),
    CYAML_FIELD_MAPPING("busiest", CYAML_FLAG_OPTIONAL, struct run_line, busiest, BUSIEST_FIELDS),
    CYAML_FIELD_MAPPING("ramp", CYAML_FLAG_OPTIONAL, struct run_line, ramp, RAMP_FIELDS),
    ENTRIES(objectives, OBJECTIVE, SCENARIO_OBJECTIVES_MAX),
    ENTRIES(bounds, BOUND, SCENARIO_LIMITS_MAX),
    ENTRIES(clients, GROUP, SCENARIO_GROUPS_MAX),
    ENTRIES(nodes, NODE, SCENARIO_NODES_FEW),
    CYAML_FIELD_END};
static const cyaml_schema_value_t LINE = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct run_line, LINE_FIELDS)};

static const cyaml_config_t READING = {.mem_fn = cyaml_mem, .flags = CYAML_CFG_IGNORE_UNKNOWN_KEYS};

void shard_name_directory(const char *out, uint64_t number, uint64_t of, char *to, size_t size) {
    if (of == 1)
        snprintf(to, size, "%s", out);
    else
        snprintf(to, size, "%s/shard-%" PRIu64 "-of-%" PRIu64, out, number, of);
}

bool shard_write_head(const struct shard *shard, uint64_t digest) {
    struct buffer text = {0};
    json_t *bad_files = json_array();
    for (uint32_t i = 0; shard->bad_files != NULL && i < shard->bad_files->count; i++) {
        const struct bad_file *file = &shard->bad_files->items[i];
        json_add(bad_files, JSON_OBJECT_OF({"file", json_of_text(file->path)},
                                           {"problem", json_of_text(file->problem)}));
    }
    json_append_line(&text, JSON_OBJECT_OF({"sweep", json_sprintf("%016" PRIx64, digest)},
                                           {"shard", json_of_count(shard->number)},
                                           {"shards", json_of_count(shard->of)},
                                           {"runs", json_of_count(shard->runs)},
                                           {"beyond_budget", json_of_count(shard->beyond_budget)},
                                           {"bad_files", bad_files}));
    bool is_written = output_file_write(shard->directory, "sweep.json", &text);
    buffer_deinit(&text);
    return is_written;
}

static bool cannot_read(const char *path, const char *why) {
    fprintf(stderr, "dunlin-sim: cannot read %s: %s\n", path, why);
    return false;
}

static bool read_head(struct shard *shard, struct bad_files *bad_files) {
    char path[PATH_SIZE];
    struct head *head = NULL;
    snprintf(path, sizeof path, "%s/sweep.json", shard->directory);
    cyaml_err_t status = cyaml_load_file(path, &READING, &HEAD, (cyaml_data_t **)&head, NULL);
    if (status != CYAML_OK || head == NULL)
        return cannot_read(path, status == CYAML_OK ? "it is empty" : cyaml_strerror(status));
    shard->sweep = strdup(head->sweep);
    CHECK(shard->sweep != NULL);
    shard->number = head->shard;
    shard->of = head->shards;
    shard->runs = head->runs;
    shard->beyond_budget = head->beyond_budget;
    for (uint32_t i = 0; i < head->bad_files_count; i++)
        bad_files_add(bad_files, head->bad_files[i].path,
                      bytes_of_text(head->bad_files[i].problem));
    cyaml_free(&READING, &HEAD, head, 0);
    return shard->number >= 1 && shard->number <= shard->of ? true
                                                            : cannot_read(path, "no such shard");
}

bool shard_open(struct shard *shard, const char *directory, struct bad_files *bad_files) {
    char path[PATH_SIZE];
    *shard = (struct shard){.directory = strdup(directory)};
    CHECK(shard->directory != NULL);
    snprintf(path, sizeof path, "%s/results.jsonl", directory);
    if (!read_head(shard, bad_files))
        return false;
    shard->lines = fopen(path, "r");
    return shard->lines != NULL || cannot_read(path, strerror(errno));
}

static enum oracle oracle_of(const char *name) {
    for (int i = 0; i < ORACLE_COUNT; i++) {
        if (strcmp(oracle_name((enum oracle)i), name) == 0)
            return (enum oracle)i;
    }
    return ORACLE_COUNT;
}

static const char *or_empty(const char *text) {
    return text == NULL ? "" : text;
}

static uint64_t nanoseconds_of(double seconds) {
    return (uint64_t)(seconds * (double)NANOSECONDS + 0.5);
}

static uint32_t per_million_of(double percent) {
    return percent >= 0 && percent <= 100 ? (uint32_t)(percent * 10000 + 0.5) : 0;
}

static void fill_service(const struct run_line *line, struct service_report *to) {
    to->load_seconds = line->load_seconds;
    to->ramp = line->ramp;
    to->busiest = line->busiest.result;
    to->busiest.per_million = per_million_of(line->busiest.percent);
    to->reads_answered = line->reads_answered;
    for (; to->objective_count < line->objectives_count; to->objective_count++) {
        const struct line_objective *from = &line->objectives[to->objective_count];
        struct objective_result *result = &to->objectives[to->objective_count];
        memcpy(result->text, from->objective, sizeof result->text);
        result->least_per_million = per_million_of(from->at_least_percent);
        result->due = from->due;
        result->good = from->good;
        result->is_of_window = from->window_from_seconds != NULL;
        if (result->is_of_window)
            result->window_from = nanoseconds_of(*from->window_from_seconds);
    }
    for (uint32_t i = 0; i < line->bounds_count; i++) {
        struct bound_result bound = line->bounds[i].result;
        bound.most = line->bounds[i].at_most != NULL ? *line->bounds[i].at_most : UINT64_MAX;
        if (figure_find(line->bounds[i].figure, &bound.figure))
            to->bounds[to->bound_count++] = bound;
    }
    for (; to->group_count < line->clients_count; to->group_count++) {
        struct group_result *group = &to->groups[to->group_count];
        memcpy(group->name, line->clients[to->group_count].name, sizeof group->name);
        memcpy(group->figures, line->clients[to->group_count].figures.of, sizeof group->figures);
    }
    for (; to->node_count < line->nodes_count; to->node_count++) {
        const struct line_node *from = &line->nodes[to->node_count];
        struct node_result *node = &to->nodes[to->node_count];
        memcpy(node->name, from->name, sizeof node->name);
        for (enum resource resource = 0; resource < RESOURCES; resource++)
            node->busy_per_million[resource] = per_million_of(from->percent[resource]);
        node->saturated = from->saturated;
    }
}

static void fill_signature(const struct line_cause *cause, struct signature *to) {
    *to = cause->signature;
    for (uint32_t i = 0; i < cause->failures_count; i++) {
        size_t used = strlen(to->failures);
        snprintf(to->failures + used, sizeof to->failures - used, "%s\n", cause->failures[i]);
    }
}

/* False when the line tells of nothing that a run can come to. */
static bool fill(const struct run_line *line, const char *directory, struct run_report *report) {
    static const char *const RESULTS[] = {[RUN_PASSED] = "passed",
                                          [RUN_FAILED] = "failed",
                                          [RUN_NOT_CONVERGED] = "not_converged",
                                          [RUN_CUT_SHORT] = "cut_short",
                                          [RUN_OUT_OF_DATE] = "out_of_date",
                                          [RUN_NOT_JUDGED] = "not_judged",
                                          [RUN_REFUSED] = "refused"};
    const char *property = or_empty(line->property);
    *report = (struct run_report){.scenario = line->scenario,
                                  .path = line->file,
                                  .overrides = line->overrides,
                                  .seed = line->seed,
                                  .cpu_nanoseconds = nanoseconds_of(line->cpu_seconds),
                                  .wall_nanoseconds = nanoseconds_of(line->wall_seconds),
                                  .crash = bytes_of_text(or_empty(line->crash)),
                                  .crashed = strcmp(line->result, "crashed") == 0,
                                  .timed_out = strcmp(line->result, "cut_short") == 0,
                                  .engine_checked = strcmp(property, "check") == 0,
                                  .story = bytes_of_text(or_empty(line->story)),
                                  .out = *or_empty(line->directory) != 0 ? directory : NULL};
    report->stamp = release_stamp_of(bytes_of_text(or_empty(line->release)),
                                     bytes_of_text(or_empty(line->commit)));
    struct run_result *result = &report->result;
    report->is_known = line->known;
    fill_signature(&line->cause, &result->signature);
    result->is_real = line->real;
    result->is_recorded = line->recorded;
    result->repeated = run_report_repetition_named(or_empty(line->repeated));
    snprintf(result->program_notes, sizeof result->program_notes, "%s",
             or_empty(line->program_notes));
    result->hash = strtoull(line->hash, NULL, 16);
    result->events = line->events;
    result->ended.nanoseconds = nanoseconds_of(line->virtual_seconds);
    memcpy(result->figures, line->figures.of, sizeof result->figures);
    memcpy(result->excuses, line->excuses.of, sizeof result->excuses);
    result->figures[FIGURE_OPERATIONS] = line->operations;
    fill_service(line, &result->service);
    snprintf(result->without_effect, sizeof result->without_effect, "%s",
             or_empty(line->without_effect));
    snprintf(result->fault_without_effect, sizeof result->fault_without_effect, "%s",
             or_empty(line->fault_without_effect));
    snprintf(result->not_judged, sizeof result->not_judged, "%s", or_empty(line->not_judged));
    if (line->failed_at_seconds != NULL)
        result->violation.at.nanoseconds = nanoseconds_of(*line->failed_at_seconds);
    snprintf(result->violation.rule, sizeof result->violation.rule, "%s", or_empty(line->rule));
    snprintf(result->sentence, sizeof result->sentence, "%s", or_empty(line->because));
    if (report->crashed || report->timed_out)
        return true;
    result->violation.oracle = oracle_of(property);
    for (size_t i = 0; i < sizeof RESULTS / sizeof RESULTS[0]; i++) {
        result->status = (enum run_status)i;
        if (strcmp(RESULTS[i], line->result) == 0)
            return result->status == RUN_PASSED || result->status == RUN_OUT_OF_DATE ||
                   result->status == RUN_NOT_JUDGED || result->status == RUN_REFUSED ||
                   result->violation.oracle != ORACLE_COUNT;
    }
    return false;
}

static void forget_line(struct shard *shard) {
    cyaml_free(&READING, &LINE, shard->parsed, 0);
    shard->parsed = NULL;
}

bool shard_next(struct shard *shard, struct run_report *report) {
    forget_line(shard);
    ssize_t size = getline(&shard->line, &shard->line_capacity, shard->lines);
    if (size <= 0 || shard->line[size - 1] != '\n' ||
        cyaml_load_data((const uint8_t *)shard->line, (size_t)size, &READING, &LINE,
                        (cyaml_data_t **)&shard->parsed, NULL) != CYAML_OK ||
        shard->parsed == NULL || !fill(shard->parsed, shard->directory, report))
        return false;
    shard->read++;
    return true;
}

void shard_close(struct shard *shard) {
    forget_line(shard);
    if (shard->lines != NULL)
        fclose(shard->lines);
    free(shard->line);
    free(shard->sweep);
    free(shard->directory);
}
