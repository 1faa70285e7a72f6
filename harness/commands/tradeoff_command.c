#include "engine/base/text.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/base/progress.h"
#include "harness/commands/sim_command.h"
#include "harness/scenario/quorum_word.h"
#include "harness/scenario/scenario_node_file.h"
#include "harness/scenario/scenario_source.h"
#include "harness/scenario/scenario_words.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"
#include "server/yaml/config_reader.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static const char HELP[] =
    "Usage: dunlin-sim tradeoff FILE -o DIR [OPTIONS]\n"
    "\n"
    "Finds the N, R and W that meet your need, or else the nearest ones. Runs the scenario's\n"
    "workload for every combination (R, W <= N <= nodes), in each mode of a keyspace: without\n"
    "faults, with one node down, in the other faults that fit the cluster, and in its own. State\n"
    "the need under `tradeoff`: guarantees, objectives, and what to minimise. Writes\n"
    "DIR/page.html and DIR/tradeoff.json, and plots as .csv, .svg, .png and .gnuplot.\n"
    "docs/simulation/tradeoff.md explains it.\n"
    "\n"
    "FILE is a scenario, or a node's configuration file. That one gets the workload of\n"
    "scenarios/tradeoff.yaml.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim tradeoff scenarios/tradeoff.yaml -o out/tradeoff\n"
    "  dunlin-sim tradeoff /etc/dunlin/n1.yaml -o out/ours\n"
    "  dunlin-sim tradeoff scenarios/tradeoff.yaml -o out/new --set tradeoff.minimise=staleness\n";

/* scenarios/tradeoff.yaml, by way of harness/CMakeLists.txt. */
extern const char TRADEOFF_SCENARIO[];

/* Fewer runs do not tell how much runs differ. */
enum { RUNS_FIRST = 10 };

struct list {
    uint32_t count;
    uint8_t numbers[SCENARIO_TRADEOFF_MAX];
};

struct tradeoff_options {
    const char *out, *measured, *config;
    struct seed_range seeds;
    struct list n, r, w;
    struct scenario_overrides overrides;
    uint64_t jobs;
    bool json;
    struct console_options console;
};

static bool list_add(struct list *list, uint8_t number) {
    if (list->count == SCENARIO_TRADEOFF_MAX)
        return false;
    list->numbers[list->count++] = number;
    return true;
}

/* "3" or "1..3", of this size. */
static bool parse_numbers(const char *text, size_t size, struct list *list) {
    char *end;
    unsigned long first = strtoul(text, &end, 10), last = first;
    if (end[0] == '.' && end[1] == '.')
        last = strtoul(end + 2, &end, 10);
    bool good = end == text + size && first >= 1 && last >= 1 && last <= NODE_REPLICAS_MAX;
    for (unsigned long number = first; good && number <= last; number++)
        good = list_add(list, (uint8_t)number);
    return good;
}

/* "1,3", "1..3", "local,each", or these joined. */
static bool parse_list(const char *text, bool takes_words, struct list *list) {
    list->count = 0;
    for (;;) {
        size_t size = strcspn(text, ",");
        uint8_t word = takes_words ? quorum_word_parse(bytes_of(text, size)) : 0;
        if (word != 0 ? !list_add(list, word) : !parse_numbers(text, size, list))
            return false;
        if (text[size] == 0)
            return true;
        text += size + 1;
    }
}

static bool take_list(const struct option_value *value) {
    return parse_list(value->text, false, value->to) ||
           option_wants(value, "a list such as 1,3 or 1..3");
}

static bool take_quorums(const struct option_value *value) {
    return parse_list(value->text, true, value->to) ||
           option_wants(value, "a list such as 1,3 or 1..3 or local,each");
}

static void choose(struct list *list, uint32_t count, const uint8_t *numbers, uint8_t most) {
    if (list->count > 0)
        return;
    list->count = count;
    memcpy(list->numbers, numbers, count);
    for (uint8_t i = 1; count == 0 && i <= most && list->count < SCENARIO_TRADEOFF_MAX; i++)
        list->numbers[list->count++] = i;
}

/* Every combination that makes sense in this cluster. */
static uint32_t combine(const struct scenario *scenario, struct tradeoff_options *options,
                        struct tradeoff_setting *settings) {
    const struct scenario_tradeoff *asked = &scenario->tradeoff;
    const uint8_t own_n = tradeoff_subject(scenario)->n;
    bool is_narrowed = options->n.count + options->r.count + options->w.count > 0;
    uint32_t count = 0;
    choose(&options->n, asked->n_count > 0 ? asked->n_count : 1,
           asked->n_count > 0 ? asked->n : &own_n, 0);
    choose(&options->r, asked->r_count, asked->r, own_n);
    choose(&options->w, asked->w_count, asked->w, own_n);
    for (uint32_t i = 0; i < options->n.count * options->r.count * options->w.count; i++) {
        struct tradeoff_setting setting;
        uint8_t n = options->n.numbers[i / (options->r.count * options->w.count)];
        uint8_t r = options->r.numbers[i / options->w.count % options->r.count];
        uint8_t w = options->w.numbers[i % options->w.count];
        if (tradeoff_setting_make(scenario, n, r, w, &setting) && setting.r <= n &&
            setting.w <= n && n <= scenario->cluster.machine_count)
            settings[count++] = setting;
    }
    return is_narrowed ? count : tradeoff_add_own_settings(scenario, settings, count);
}

static bool write_draft(void *tradeoff, const char *out) {
    tradeoff_sum_up(tradeoff);
    return tradeoff_write(tradeoff, out);
}

/* The seeds that were asked for, or as many as it takes until the intervals are narrow. */
static void measure(struct tradeoff *tradeoff, const struct tradeoff_options *options) {
    struct progress progress;
    tradeoff_want(tradeoff, options->seeds.are_given
                                ? (uint32_t)(options->seeds.last - options->seeds.first + 1)
                                : RUNS_FIRST);
    progress_begin(&progress, 0);
    tradeoff->drafts = drafts_begin(write_draft, tradeoff, options->out);
    do {
        tradeoff_measure(tradeoff, options->seeds.first, &progress);
        tradeoff_sum_up(tradeoff);
    } while (!options->seeds.are_given && !tradeoff_is_certain(tradeoff) &&
             machine_interrupt() == 0);
    progress_hide(&progress);
    if (machine_interrupt() == 0)
        tradeoff->runs_planned = tradeoff->runs_done;
    else
        fprintf(options->json ? stderr : stdout,
                "Interrupted after %" PRIu64 " of %" PRIu64 " simulations.\n", tradeoff->runs_done,
               tradeoff->runs_planned);
}

static void append_report(const struct tradeoff *tradeoff, struct buffer *to) {
    tradeoff_append_answer(tradeoff, to);
    tradeoff_append_keyspaces_in_use(tradeoff, to);
    if (console_is_pretty())
        tradeoff_append_text_table(tradeoff, to);
    text_append(to, console_wants_details() ? "\n" : "");
    for (uint32_t i = 0; console_wants_details() && i < tradeoff->setting_count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        tradeoff_append_name(tradeoff, row, to);
        append_format(to, "%s: ", row->is_default ? " (default)" : "");
        tradeoff_append_measured(tradeoff, row, to);
        text_append(to, " ");
        tradeoff_append_guarantees(tradeoff, row, to);
        text_append(to, "\n");
    }
    text_append(to, "\n");
    tradeoff_append_assumed(tradeoff->scenario, to);
    text_append(to, "\n");
}

static void print_report(const struct tradeoff *tradeoff, bool as_json) {
    struct buffer text = {0};
    if (as_json)
        tradeoff_append_json(tradeoff, false, &text);
    else
        append_report(tradeoff, &text);
    fwrite(text.data, 1, text.size, stdout);
    buffer_deinit(&text);
}

static bool append_file(const char *path, struct buffer *to, struct buffer *problem) {
    struct buffer text = {0};
    struct config_problem found = {0};
    bool good = config_read_text(path, SCENARIO_MEBIBYTES_MAX, &text, &found);
    if (good)
        buffer_append(to, buffer_bytes(&text));
    else
        config_problem_append(&found, path, problem);
    text_append(to, "\n");
    buffer_deinit(&text);
    return good;
}

/* A node's file takes only the workload of the shipped scenario: its faults and its need are made
 * for another cluster. */
static struct scenario_overrides overrides_for(bool is_node_file,
                                               const struct scenario_overrides *given) {
    static const char *const ONLY_WORKLOAD[] = {"faults=~", "clients.app.nodes=~",
                                                "tradeoff={n: [3, 5], r: [1, 2, 3], w: [1, 2, 3]}"};
    struct scenario_overrides all = {0};
    for (size_t i = 0; is_node_file && i < sizeof ONLY_WORKLOAD / sizeof ONLY_WORKLOAD[0]; i++)
        *LIST_ADD(&all) = ONLY_WORKLOAD[i];
    for (uint32_t i = 0; i < given->count; i++)
        *LIST_ADD(&all) = given->items[i];
    return all;
}

/* What was measured is one more key of the file. */
static struct scenario *load(const char *path, const struct tradeoff_options *options,
                             struct buffer *problem) {
    struct buffer text = {0};
    struct scenario_source *source = NULL;
    struct scenario *scenario = NULL;
    const char *config = options->config;
    bool good = append_file(path, &text, problem);
    bool is_node_file = good && config == NULL && scenario_is_node_file(buffer_bytes(&text));
    if (is_node_file) {
        config = path;
        path = "scenarios/tradeoff.yaml";
        buffer_clear(&text);
        text_append(&text, TRADEOFF_SCENARIO);
    }
    struct scenario_overrides overrides = overrides_for(is_node_file, &options->overrides);
    if (good && (options->measured == NULL || append_file(options->measured, &text, problem)))
        source = scenario_source_on(buffer_bytes(&text), path, config, &overrides, problem);
    if (source != NULL)
        scenario = scenario_source_draw(source, options->seeds.first, problem);
    if (is_node_file && scenario != NULL && scenario->cluster.node_count == 1) {
        append_format(problem,
                      "%s: a single node has nothing to choose: give a file that lists "
                      "the cluster's members",
                      config);
        scenario_destroy(scenario);
        scenario = NULL;
    }
    if (is_node_file && scenario != NULL)
        topology_place_clients(scenario);
    scenario_source_close(source);
    LIST_DEINIT(&overrides);
    buffer_deinit(&text);
    return scenario;
}

static bool has_word(const struct list *list) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (quorum_word_place(list->numbers[i]) != QUORUM_ANYWHERE)
            return true;
    }
    return false;
}

static bool has_place(const struct tradeoff_setting *settings, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (tradeoff_setting_has_place(&settings[i]))
            return true;
    }
    return false;
}

/* The first objective whose fault this cluster cannot have; or null. */
static const struct tradeoff_objective *find_unfit_objective(const struct tradeoff *tradeoff) {
    const struct scenario_tradeoff *asked = &tradeoff->scenario->tradeoff;
    for (uint32_t i = 0; i < asked->objective_count; i++) {
        enum during during = asked->objectives[i].during;
        if (during != DURING_NO_FAULT && !tradeoff->faults[during].exists)
            return &asked->objectives[i];
    }
    return NULL;
}

static int answer(struct tradeoff *tradeoff, const struct tradeoff_options *options) {
    static const char *const LACKS[DURING_COUNT] = {
        [DURING_RACK_DOWN] = "a data centre with two racks",
        [DURING_DATACENTRE_DOWN] = "replicas in two data centres",
        [DURING_PARTITION] = "two nodes with replicas"};
    const struct tradeoff_objective *unfit = find_unfit_objective(tradeoff);
    if (unfit != NULL)
        return options_refuse("tradeoff.objectives[%td]: during: %s needs %s",
                              unfit - tradeoff->scenario->tradeoff.objectives,
                              DURING_WORDS[unfit->during], LACKS[unfit->during]);
    if (!output_directory_make(options->out))
        return EXIT_USAGE;
    tradeoff->jobs = options->jobs;
    measure(tradeoff, options);
    if (tradeoff->runs_done == 0) /* an earlier page is worth more than an empty one */
        return EXIT_CUT_SHORT;
    print_report(tradeoff, options->json);
    if (!tradeoff_write(tradeoff, options->out))
        return EXIT_PROGRAM_FAILED;
    if (!options->json)
        printf("\nThe page: %s/page.html\n", options->out);
    return EXIT_PASSED;
}

static bool has_load(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (client_group_is_load(&scenario->groups[i]))
            return true;
    }
    return false;
}

static bool changes_keyspaces(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_KEYSPACES)
            return true;
    }
    return false;
}

static int report(const struct scenario *scenario, struct tradeoff_options *options) {
    struct tradeoff_setting settings[TRADEOFF_SETTINGS_MAX];
    uint32_t count = combine(scenario, options, settings);
    if ((has_word(&options->r) || has_word(&options->w)) && !has_place(settings, count))
        return options_refuse("local and each need a keyspace with an n for each data centre, as "
                              "{east: 3, west: 3}, and N must be their sum");
    if (count == 0)
        return options_refuse("no combination has R and W within N, and N within the cluster");
    if (!has_load(scenario))
        return options_refuse("the scenario has no workload to measure: give clients a mix");
    if (scenario_has_old_program(scenario))
        return options_refuse("the advice is for this release, and nodes with old_program would "
                              "not run it as advised: leave out old_program and the faults "
                              "upgrade and downgrade");
    if (changes_keyspaces(scenario))
        return options_refuse("the fault keyspaces would replace the setting that is measured: "
                              "leave it out");
    struct tradeoff *tradeoff = tradeoff_create(scenario, settings, count);
    int code = answer(tradeoff, options);
    tradeoff_destroy(tradeoff);
    return code;
}

int sim_command_tradeoff(int count, char **arguments) {
    struct tradeoff_options options = {.seeds = {.first = 1, .last = 1}};
    const struct option_row rows[] = {
        option_text("-o, --out DIR", &options.out, "where the files go"),
        option_call(
            "--n LIST", take_list, &options.n,
            "such as 1,3 or 1..3, in place of the file's own (tradeoff: {n: [3], r: [1, 2], ...})"),
        option_call("--r LIST", take_quorums, &options.r,
                    "the same for R, which may also be local or each"),
        option_call("--w LIST", take_quorums, &options.w, "the same for W"),
        option_text("--config FILE", &options.config,
                    "a node's configuration file, in place of the scenario's cluster"),
        option_text("--measured FILE", &options.measured,
                    "simulates the network and the disks of a real cluster, as dunlin cluster "
                    "probe has measured them"),
        command_set_option(&options.overrides),
        option_flag("--json", &options.json, "print tradeoff.json, which begins with the answer"),
        SEED_OPTIONS(&options.seeds, "exactly these seeds (default: from 1 on, until the figures "
                                     "are certain). The first draws what the file leaves open"),
        command_jobs_option(&options.jobs),
        CONSOLE_OPTIONS(&options.console),
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim tradeoff", HELP, rows, count, arguments);
    if (!options.json)
        console_begin(&options.console);
    if (files.count != 1)
        return options_refuse("which one scenario file?");
    if (options.out == NULL)
        return options_refuse("where to? give -o DIR");
    if (options.seeds.last - options.seeds.first >= RUNS_MAX)
        return options_refuse("that are too many seeds: 1,000 at most");
    struct buffer problem = {0};
    struct scenario *scenario = load(files.items[0], &options, &problem);
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    int code = scenario == NULL ? EXIT_USAGE : report(scenario, &options);
    buffer_deinit(&problem);
    scenario_destroy(scenario);
    LIST_DEINIT(&options.overrides);
    return command_end(code, machine_interrupt());
}
