#include "harness/explain/page.h"

#include "engine/base/text.h"
#include "harness/explain/claim_notes.h"
#include "harness/explain/turning_points.h"
#include "harness/judge/record/request_log.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"

#include <inttypes.h>

/* page.html, by way of harness/CMakeLists.txt. */
extern const char PAGE_TEMPLATE[];

static void append_microseconds(struct buffer *to, uint64_t at) {
    if (at == NOT_YET)
        text_append(to, "-1");
    else
        append_format(to, "%" PRIu64 ".%03" PRIu64, at / 1000, at % 1000);
}

static void append_ids(struct buffer *to, const uint32_t *ids, uint32_t count) {
    text_append(to, "[");
    for (uint32_t i = 0; i < count; i++)
        append_format(to, "%s%u", i == 0 ? "" : ",", ids[i]);
    text_append(to, "]");
}

static void append_hosts(const struct recording *recording, struct buffer *to) {
    uint32_t count =
        recording->scenario->cluster.node_count + scenario_client_count(recording->scenario);
    char name[2 * SCENARIO_NAME_MAX];
    append_format(to, "\"nodes\":%u,\"hosts\":[", recording->scenario->cluster.node_count);
    for (uint32_t i = 0; i < count; i++) {
        scenario_host_name(recording->scenario, i, name);
        text_append(to, i == 0 ? "" : ",");
        append_json_text(to, name);
    }
    text_append(to, "],\"keys\":[");
    struct buffer key = {0};
    for (uint32_t i = 0; i < recording->history->key_count; i++) {
        buffer_clear(&key);
        history_key_text(recording->history, i, &key);
        buffer_put_u8(&key, 0);
        text_append(to, i == 0 ? "" : ",");
        append_json_text(to, (const char *)key.data);
    }
    buffer_deinit(&key);
    text_append(to, "]");
}

/* What is true of a write beside its fact: [deletes, outcome], and for those that came with
 * expiry and counters [deletes, outcome, command, whether it makes a value]. */
static void append_writes(const struct recording *recording, struct buffer *to) {
    static const char *const OUTCOMES[] = {[WRITE_UNDER_WAY] = "under way",
                                           [WRITE_ACKNOWLEDGED] = "acknowledged",
                                           [WRITE_IN_DOUBT] = "in doubt",
                                           [WRITE_NOT_WRITTEN] = "refused"};
    text_append(to, ",\"writes\":[[0,\"\"]");
    for (uint32_t i = 1; i < recording->history->write_count; i++) {
        const struct write_record *write = &recording->history->writes[i];
        append_format(to, ",[%d,\"%s\"", write->deletes,
                      write->is_declined ? "declined" : OUTCOMES[write->outcome]);
        if (write->action >= ACTION_FIRST_OF_TYPES || write->ttl != 0) {
            text_append(to, ",\"");
            history_append_terms(recording->history, i, to);
            append_format(to, "\",%d", action_is(write->action, ACTION_VALUE));
        }
        text_append(to, "]");
    }
    text_append(to, "]");
}

/* [due, latency, count] in microseconds; a latency of -1: they were not answered. */
static void append_requests(const struct recording *recording, struct buffer *to) {
    const struct request_log *log = recording->history->requests;
    text_append(to, ",\"requests\":[");
    for (uint32_t i = 0; log != NULL && i < log->records.count; i++) {
        const struct request_record *request = &log->records.items[i];
        bool is_answered = request->outcome == REQUEST_ANSWERED;
        text_append(to, i == 0 ? "[" : ",[");
        append_microseconds(to, request->due);
        text_append(to, ",");
        append_microseconds(to, is_answered ? request->ended - request->due : NOT_YET);
        append_format(to, ",%u]", request->count);
    }
    text_append(to, "]");
}

/* [at, until, kind, host, other, key, ids, text, turning point] in microseconds; -1: none. */
static void append_fact(const struct recording *recording, const struct fact *fact,
                        const char *turn, struct buffer *to) {
    text_append(to, "[");
    append_microseconds(to, fact->at);
    text_append(to, ",");
    append_microseconds(to, fact->until);
    append_format(to, ",%d,%d,%d,%d,", (int)fact->kind, (int)fact->host, (int)fact->other,
                  (int)fact->key);
    append_ids(to, recording->ids + fact->ids_from, fact->id_count);
    text_append(to, ",");
    append_json_text(to, fact->text == NULL ? "" : fact->text);
    if (turn != NULL) {
        text_append(to, ",");
        append_json_text(to, turn);
    }
    text_append(to, "]");
}

/* Claims about a key are shown with whichever key is chosen. */
static bool is_shown(const struct subject *subject, struct claim_choice *claims,
                     const struct fact *fact) {
    if (fact->claim != CLAIM_NONE)
        return claim_choice_takes(claims, fact) ||
               (fact->key != KEY_NONE && fact->claim != CLAIM_STAMP);
    if (fact->kind == FACT_NOTE && fact->partition != 0)
        return fact->partition == subject->partition;
    return fact->kind != FACT_TALK && (fact->kind != FACT_NOTE || fact->level <= NOTE_INFO);
}

void page_append_data(const struct recording *recording, struct buffer *to) {
    const struct run_result *result = &recording->result;
    bool has_failed = result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED;
    struct subject subject = subject_of(recording);
    struct turning_points *points = turning_points_find(recording, &subject);
    struct claim_choice claims;
    claim_choice_init(&claims, recording, subject.key, &subject);
    text_append(to, "{\"scenario\":");
    append_json_text(to, recording->scenario->name);
    append_format(to, ",\"seed\":%" PRIu64 ",\"property\":\"%s\",\"because\":", recording->seed,
                  has_failed ? oracle_name(result->violation.oracle) : "");
    append_json_text(to, has_failed ? result->sentence : "");
    text_append(to, ",\"end\":");
    append_microseconds(to,
                        has_failed ? result->violation.at.nanoseconds : result->ended.nanoseconds);
    append_format(to, ",\"key\":%d,\"ids\":", (int)subject.key);
    append_ids(to, subject.ids, subject.id_count);
    text_append(to, ",");
    append_hosts(recording, to);
    append_writes(recording, to);
    append_requests(recording, to);
    text_append(to, ",\"facts\":[\n");
    const char *between = "";
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (!is_shown(&subject, &claims, fact))
            continue;
        text_append(to, between);
        append_fact(recording, fact, turning_points_at(points, fact), to);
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
