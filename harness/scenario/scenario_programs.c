#include "harness/scenario/scenario_programs.h"

#include "engine/base/text.h"
#include "engine/node/client/commands/command_table.h"
#include "engine/redis/glob.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_words.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"
#include "server/yaml/config_marks.h"
#include "server/yaml/config_reader.h"

#include <limits.h>
#include <stdio.h>
#include <unistd.h>

enum { PATIENCE_SECONDS = 30 };
static const char APP[] = "app";
static struct program_consent consent;

/* --- consent ---------------------------------------------------------------------------------- */

void scenario_allow_programs(const struct program_consent *given) {
    consent = *given;
}

void scenario_append_mapped_ports(struct buffer *to) {
    text_append(to, consent.allows_real_redis ? "" : " 6379");
    for (uint32_t i = 0; i < consent.mapped_port_count; i++)
        append_format(to, " %u", consent.mapped_ports[i]);
}

void scenario_append_port_options(struct buffer *to) {
    text_append(to, consent.allows_real_redis ? " --allow-real-redis" : "");
    for (uint32_t i = 0; i < consent.mapped_port_count; i++)
        append_format(to, " --map-port %u", consent.mapped_ports[i]);
}

void scenario_append_program_options(struct buffer *to) {
    scenario_append_port_options(to);
    text_append(to, consent.in_files ? " --programs" : "");
    for (char **word = consent.app; word != NULL && *word != NULL; word++) {
        text_append(to, word == consent.app ? " -- " : " ");
        append_shell_word(to, *word);
    }
}

bool scenario_programs_are_allowed(const struct scenario *scenario,
                                   struct config_problem *problem) {
    for (uint32_t i = 0; i < scenario->group_count && !consent.in_files; i++) {
        const struct client_group *group = &scenario->groups[i];
        char key[32] = "expect.program";
        if (group->program.words == NULL || (consent.app != NULL && strcmp(group->name, APP) == 0))
            continue;
        if (!group->program.runs_last)
            (void)snprintf(key, sizeof key, "clients[%u].program", i);
        config_refuse(problem, buffer_bytes(&scenario->text), key,
                      "would start a program on this machine. If you trust the file, use `run` or "
                      "`shrink` with --programs");
        return false;
    }
    return true;
}

/* --- additions to the text -------------------------------------------------------------------- */

static struct tree *read_tree(struct bytes text, struct config_problem *problem) {
    struct scenario_file *file = scenario_file_load(text, problem);
    if (file == NULL)
        return NULL;
    scenario_file_free(file);
    return tree_read_scenario(text);
}

static struct tree *list_at(struct tree *tree, const char *key) {
    if (tree_find(tree, key) == NULL)
        tree_append(tree, tree_new(TREE_LIST, key, NULL));
    return tree_find(tree, key);
}

/* Takes the tree. */
static struct scenario *load_tree(struct tree *tree, const char *path, const char *node_file,
                                  struct config_problem *problem) {
    struct buffer text = {0};
    tree_write(tree, &text);
    struct scenario *scenario = scenario_read_on(buffer_bytes(&text), path, node_file, problem);
    buffer_deinit(&text);
    tree_free(tree);
    return scenario;
}

static struct tree *group_of_app(struct tree *clients) {
    for (uint32_t i = 0; i < clients->count; i++) {
        const char *name = tree_text(clients->children[i], "name");
        if (name != NULL && strcmp(name, APP) == 0)
            return clients->children[i];
    }
    struct tree *group = tree_new(TREE_MAPPING, NULL, NULL);
    tree_set(group, "name", APP);
    tree_append(clients, group);
    return group;
}

struct scenario *scenario_read_with_app(struct bytes text, const char *path, const char *node_file,
                                        struct config_problem *problem) {
    char directory[PATH_MAX];
    if (consent.app == NULL)
        return scenario_read_on(text, path, node_file, problem);
    struct tree *tree = read_tree(text, problem);
    if (tree == NULL)
        return NULL;
    struct tree *group = group_of_app(list_at(tree, "clients"));
    tree_set(group, "program", NULL);
    for (char **word = consent.app; *word != NULL; word++)
        tree_append(list_at(group, "program"), tree_new(TREE_TEXT, NULL, *word));
    tree_set(group, "directory", getcwd(directory, sizeof directory) != NULL ? directory : "/");
    if (consent.has_virtual_time)
        tree_set(group, "time", "virtual");
    struct scenario *scenario = load_tree(tree, path, node_file, problem);
    if (scenario == NULL)
        problem->line = config_line_of(text, problem->key);
    return scenario;
}

struct scenario *scenario_with_fault(const struct scenario *scenario, struct bytes text,
                                     struct config_problem *problem) {
    struct buffer alone = {0};
    struct scenario *extended = NULL;
    text_append(&alone, "faults: [");
    buffer_append(&alone, text);
    text_append(&alone, "]");
    struct tree *read = read_tree(buffer_bytes(&alone), problem);
    if (read != NULL && tree_count(read, "faults") == 1) {
        struct tree *tree = tree_read_scenario(buffer_bytes(&scenario->text));
        struct tree *fault = tree_copy(tree_find(read, "faults")->children[0]);
        if (tree_find(fault, "at") == NULL)
            tree_set(fault, "at", "0");
        tree_append(list_at(tree, "faults"), fault);
        extended = load_tree(tree, scenario->path, NULL, problem);
        if (extended != NULL) { /* its time counts from now, and not from a preload's end */
            struct value_range *at = &extended->faults[extended->fault_count - 1].at;
            at->low -= extended->lead_in.nanoseconds;
            at->high -= extended->lead_in.nanoseconds;
        }
    } else if (read != NULL) {
        config_refuse_at(problem, 1, "", "write one fault, such as {kind: crash, nodes: n1}");
    }
    tree_free(read);
    buffer_deinit(&alone);
    return extended;
}

/* --- groups ----------------------------------------------------------------------------------- */

bool scenario_has_programs(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        has |= scenario->groups[i].program.words != NULL;
    return has;
}

bool scenario_has_wall_time(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct scenario_program *program = &scenario->groups[i].program;
        has |= program->words != NULL && !program->has_virtual_time;
    }
    return has;
}

void scenario_program_directory(const struct scenario *scenario,
                                const struct scenario_program *program, struct buffer *to) {
    const char *slash = strrchr(scenario->path, '/');
    if (program->directory[0] != '/' && slash != NULL)
        buffer_append(to, bytes_of(scenario->path, (size_t)(slash - scenario->path) + 1));
    text_append(to, program->directory);
    buffer_put_u8(to, 0);
}

/* Every key of a group is a pointer, which is null if the key was left out. */
static void refuse_keys_of_built_in_clients(struct loader *loader, const struct client_file *file) {
    static const char OWN[] =
        "name count program time directory nodes node datacentre start timeout";
    const cyaml_schema_field_t *field = scenario_file_fields();
    while (strcmp(field->key, "clients") != 0)
        field++;
    for (field = field->value.sequence.entry->mapping.fields; field->key != NULL; field++) {
        const void *value;
        memcpy((void *)&value, (const char *)file + field->data_offset, sizeof value);
        if (value != NULL && !name_set_has_term(OWN, field->key))
            loader_refuse(loader, field->key, "is for built-in clients, and these are programs");
    }
}

void scenario_load_program(struct loader *loader, const struct client_file *file,
                           struct client_group *group) {
    struct scenario_program *program = &group->program;
    if (file->program_count == 0) {
        if (file->time != NULL || file->directory != NULL)
            loader_refuse(loader, "",
                          "needs a program: write program: [WORD, ...], or call the "
                          "group app and give its command after --");
        return;
    }
    refuse_keys_of_built_in_clients(loader, file);
    program->words = scenario_keep(loader->scenario, file->program_count + 1, sizeof(char *));
    for (uint32_t i = 0; i < file->program_count; i++)
        program->words[i] = file->program[i];
    program->directory = file->directory != NULL ? file->directory : ".";
    program->has_virtual_time =
        loader_choice(loader, "time", file->time, TIME_WORDS, program->has_virtual_time) != 0;
    if (file->timeout == NULL)
        group->timeout = duration_of_seconds(PATIENCE_SECONDS);
    group->keys = 0;
}

/* The oracles of SCAN, KEYS and FLUSHDB must know every key. */
static void refuse_walk(struct loader *loader, enum client_action action) {
    if (action_is(action, ACTION_WALKS))
        loader_refuse(loader, "", "the operation '%s' would meet the keys of a program",
                      ACTION_WORDS[action]);
}

void scenario_check_programs(struct loader *loader) {
    const struct scenario *scenario = loader->scenario;
    if (loader->failed || !scenario_has_programs(scenario))
        return;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        loader_enter(loader, "%s", scenario->groups[i].audits ? "faults" : "clients");
        for (enum client_action action = 0; action < ACTION_COUNT; action++) {
            if (scenario->groups[i].mix[action] > 0)
                refuse_walk(loader, action);
        }
    }
    loader_enter(loader, "operations");
    for (uint32_t i = 0; i < scenario->operation_count; i++)
        refuse_walk(loader, scenario->operations[i].action);
}

/* --- faults ----------------------------------------------------------------------------------- */

bool fault_hits_programs(enum fault_kind kind) {
    return kind == FAULT_CRASH || kind == FAULT_RESTART || kind == FAULT_PAUSE ||
           kind == FAULT_RESUME;
}

bool fault_hits_clients(const struct scenario *scenario, enum fault_kind kind,
                        const struct host_set *hosts) {
    bool hits_any = kind == FAULT_PAUSE || kind == FAULT_RESUME;
    for (uint32_t i = 0; fault_hits_programs(kind) && i < scenario_client_count(scenario); i++) {
        if (host_set_has(hosts, scenario->cluster.node_count + i) &&
            (hits_any || scenario_group_of(scenario, i)->program.words != NULL))
            return true;
    }
    return false;
}

static struct bytes take_word(const char **text) {
    *text += strspn(*text, " ,");
    struct bytes word = bytes_of(*text, strcspn(*text, " ,"));
    *text += word.size;
    return word;
}

static unsigned class_of(struct bytes word) {
    if (text_equal_ignoring_case(word, "any"))
        return COMMAND_READS | COMMAND_WRITES;
    if (text_equal_ignoring_case(word, "reads"))
        return COMMAND_READS;
    return text_equal_ignoring_case(word, "writes") ? COMMAND_WRITES : 0;
}

bool trigger_names_command(const struct scenario_trigger *when, const bool *places,
                           unsigned flags) {
    const char *left = when->command;
    for (struct bytes word = take_word(&left); word.size > 0; word = take_word(&left)) {
        if (class_of(word) != 0 ? (class_of(word) & flags) != 0 : places[command_place(word)])
            return true;
    }
    return false;
}

void loader_command_trigger(struct loader *loader, const struct trigger_file *file,
                            struct scenario_trigger *to) {
    const char *left = file->command;
    if (file->mark != NULL) {
        if (file->command || file->key || file->clients || file->chance || file->moment)
            loader_refuse(loader, "when.mark", "takes no command, key, clients, chance or moment");
        return;
    }
    if (!scenario_has_programs(loader->scenario))
        loader_refuse(loader, "when.command",
                      "waits for a program, and there is none: give its command after --");
    for (struct bytes word = take_word(&left); word.size > 0; word = take_word(&left)) {
        if (class_of(word) == 0 && command_find(word) == NULL)
            loader_refuse(loader, "when.command", "'%.*s' is not a command, reads, writes or any",
                          (int)word.size, (const char *)word.data);
    }
    if (file->key != NULL && strlen(file->key) > GLOB_BYTES_MAX)
        loader_refuse(loader, "when.key", "is longer than %d bytes", GLOB_BYTES_MAX);
    loader_name_set(loader, "when.clients", file->clients);
    loader_chance(loader, "when.chance", file->chance, &to->per_million);
    if (file->chance != NULL && to->per_million == 0)
        loader_refuse(loader, "when.chance", "is 0");
    to->is_at_request = loader_choice(loader, "when.moment", file->moment, MOMENT_WORDS, 0) != 0;
    to->command = file->command;
    to->key = file->key;
    to->clients = file->clients;
}

void loader_check_lost_reply(struct loader *loader, const struct scenario_fault *fault) {
    const struct scenario_trigger *when = &fault->when;
    if (fault->kind == FAULT_LOSE_REPLY &&
        (when->command == NULL || when->is_at_request || when->delay.nanoseconds > 0))
        loader_refuse(loader, "", "kind: lose_reply needs when.command, without moment or delay");
}
