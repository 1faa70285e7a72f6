/* process_usage: the processor time and the memory that this process uses. */
#ifndef DUNLIN_SERVER_PROCESS_USAGE_H
#define DUNLIN_SERVER_PROCESS_USAGE_H

#include "engine/base/host_report.h"

/* The host measures this often while it has events, so INFO is never further behind. */
enum { PROCESS_USAGE_NANOSECONDS = 100 * 1000 * 1000 };

/* Fills these fields of the report. Call it from the event loop's thread. */
void process_usage_measure(struct host_report *report);

#endif
