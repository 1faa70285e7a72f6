#include "harness/explain/missed_request.h"

enum wanted { WANTS_ANY, WANTS_READ, WANTS_WRITE };

/* The metrics that single requests make up, by how their names begin. */
static const struct concern {
    const char *metric;
    enum wanted wanted;
    bool is_failure; /* else slowness */
} CONCERNS[] = {{"read_microseconds", WANTS_READ, false},
                {"read_attempt", WANTS_READ, false},
                {"write_microseconds", WANTS_WRITE, false},
                {"write_attempt", WANTS_WRITE, false},
                {"rate_reached", WANTS_ANY, false},
                {"requests_unsent", WANTS_ANY, false},
                {"reads_failed", WANTS_READ, true},
                {"writes_refused", WANTS_WRITE, true},
                {"writes_in_doubt", WANTS_WRITE, true},
                {"availability", WANTS_ANY, true},
                {"answered", WANTS_ANY, true},
                {"attempts_succeeded", WANTS_ANY, true},
                {"requests_unanswered", WANTS_ANY, true},
                {"failures", WANTS_ANY, true},
                {"outage", WANTS_ANY, true}};

bool recording_misses_bound(const struct recording *recording) {
    enum oracle oracle = recording->result.violation.oracle;
    return recording->result.status == RUN_FAILED &&
           (oracle == ORACLE_FIGURES || oracle == ORACLE_OBJECTIVES);
}

static const struct concern *concern_of(const char *metric) {
    for (size_t i = 0; i < sizeof CONCERNS / sizeof CONCERNS[0]; i++) {
        if (strncmp(metric, CONCERNS[i].metric, strlen(CONCERNS[i].metric)) == 0)
            return &CONCERNS[i];
    }
    return NULL;
}

static bool has_own_attempt(const struct request_record *request) {
    return request->was_sent && request->operation != REQUEST_NO_OPERATION;
}

static bool is_meant(const struct recording *recording, const struct concern *concern,
                     const struct request_record *request) {
    const struct history *history = recording->history;
    const char *group = recording->scenario->groups[history->client_group[request->client]].name;
    const char *named = recording->result.violation.limit.clients;
    if (!has_own_attempt(request) || (named[0] != 0 && strcmp(named, group) != 0))
        return false;
    bool writes = request->kind == REQUEST_WRITE;
    bool is_answered = request->outcome == REQUEST_ANSWERED;
    return concern->wanted != (writes ? WANTS_READ : WANTS_WRITE) &&
           (concern->is_failure ? !is_answered || request->failures > 0 : is_answered);
}

/* Of failures the first, and one that got no answer at all before one that was retried. */
static bool tells_more(const struct concern *concern, const struct request_record *request,
                       const struct request_record *other) {
    if (!concern->is_failure)
        return request_latency(request) > request_latency(other);
    if ((request->outcome == REQUEST_ANSWERED) != (other->outcome == REQUEST_ANSWERED))
        return other->outcome == REQUEST_ANSWERED;
    return request->due < other->due;
}

static const struct request_record *behind_bound(const struct recording *recording) {
    const struct request_log *log = recording->history->requests;
    const struct concern *concern = concern_of(recording->result.violation.limit.figure);
    const struct request_record *best = NULL;
    for (uint32_t i = 0; concern != NULL && i < log->records.count; i++) {
        const struct request_record *request = &log->records.items[i];
        if (is_meant(recording, concern, request) &&
            (best == NULL || tells_more(concern, request, best)))
            best = request;
    }
    return best;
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
    bool is_objective = recording->result.violation.oracle == ORACLE_OBJECTIVES;
    missed.request = is_objective ? behind_objective(recording) : behind_bound(recording);
    if (missed.request != NULL)
        missed.followed = followed_for(recording->history, missed.request);
    return missed;
}
