/* request_log: what the application saw. It has every request that was due, sent or not, and how it
 * ended after all its attempts. The attempts themselves are in operation_log.h.
 *
 *     due           begun                                 ended
 *      |-- waits ----|-- attempt, fails --|-- attempt -----|      latency: ended - due
 *
 * With a `rate`, requests fall due whether their client is free or not. One that cannot begin
 * within the client's patience is dropped. Without a rate, a request is due when it begins.
 *
 * A client without a rate sends nothing while it waits. What it would have sent at its usual pace
 * is *omitted*. That counts against the objectives which it would have missed, and nowhere else.
 *
 * The tallies are always kept, the records only with `keeps_log` (run.h). Records are in no order.
 * Requests that are still under way have none.
 *
 *     const struct request_log *log = run_history(run)->requests;
 *     for (uint32_t i = 0; i < log->records.count; i++) {
 *         const struct request_record *request = &log->records.items[i];
 *         if (request->outcome == REQUEST_ANSWERED)
 *             plot(request->due, request->ended - request->due);
 *         else
 *             errors[request->due / step] += request->count;
 *     }
 */
#ifndef DUNLIN_HARNESS_REQUEST_LOG_H
#define DUNLIN_HARNESS_REQUEST_LOG_H

#include "engine/base/list.h"
#include "harness/base/histogram.h"
#include "harness/scenario/scenario.h"

enum request_outcome {
    REQUEST_ANSWERED,
    REQUEST_FAILED,  /* the last attempt got an error, or no answer */
    REQUEST_DROPPED, /* never begun: the client was busy for too long */
};

/* A cluster that takes longer to form is unavailable. */
enum { FORMING_NANOSECONDS_MAX = 2000000000 };

#define REQUEST_NO_OPERATION UINT32_MAX

/* Times are nanoseconds of virtual time. */
struct request_record {
    uint64_t due, begun, ended; /* a dropped request begins and ends when the patience is over */
    /* For an answered request: how long the last attempt's read and write took. 0: it had none. */
    uint64_t read_took, write_took;
    /* Time spent on opening the connection for the first time, which a pool does in advance. */
    uint64_t dialling;
    /* 1, or more: requests that were dropped within 10 ms share a record. */
    uint32_t count;
    uint32_t client;
    /* The last attempt's index in the history's operation_log, which has the key, node and error.
     * REQUEST_NO_OPERATION: the request was not sent, or there is no such log. */
    uint32_t operation;
    uint32_t failures; /* attempts that failed */
    enum request_outcome outcome;
    enum request_type kind; /* unsent requests follow the group's mix in turn */
    bool was_sent;
    bool was_refused; /* its last failure was a reply, which says nothing of other kinds */
};

static inline uint64_t request_latency(const struct request_record *request) {
    return request->ended - request->due - request->dialling;
}

/* The pace of a client without a rate. */
struct client_pace {
    uint64_t pause_sum, pause_count;
    uint64_t latency; /* about the median of the client's answers; 0: no answer yet */
    uint64_t last_ended;
};

struct request_counts {
    uint64_t due, answered;
    uint64_t at_once; /* answered, and neither an attempt nor the wait for it failed */
};

/* The counts of one group of clients. */
struct request_tally {
    struct request_counts all, in_faults;
    uint64_t unsent;
    uint64_t sent_in_time; /* before the group's `stop` */
    struct histogram read_latency, write_latency;
    uint64_t slowest_read, slowest_write;
    int64_t kind_credits[REQUEST_TYPES];
    uint64_t longest_outage, longest_outage_from;
    uint64_t waits_since; /* since when the group waits for any answer; UINT64_MAX: it does not */
    uint64_t last_answer;
    uint32_t under_way;
};

struct objective_windows;

struct request_log {
    const struct scenario *scenario;
    bool keeps_records;
    /* When all founders first served and were in sync; UINT64_MAX: not yet. The run sets it. */
    uint64_t formed_at;
    LIST_OF(struct request_record) records;
    LIST_OF(struct request_record) omitted; /* omitted requests that have missed an objective */
    LIST_OF(uint64_t) fault_edges;          /* when faults began, all had ended, began again, ... */
    uint32_t last_dropped[SCENARIO_CLIENTS_MAX][REQUEST_TYPES]; /* index in `records`, plus one */
    struct client_pace paces[SCENARIO_CLIENTS_MAX];
    struct objective_windows *objectives; /* one for each of the scenario's */
    struct ramp *ramp;                    /* or null */
    struct request_tally groups[];
};

struct request_log *request_log_create(const struct scenario *scenario, bool keeps_records);
void request_log_destroy(struct request_log *log);
/* Whether any fault goes on from now on. */
void request_log_note_faults(struct request_log *log, bool are_active, struct instant now);
/* Whether the load still waits at that time: the cluster has not formed, and no fault has come. */
bool request_log_is_early(const struct request_log *log, uint64_t at);
/* A client sends a request. Then request_log_add() follows. */
void request_log_begin(struct request_log *log, uint32_t group, uint64_t due);
void request_log_add(struct request_log *log, uint32_t group, const struct request_record *request);
bool request_log_is_in_faults(const struct request_log *log, uint64_t at);

#endif
