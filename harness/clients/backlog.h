/* backlog: what becomes of the requests that a client skips.
 *
 * A client without `in_flight` sends one request at a time and never catches up, so most of what
 * falls due in an outage is not sent. To leave that out would hide the outage: coordinated
 * omission. To call all of it failed would blame the cluster for one slow answer. So the skipped
 * requests are played through on paper, as if the client had queued them:
 *
 *     due        1  2  3  4        5          6
 *     sent       |----- 1 ----|-2-|  |-5-|    |-6-|
 *     on paper                     |3|   |4|              in the client's idle time
 *
 * Each ends as the client's latest real request did, and takes as long. One that cannot begin
 * within the client's patience is dropped. So a client that is never idle drops all that it skips.
 *
 *     backlog_skip(&backlog, first_due, count);
 *     backlog_work(&backlog, &latest, idle_from, idle_until);      // tells the request log
 */
#ifndef DUNLIN_HARNESS_BACKLOG_H
#define DUNLIN_HARNESS_BACKLOG_H

#include "harness/judge/record/request_log.h"

struct skipped_requests {
    uint64_t due, count; /* `due` is the first request's; the others follow at intervals of `gap` */
};

/* Times are nanoseconds of virtual time. The first five members are the caller's to set. */
struct backlog {
    struct request_log *log;
    uint32_t group, client;
    uint64_t gap, patience;
    LIST_OF(struct skipped_requests) skipped;
    uint32_t first; /* index into `skipped`; earlier entries are done */
    /* Idle time spent on the first skipped request so far, and when that work began. */
    uint64_t worked, begun;
    /* Estimated work that a real request would have waited for; skips not yet included in that. */
    uint64_t ahead, newly_skipped;
};

void backlog_deinit(struct backlog *backlog);
void backlog_skip(struct backlog *backlog, uint64_t due, uint64_t count);
/* The client has ended `latest`, and is idle from `from` to `until`, which may be UINT64_MAX. */
void backlog_work(struct backlog *backlog, const struct request_record *latest, uint64_t from,
                  uint64_t until);
/* Call this when a real request has ended. `takes` is the usual duration of a request. Returns how
 * long the request would have waited behind the skipped ones. */
uint64_t backlog_pass(struct backlog *backlog, uint64_t takes);
/* Tells the log of a request for which the patience has run out. */
void backlog_drop(const struct backlog *backlog, uint64_t due);

#endif
