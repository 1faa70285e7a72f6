#include "harness/explain/missed_request.h"

#include "engine/base/min_max.h"
#include "harness/judge/record/figure_witnesses.h"

enum { MILLISECOND = 1000000 };

/* Which request shows why a metric is beyond its bound. */
enum wanted {
    WANTS_COUNTED, /* the first that history_count() has counted, if the metric is too high */
    WANTS_NONE,
    WANTS_READ_TIME, /* these four: the slowest, or for too low a metric the quickest */
    WANTS_WRITE_TIME,
    WANTS_READ_ATTEMPT_TIME,
    WANTS_WRITE_ATTEMPT_TIME,
    WANTS_FAILURE,
    WANTS_FAILURE_IN_FAULTS,
    WANTS_HOLD_UP, /* one that failed, or else the slowest */
    WANTS_OUTAGE,  /* the one that takes the longest outage beyond the bound */
    WANTS_UNSENT,  /* or else the one that waited longest to be sent */
    WANTS_NO_SPACE,
    WANTS_ANY,
    WANTS_SUCCESS,
    WANTS_SUCCESS_IN_FAULTS,
    WANTS_WRITE,
    WANTS_UPDATE,
};

/* No request is to blame if a metric without a row is too low: nothing made a read stale, say. */
static const struct concern {
    enum wanted too_high, too_low;
} CONCERNS[FIGURE_COUNT] = {
    [FIGURE_OPERATIONS] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_OPERATIONS_IN_FAULTS] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_READS] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_WRITES] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_CART_ITEMS_ADDED] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_RATE_LIMIT_ADMITTED] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_LOCKS_GRANTED] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_SESSION_CHECKS] = {WANTS_COUNTED, WANTS_HOLD_UP},
    [FIGURE_REQUESTS_DUE] = {WANTS_ANY, WANTS_HOLD_UP},
    [FIGURE_KEYS] = {WANTS_WRITE, WANTS_HOLD_UP},
    [FIGURE_UPDATES_APPLIED] = {WANTS_UPDATE, WANTS_HOLD_UP},
    [FIGURE_AVAILABILITY_PERMILLE] = {WANTS_SUCCESS, WANTS_HOLD_UP},
    [FIGURE_AVAILABILITY_IN_FAULTS_PERMILLE] = {WANTS_SUCCESS_IN_FAULTS, WANTS_FAILURE_IN_FAULTS},
    [FIGURE_ANSWERED_PERMILLE] = {WANTS_SUCCESS, WANTS_FAILURE},
    [FIGURE_ATTEMPTS_SUCCEEDED_PERMILLE] = {WANTS_SUCCESS, WANTS_FAILURE},
    [FIGURE_RATE_REACHED_PERMILLE] = {WANTS_SUCCESS, WANTS_UNSENT},
    [FIGURE_REQUESTS_UNANSWERED] = {WANTS_FAILURE, WANTS_NONE},
    [FIGURE_REQUESTS_UNSENT] = {WANTS_UNSENT, WANTS_NONE},
    [FIGURE_OUTAGE_MILLISECONDS_MAX] = {WANTS_OUTAGE, WANTS_OUTAGE},
    [FIGURE_WRITES_REFUSED_FOR_SPACE] = {WANTS_NO_SPACE, WANTS_NONE},
    [FIGURE_READ_MICROSECONDS_P50] = {WANTS_READ_TIME, WANTS_READ_TIME},
    [FIGURE_READ_MICROSECONDS_P99] = {WANTS_READ_TIME, WANTS_READ_TIME},
    [FIGURE_READ_MICROSECONDS_P999] = {WANTS_READ_TIME, WANTS_READ_TIME},
    [FIGURE_READ_MICROSECONDS_MAX] = {WANTS_READ_TIME, WANTS_READ_TIME},
    [FIGURE_WRITE_MICROSECONDS_P50] = {WANTS_WRITE_TIME, WANTS_WRITE_TIME},
    [FIGURE_WRITE_MICROSECONDS_P99] = {WANTS_WRITE_TIME, WANTS_WRITE_TIME},
    [FIGURE_WRITE_MICROSECONDS_P999] = {WANTS_WRITE_TIME, WANTS_WRITE_TIME},
    [FIGURE_WRITE_MICROSECONDS_MAX] = {WANTS_WRITE_TIME, WANTS_WRITE_TIME},
    [FIGURE_READ_ATTEMPT_MICROSECONDS_P99] = {WANTS_READ_ATTEMPT_TIME, WANTS_READ_ATTEMPT_TIME},
    [FIGURE_WRITE_ATTEMPT_MICROSECONDS_P99] = {WANTS_WRITE_ATTEMPT_TIME, WANTS_WRITE_ATTEMPT_TIME}};

struct search {
    const struct history *history;
    enum figure figure;
    enum wanted wanted;
    bool is_too_low;
    const struct request_tally *outage; /* the bound's group with the longest outage */
    uint64_t outage_allowed;            /* nanoseconds */
};

bool recording_misses_bound(const struct recording *recording) {
    enum oracle oracle = recording->result.violation.oracle;
    return recording->result.status == RUN_FAILED &&
           (oracle == ORACLE_FIGURES || oracle == ORACLE_OBJECTIVES);
}

static bool has_own_attempt(const struct request_record *request) {
    return request->was_sent && request->operation != REQUEST_NO_OPERATION;
}

/* A request's rank is 0 if it shows nothing. The first one of the highest rank is followed. */
static uint64_t rank_of_time(const struct search *search, const struct request_record *request,
                             uint64_t took, uint64_t time) {
    if (request->outcome != REQUEST_ANSWERED || took == 0)
        return 0;
    return search->is_too_low ? UINT64_MAX - time : time;
}

/* One that got no answer at all ranks above one that was retried. */
static uint64_t rank_of_failure(const struct request_record *request) {
    return request->outcome != REQUEST_ANSWERED ? UINT64_MAX - !request->was_sent
           : request->failures > 0              ? UINT64_MAX - 2
                                                : 0;
}

static uint64_t rank_of_hold_up(const struct request_record *request) {
    return max_u64(rank_of_failure(request), request_latency(request));
}

/* Of the requests that wait when the outage passes its bound, the one sent nearest to its start:
 * one from long before may hang for another reason. If none waits, the last one that has failed. */
static uint64_t rank_in_outage(const struct search *search, const struct request_record *request) {
    const struct history *history = search->history;
    const struct request_tally *tally = search->outage;
    uint64_t from = tally->longest_outage_from;
    uint64_t passed = from + min_u64(search->outage_allowed, tally->longest_outage - 1);
    if (tally != &history->requests->groups[history->client_group[request->client]] ||
        !request->was_sent || request->ended < from || request->due > passed)
        return 0;
    if (request->ended > passed)
        return UINT64_MAX - (max_u64(request->begun, from) - min_u64(request->begun, from));
    return request->outcome != REQUEST_ANSWERED ? request->ended : 0;
}

static bool has_counted_attempt(const struct search *search, const struct request_record *request,
                                const struct logged_operation *last) {
    const struct history *history = search->history;
    const struct logged_operation *counted =
        figure_witness_operation(history, search->figure, history->client_group[request->client]);
    return counted != NULL && counted->connection == last->connection &&
           counted->begun >= request->begun && counted <= last;
}

/* Of what only a request's last attempt can tell. */
static uint64_t rank_of_attempt(const struct search *search, const struct request_record *request) {
    if (!has_own_attempt(request))
        return 0;
    const struct logged_operation *last = &search->history->log->operations[request->operation];
    enum client_action action = search->history->writes[last->write].action;
    if (search->wanted == WANTS_COUNTED)
        return has_counted_attempt(search, request, last);
    if (search->wanted == WANTS_NO_SPACE) /* A full replica may fail a write without saying why. */
        return last->write == 0 ? 0 : rank_of_failure(request);
    return last->write != 0 && request->outcome == REQUEST_ANSWERED &&
           (search->wanted == WANTS_WRITE || action_is(action, ACTION_ADDS | ACTION_DATES));
}

static uint64_t rank_of(const struct search *search, const struct request_record *request) {
    bool is_in_faults = request_log_is_in_faults(search->history->requests, request->due);
    uint64_t latency = request_latency(request);
    switch (search->wanted) {
    case WANTS_READ_TIME:
        return rank_of_time(search, request, request->read_took, latency - request->write_took);
    case WANTS_WRITE_TIME:
        return rank_of_time(search, request, request->write_took, latency - request->read_took);
    case WANTS_READ_ATTEMPT_TIME:
        return rank_of_time(search, request, request->read_took, request->read_took);
    case WANTS_WRITE_ATTEMPT_TIME:
        return rank_of_time(search, request, request->write_took, request->write_took);
    case WANTS_FAILURE:
        return rank_of_failure(request);
    case WANTS_FAILURE_IN_FAULTS:
        return is_in_faults ? rank_of_hold_up(request) : 0;
    case WANTS_HOLD_UP:
        return rank_of_hold_up(request);
    case WANTS_OUTAGE:
        return search->outage != NULL ? rank_in_outage(search, request) : 0;
    case WANTS_UNSENT:
        return request->was_sent ? request->begun - request->due : UINT64_MAX;
    case WANTS_ANY:
        return 1;
    case WANTS_SUCCESS:
        return rank_of_failure(request) == 0;
    case WANTS_SUCCESS_IN_FAULTS:
        return is_in_faults && rank_of_failure(request) == 0;
    case WANTS_COUNTED:
    case WANTS_NO_SPACE:
    case WANTS_WRITE:
    case WANTS_UPDATE:
        return rank_of_attempt(search, request);
    case WANTS_NONE:
        break;
    }
    return 0;
}

/* The run's totals of requests leave preloads out, and its totals of attempts do not. */
static bool is_meant(const struct recording *recording, const struct search *search,
                     uint32_t index) {
    const struct client_group *group = &recording->scenario->groups[index];
    const char *named = recording->result.violation.limit.clients;
    return named[0] != 0 ? strcmp(named, group->name) == 0
                         : !group->preloads || search->wanted == WANTS_COUNTED;
}

/* A metric with a witness has the story of that witness (subject.h). */
static enum wanted wanted_for(const struct history *history, enum figure figure,
                              const struct broken_limit *limit) {
    enum wanted too_low = CONCERNS[figure].too_low;
    if (limit->bound == BOUND_AT_LEAST)
        return too_low == WANTS_COUNTED ? WANTS_NONE : too_low;
    if (limit->bound == BOUND_NO_SAMPLES)
        return WANTS_FAILURE;
    return figure_witness_find(history, figure, limit->clients) != NULL ? WANTS_NONE
                                                                        : CONCERNS[figure].too_high;
}

static const struct request_tally *longest_outage(const struct recording *recording,
                                                  const struct search *search) {
    const struct request_tally *longest = NULL;
    for (uint32_t i = 0; i < recording->scenario->group_count; i++) {
        const struct request_tally *tally = &search->history->requests->groups[i];
        if (is_meant(recording, search, i) &&
            tally->longest_outage > (longest != NULL ? longest->longest_outage : 0))
            longest = tally;
    }
    return longest;
}

static struct missed_request behind_bound(const struct recording *recording) {
    const struct broken_limit *limit = &recording->result.violation.limit;
    const struct history *history = recording->history;
    const struct request_log *log = history->requests;
    struct search search = {.history = history, .is_too_low = limit->bound == BOUND_AT_LEAST};
    if (!figure_find(limit->figure, &search.figure))
        return (struct missed_request){0};
    search.wanted = wanted_for(history, search.figure, limit);
    if (search.wanted == WANTS_OUTAGE) {
        search.outage = longest_outage(recording, &search);
        search.outage_allowed = limit->limit * MILLISECOND;
    }
    const struct request_record *best = NULL;
    uint64_t best_rank = 0;
    for (uint32_t i = 0; i < log->records.count; i++) {
        const struct request_record *request = &log->records.items[i];
        bool counts = is_meant(recording, &search, history->client_group[request->client]);
        uint64_t rank = counts ? rank_of(&search, request) : 0;
        if (rank > best_rank || (best != NULL && rank == best_rank && request->due < best->due)) {
            best = request;
            best_rank = rank;
        }
    }
    return (struct missed_request){.request = best, .outage = search.outage};
}

static const struct request_record *behind_objective(const struct recording *recording) {
    const struct objective_result *missed = service_report_first_missed(&recording->result.service);
    return missed != NULL && missed->good < missed->due ? &missed->missed : NULL;
}

static const struct request_record *followed_for(const struct history *history,
                                                 const struct request_record *missed) {
    bool was_sent = has_own_attempt(missed);
    const struct request_record *longest = was_sent ? missed : NULL;
    if (was_sent && missed->begun - missed->due <= missed->ended - missed->begun)
        return missed;
    for (uint32_t i = 0; i < history->requests->records.count; i++) {
        const struct request_record *other = &history->requests->records.items[i];
        bool is_in_the_way =
            has_own_attempt(other) && other->begun <= missed->begun &&
            other->ended >= missed->due &&
            history->client_group[other->client] == history->client_group[missed->client];
        if (is_in_the_way &&
            (longest == NULL || other->ended - other->begun > longest->ended - longest->begun))
            longest = other;
    }
    return longest;
}

struct missed_request missed_request_of(const struct recording *recording) {
    struct missed_request missed = {0};
    if (!recording_misses_bound(recording) || recording->history->requests == NULL)
        return missed;
    if (recording->result.violation.oracle == ORACLE_OBJECTIVES)
        missed.request = behind_objective(recording);
    else
        missed = behind_bound(recording);
    if (missed.request != NULL)
        missed.followed = followed_for(recording->history, missed.request);
    return missed;
}
