#include "harness/sweep/result_line.h"

#include <stdlib.h>

/* An object of the line. A field that is absent reads as zero or empty, unless it is required. */
struct fields {
    const json_t *object;
    const char **wrong; /* gets the name of the line's first bad field */
};

/* --- fields ----------------------------------------------------------------------------------- */

static void demand(struct fields in, const char *name, bool is_good) {
    if (!is_good && *in.wrong == NULL)
        *in.wrong = name;
}

/* `names` ends with null. */
static void require(struct fields in, const char *const *names) {
    for (; *names != NULL; names++)
        demand(in, *names, json_object_get(in.object, *names) != NULL);
}
#define REQUIRE(in, ...) require(in, (const char *const[]){__VA_ARGS__, NULL})

static bool has(struct fields in, const char *name) {
    return json_object_get(in.object, name) != NULL;
}

static uint64_t count_in(struct fields in, const char *name) {
    const json_t *value = json_object_get(in.object, name);
    uint64_t count = 0;
    demand(in, name, value == NULL || json_read_count(value, &count));
    return count;
}

static double number_in(struct fields in, const char *name) {
    const json_t *value = json_object_get(in.object, name);
    demand(in, name, value == NULL || (json_is_number(value) && json_number_value(value) >= 0));
    return json_number_value(value);
}

static uint64_t nanoseconds_in(struct fields in, const char *name) {
    double nanoseconds = number_in(in, name) * 1e9 + 0.5;
    bool fits = nanoseconds >= 0 && nanoseconds < 0x1p64;
    demand(in, name, fits);
    return fits ? (uint64_t)nanoseconds : 0;
}

static uint32_t per_million_in(struct fields in, const char *name) {
    double percent = number_in(in, name);
    return percent >= 0 && percent <= 100 ? (uint32_t)(percent * 10000 + 0.5) : 0;
}

static bool flag_in(struct fields in, const char *name) {
    const json_t *value = json_object_get(in.object, name);
    demand(in, name, value == NULL || json_is_boolean(value));
    return json_is_true(value);
}

static const char *text_in(struct fields in, const char *name) {
    const json_t *value = json_object_get(in.object, name);
    demand(in, name, value == NULL || json_is_string(value));
    return json_is_string(value) ? json_string_value(value) : "";
}
#define COPY_TEXT(to, in, name) (void)snprintf(to, sizeof(to), "%s", text_in(in, name))

static struct fields object_in(struct fields in, const char *name) {
    const json_t *value = json_object_get(in.object, name);
    demand(in, name, value == NULL || json_is_object(value));
    return (struct fields){value, in.wrong};
}

/* The size of an array. */
static uint32_t size_in(struct fields in, const char *name, size_t most) {
    const json_t *value = json_object_get(in.object, name);
    bool fits = json_is_array(value) && json_array_size(value) <= most;
    demand(in, name, value == NULL || fits);
    return fits ? (uint32_t)json_array_size(value) : 0;
}

static const json_t *item_in(struct fields in, const char *name, uint32_t index, json_type type) {
    const json_t *item = json_array_get(json_object_get(in.object, name), index);
    demand(in, name, json_typeof(item) == type);
    return json_typeof(item) == type ? item : NULL;
}

static struct fields object_at(struct fields in, const char *name, uint32_t index) {
    return (struct fields){item_in(in, name, index, JSON_OBJECT), in.wrong};
}

static const char *text_at(struct fields in, const char *name, uint32_t index) {
    const json_t *item = item_in(in, name, index, JSON_STRING);
    return item != NULL ? json_string_value(item) : "";
}

/* --- the service ------------------------------------------------------------------------------ */

static void read_figures(struct fields in, uint64_t *figures, enum figure count) {
    struct fields all = object_in(in, "figures");
    for (enum figure figure = 0; figure < count; figure++)
        figures[figure] = count_in(all, figure_name(figure));
}

static enum resource resource_named(struct fields in, const char *field, const char *name) {
    for (enum resource resource = 0; resource < RESOURCES; resource++) {
        if (strcmp(RESOURCE_FIGURES[resource].name, name) == 0)
            return resource;
    }
    demand(in, field, false);
    return 0;
}

static void read_objective(struct fields in, struct objective_result *to) {
    REQUIRE(in, "objective", "at_least_percent", "due", "good");
    COPY_TEXT(to->text, in, "objective");
    to->least_per_million = per_million_in(in, "at_least_percent");
    to->due = count_in(in, "due");
    to->good = count_in(in, "good");
    to->is_of_window = has(in, "window_from_seconds");
    to->window_from = nanoseconds_in(in, "window_from_seconds");
}

/* False for a figure that this program does not have. */
static bool read_bound(struct fields in, struct bound_result *to) {
    REQUIRE(in, "figure", "clients", "value", "met", "at_least");
    COPY_TEXT(to->clients, in, "clients");
    to->value = count_in(in, "value");
    to->is_met = flag_in(in, "met");
    to->least = count_in(in, "at_least");
    to->most = has(in, "at_most") ? count_in(in, "at_most") : UINT64_MAX;
    return figure_find(text_in(in, "figure"), &to->figure);
}

static void read_group(struct fields in, struct group_result *to) {
    REQUIRE(in, "name", "figures");
    COPY_TEXT(to->name, in, "name");
    read_figures(in, to->figures, FIGURE_GROUP_COUNT);
}

static void read_node(struct fields in, struct node_result *to) {
    REQUIRE(in, "name", "processor_percent", "disk_percent");
    COPY_TEXT(to->name, in, "name");
    to->busy_per_million[RESOURCE_PROCESSOR] = per_million_in(in, "processor_percent");
    to->busy_per_million[RESOURCE_DISK] = per_million_in(in, "disk_percent");
    to->busy_per_million[RESOURCE_NETWORK] = per_million_in(in, "network_percent");
    for (uint32_t i = 0; i < size_in(in, "saturated", RESOURCES); i++)
        to->saturated |= 1U << resource_named(in, "saturated", text_at(in, "saturated", i));
}

static void read_service(struct fields in, struct service_report *to) {
    struct fields ramp = object_in(in, "ramp"), busiest = object_in(in, "busiest");
    to->load_seconds = number_in(in, "load_seconds");
    to->reads_answered = count_in(in, "reads_answered");
    to->ramp.highest_tried = number_in(ramp, "highest_tried");
    to->ramp.highest_met = number_in(ramp, "highest_met");
    to->ramp.saturated_at = number_in(ramp, "saturated_at");
    COPY_TEXT(to->ramp.saturated, ramp, "saturated");
    COPY_TEXT(to->busiest.name, busiest, "name");
    to->busiest.per_million = per_million_in(busiest, "percent");
    if (busiest.object != NULL)
        to->busiest.resource = resource_named(busiest, "resource", text_in(busiest, "resource"));
    to->objective_count = size_in(in, "objectives", SCENARIO_OBJECTIVES_MAX);
    for (uint32_t i = 0; i < to->objective_count; i++)
        read_objective(object_at(in, "objectives", i), &to->objectives[i]);
    for (uint32_t i = 0; i < size_in(in, "bounds", SCENARIO_LIMITS_MAX); i++)
        to->bound_count += read_bound(object_at(in, "bounds", i), &to->bounds[to->bound_count]);
    to->group_count = size_in(in, "clients", SCENARIO_GROUPS_MAX);
    for (uint32_t i = 0; i < to->group_count; i++)
        read_group(object_at(in, "clients", i), &to->groups[i]);
    to->node_count = size_in(in, "nodes", SCENARIO_NODES_FEW);
    for (uint32_t i = 0; i < to->node_count; i++)
        read_node(object_at(in, "nodes", i), &to->nodes[i]);
}

/* --- the run ---------------------------------------------------------------------------------- */

static void read_cause(struct fields in, struct signature *to) {
    to->is_claim = flag_in(in, "claim");
    COPY_TEXT(to->scenario, in, "scenario");
    COPY_TEXT(to->faults, in, "faults");
    for (uint32_t i = 0; i < size_in(in, "failures", UINT32_MAX); i++) {
        size_t used = strlen(to->failures);
        (void)snprintf(to->failures + used, sizeof to->failures - used, "%s\n",
                       text_at(in, "failures", i));
    }
}

static void read_result(struct fields in, struct run_result *to) {
    to->is_real = flag_in(in, "real");
    to->is_recorded = flag_in(in, "recorded");
    to->repeated = run_report_repetition_named(text_in(in, "repeated"));
    to->hash = strtoull(text_in(in, "hash"), NULL, 16);
    to->events = count_in(in, "events");
    to->ended.nanoseconds = nanoseconds_in(in, "virtual_seconds");
    to->violation.at.nanoseconds = nanoseconds_in(in, "failed_at_seconds");
    COPY_TEXT(to->violation.rule, in, "rule");
    COPY_TEXT(to->sentence, in, "because");
    COPY_TEXT(to->program_notes, in, "program_notes");
    COPY_TEXT(to->without_effect, in, "without_effect");
    COPY_TEXT(to->fault_without_effect, in, "fault_without_effect");
    COPY_TEXT(to->not_judged, in, "not_judged");
    read_figures(in, to->figures, FIGURE_COUNT);
    to->figures[FIGURE_OPERATIONS] = count_in(in, "operations");
    struct fields excuses = object_in(in, "excuses");
#define READ_EXCUSE(enumerator, name, ...)                                                         \
    to->excuses[EXCUSE_##enumerator] = count_in(excuses, #name);
    EXCUSES(READ_EXCUSE)
#undef READ_EXCUSE
    read_cause(object_in(in, "cause"), &to->signature);
    read_service(in, &to->service);
}

/* Of a run that has neither crashed nor been cut short. */
static void read_verdict(struct fields in, struct run_report *report) {
    static const enum run_status STATUSES[] = {RUN_PASSED,      RUN_FAILED,     RUN_NOT_CONVERGED,
                                               RUN_OUT_OF_DATE, RUN_NOT_JUDGED, RUN_REFUSED};
    struct run_result *result = &report->result;
    const char *verdict = text_in(in, "result"), *property = text_in(in, "property");
    for (size_t i = 0; i < sizeof STATUSES / sizeof STATUSES[0]; i++) {
        result->status = STATUSES[i];
        if (strcmp(run_report_verdict(report), verdict) == 0)
            break;
    }
    demand(in, "result", strcmp(run_report_verdict(report), verdict) == 0);
    while (result->violation.oracle < ORACLE_COUNT &&
           strcmp(oracle_name(result->violation.oracle), property) != 0)
        result->violation.oracle++;
    bool has_failed = result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED;
    demand(in, "property", !has_failed || result->violation.oracle != ORACLE_COUNT);
}

bool result_line_read(const json_t *line, const char *directory, struct run_report *report,
                      json_error_t *error) {
    const char *wrong = NULL;
    struct fields in = {line, &wrong};
    REQUIRE(in, "scenario", "file", "result", "hash", "seed", "events", "operations",
            "virtual_seconds", "cpu_seconds", "wall_seconds");
    *report =
        (struct run_report){.stamp = release_stamp_of(bytes_of_text(text_in(in, "release")),
                                                      bytes_of_text(text_in(in, "commit"))),
                            .scenario = text_in(in, "scenario"),
                            .path = text_in(in, "file"),
                            .overrides = has(in, "overrides") ? text_in(in, "overrides") : NULL,
                            .seed = count_in(in, "seed"),
                            .cpu_nanoseconds = nanoseconds_in(in, "cpu_seconds"),
                            .wall_nanoseconds = nanoseconds_in(in, "wall_seconds"),
                            .crash = bytes_of_text(text_in(in, "crash")),
                            .crashed = strcmp(text_in(in, "result"), "crashed") == 0,
                            .timed_out = strcmp(text_in(in, "result"), "cut_short") == 0,
                            .engine_checked = strcmp(text_in(in, "property"), "check") == 0,
                            .is_known = flag_in(in, "known"),
                            .story = bytes_of_text(text_in(in, "story")),
                            .out = text_in(in, "directory")[0] != 0 ? directory : NULL};
    read_result(in, &report->result);
    if (!report->crashed && !report->timed_out)
        read_verdict(in, report);
    if (wrong != NULL)
        (void)snprintf(error->text, sizeof error->text, "\"%s\" is missing or wrong", wrong);
    return wrong == NULL;
}
