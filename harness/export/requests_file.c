#include "harness/export/requests_file.h"

#include "harness/judge/record/request_log.h"
#include "harness/scenario/name_set.h"
#include "server/text/json_values.h"

static void write_line(json_t *object, FILE *to) {
    json_write(to, object);
    (void)fputc('\n', to);
}

static json_t *json_of_run(const struct request_log *log) {
    json_t *faults = json_array();
    const uint64_t *edges = log->fault_edges.items;
    for (uint32_t i = 0; i < log->fault_edges.count; i += 2) {
        json_t *span = json_array();
        json_add(span, json_of_count(edges[i]));
        json_add(span, i + 1 < log->fault_edges.count ? json_of_count(edges[i + 1]) : json_null());
        json_add(faults, span);
    }
    return JSON_OBJECT_OF({"formed", json_of_known(log->formed_at != UINT64_MAX, log->formed_at)},
                          {"faults", faults});
}

static json_t *json_of_request(const struct history *history,
                               const struct request_record *request) {
    static const char *const KINDS[] = {
        [REQUEST_READ] = "read", [REQUEST_WRITE] = "write", [REQUEST_WALK] = "scan"};
    static const char *const OUTCOMES[] = {[REQUEST_ANSWERED] = "answered",
                                           [REQUEST_FAILED] = "failed",
                                           [REQUEST_DROPPED] = "dropped"};
    const struct scenario *scenario = history->scenario;
    char client[2 * SCENARIO_NAME_MAX];
    scenario_host_name(scenario, scenario->cluster.node_count + request->client, client);
    return JSON_OBJECT_OF(
        {"client", json_of_text(client)},
        {"group", json_of_text(scenario_group_of(scenario, request->client)->name)},
        {"kind", json_of_text(KINDS[request->kind])}, {"count", json_of_count(request->count)},
        {"due", json_of_count(request->due)}, {"begun", json_of_count(request->begun)},
        {"ended", json_of_count(request->ended)}, {"dialling", json_of_count(request->dialling)},
        {"reading", json_of_count(request->read_took)},
        {"writing", json_of_count(request->write_took)}, {"sent", json_boolean(request->was_sent)},
        {"refused", json_boolean(request->was_refused)},
        {"failures", json_of_count(request->failures)},
        {"outcome", json_of_text(OUTCOMES[request->outcome])});
}

void requests_file_write(const struct history *history, FILE *to) {
    const struct request_log *log = history->requests;
    write_line(json_of_run(log), to);
    for (uint32_t i = 0; i < log->records.count; i++)
        write_line(json_of_request(history, &log->records.items[i]), to);
}
