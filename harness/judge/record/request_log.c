#include "harness/judge/record/request_log.h"

#include "harness/judge/record/objectives.h"

#include <stdlib.h>

enum { DROPPED_TOGETHER_NANOSECONDS = 10000000 };

struct request_log *request_log_create(const struct scenario *scenario, bool keeps_records) {
    struct request_log *log = calloc(1, sizeof *log + scenario->group_count * sizeof *log->groups);
    CHECK(log != NULL);
    log->scenario = scenario;
    log->keeps_records = keeps_records;
    log->formed_at = UINT64_MAX;
    log->objectives = memory_allocate_zeroed(SCENARIO_OBJECTIVES_MAX, sizeof *log->objectives);
    for (uint32_t i = 0; i < scenario->expect.objective_count; i++)
        objective_begin(&log->objectives[i], &scenario->expect.objectives[i]);
    for (uint32_t i = 0; i < scenario->group_count; i++)
        log->groups[i].waits_since = UINT64_MAX;
    return log;
}

void request_log_destroy(struct request_log *log) {
    if (log == NULL)
        return;
    LIST_DEINIT(&log->records);
    LIST_DEINIT(&log->fault_edges);
    for (uint32_t i = 0; i < SCENARIO_CLIENTS_MAX; i++)
        LIST_DEINIT(&log->hold_ups[i]);
    memory_release(log->objectives);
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

bool request_log_is_early(const struct request_log *log, uint64_t begun) {
    return begun < log->formed_at && begun <= FORMING_NANOSECONDS_MAX &&
           log->fault_edges.count == 0;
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

static void add_latency(struct histogram *histogram, uint64_t *slowest, uint64_t latency) {
    histogram_add(histogram, latency);
    *slowest = latency > *slowest ? latency : *slowest;
}

/* The read and the write of one request each have all of its waiting, and none of the other. */
static void time_answer(struct request_tally *tally, const struct request_record *request) {
    uint64_t latency = request_latency(request);
    if (request->read_took != 0)
        add_latency(&tally->read_latency, &tally->slowest_read, latency - request->write_took);
    if (request->write_took != 0)
        add_latency(&tally->write_latency, &tally->slowest_write, latency - request->read_took);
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
    uint32_t *last = &log->last_dropped[request->client][request->kind];
    bool is_dropped = request->outcome == REQUEST_DROPPED;
    if (is_dropped && *last != 0 &&
        request->due - log->records.items[*last - 1].due < DROPPED_TOGETHER_NANOSECONDS &&
        is_in_faults(log, request->due) == is_in_faults(log, log->records.items[*last - 1].due)) {
        log->records.items[*last - 1].count++;
        return;
    }
    *LIST_ADD(&log->records) = *request;
    if (is_dropped)
        *last = log->records.count;
}

/* Nothing is drawn for a request that is not sent: the kind that is furthest behind its share of
 * the mix comes next. */
static enum request_type next_kind(struct request_tally *tally, const struct client_group *group) {
    int64_t *credits = tally->kind_credits, all = 0;
    for (enum client_action action = 0; action < ACTION_COUNT; action++) {
        credits[request_type_of(action)] += group->mix[action];
        all += group->mix[action];
    }
    enum request_type next = REQUEST_READ;
    for (enum request_type kind = 0; kind < REQUEST_TYPES; kind++)
        next = credits[kind] > credits[next] ? kind : next;
    credits[next] -= all;
    return next;
}

static void share_fate(const struct request_log *log, struct request_record *request) {
    const struct hold_up *all = log->hold_ups[request->client].items;
    uint32_t count = log->hold_ups[request->client].count;
    while (count > 0 && all[count - 1].begun > request->due)
        count--;
    if (count == 0 || all[count - 1].ended <= request->due || request->outcome != REQUEST_ANSWERED)
        return;
    request->is_held_up = true;
    request->failures++;
    request->outcome = all[count - 1].outcome;
    request->operation = all[count - 1].operation;
}

static void tally_request(struct request_log *log, uint32_t group,
                          const struct request_record *request) {
    const struct scenario *scenario = log->scenario;
    const struct client_group *clients = &scenario->groups[group];
    struct request_tally *tally = &log->groups[group];
    count(&tally->all, clients, request);
    if (is_in_faults(log, request->due))
        count(&tally->in_faults, clients, request);
    tally->unsent += !request->was_sent;
    tally->sent_in_time +=
        request->was_sent && request->begun < scenario_stop_of(scenario, clients).nanoseconds;
    if (request->is_early)
        return;
    if (request->outcome == REQUEST_ANSWERED)
        time_answer(tally, request);
    for (uint32_t i = 0; i < scenario->expect.objective_count; i++)
        objective_count(&log->objectives[i], &scenario->expect.objectives[i], clients, request);
}

void request_log_add(struct request_log *log, uint32_t group,
                     const struct request_record *request) {
    CHECK(request->count == 1 && request->due <= request->begun);
    CHECK(request->begun + request->dialling + request->read_took + request->write_took <=
          request->ended);
    struct request_record counted = *request;
    counted.is_early = request_log_is_early(log, request->due);
    share_fate(log, &counted);
    if (request->was_sent)
        time_outage(&log->groups[group], request);
    else
        counted.kind = next_kind(&log->groups[group], &log->scenario->groups[group]);
    if (request->was_sent && request->failures > 0 && log->scenario->groups[group].rate_millis != 0)
        *LIST_ADD(&log->hold_ups[request->client]) =
            (struct hold_up){request->begun, request->ended, request->operation, request->outcome};
    tally_request(log, group, &counted);
    if (log->keeps_records)
        keep(log, &counted);
}
