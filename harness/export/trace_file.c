#include "harness/export/trace_file.h"

#include "engine/base/text.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"
#include "server/text/json_values.h"

#include <stdlib.h>

/* A track is a thread of a process. Threads of different processes have different numbers. */
enum { TRACK_PROCESS, TRACK_MESSAGES, TRACK_CLIENTS, TRACKS_PER_HOST = 1000 };

struct tracer {
    const struct recording *recording;
    const struct story_options *options;
    FILE *to;
    uint32_t nodes, clients;
    const struct fact *starts[SCENARIO_NODES_MAX];     /* of those that are up */
    const struct fact *requests[SCENARIO_CLIENTS_MAX]; /* the latest of each client */
    bool has_track[SCENARIO_NODES_MAX][SCENARIO_CLIENTS_MAX];
    json_t *event; /* the one that is being made */
    bool has_begun;
};

/* --- events ----------------------------------------------------------------------------------- */

static uint32_t clients_process(const struct tracer *tracer) {
    return tracer->nodes + 1;
}

static uint32_t faults_process(const struct tracer *tracer) {
    return tracer->nodes + 2;
}

/* "ph" is the kind of event: X has a duration, i is a moment, M gives a name. */
static void begin_event(struct tracer *tracer, const char *kind, uint32_t process, uint32_t track,
                        const char *name) {
    tracer->event = JSON_OBJECT_OF({"ph", json_string(kind)}, {"pid", json_integer(process)},
                                   {"tid", json_integer(process * TRACKS_PER_HOST + track)},
                                   {"name", json_of_text(name)});
}

/* Microseconds, as the format wants them. */
static void add_time(struct tracer *tracer, const char *name, uint64_t nanoseconds) {
    json_set(tracer->event, name, json_of_decimal((double)nanoseconds / 1000, 3));
}

/* A trace can have millions of events, so each is written at once. */
static void end_event(struct tracer *tracer) {
    fputs(tracer->has_begun ? ",\n" : "", tracer->to);
    json_write(tracer->to, tracer->event);
    tracer->has_begun = true;
}

static void name_track(struct tracer *tracer, uint32_t process, uint32_t track,
                       const char *process_name, const char *track_name) {
    const char *names[] = {process_name, track_name};
    for (int i = 0; i < 2; i++) {
        begin_event(tracer, "M", process, track, i == 0 ? "process_name" : "thread_name");
        json_set(tracer->event, "args", JSON_OBJECT_OF({"name", json_of_text(names[i])}));
        end_event(tracer);
    }
}

/* An arrow goes from the event that starts this number to the one that ends it. */
static void add_arrow(struct tracer *tracer, const struct fact *message, bool starts) {
    json_set(tracer->event, "bind_id", json_sprintf("0x%x", message->order + 1));
    json_set(tracer->event, starts ? "flow_out" : "flow_in", json_true());
}

/* --- names ------------------------------------------------------------------------------------ */

/* "write k3 #121 #122" */
static void describe(const struct tracer *tracer, const char *what, const struct fact *fact,
                     struct buffer *to) {
    text_append(to, what);
    if (fact->key != KEY_NONE) {
        text_append(to, " ");
        history_key_text(tracer->recording->history, fact->key, to);
    }
    for (uint32_t i = 0; i < fact->id_count; i++)
        append_format(to, " #%u", tracer->recording->ids[fact->ids_from + i]);
    buffer_put_u8(to, 0);
}

static const char *describe_end(const struct tracer *tracer, const struct fact *fact) {
    static const char *const OUTCOMES[] = {[WRITE_UNDER_WAY] = "under way",
                                           [WRITE_ACKNOWLEDGED] = "acknowledged",
                                           [WRITE_IN_DOUBT] = "in doubt",
                                           [WRITE_NOT_WRITTEN] = "refused"};
    const struct recording *recording = tracer->recording;
    if (fact->kind == FACT_WRITE)
        return OUTCOMES[recording->history->writes[recording->ids[fact->ids_from]].outcome];
    return fact->has_failed ? fact->text : fact->id_count == 0 ? "nothing" : "values";
}

/* --- facts ------------------------------------------------------------------------------------ */

/* What the recording ends with goes on until then. */
static uint64_t end_of(const struct tracer *tracer, const struct fact *fact) {
    uint64_t end = tracer->recording->result.ended.nanoseconds;
    return fact->until != NOT_YET ? fact->until : end > fact->at ? end : fact->at;
}

/* When the node sent its answer; when the operation ended, if it sent none. */
static uint64_t answered_at(const struct tracer *tracer, const struct fact *operation) {
    const struct recording *recording = tracer->recording;
    uint64_t end = end_of(tracer, operation);
    for (const struct fact *fact = operation;
         fact < recording->facts + recording->count && fact->at <= end; fact++) {
        if (fact->kind == FACT_TALK && fact->other == operation->host)
            return fact->at;
    }
    return end;
}

static void name_service(struct tracer *tracer, uint32_t node, uint32_t client) {
    const struct scenario *scenario = tracer->recording->scenario;
    char name[2 * SCENARIO_NAME_MAX];
    if (tracer->has_track[node][client])
        return;
    tracer->has_track[node][client] = true;
    scenario_host_name(scenario, tracer->nodes + client, name);
    name_track(tracer, node + 1, TRACK_CLIENTS + client, scenario->cluster.nodes[node].name, name);
}

/* The client's view, and that of the node: from the request's arrival to its answer. */
static void write_operation(struct tracer *tracer, const struct fact *fact) {
    uint32_t client = fact->host - tracer->nodes;
    const struct fact *request = tracer->requests[client];
    bool was_sent = request != NULL && request->at == fact->at;
    uint64_t answered = answered_at(tracer, fact);
    bool was_heard = was_sent && request->until <= answered;
    struct buffer name = {0};
    describe(tracer, was_sent ? request->text : "no connection", fact, &name);
    begin_event(tracer, "X", clients_process(tracer), client, (const char *)name.data);
    add_time(tracer, "ts", fact->at);
    add_time(tracer, "dur", end_of(tracer, fact) - fact->at);
    if (was_heard)
        add_arrow(tracer, request, true);
    const char *node = tracer->recording->scenario->cluster.nodes[fact->other].name;
    json_set(tracer->event, "args",
             JSON_OBJECT_OF({"end", json_of_text(describe_end(tracer, fact))},
                            {"node", json_of_text(node)}));
    end_event(tracer);
    if (was_heard) {
        name_service(tracer, fact->other, client);
        begin_event(tracer, "X", fact->other + 1, TRACK_CLIENTS + client, (const char *)name.data);
        add_time(tracer, "ts", request->until);
        add_time(tracer, "dur", answered - request->until);
        add_arrow(tracer, request, false);
        end_event(tracer);
    }
    buffer_deinit(&name);
}

/* A nanosecond at each end: messages of different instants never overlap. */
static void write_message(struct tracer *tracer, const struct fact *fact) {
    struct buffer name = {0};
    describe(tracer, fact->text, fact, &name);
    for (int i = 0; i < (fact->until == NOT_YET ? 1 : 2); i++) {
        begin_event(tracer, "X", (i == 0 ? fact->host : fact->other) + 1, TRACK_MESSAGES,
                    (const char *)name.data);
        add_time(tracer, "ts", i == 0 ? fact->at : fact->until);
        add_time(tracer, "dur", 1);
        if (fact->until != NOT_YET)
            add_arrow(tracer, fact, i == 0);
        end_event(tracer);
    }
    buffer_deinit(&name);
}

static void write_life(struct tracer *tracer, uint32_t node, uint64_t until) {
    const struct fact *start = tracer->starts[node];
    tracer->starts[node] = NULL;
    if (start == NULL)
        return;
    uint64_t from = start->at > tracer->options->from ? start->at : tracer->options->from;
    if (until < from)
        return;
    begin_event(tracer, "X", node + 1, TRACK_PROCESS, "up");
    add_time(tracer, "ts", from);
    add_time(tracer, "dur", until - from);
    end_event(tracer);
}

static void write_moment(struct tracer *tracer, const struct fact *fact, const char *name) {
    bool is_fault = fact->kind == FACT_FAULT;
    begin_event(tracer, "i", is_fault ? faults_process(tracer) : fact->host + 1, TRACK_PROCESS,
                name);
    add_time(tracer, "ts", fact->at);
    json_set(tracer->event, "s", json_string(is_fault ? "g" : "t"));
    end_event(tracer);
}

/* Faults overlap, so each that lasts has a track of its own. */
static void write_fault(struct tracer *tracer, const struct fact *fact) {
    write_moment(tracer, fact, fact->text);
    for (int i = 0; i < 2 && fact->until != NOT_YET; i++) {
        begin_event(tracer, i == 0 ? "b" : "e", faults_process(tracer), TRACK_PROCESS, fact->text);
        add_time(tracer, "ts", i == 0 ? fact->at : fact->until);
        json_set(tracer->event, "cat", json_string("fault"));
        json_set(tracer->event, "id", json_integer(fact->order + 1));
        end_event(tracer);
    }
}

static void write_holding(struct tracer *tracer, const struct fact *fact) {
    struct buffer name = {0};
    describe(tracer, fact->kind == FACT_HINT ? "keeps a hint:" : "holds", fact, &name);
    write_moment(tracer, fact, (const char *)name.data);
    buffer_deinit(&name);
}

static void write_fact(struct tracer *tracer, const struct fact *fact) {
    const struct story_options *options = tracer->options;
    switch (fact->kind) {
    case FACT_READ:
    case FACT_WRITE:
        write_operation(tracer, fact);
        break;
    case FACT_HOLDS:
    case FACT_HINT:
        if (options->key != KEY_NONE)
            write_holding(tracer, fact);
        break;
    case FACT_MESSAGE:
        if (fact->key != KEY_NONE || options->messages)
            write_message(tracer, fact);
        break;
    case FACT_FAULT:
        write_fault(tracer, fact);
        break;
    case FACT_NOTE:
        if (fact->level <= NOTE_INFO)
            write_moment(tracer, fact, fact->text);
        break;
    case FACT_UP:
    case FACT_DOWN:
    case FACT_TALK:
    case FACT_KINDS:
        break;
    }
}

/* --- the whole -------------------------------------------------------------------------------- */

static void name_tracks(struct tracer *tracer) {
    const struct scenario *scenario = tracer->recording->scenario;
    char client[2 * SCENARIO_NAME_MAX];
    for (uint32_t i = 0; i < tracer->nodes; i++) {
        name_track(tracer, i + 1, TRACK_PROCESS, scenario->cluster.nodes[i].name, "process");
        name_track(tracer, i + 1, TRACK_MESSAGES, scenario->cluster.nodes[i].name, "messages");
    }
    for (uint32_t i = 0; i < tracer->clients; i++) {
        scenario_host_name(scenario, tracer->nodes + i, client);
        name_track(tracer, clients_process(tracer), i, "clients", client);
    }
    name_track(tracer, faults_process(tracer), TRACK_PROCESS, "faults", "faults");
}

static void follow(struct tracer *tracer, const struct fact *fact) {
    if (fact->kind == FACT_TALK && fact->host >= tracer->nodes)
        tracer->requests[fact->host - tracer->nodes] = fact;
    if (fact->kind == FACT_DOWN)
        write_life(tracer, fact->host, fact->at);
    if (fact->kind == FACT_UP)
        tracer->starts[fact->host] = fact;
}

void trace_file_write(const struct recording *recording, const struct story_options *options,
                      FILE *to) {
    struct tracer tracer = {.recording = recording,
                            .options = options,
                            .to = to,
                            .nodes = recording->scenario->cluster.node_count,
                            .clients = scenario_client_count(recording->scenario)};
    fputs("{\"displayTimeUnit\":\"ns\",\"traceEvents\":[\n", to);
    name_tracks(&tracer);
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        follow(&tracer, fact);
        if (story_chooses(options, fact))
            write_fact(&tracer, fact);
    }
    for (uint32_t i = 0; i < tracer.nodes; i++)
        write_life(&tracer, i, recording->result.ended.nanoseconds);
    fputs("\n]}\n", to);
}
