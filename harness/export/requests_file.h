/* requests_file: every request that was due, for programs that work out their own metrics. One JSON
 * object a line, in no order; times are nanoseconds.
 *
 *     {"formed":2100000,"faults":[[5000000000,7000000000]]}
 *     {"client":"web1","group":"web","kind":"read","due":1200,"begun":1200,"ended":950000,...}
 *
 * The first line says when the cluster had formed, and when faults went on. The attempts of the
 * requests are in history_file.h.
 *
 *     requests_file_write(history, file);
 */
#ifndef DUNLIN_HARNESS_REQUESTS_FILE_H
#define DUNLIN_HARNESS_REQUESTS_FILE_H

#include "harness/judge/history.h"

#include <stdio.h>

/* The run must have kept its log. */
void requests_file_write(const struct history *history, FILE *to);

#endif
