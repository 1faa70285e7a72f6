/* result_line: reads back what run_report_append_json() has written.
 *
 *     if (!result_line_read(line, "out/shard-2-of-8", &report, &error))
 *         puts(error.text);                        // "seed" is missing or wrong
 */
#ifndef DUNLIN_HARNESS_RESULT_LINE_H
#define DUNLIN_HARNESS_RESULT_LINE_H

#include "harness/run/run_report.h"
#include "server/text/json_values.h"

/* The report borrows its texts from the line. `directory` has the folders of failed runs. Unknown
 * fields are ignored, and so is what follows from the figures. */
MUST_USE bool result_line_read(const json_t *line, const char *directory, struct run_report *report,
                               json_error_t *error);

#endif
