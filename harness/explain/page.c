#include "harness/explain/page.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/explain/load_series.h"
#include "harness/explain/page_choice.h"
#include "harness/programs/programs.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"
#include "server/text/json_values.h"

#include <inttypes.h>

/* page.html and reports/views, by way of harness/CMakeLists.txt. */
extern const char PAGE_TEMPLATE[], VIEWS_STYLE[], VIEWS_SCRIPT[];

/* Of each outcome. When there are more, a row stands for several requests in a row. */
enum { REQUEST_ROWS_MAX = 10000 };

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

static void set_numbered(json_t *object, uint32_t number, json_t *value) {
    char name[sizeof "4294967295"];
    (void)snprintf(name, sizeof name, "%u", number);
    json_set(object, name, value);
}

/* By their numbers: those of which the page has anything. */
static json_t *json_of_keys(const struct recording *recording, const struct page_choice *choice) {
    const struct history *history = recording->history;
    uint32_t count = history->key_count + recording->program_keys.count;
    bool *is_named = memory_allocate_zeroed(count + 1, sizeof *is_named);
    for (uint32_t i = 0; i < recording->count; i++)
        is_named[min_u64(page_key_of(recording, &recording->facts[i]), count)] |= choice->has[i];
    json_t *keys = json_object();
    struct buffer key = {0};
    for (uint32_t i = 0; i < count; i++) {
        if (!is_named[i] && i != choice->focus.key && i != choice->subject.key &&
            !(recording->state != NULL && state_log_shows_key(recording->state, &choice->focus, i)))
            continue;
        buffer_clear(&key);
        if (i < history->key_count)
            history_key_text(history, i, &key);
        else
            text_append(&key, recording->program_keys.items[i - history->key_count]);
        set_numbered(keys, i, json_of_bytes(buffer_bytes(&key)));
    }
    buffer_deinit(&key);
    memory_release(is_named);
    return keys;
}

/* What is true of a write beside its fact: [deletes, outcome], and for those that came with
 * expiry and counters [deletes, outcome, command, whether it makes a value]. */
static json_t *json_of_write(const struct history *history, uint32_t id) {
    static const char *const OUTCOMES[] = {[WRITE_UNDER_WAY] = "under way",
                                           [WRITE_ACKNOWLEDGED] = "acknowledged",
                                           [WRITE_IN_DOUBT] = "in doubt",
                                           [WRITE_NOT_WRITTEN] = "refused"};
    const struct write_record *write = &history->writes[id];
    json_t *row = json_pack("[i s]", write->deletes,
                            write->is_declined ? "declined" : OUTCOMES[write->outcome]);
    if (write->action >= ACTION_FIRST_OF_TYPES || write->ttl != 0) {
        struct buffer terms = {0};
        history_append_terms(history, id, &terms);
        json_add(row, json_of_bytes(buffer_bytes(&terms)));
        json_add(row, json_integer(action_is(write->action, ACTION_VALUE)));
        buffer_deinit(&terms);
    }
    return row;
}

/* By their ids: those that the page's facts name. */
static json_t *json_of_writes(const struct recording *recording, const struct page_choice *choice) {
    const struct history *history = recording->history;
    bool *is_named = memory_allocate_zeroed(history->write_count + 1, sizeof *is_named);
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        for (uint32_t j = 0; choice->has[i] && j < fact->id_count; j++)
            is_named[min_u64(recording->ids[fact->ids_from + j], history->write_count)] = true;
    }
    json_t *writes = json_object();
    for (uint32_t id = 1; id < history->write_count; id++) {
        if (is_named[id])
            set_numbered(writes, id, json_of_write(history, id));
    }
    memory_release(is_named);
    return writes;
}

/* For each write of a lost update's key: the writes that its client had last seen. */
static json_t *json_of_seen(const struct recording *recording, const struct page_choice *choice) {
    const struct history *history = recording->history;
    json_t *seen = json_object();
    bool is_lost_update = subject_discarded_write(&choice->subject, recording) != 0;
    for (uint32_t i = 0; is_lost_update && i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (!choice->has[i] || fact->kind != FACT_WRITE || fact->key != choice->subject.key)
            continue;
        uint32_t id = recording->ids[fact->ids_from];
        const struct write_record *write = &history->writes[id];
        set_numbered(seen, id,
                     write->seen_count > 0
                         ? json_of_ids(history->seen + write->seen_from, write->seen_count)
                         : json_of_ids(&write->builds_on, write->blind && write->builds_on != 0));
    }
    return seen;
}

static json_t *json_of_lost(const struct recording *recording, const struct subject *subject) {
    json_t *lost = json_array();
    for (uint32_t i = 0; i < subject->id_count; i++) {
        uint32_t id = subject->ids[i];
        if (recording->history->writes[id].is_lost ||
            id == subject_discarded_write(subject, recording))
            json_add(lost, json_integer(id));
    }
    return lost;
}

enum request_fate { FATE_IN_TIME, FATE_LATE, FATE_FAILED, FATES };

static enum request_fate fate_of(const struct scenario *scenario,
                                 const struct request_record *request) {
    bool misses = objectives_are_missed_by(scenario, request);
    return request->outcome != REQUEST_ANSWERED ? FATE_FAILED : misses ? FATE_LATE : FATE_IN_TIME;
}

/* [due, latency, count, whether they are late] in microseconds; a latency of -1: they were not
 * answered. */
static void add_requests(json_t *rows, const struct scenario *scenario,
                         const struct request_record *requests, uint32_t count) {
    uint32_t all[FATES] = {0}, passed[FATES] = {0};
    uint64_t gathered[FATES] = {0};
    for (uint32_t i = 0; i < count; i++)
        all[fate_of(scenario, &requests[i])]++;
    for (uint32_t i = 0; i < count; i++) {
        enum request_fate fate = fate_of(scenario, &requests[i]);
        gathered[fate] += requests[i].count;
        if (++passed[fate] % (all[fate] / REQUEST_ROWS_MAX + 1) != 0 && passed[fate] < all[fate])
            continue;
        uint64_t latency = fate == FATE_FAILED ? NOT_YET : request_latency(&requests[i]);
        json_add(rows, json_pack("[o o o i]", json_of_microseconds(requests[i].due),
                                 json_of_microseconds(latency), json_of_count(gathered[fate]),
                                 fate == FATE_LATE));
        gathered[fate] = 0;
    }
}

static json_t *json_of_requests(const struct request_log *log) {
    json_t *rows = json_array();
    if (log != NULL) {
        add_requests(rows, log->scenario, log->records.items, log->records.count);
        add_requests(rows, log->scenario, log->omitted.items, log->omitted.count);
    }
    return rows;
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
 * it has failed], whether a read has failed, which fault] in microseconds; -1: none. */
static json_t *json_of_fact(const struct recording *recording, const struct fact *fact,
                            const char *turn) {
    uint32_t key = page_key_of(recording, fact);
    json_t *row = json_pack(
        "[o o i i i i o o]", json_of_microseconds(fact->at), json_of_microseconds(fact->until),
        (int)fact->kind, (int)fact->host, (int)fact->other, (int)key,
        json_of_ids(recording->ids + fact->ids_from, fact->id_count), json_of_words(fact));
    bool is_failed_read = fact->kind == FACT_READ && fact->has_failed;
    if (turn != NULL || fact->program != NULL || is_failed_read || fact->kind == FACT_FAULT)
        json_add(row, json_of_text(turn != NULL ? turn : ""));
    if (fact->program != NULL)
        json_add(row, json_pack("[i b]", (int)fact->program->kind, fact->program->has_failed));
    if (is_failed_read || fact->kind == FACT_FAULT) {
        json_add(row, json_array());
        json_add(row, json_boolean(is_failed_read));
    }
    if (fact->kind == FACT_FAULT)
        json_add(row, json_of_count(fact->fault));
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

/* [from, until] for each enum fact_sort. */
static json_t *json_of_spans(const struct page_choice *choice) {
    json_t *spans = json_array();
    for (int sort = 0; sort < SORT_COUNT; sort++)
        json_add(spans, json_pack("[o o]", json_of_microseconds(choice->spans[sort].from),
                                  json_of_microseconds(choice->spans[sort].until)));
    return spans;
}

static json_t *json_of_opening(const struct page_choice *choice, const struct page_wish *wish) {
    return JSON_OBJECT_OF({"at", json_of_microseconds(choice->focus.moments[0])},
                          {"view", json_of_text(wish->view != NULL ? wish->view : "")},
                          {"isKeyAsked", json_boolean(wish->key != KEY_NONE)},
                          {"isAsked", json_boolean(wish->at != NOT_YET)},
                          {"key", json_integer((int)choice->focus.key)},
                          {"partition", json_integer((int)choice->focus.partition)},
                          {"node", json_integer((int)choice->subject.node)});
}

static json_t *json_of_figures(const struct run_result *result) {
    json_t *figures = json_object();
    for (int i = 0; i < FIGURE_COUNT; i++)
        json_set(figures, figure_name((enum figure)i), json_of_count(result->figures[i]));
    return figures;
}

static json_t *json_of_run(const struct recording *recording, const struct page_choice *choice) {
    const struct run_result *result = &recording->result;
    const struct subject *subject = &choice->subject;
    const char *verdict = run_report_verdict(&(struct run_report){.result = *result});
    bool has_failed = result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED;
    struct instant end = has_failed ? result->violation.at : result->ended;
    json_t *service = json_object();
    service_report_add_json(&result->service, service);
    return JSON_OBJECT_OF(
        {"scenario", json_of_text(recording->scenario->name)},
        {"seed", json_sprintf("%" PRIu64, recording->seed)},
        {"property", json_of_text(has_failed ? oracle_name(result->violation.oracle) : "")},
        {"verdict", json_of_text(verdict)}, {"proves", json_of_text(recording->scenario->proves)},
        {"because", json_of_text(result->status == RUN_PASSED ? "" : result->sentence)},
        {"service", service}, {"wrong", json_of_microseconds(subject->until)},
        {"followed", json_of_followed(recording, choice->request)},
        {"spans", json_of_spans(choice)}, {"figures", json_of_figures(result)},
        {"figure", json_of_text(result->violation.limit.figure)},
        {"end", json_of_microseconds(end.nanoseconds)}, {"key", json_integer((int)subject->key)},
        {"ids", json_of_ids(subject->ids, subject->id_count)},
        {"lost", json_of_lost(recording, subject)}, {"seen", json_of_seen(recording, choice)},
        {"discarded", json_integer(subject_discarded_write(subject, recording))},
        {"nodes", json_integer(recording->scenario->cluster.node_count)},
        {"hosts", json_of_hosts(recording->scenario)}, {"keys", json_of_keys(recording, choice)},
        {"writes", json_of_writes(recording, choice)},
        {"within", json_of_time_limits(&recording->scenario->expect)},
        {"requests", json_of_requests(recording->history->requests)});
}

void page_append_data(const struct recording *recording, const struct page_wish *wish,
                      struct buffer *to) {
    struct page_choice choice = page_choice_make(recording, wish);
    json_t *run = json_of_run(recording, &choice);
    json_set(run, "opens", json_of_opening(&choice, wish));
    if (wish->replay != NULL) {
        json_set(run, "replay", json_of_text(wish->replay));
        json_set(run, "hasIndex", json_boolean(wish->has_index));
    }
    json_t *load =
        recording->load == NULL ? NULL : load_series_json(recording->load, &recording->result);
    if (load != NULL)
        json_set(run, "load", load);
    /* Facts and state are written piece by piece, because they are too large for one tree. */
    json_append_open(to, run, "facts");
    text_append(to, "[\n");
    const char *between = "";
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (!choice.has[i])
            continue;
        text_append(to, between);
        json_append(to, json_of_fact(recording, fact, turning_points_at(choice.points, fact)));
        between = ",\n";
    }
    text_append(to, "]");
    if (recording->state != NULL) {
        text_append(to, ",\"state\":");
        state_log_append_json(recording->state, &choice.focus, to);
    }
    text_append(to, "}");
    page_choice_deinit(&choice);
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

/* Returns what follows the comment. */
static const char *append_up_to(const char *html, const char *comment, struct buffer *to) {
    const char *place = strstr(html, comment);
    CHECK(place != NULL);
    buffer_append(to, bytes_of(html, (size_t)(place - html)));
    return place + strlen(comment);
}

void page_fill(const char *html, struct bytes data, struct buffer *to) {
    html = append_up_to(html, "/*STYLE*/", to);
    text_append(to, VIEWS_STYLE);
    html = append_up_to(html, "/*DATA*/", to);
    append_for_script(data, to);
    html = append_up_to(html, "/*VIEWS*/", to);
    text_append(to, VIEWS_SCRIPT);
    text_append(to, html);
}

void page_append(const struct recording *recording, const struct page_wish *wish,
                 struct buffer *to) {
    struct buffer data = {0};
    page_append_data(recording, wish, &data);
    page_fill(PAGE_TEMPLATE, buffer_bytes(&data), to);
    buffer_deinit(&data);
}
