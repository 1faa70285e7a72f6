#include "harness/judge/record/request_log.h"

#include "harness/judge/record/objectives.h"
#include "harness/judge/record/ramp.h"

#include <stdlib.h>

enum { DROPPED_TOGETHER_NANOSECONDS = 10000000 };

struct request_log *request_log_create(const struct scenario *scenario, bool keeps_records) {
    struct request_log *log = calloc(1, sizeof *log + scenario->group_count * sizeof *log->groups);
    CHECK(log != NULL);
    log->scenario = scenario;
    log->keeps_records = keeps_records;
    log->formed_at = UINT64_MAX;
    log->ramp = ramp_create(scenario);
    log->objectives = memory_allocate_zeroed(SCENARIO_OBJECTIVES_MAX, sizeof *log->objectives);
    for (uint32_t i = 0; i < scenario->group_count; i++)
        log->groups[i].waits_since = UINT64_MAX;
    return log;
}

void request_log_destroy(struct request_log *log) {
    if (log == NULL)
        return;
    LIST_DEINIT(&log->records);
    LIST_DEINIT(&log->fault_edges);
    LIST_DEINIT(&log->omitted);
    for (uint32_t i = 0; i < SCENARIO_OBJECTIVES_MAX; i++)
        LIST_DEINIT(&log->objectives[i]);
    memory_release(log->objectives);
    memory_release(log->ramp);
    free(log);
}

void request_log_note_faults(struct request_log *log, bool are_active, struct instant now) {
    if (are_active != (log->fault_edges.count % 2 == 1))
        *LIST_ADD(&log->fault_edges) = now.nanoseconds;
}

bool request_log_is_in_faults(const struct request_log *log, uint64_t at) {
    uint32_t edges = log->fault_edges.count;
    while (edges > 0 && log->fault_edges.items[edges - 1] > at)
        edges--;
    return edges % 2 == 1;
}

bool request_log_is_early(const struct request_log *log, uint64_t at) {
    return at < log->formed_at && at <= FORMING_NANOSECONDS_MAX && log->fault_edges.count == 0;
}

void request_log_begin(struct request_log *log, uint32_t group, uint64_t due) {
    struct request_tally *tally = &log->groups[group];
    tally->under_way++;
    if (tally->waits_since == UINT64_MAX)
        tally->waits_since = due > tally->last_answer ? due : tally->last_answer;
}

/* Only an answer ends an outage. Time in which the group wants nothing is none. */
static void time_outage(struct request_tally *tally, const struct request_record *request) {
    uint64_t outage = request->ended - tally->waits_since;
    if (outage > tally->longest_outage) {
        tally->longest_outage = outage;
        tally->longest_outage_from = tally->waits_since;
    }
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
        request_log_is_in_faults(log, request->due) ==
            request_log_is_in_faults(log, log->records.items[*last - 1].due)) {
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

static void tally_request(struct request_log *log, uint32_t group,
                          const struct request_record *request) {
    const struct scenario *scenario = log->scenario;
    const struct client_group *clients = &scenario->groups[group];
    struct request_tally *tally = &log->groups[group];
    count(&tally->all, clients, request);
    if (request_log_is_in_faults(log, request->due))
        count(&tally->in_faults, clients, request);
    tally->unsent += !request->was_sent;
    tally->sent_in_time +=
        request->was_sent && request->begun < scenario_stop_of(scenario, clients).nanoseconds;
    if (request->outcome == REQUEST_ANSWERED)
        time_answer(tally, request);
    if (log->ramp != NULL)
        ramp_count(log->ramp, clients, request);
    for (uint32_t i = 0; i < scenario->expect.objective_count; i++)
        objective_count(&log->objectives[i], &scenario->expect.objectives[i], clients, request);
}

static void keep_omitted(struct request_log *log, const struct request_record *request) {
    if (log->omitted.count > 0) {
        struct request_record *last = &log->omitted.items[log->omitted.count - 1];
        if (last->ended == request->ended &&
            request->due - last->due < DROPPED_TOGETHER_NANOSECONDS) {
            last->count++;
            return;
        }
    }
    *LIST_ADD(&log->omitted) = *request;
}

static void add_omitted(struct request_log *log, uint32_t group,
                        const struct request_record *request, uint64_t from, uint64_t pace) {
    const struct scenario_expectations *expect = &log->scenario->expect;
    const struct client_group *clients = &log->scenario->groups[group];
    uint64_t stop = scenario_stop_of(log->scenario, clients).nanoseconds;
    struct request_record omitted = *request;
    omitted.was_sent = false;
    omitted.dialling = 0;
    for (omitted.due = from + pace; omitted.due < request->ended && omitted.due < stop;
         omitted.due += pace) {
        bool has_missed = false;
        omitted.begun = omitted.due;
        if (clients->program.words == NULL)
            omitted.kind = next_kind(&log->groups[group], clients);
        for (uint32_t i = 0; i < expect->objective_count; i++) {
            if (!objective_is_missed_by(&expect->objectives[i], clients, &omitted))
                continue;
            objective_count(&log->objectives[i], &expect->objectives[i], clients, &omitted);
            has_missed = true;
        }
        if (has_missed && log->keeps_records)
            keep_omitted(log, &omitted);
    }
}

/* Each answer moves the usual latency by a small step, so a few slow ones hardly change it. A
 * program can have several requests under way, and is held up only since the last one ended. */
static void follow_pace(struct request_log *log, uint32_t group,
                        const struct request_record *request) {
    enum { STEPS = 16, GUESSED_NANOSECONDS = 1000000 };
    struct client_pace *pace = &log->paces[request->client];
    uint64_t idle_since = pace->pause_count++ == 0 ? log->scenario->groups[group].start.nanoseconds
                                                   : pace->last_ended;
    uint64_t from = request->begun > idle_since ? request->begun : idle_since;
    uint64_t usual = pace->latency, latency = request_latency(request);
    pace->pause_sum += from - idle_since;
    pace->last_ended = request->ended;
    add_omitted(log, group, request, from + request->dialling,
                pace->pause_sum / pace->pause_count + (usual != 0 ? usual : GUESSED_NANOSECONDS));
    if (request->failures == 0)
        pace->latency = usual == 0        ? latency
                        : latency > usual ? usual + usual / STEPS
                                          : usual - usual / STEPS;
}

void request_log_add(struct request_log *log, uint32_t group,
                     const struct request_record *request) {
    CHECK(request->count == 1 && request->due <= request->begun);
    CHECK(request->begun + request->dialling + request->read_took + request->write_took <=
          request->ended);
    struct request_record counted = *request;
    if (request->was_sent)
        time_outage(&log->groups[group], request);
    else
        counted.kind = next_kind(&log->groups[group], &log->scenario->groups[group]);
    tally_request(log, group, &counted);
    /* Operations that are written out have no pace. */
    if (log->scenario->expect.objective_count > 0 &&
        scenario_draws_for(log->scenario, &log->scenario->groups[group]) &&
        log->scenario->groups[group].rate_millis == 0)
        follow_pace(log, group, &counted);
    if (log->keeps_records)
        keep(log, &counted);
}
