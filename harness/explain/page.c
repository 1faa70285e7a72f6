#include "harness/explain/page.h"

#include "engine/base/text.h"
#include "harness/explain/claim_notes.h"
#include "harness/explain/missed_request.h"
#include "harness/explain/turning_points.h"
#include "harness/programs/programs.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"
#include "server/text/json_values.h"

/* page.html, by way of harness/CMakeLists.txt. */
extern const char PAGE_TEMPLATE[];

/* A browser gets slow with more. Then the page has only the messages of the verdict's key, and
 * those that were sent at about the time of the failure. */
enum { MESSAGES_MAX = 200000 };

/* What the page is about. */
struct focus {
    struct subject subject;
    const struct request_record *request; /* null: no request */
    uint64_t from, until;                 /* it has every message of this time */
};

static json_t *json_of_microseconds(uint64_t at) {
    return at == NOT_YET ? json_integer(-1) : json_of_decimal((double)at / 1000, 3);
}

static json_t *json_of_ids(const uint32_t *ids, uint32_t count) {
    json_t *array = json_array();
    for (uint32_t i = 0; i < count; i++)
        json_add(array, json_integer(ids[i]));
    return array;
}

static json_t *json_of_hosts(const struct scenario *scenario) {
    json_t *hosts = json_array();
    char name[2 * SCENARIO_NAME_MAX];
    for (uint32_t i = 0; i < scenario->cluster.node_count + scenario_client_count(scenario); i++) {
        scenario_host_name(scenario, i, name);
        json_add(hosts, json_of_text(name));
    }
    return hosts;
}

static json_t *json_of_keys(const struct recording *recording) {
    const struct history *history = recording->history;
    json_t *keys = json_array();
    struct buffer key = {0};
    for (uint32_t i = 0; i < history->key_count; i++) {
        buffer_clear(&key);
        history_key_text(history, i, &key);
        json_add(keys, json_of_bytes(buffer_bytes(&key)));
    }
    for (uint32_t i = 0; i < recording->program_keys.count; i++)
        json_add(keys, json_of_text(recording->program_keys.items[i]));
    buffer_deinit(&key);
    return keys;
}

/* What is true of a write beside its fact: [deletes, outcome], and for those that came with
 * expiry and counters [deletes, outcome, command, whether it makes a value]. */
static json_t *json_of_writes(const struct history *history) {
    static const char *const OUTCOMES[] = {[WRITE_UNDER_WAY] = "under way",
                                           [WRITE_ACKNOWLEDGED] = "acknowledged",
                                           [WRITE_IN_DOUBT] = "in doubt",
                                           [WRITE_NOT_WRITTEN] = "refused"};
    json_t *writes = json_pack("[[i s]]", 0, "");
    for (uint32_t i = 1; i < history->write_count; i++) {
        const struct write_record *write = &history->writes[i];
        json_t *row = json_pack("[i s]", write->deletes,
                                write->is_declined ? "declined" : OUTCOMES[write->outcome]);
        if (write->action >= ACTION_FIRST_OF_TYPES || write->ttl != 0) {
            struct buffer terms = {0};
            history_append_terms(history, i, &terms);
            json_add(row, json_of_bytes(buffer_bytes(&terms)));
            json_add(row, json_integer(action_is(write->action, ACTION_VALUE)));
            buffer_deinit(&terms);
        }
        json_add(writes, row);
    }
    return writes;
}

/* [due, latency, count, whether they miss an objective] in microseconds; a latency of -1: they were
 * not answered. */
static json_t *json_of_request(const struct scenario *scenario,
                               const struct request_record *request) {
    const struct client_group *group = scenario_group_of(scenario, request->client);
    uint64_t latency = request->outcome == REQUEST_ANSWERED ? request_latency(request) : NOT_YET;
    bool misses = false;
    for (uint32_t i = 0; !request->is_early && i < scenario->expect.objective_count; i++)
        misses |= objective_is_missed_by(&scenario->expect.objectives[i], group, request);
    return json_pack("[o o o i]", json_of_microseconds(request->due), json_of_microseconds(latency),
                     json_integer(request->count), misses);
}

static json_t *json_of_requests(const struct request_log *log) {
    json_t *requests = json_array();
    for (uint32_t i = 0; log != NULL && i < log->records.count; i++)
        json_add(requests, json_of_request(log->scenario, &log->records.items[i]));
    for (uint32_t i = 0; log != NULL && i < log->omitted.count; i++)
        json_add(requests, json_of_request(log->scenario, &log->omitted.items[i]));
    return requests;
}

static json_t *json_of_time_limits(const struct scenario_expectations *expect) {
    json_t *limits = json_array();
    for (uint32_t i = 0; i < expect->objective_count; i++) {
        if (expect->objectives[i].within.nanoseconds != 0)
            json_add(limits, json_of_microseconds(expect->objectives[i].within.nanoseconds));
    }
    return limits;
}

static json_t *json_of_words(const struct fact *fact) {
    struct buffer words = {0};
    if (fact->kind == FACT_MESSAGE)
        fact_append_message(fact, &words);
    else if (fact->is_stored && fact->id_count == 0)
        text_append(&words, "stored");
    else if (fact->text != NULL)
        text_append(&words, fact->text);
    json_t *text = json_of_bytes(buffer_bytes(&words));
    buffer_deinit(&words);
    return text;
}

/* [at, until, kind, host, other, key, ids, text, turning point, [kind of a program's event, whether
 * it has failed]] in microseconds; -1: none. */
static json_t *json_of_fact(const struct recording *recording, const struct fact *fact,
                            const char *turn) {
    uint32_t key =
        fact->program_key != 0 ? recording->history->key_count + fact->program_key - 1 : fact->key;
    json_t *row = json_pack("[o o i i i i o o]", json_of_microseconds(fact->at),
                            json_of_microseconds(fact->until), (int)fact->kind, (int)fact->host,
                            (int)fact->other, (int)key,
                            json_of_ids(recording->ids + fact->ids_from, fact->id_count),
                            json_of_words(fact));
    if (turn != NULL || fact->program != NULL)
        json_add(row, json_of_text(turn != NULL ? turn : ""));
    if (fact->program != NULL)
        json_add(row, json_pack("[i b]", (int)fact->program->kind, fact->program->has_failed));
    return row;
}

/* [begun, ended, host]; empty without a request. */
static json_t *json_of_followed(const struct recording *recording,
                                const struct request_record *request) {
    if (request == NULL)
        return json_array();
    return json_pack("[o o i]", json_of_microseconds(request->begun),
                     json_of_microseconds(request->ended),
                     (int)(recording->scenario->cluster.node_count + request->client));
}

static json_t *json_of_run(const struct recording *recording, const struct focus *focus) {
    const struct run_result *result = &recording->result;
    const struct subject *subject = &focus->subject;
    const char *verdict = run_report_verdict(&(struct run_report){.result = *result});
    bool has_failed = result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED;
    struct instant end = has_failed ? result->violation.at : result->ended;
    json_t *service = json_object();
    service_report_add_json(&result->service, service);
    return JSON_OBJECT_OF(
        {"scenario", json_of_text(recording->scenario->name)},
        {"seed", json_of_count(recording->seed)},
        {"property", json_of_text(has_failed ? oracle_name(result->violation.oracle) : "")},
        {"verdict", json_of_text(verdict)}, {"proves", json_of_text(recording->scenario->proves)},
        {"because", json_of_text(result->status == RUN_PASSED ? "" : result->sentence)},
        {"service", service}, {"wrong", json_of_microseconds(subject->until)},
        {"followed", json_of_followed(recording, focus->request)},
        {"messages",
         json_pack("[o o]", json_of_microseconds(focus->from), json_of_microseconds(focus->until))},
        {"end", json_of_microseconds(end.nanoseconds)}, {"key", json_integer((int)subject->key)},
        {"ids", json_of_ids(subject->ids, subject->id_count)},
        {"nodes", json_integer(recording->scenario->cluster.node_count)},
        {"hosts", json_of_hosts(recording->scenario)}, {"keys", json_of_keys(recording)},
        {"writes", json_of_writes(recording->history)},
        {"within", json_of_time_limits(&recording->scenario->expect)},
        {"requests", json_of_requests(recording->history->requests)});
}

/* Claims about a key are shown with whichever key is chosen. */
static bool is_shown(const struct focus *focus, struct claim_choice *claims,
                     const struct fact *fact) {
    const struct subject *subject = &focus->subject;
    if (fact->kind == FACT_MESSAGE)
        return (fact->at >= focus->from && fact->at <= focus->until) ||
               (fact->key != KEY_NONE && fact->key == subject->key);
    if (fact->claim != CLAIM_NONE)
        return claim_choice_takes(claims, fact) ||
               (fact->key != KEY_NONE && fact->claim != CLAIM_STAMP);
    if (fact->kind == FACT_NOTE && fact->partition != 0)
        return fact->partition == subject->partition;
    return fact->kind != FACT_TALK && (fact->kind != FACT_NOTE || fact->level <= NOTE_INFO);
}

/* The time of MESSAGES_MAX messages around this moment. */
static void limit_messages(const struct recording *recording, uint64_t at, struct focus *focus) {
    LIST_OF(uint64_t) sent = {0};
    uint32_t before = 0;
    for (uint32_t i = 0; i < recording->count; i++) {
        if (recording->facts[i].kind != FACT_MESSAGE)
            continue;
        *LIST_ADD(&sent) = recording->facts[i].at;
        before += recording->facts[i].at < at;
    }
    if (sent.count > MESSAGES_MAX) {
        uint32_t first = before > MESSAGES_MAX / 2 ? before - MESSAGES_MAX / 2 : 0;
        first = first < sent.count - MESSAGES_MAX ? first : sent.count - MESSAGES_MAX;
        focus->from = sent.items[first];
        focus->until = sent.items[first + MESSAGES_MAX - 1];
    }
    LIST_DEINIT(&sent);
}

static struct focus focus_of(const struct recording *recording) {
    struct focus focus = {.subject = subject_of(recording),
                          .request = missed_request_of(recording).followed,
                          .until = NOT_YET};
    uint64_t at = focus.subject.until;
    if (focus.request != NULL) {
        focus.subject.key = recording->history->log->operations[focus.request->operation].key;
        at = focus.request->begun;
    }
    limit_messages(recording, at, &focus);
    return focus;
}

void page_append_data(const struct recording *recording, struct buffer *to) {
    struct focus focus = focus_of(recording);
    struct turning_points *points = turning_points_find(recording, &focus.subject);
    struct claim_choice claims;
    claim_choice_init(&claims, recording, focus.subject.key, &focus.subject);
    json_append(to, json_of_run(recording, &focus));
    /* Facts may be millions, so they are written one by one, in place of the closing brace. */
    to->size--;
    text_append(to, ",\"facts\":[\n");
    const char *between = "";
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (!is_shown(&focus, &claims, fact))
            continue;
        text_append(to, between);
        json_append(to, json_of_fact(recording, fact, turning_points_at(points, fact)));
        between = ",\n";
    }
    text_append(to, "]}");
    turning_points_free(points);
}

/* A text in the data may not end the script that holds it. */
static void append_for_script(struct bytes data, struct buffer *to) {
    for (size_t i = 0; i < data.size; i++) {
        if (data.data[i] == '<')
            text_append(to, "\\u003c");
        else
            buffer_put_u8(to, data.data[i]);
    }
}

void page_append(const struct recording *recording, struct buffer *to) {
    static const char PLACE[] = "/*DATA*/";
    const char *place = strstr(PAGE_TEMPLATE, PLACE);
    struct buffer data = {0};
    CHECK(place != NULL);
    page_append_data(recording, &data);
    buffer_append(to, bytes_of(PAGE_TEMPLATE, (size_t)(place - PAGE_TEMPLATE)));
    append_for_script(buffer_bytes(&data), to);
    text_append(to, place + sizeof PLACE - 1);
    buffer_deinit(&data);
}
