/* host_report: what only the host can measure, for INFO and the metrics. It comes with each event,
 * and the node decides nothing by it.
 *
 * To show another value of the host, add a field here and a row to the table of metrics.
 */
#ifndef DUNLIN_BASE_HOST_REPORT_H
#define DUNLIN_BASE_HOST_REPORT_H

#include "engine/base/bytes.h"
#include "engine/base/close_reason.h"
#include "engine/base/units.h"

struct processor_time {
    uint64_t user_microseconds, system_microseconds;
};

/* How many more nodes, hosts, racks or data centres may fail before some key of a keyspace loses
 * its quorum for reads or for writes. */
struct failure_margin {
    struct bytes keyspace, prefix;
    uint32_t database_and_one; /* 0: all */
    const char *operation, *unit;
    int64_t may_fail; /* -1: a quorum is lost already */
};

struct host_report {
    struct instant step_ended; /* when the previous step had made its replies */
    struct processor_time process, main_thread;
    uint64_t resident_bytes;
    /* Seconds since 1970; 0: no TLS. A certificate ends with its authority at the latest. */
    uint64_t certificate_ends, authority_ends;
    uint64_t tls_handshakes, tls_handshakes_failed;
    uint64_t plain_peer_links, plain_client_links;
    uint64_t closed[CLOSE_REASON_COUNT];  /* connections that the host has closed by itself */
    uint64_t reload_failed;               /* 1 when the last one has */
    const struct failure_margin *margins; /* only for a scrape */
    uint32_t margin_count;
};

#endif
