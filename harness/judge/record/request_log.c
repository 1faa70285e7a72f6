#include "harness/judge/record/request_log.h"

#include <stdlib.h>

enum { DROPPED_TOGETHER_NANOSECONDS = 10000000 };

struct request_log *request_log_create(const struct scenario *scenario, bool keeps_records) {
    struct request_log *log = calloc(1, sizeof *log + scenario->group_count * sizeof *log->groups);
    CHECK(log != NULL);
    log->scenario = scenario;
    log->keeps_records = keeps_records;
    log->formed_at = UINT64_MAX;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        log->groups[i].waits_since = UINT64_MAX;
    return log;
}

void request_log_destroy(struct request_log *log) {
    if (log == NULL)
        return;
    LIST_DEINIT(&log->records);
    LIST_DEINIT(&log->fault_edges);
    free(log);
}

void request_log_note_faults(struct request_log *log, bool are_active, struct instant now) {
    if (are_active != (log->fault_edges.count % 2 == 1))
        *LIST_ADD(&log->fault_edges) = now.nanoseconds;
}

static bool is_in_faults(const struct request_log *log, uint64_t at) {
    uint32_t edges = log->fault_edges.count;
    while (edges > 0 && log->fault_edges.items[edges - 1] > at)
        edges--;
    return edges % 2 == 1;
}

void request_log_begin(struct request_log *log, uint32_t group, uint64_t due) {
    struct request_tally *tally = &log->groups[group];
    tally->under_way++;
    if (tally->waits_since == UINT64_MAX)
        tally->waits_since = due > tally->last_answer ? due : tally->last_answer;
}

void request_log_forget(struct request_log *log, uint32_t group) {
    struct request_tally *tally = &log->groups[group];
    if (--tally->under_way == 0)
        tally->waits_since = UINT64_MAX;
}

/* Only an answer ends an outage. Time in which the group wants nothing is none. */
static void time_outage(struct request_tally *tally, const struct request_record *request) {
    uint64_t outage = request->ended - tally->waits_since;
    tally->longest_outage = outage > tally->longest_outage ? outage : tally->longest_outage;
    tally->under_way--;
    if (request->outcome != REQUEST_ANSWERED)
        return;
    tally->last_answer = request->ended;
    tally->waits_since = tally->under_way > 0 ? request->ended : UINT64_MAX;
}

/* The read and the write of one request each have all of its waiting, and none of the other. */
static void time_answer(struct request_tally *tally, const struct request_record *request) {
    uint64_t latency = request->ended - request->due;
    if (request->read_took != 0)
        histogram_add(&tally->read_latency, latency - request->write_took);
    if (request->write_took != 0)
        histogram_add(&tally->write_latency, latency - request->read_took);
}

static void count(struct request_counts *counts, const struct client_group *group,
                  const struct request_record *request) {
    bool is_answered = request->outcome == REQUEST_ANSWERED;
    counts->due++;
    counts->answered += is_answered;
    counts->at_once += is_answered && request->failures == 0 &&
                       request->begun - request->due <= group->timeout.nanoseconds;
}

static void keep(struct request_log *log, const struct request_record *request) {
    uint32_t *last = &log->last_dropped[request->client];
    bool is_dropped = request->outcome == REQUEST_DROPPED;
    if (is_dropped && *last != 0 &&
        request->due - log->records.items[*last - 1].due < DROPPED_TOGETHER_NANOSECONDS) {
        log->records.items[*last - 1].count++;
        return;
    }
    *LIST_ADD(&log->records) = *request;
    if (is_dropped)
        *last = log->records.count;
}

void request_log_add(struct request_log *log, uint32_t group,
                     const struct request_record *request) {
    const struct client_group *clients = &log->scenario->groups[group];
    struct request_tally *tally = &log->groups[group];
    CHECK(request->count == 1 && request->due <= request->begun);
    CHECK(request->begun + request->read_took + request->write_took <= request->ended);
    count(&tally->all, clients, request);
    if (is_in_faults(log, request->due))
        count(&tally->in_faults, clients, request);
    tally->unsent += !request->was_sent;
    tally->sent_in_time +=
        request->was_sent && request->begun < scenario_stop_of(log->scenario, clients).nanoseconds;
    if (request->was_sent)
        time_outage(tally, request);
    if (request->outcome == REQUEST_ANSWERED)
        time_answer(tally, request);
    if (log->keeps_records)
        keep(log, request);
}
