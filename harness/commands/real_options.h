/* real_options: what runs with real processes need around them: nodes, or the user's programs.
 *
 *     if (!real_options_begin(&options, &runs, false)) return EXIT_USAGE;
 *     ... real_options_show(&options, report) for each run ...
 *     real_options_end(&options);
 */
#ifndef DUNLIN_HARNESS_REAL_OPTIONS_H
#define DUNLIN_HARNESS_REAL_OPTIONS_H

#include "harness/sweep/sweep_runs.h"
#include "server/options/options.h"

#include <limits.h>
#include <stdio.h>

struct real_options {
    bool is_real, compares;
    struct real_settings settings; /* as given; real_options_begin() makes the paths absolute */
    char programs[2][PATH_MAX];
    char own_out[PATH_MAX], scratch[PATH_MAX]; /* empty: not made */
};

#define REAL_OPTIONS(options)                                                                      \
    option_flag("--real", &(options)->is_real,                                                     \
                "run on real `dunlin serve` processes on 127.0.0.1, in real time"),                \
        option_flag("--side-by-side", &(options)->compares,                                        \
                    "run simulated and real, and plot errors, latency and hints of both"),         \
        option_text("--node-program FILE", &(options)->settings.program,                           \
                    "the nodes' dunlin (default: beside this program, or on the PATH)"),           \
        option_text("--old-program FILE", &(options)->settings.old_program,                        \
                    "an earlier release of it, for `old_program` and `downgrade`"),                \
        option_flag("--tls", &(options)->settings.uses_tls, "real nodes and clients use TLS")

/* Returns false after a message. Without --out, failed runs get a directory of their own. */
MUST_USE bool real_options_begin(struct real_options *options, struct sweep_runs *runs,
                                 bool has_programs);
/* Makes `scratch` in `out`, or if that is null in a new temporary directory named after `name`. */
MUST_USE bool real_options_make_directories(struct real_options *options, const char *out,
                                            const char *name);
/* Draws and prints a comparison. False when that has failed. */
MUST_USE bool real_options_show(const struct real_options *options, const struct run_report *report,
                                FILE *stream);
void real_options_end(const struct real_options *options);

#endif
