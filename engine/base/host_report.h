/* host_report: what only the host can measure, for INFO and the metrics. It comes with each event,
 * and the node decides nothing by it.
 *
 * To show another value of the host, add a field here and a row to the table of metrics.
 */
#ifndef DUNLIN_BASE_HOST_REPORT_H
#define DUNLIN_BASE_HOST_REPORT_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

struct processor_time {
    uint64_t user_microseconds, system_microseconds;
};

/* How many more nodes, hosts, racks or data centres may fail before some key of a keyspace loses
 * its quorum for reads or for writes. */
struct failure_margin {
    struct bytes keyspace, prefix;
    const char *operation, *unit;
    int64_t may_fail; /* -1: a quorum is lost already */
};

struct host_report {
    struct instant step_ended; /* when the previous step had made its replies */
    struct processor_time process, main_thread;
    uint64_t resident_bytes;
    uint64_t certificate_ends;            /* seconds since 1970; 0: there is no certificate */
    const struct failure_margin *margins; /* only for a scrape */
    uint32_t margin_count;
};

#endif
