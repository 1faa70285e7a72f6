/* scenario_errors: all errors of a scenario file, and the lines to write instead.
 *
 *     a.yaml:4: network.latency: unknown key: it is a setting of a link
 *     a.yaml:5: network.jitter: unknown key: write the latency as a range
 *           write     network: {link: {latency: 3ms..7ms}}
 *
 * The loader stops at its first problem, because sweeps and searches load millions of files. So a
 * copy of the file is corrected and loaded again, until it loads. That also proves the advice.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_ERRORS_H
#define DUNLIN_HARNESS_SCENARIO_ERRORS_H

#include "server/yaml/config_problem.h"

/* `first` is what the loader said. It is reported alone if the text is no YAML, for instance. The
 * last line has no newline. */
void scenario_errors_append(struct bytes text, const char *path, const char *node_file,
                            const struct config_problem *first, struct buffer *to);

#endif
