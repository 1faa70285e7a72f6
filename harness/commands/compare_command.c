#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/commands/sim_command.h"
#include "reports/compare/compare.h"
#include "reports/series.h"

#include <jansson.h>
#include <sys/stat.h>

static const char HELP[] =
    "Usage: dunlin-sim compare FILE... [--vary KEY=A,B,...]... [OPTIONS]\n"
    "\n"
    "Runs each file with each combination of the values, on the same seeds. Prints latency, the\n"
    "shares answered and stale, utilisation, and whether objectives and bounds are met. Where a\n"
    "rate is varied, it names the highest that meets them. Oracles are left to `run`.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim compare shop.yaml --vary cluster.nodes=3,6 --vary clients.web.rate=1000,5000\n"
    "  dunlin-sim compare today.yaml planned.yaml -o out\n"
    "  dunlin-sim compare shop.yaml --baseline accepted -o out\n"
    "\n"
    "Exit: 0 measured, 1 worse than the baseline, 2 usage or bad file, 4 the program failed\n";

enum { SEEDS_USUAL = 5 };

struct compare_options {
    const char *out, *baseline;
    uint64_t jobs;
};

static bool take_axis(const struct option_value *value) {
    const char *wanted = compare_add_axis(value->to, value->text);
    return wanted == NULL || option_wants(value, wanted);
}

static bool take_metric(const struct option_value *value) {
    const char *wanted = compare_add_metric(value->to, value->text);
    return wanted == NULL || option_wants(value, wanted);
}

static bool overwrites_baseline(const struct compare_options *options) {
    struct stat out, baseline;
    return options->out != NULL && options->baseline != NULL && stat(options->out, &out) == 0 &&
           stat(options->baseline, &baseline) == 0 && out.st_dev == baseline.st_dev &&
           out.st_ino == baseline.st_ino;
}

static bool write_draft(void *compare, const char *out) {
    struct buffer findings = {0};
    compare_append_findings(compare, &findings);
    bool is_written = compare_write(compare, buffer_bytes(&findings), out);
    buffer_deinit(&findings);
    return is_written;
}

static int report(const struct compare *compare, const json_t *baseline, const char *out) {
    if (!compare_has_figures(compare))
        return EXIT_CUT_SHORT; /* an earlier page is worth more than an empty one */
    struct buffer text = {0};
    compare_append_table(compare, &text);
    text_append(&text, "\n");
    compare_append_answer(compare, &text);
    text_append(&text, "\n");
    size_t table = text.size;
    compare_append_findings(compare, &text);
    bool is_worse = baseline != NULL && compare_is_complete(compare) &&
                    compare_find_regressions(compare, baseline, &text) > 0;
    (void)fwrite(text.data, 1, text.size, stdout);
    (void)fflush(stdout);
    bool is_written =
        out == NULL || compare_write(compare, bytes_of(text.data + table, text.size - table), out);
    if (out != NULL && is_written)
        printf("\nThe page: %s/page.html\n", out);
    buffer_deinit(&text);
    return !is_written ? EXIT_PROGRAM_FAILED : is_worse ? EXIT_PROPERTY_FAILED : EXIT_PASSED;
}

static int compare_files(struct compare *compare, struct operands files,
                         const struct compare_options *options) {
    struct buffer problem = {0};
    json_t *baseline = NULL;
    int code = EXIT_USAGE;
    if (compare_open(compare, files.items, (uint32_t)files.count, &problem) &&
        options->baseline != NULL)
        baseline = compare_read_baseline(compare, options->baseline, &problem);
    compare->drafts = drafts_begin(write_draft, compare, options->out);
    if (problem.size > 0)
        (void)fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    else if (options->out == NULL || output_directory_make(options->out))
        code = compare_measure(compare, options->jobs) ? report(compare, baseline, options->out)
                                                       : EXIT_PROGRAM_FAILED;
    json_decref(baseline);
    buffer_deinit(&problem);
    return code;
}

int sim_command_compare(int count, char **arguments) {
    struct compare compare = {0};
    struct compare_options options = {.jobs = machine_count_processors()};
    struct seed_range seeds = {.first = 1, .last = SEEDS_USUAL};
    const struct option_row rows[] = {
        option_repeatable(
            option_call("--vary KEY=A,B", take_axis, &compare,
                        "a key of the scenario, and the values to try. May be repeated")),
        option_repeatable(
            option_call("--metric NAME", take_metric, &compare,
                        "also show and plot this metric of the simulator. May be repeated")),
        command_set_option(&compare.fixed),
        option_text("-o, --out DIR", &options.out, "write page.html, compare.csv and plots there"),
        option_text(
            "--baseline DIR", &options.baseline,
            "what an earlier --out has written: fail if a figure is worse beyond the noise"),
        SEED_OPTIONS(&seeds, "every seed from A to B (default: 1..5)"),
        command_jobs_option(&options.jobs),
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim compare", HELP, rows, count, arguments);
    compare.first_seed = seeds.first;
    compare.runs = (uint32_t)(seeds.last - seeds.first + 1);
    int code;
    if (files.count == 0)
        code = options_refuse("which scenario file?");
    else if (seeds.last - seeds.first >= RUNS_MAX)
        code = options_refuse("these are too many seeds: 1,000 at most");
    else if (overwrites_baseline(&options))
        code = options_refuse("--out would overwrite the baseline: give another directory");
    else
        code = compare_files(&compare, files, &options);
    compare_deinit(&compare);
    return command_end(code, machine_interrupt());
}
