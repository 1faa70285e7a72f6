#include "engine/base/text.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/base/progress.h"
#include "harness/commands/sim_command.h"
#include "harness/scenario/quorum_word.h"
#include "harness/scenario/scenario_node_file.h"
#include "harness/scenario/scenario_source.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"
#include "server/yaml/config_reader.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static const char HELP[] =
    "Usage: dunlin-sim tradeoff FILE -o DIR [OPTIONS]\n"
    "\n"
    "Says what each choice of N, R and W costs and buys. Runs the scenario's workload for every\n"
    "combination (R, W <= N <= nodes): without its faults for latency and staleness, and with\n"
    "them, with and without fallbacks (sloppy), for availability. Writes DIR/page.html, and what\n"
    "is behind it as .csv, .svg, .png and the .gnuplot scripts that draw them.\n"
    "docs/simulation/tradeoff.md explains it.\n"
    "\n"
    "FILE is a scenario, or a node's configuration file. That one gets the workload of\n"
    "scenarios/tradeoff.yaml.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim tradeoff scenarios/tradeoff.yaml -o out/tradeoff\n"
    "  dunlin-sim tradeoff /etc/dunlin/n1.yaml -o out/ours\n";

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
    uint64_t jobs;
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
    const uint8_t own_n = scenario->cluster.keyspaces[0].n;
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
        if (tradeoff_setting_make(&scenario->cluster, n, r, w, &setting) && setting.r <= n &&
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
        printf("Interrupted after %" PRIu64 " of %" PRIu64 " simulations.\n", tradeoff->runs_done,
               tradeoff->runs_planned);
}

static void print_sentences(const struct tradeoff *tradeoff) {
    struct buffer text = {0};
    tradeoff_append_assumed(tradeoff->scenario, &text);
    text_append(&text, "\n\n");
    if (console_is_pretty())
        tradeoff_append_text_table(tradeoff, &text);
    for (uint32_t i = 0; console_wants_details() && i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        tradeoff_append_name(tradeoff, row, &text);
        append_format(&text, "%s: ", row->is_default ? " (default)" : "");
        tradeoff_append_sentence(tradeoff, row, &text);
        append_format(&text, " %s\n", tradeoff_guarantee(row));
    }
    tradeoff_append_advice(tradeoff, ADVICE_LINES, &text);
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
    if (good && (options->measured == NULL || append_file(options->measured, &text, problem)))
        source = scenario_source_on(buffer_bytes(&text), path, config, problem);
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
    scenario_source_close(source);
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

static int report(const struct scenario *scenario, struct tradeoff_options *options) {
    struct tradeoff_setting settings[TRADEOFF_ROWS_MAX];
    uint32_t count = combine(scenario, options, settings);
    if ((has_word(&options->r) || has_word(&options->w)) && !has_place(settings, count))
        return options_refuse("local and each need a keyspace with an n for each data centre, as "
                              "{east: 3, west: 3}, and N must be their sum");
    if (count == 0)
        return options_refuse("no combination has R and W within N, and N within the cluster");
    if (!output_directory_make(options->out))
        return EXIT_USAGE;
    struct tradeoff *tradeoff = tradeoff_create(scenario, settings, count);
    tradeoff->jobs = options->jobs;
    measure(tradeoff, options);
    if (tradeoff->runs_done == 0) { /* an earlier page is worth more than an empty one */
        tradeoff_destroy(tradeoff);
        return EXIT_CUT_SHORT;
    }
    print_sentences(tradeoff);
    bool is_written = tradeoff_write(tradeoff, options->out);
    if (is_written)
        printf("\nThe page: %s/page.html\n", options->out);
    tradeoff_destroy(tradeoff);
    return is_written ? EXIT_PASSED : EXIT_PROGRAM_FAILED;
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
        SEED_OPTIONS(&options.seeds, "exactly these seeds (default: from 1 on, until the figures "
                                     "are certain). The first draws what the file leaves open"),
        command_jobs_option(&options.jobs),
        CONSOLE_OPTIONS(&options.console),
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim tradeoff", HELP, rows, count, arguments);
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
    return command_end(code, machine_interrupt());
}
