/* What the host measures for INFO and the metrics. */
#include "server/daemon/host/host_internal.h"

#include <sys/resource.h>

enum { MEASURE_EVERY_MILLISECONDS = 100 };

static uint64_t microseconds_of(struct timeval time) {
    return (uint64_t)time.tv_sec * 1000000 + (uint64_t)time.tv_usec;
}

static void measure_time(int who, struct processor_time *time) {
    struct rusage usage;
    if (getrusage(who, &usage) == 0)
        *time = (struct processor_time){microseconds_of(usage.ru_utime),
                                        microseconds_of(usage.ru_stime)};
}

void host_measure(struct host *host, struct instant now) {
    struct host_report *report = &host->report;
    host->report_is_due = instant_after(now, duration_of_milliseconds(MEASURE_EVERY_MILLISECONDS));
    size_t resident;
    measure_time(RUSAGE_THREAD, &report->main_thread);
    measure_time(RUSAGE_SELF, &report->process);
    if (uv_resident_set_memory(&resident) == 0)
        report->resident_bytes = resident;
}
