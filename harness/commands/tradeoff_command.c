#include "engine/base/text.h"
#include "harness/commands/output.h"
#include "harness/commands/sim_command.h"
#include "harness/scenario/scenario_node_file.h"
#include "harness/scenario/scenario_source.h"
#include "harness/sweep/progress.h"
#include "reports/tradeoff_files.h"
#include "server/text/quoting.h"
#include "server/yaml/config_reader.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static const char HELP[] =
    "Usage: dunlin-sim tradeoff FILE -o DIR [OPTIONS]\n\n"
    "Says what each choice of N, R and W costs and buys. Runs the scenario's workload for every\n"
    "combination (R, W <= N <= nodes): without its faults for latency and staleness, and with "
    "them,\n"
    "under sloppy and strict quorums, for availability. Writes DIR/page.html, and what is behind "
    "it\n"
    "as .csv, .svg, .png and the .gnuplot scripts that draw them. docs/tradeoff.md explains it.\n\n"
    "FILE is a scenario, or a node's configuration file. That one gets the workload of\n"
    "scenarios/tradeoff.yaml.\n\n"
    "  -o, --out DIR    where the files go\n"
    "  --n, --r, --w    lists such as 1,3 or 1..3, in place of the file's own (tradeoff: {n: [3], "
    "r:\n"
    "                   [1, 2], ...})\n"
    "  --config FILE    a node's configuration file, in place of the scenario's cluster\n"
    "  --measured FILE  simulates the network and the disks of a real cluster, as dunlin cluster "
    "probe\n"
    "                   has measured them\n"
    "  --seeds A..B     exactly these seeds (default: from 1 on, until the figures are certain). "
    "The\n"
    "                   first draws what the file leaves open\n\n"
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
    uint64_t first_seed, last_seed;
    bool has_seeds;
    struct list n, r, w;
};

static int usage(const char *why) {
    fprintf(stderr, "dunlin-sim tradeoff: %s; see dunlin-sim tradeoff --help\n", why);
    return EXIT_USAGE;
}

/* "1,3", "1..3", or both joined. */
static bool parse_list(const char *text, struct list *list) {
    list->count = 0;
    for (;;) {
        char *end;
        unsigned long first = strtoul(text, &end, 10), last = first;
        if (end == text)
            return false;
        if (end[0] == '.' && end[1] == '.') {
            text = end + 2;
            last = strtoul(text, &end, 10);
            if (end == text)
                return false;
        }
        for (unsigned long number = first; number <= last; number++) {
            if (number < 1 || number > NODE_REPLICAS_MAX || list->count == SCENARIO_TRADEOFF_MAX)
                return false;
            list->numbers[list->count++] = (uint8_t)number;
        }
        if (*end == 0)
            return true;
        if (*end != ',')
            return false;
        text = end + 1;
    }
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
        struct tradeoff_setting setting = {
            .n = options->n.numbers[i / (options->r.count * options->w.count)],
            .r = options->r.numbers[i / options->w.count % options->r.count],
            .w = options->w.numbers[i % options->w.count]};
        if (setting.r <= setting.n && setting.w <= setting.n &&
            setting.n <= scenario->cluster.machine_count)
            settings[count++] = setting;
    }
    return is_narrowed ? count : tradeoff_add_own_settings(scenario, settings, count);
}

/* The seeds that were asked for, or as many as it takes until the intervals are narrow. */
static void measure(struct tradeoff *tradeoff, const struct tradeoff_options *options) {
    struct progress progress;
    tradeoff_want(tradeoff, options->has_seeds
                                ? (uint32_t)(options->last_seed - options->first_seed + 1)
                                : RUNS_FIRST);
    progress_begin(&progress, 0);
    do {
        tradeoff_measure(tradeoff, options->first_seed, &progress);
        tradeoff_sum_up(tradeoff);
    } while (!options->has_seeds && !tradeoff_is_certain(tradeoff));
    progress_hide(&progress);
}

static void print_sentences(const struct tradeoff *tradeoff) {
    struct buffer text = {0};
    for (uint32_t i = 0; i < tradeoff->count; i++) {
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
        scenario = scenario_source_draw(source, options->first_seed, problem);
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

static int report(const struct scenario *scenario, struct tradeoff_options *options) {
    struct tradeoff_setting settings[TRADEOFF_ROWS_MAX];
    uint32_t count = combine(scenario, options, settings);
    if (count == 0)
        return usage("no combination has R and W within N, and N within the cluster");
    if (!output_directory_make(options->out))
        return EXIT_USAGE;
    struct tradeoff *tradeoff = tradeoff_create(scenario, settings, count);
    measure(tradeoff, options);
    print_sentences(tradeoff);
    bool is_written = tradeoff_write(tradeoff, options->out);
    if (is_written)
        printf("\nThe page: %s/page.html\n", options->out);
    tradeoff_destroy(tradeoff);
    return is_written ? EXIT_PASSED : EXIT_PROGRAM_FAILED;
}

int sim_command_tradeoff(int count, char **arguments) {
    static const struct option OPTIONS[] = {
        {"out", required_argument, NULL, 'o'},      {"n", required_argument, NULL, 'N'},
        {"r", required_argument, NULL, 'R'},        {"w", required_argument, NULL, 'W'},
        {"measured", required_argument, NULL, 'm'}, {"config", required_argument, NULL, 'c'},
        {"seeds", required_argument, NULL, 's'},    {"seed", required_argument, NULL, 's'},
        {"help", no_argument, NULL, 'h'},           {NULL, 0, NULL, 0}};
    struct tradeoff_options options = {.first_seed = 1, .last_seed = 1};
    int option;
    while ((option = getopt_long(count, arguments, "o:s:h", OPTIONS, NULL)) != -1) {
        struct list *list = option == 'N' ? &options.n : option == 'R' ? &options.r : &options.w;
        if (option == 'h') {
            fputs(HELP, stdout);
            return EXIT_PASSED;
        }
        if (option == '?')
            return usage("that option is not known or lacks its value");
        options.has_seeds |= option == 's';
        if (option == 'o')
            options.out = optarg;
        else if (option == 'm')
            options.measured = optarg;
        else if (option == 'c')
            options.config = optarg;
        else if (option == 's' &&
                 command_parse_seeds(optarg, &options.first_seed, &options.last_seed) != NULL)
            return usage("--seeds takes a range, for instance 1..10");
        else if (option != 's' && !parse_list(optarg, list))
            return usage("--n, --r and --w take lists such as 1,3 or 1..3");
    }
    if (optind + 1 != count)
        return usage("which one scenario file?");
    if (options.out == NULL)
        return usage("where to? give -o DIR");
    if (options.last_seed - options.first_seed >= RUNS_MAX)
        return usage("that are too many seeds: 1,000 at most");
    struct buffer problem = {0};
    struct scenario *scenario = load(arguments[optind], &options, &problem);
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    int code = scenario == NULL ? EXIT_USAGE : report(scenario, &options);
    buffer_deinit(&problem);
    scenario_destroy(scenario);
    return code;
}
