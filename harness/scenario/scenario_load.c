#include "engine/base/decimal.h"
#include "harness/scenario/scenario_names.h"
#include "harness/scenario/scenario_node_file.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/scenario_words.h"
#include "harness/scenario/start_time.h"
#include "server/yaml/config_marks.h"
#include "server/yaml/retired_names.h"

#include <stdio.h>
#include <stdlib.h>

enum { DURATION_HOURS_MAX = 1000 };

/* What the node itself finds wrong: its sentence names the setting, the file's line is that of the
 * cluster. */
void scenario_check_node(struct loader *loader, uint32_t member_count) {
    struct scenario_cluster *cluster = &loader->scenario->cluster;
    struct member_config members[SCENARIO_NODES_MAX];
    char addresses[SCENARIO_NODES_MAX][SCENARIO_NAME_MAX + 8];
    struct node_config config = cluster->node;
    struct buffer sentence = {0};
    for (uint32_t i = 0; i < member_count; i++) {
        const struct scenario_node *node = &cluster->nodes[i];
        snprintf(addresses[i], sizeof addresses[i], "%s:8000", node->name);
        members[i] = scenario_member(node, addresses[i], addresses[i]);
    }
    config.cluster = bytes_of_text("scenario");
    config.name = members[0].name;
    config.members = members;
    config.member_count = member_count;
    bool is_valid = node_config_is_valid(&config, &sentence), names_centres = false;
    for (uint32_t i = 0; i < config.keyspace_count; i++)
        names_centres |= cluster->keyspaces[i].centres.count > 0;
    /* A data centre may be empty only because of a mistake in `node_settings`. */
    if (!is_valid && names_centres)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED), "", "%.*s", (int)sentence.size,
                         (const char *)sentence.data);
    else if (!is_valid)
        loader_refuse(loader, "", "%.*s", (int)sentence.size, (const char *)sentence.data);
    buffer_deinit(&sentence);
}

static void load_parts(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    scenario->name = file->name;
    scenario->proves = file->proves != NULL ? file->proves : "";
    scenario->duration = duration_of_seconds(30);
    scenario->converge_within = duration_of_seconds(120);
    if (file->name == NULL || file->name[0] == 0 ||
        file->name[strspn(file->name, "abcdefghijklmnopqrstuvwxyz0123456789_-")] != 0)
        loader_refuse(loader, "name", "must be given, of lower-case letters, digits, - and _");
    loader_duration(loader, "duration", file->duration, &scenario->duration);
    loader_duration(loader, "converge_within", file->converge_within, &scenario->converge_within);
    if (scenario->duration.nanoseconds == 0)
        loader_refuse(loader, "duration", "is 0");
    if (scenario->duration.nanoseconds >
        duration_of_seconds(3600u * DURATION_HOURS_MAX).nanoseconds)
        loader_refuse(loader, "duration", "is above %d hours", DURATION_HOURS_MAX);
    if (file->seed_offset != NULL &&
        !decimal_parse_whole(bytes_of_text(file->seed_offset), &scenario->seed_offset))
        loader_refuse(loader, "seed_offset", "is no whole number of 64 bits");
    if (file->edition != NULL && *file->edition != SCENARIO_EDITION)
        loader_refuse(loader, "edition",
                      "there is only one model of the world: remove this key. The release notes "
                      "(docs/releases.md) say how to keep the values of edition 1");
    scenario_default_world(&scenario->world);
    scenario->spelling = (enum spelling)loader_choice(loader, "spelling", file->spelling,
                                                      SPELLING_WORDS, SPELLING_COMMANDS);
    scenario_load_cluster(loader, file);
    scenario_load_network(loader, file);
    scenario_load_measured(loader, file);
    scenario_load_clients(loader, file);
    scenario_load_operations(loader, file);
    scenario_load_faults(loader, file);
    scenario_add_last_program(loader, file->expect);
    scenario_add_auditors(loader);
    scenario_check_programs(loader);
    scenario_load_start_time(loader, file->start_time);
    scenario_check_names(loader);
    scenario_load_expectations(loader, file);
    scenario_refuse_contradictions(loader, file);
    loader_enter(loader, "cluster");
    if (!loader->failed)
        scenario_check_node(loader, scenario->cluster.founder_count);
    if (!loader->failed)
        scenario_plan_preloads(scenario);
    loader_enter(loader, "%s", "");
    if (scenario->lead_in.nanoseconds > duration_of_seconds(3600u * DURATION_HOURS_MAX).nanoseconds)
        loader_refuse(loader, "clients", "the preloads take more than %d hours: raise their rate",
                      DURATION_HOURS_MAX);
}

/* Takes the file. */
static struct scenario *load_file(struct scenario_file *file, struct bytes text, const char *path,
                                  struct config_problem *problem) {
    struct scenario *scenario = calloc(1, sizeof *scenario);
    CHECK(scenario != NULL);
    scenario->file = file;
    scenario->path = strdup(path);
    CHECK(scenario->path != NULL);
    buffer_append(&scenario->text, text);
    struct loader loader = {.scenario = scenario, .text = text, .problem = problem};
    retired_names_warn(problem->unmet_retired, &scenario->warnings);
    load_parts(&loader, file);
    if (!loader.failed)
        return scenario;
    scenario_destroy(scenario);
    return NULL;
}

static struct scenario *load_with_node_file(struct bytes text, const char *path,
                                            const char *node_file, struct config_problem *problem) {
    struct buffer plain = {0};
    struct scenario *scenario = NULL;
    if (scenario_take_node_file(text, path, node_file, &plain, problem))
        scenario = scenario_read(buffer_bytes(&plain), path, problem);
    if (scenario == NULL) /* nobody has seen the lines of the plain file */
        problem->line = config_line_of(text, problem->key);
    buffer_deinit(&plain);
    return scenario;
}

struct scenario *scenario_read_on(struct bytes text, const char *path, const char *node_file,
                                  struct config_problem *problem) {
    struct scenario_file *file = scenario_file_load(text, problem);
    if (file == NULL && scenario_is_node_file(text)) {
        problem->found = false;
        config_refuse_at(problem, 1, "",
                         "this is the configuration of a node: write a scenario that names it, as "
                         "in cluster: {config: FILE}");
    }
    if (file == NULL)
        return NULL;
    if (node_file == NULL && (file->cluster == NULL || file->cluster->config == NULL))
        return load_file(file, text, path, problem);
    scenario_file_free(file);
    return load_with_node_file(text, path, node_file, problem);
}

struct scenario *scenario_read(struct bytes text, const char *path,
                               struct config_problem *problem) {
    return scenario_read_on(text, path, NULL, problem);
}

struct scenario *scenario_load_bytes(struct bytes text, const char *path, struct buffer *problem) {
    struct config_problem found = {0};
    struct scenario *scenario = scenario_read(text, path, &found);
    if (scenario == NULL)
        config_problem_append(&found, path, problem);
    return scenario;
}

void scenario_destroy(struct scenario *scenario) {
    if (scenario == NULL)
        return;
    scenario_file_free(scenario->file);
    for (uint32_t i = 0; i < scenario->kept_count; i++)
        free(scenario->kept[i]);
    free(scenario->kept);
    free(scenario->datacentre_links);
    free(scenario->measured_links);
    free(scenario->operations);
    for (uint32_t i = 0; scenario->faults != NULL && i < scenario->fault_count; i++) {
        if (scenario->faults[i].cluster != NULL)
            free(scenario->faults[i].cluster->nodes);
        free(scenario->faults[i].cluster);
    }
    free(scenario->cluster.nodes);
    free(scenario->faults);
    free(scenario->path);
    buffer_deinit(&scenario->text);
    buffer_deinit(&scenario->warnings);
    free(scenario);
}
