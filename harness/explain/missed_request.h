/* missed_request: the one request that stands for a missed objective or a broken bound. The run's
 * story and page follow that request.
 *
 *     write_microseconds_p99 is too high    -> the slowest write
 *     availability_permille is too low      -> the first request that failed
 *     writes_in_doubt is too high           -> the first request with such a write
 *     outage_milliseconds_max is too high   -> one that waits when the outage passes the bound
 *     an objective is missed                -> the first that failed, or else the slowest
 *     restarts is too low                   -> none
 *
 *     struct missed_request missed = missed_request_of(recording);
 *     if (missed.followed != NULL) ...
 */
#ifndef DUNLIN_HARNESS_MISSED_REQUEST_H
#define DUNLIN_HARNESS_MISSED_REQUEST_H

#include "harness/explain/recording.h"
#include "harness/judge/record/request_log.h"

struct missed_request {
    const struct request_record *request; /* null: the verdict is about no request */
    /* The same as `request`, unless that mostly waited for a connection: then the request that held
     * a connection longest meanwhile. Null: none was sent. */
    const struct request_record *followed;
    /* For a bound on outages, the group of clients that had the longest one; otherwise null. */
    const struct request_tally *outage;
};

/* Whether the run failed by a metric or an objective, which are judged when it is over. */
bool recording_misses_bound(const struct recording *recording);
struct missed_request missed_request_of(const struct recording *recording);

#endif
