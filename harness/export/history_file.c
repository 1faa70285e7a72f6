#include "harness/export/history_file.h"

#include "engine/base/text.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"
#include "server/text/json_values.h"

#include <inttypes.h>
#include <stdlib.h>

/* A process has one operation at a time, so the second parts of batches have their own. */
enum { SECOND_PARTS = 1000000000 };

struct writer {
    const struct history *history;
    enum history_format format;
    uint32_t clients, index;
    /* What each client is called at present, and in the second part of a batch. */
    uint32_t processes[2][SCENARIO_CONNECTIONS_MAX];
    json_t *line; /* the one that is being made */
};

/* --- one field -------------------------------------------------------------------------------- */

static void add_number(struct writer *writer, const char *name, uint64_t number) {
    json_set(writer->line, name, json_of_count(number));
}

static void add_text(struct writer *writer, const char *name, const char *text) {
    json_set(writer->line, name, json_of_text(text));
}

static void add_ids(struct writer *writer, const char *name, const uint32_t *ids, uint32_t count) {
    json_t *array = json_array();
    for (uint32_t i = 0; i < count; i++)
        json_add(array, json_integer(ids[i]));
    json_set(writer->line, name, array);
}

/* --- a line in EDN ---------------------------------------------------------------------------- */

static void append_edn_ids(const json_t *ids, struct buffer *to) {
    for (size_t i = 0; i < json_array_size(ids); i++)
        append_format(to, i == 0 ? "%lld" : " %lld", json_integer_value(json_array_get(ids, i)));
}

static void append_edn_field(const json_t *line, const char *name, struct buffer *to) {
    const json_t *value = json_object_get(line, name);
    struct bytes text = bytes_of(json_string_value(value), json_string_length(value));
    if (strcmp(name, "key") == 0) {
        /* ["k3" 12], ["k3" nil], or ["k3" #{12 15}] for siblings. */
        const json_t *ids = json_object_get(line, "values");
        size_t count = json_array_size(ids);
        text_append(to, ":value [");
        append_json_bytes(to, text);
        text_append(to, count == 0 ? " nil" : count > 1 ? " #{" : " ");
        append_edn_ids(ids, to);
        text_append(to, count > 1 ? "}]" : "]");
    } else if (strcmp(name, "type") == 0 || strcmp(name, "f") == 0) {
        append_format(to, ":%s :%s", name, json_string_value(value));
    } else if (json_is_array(value)) {
        append_format(to, ":%s [", name);
        append_edn_ids(value, to);
        text_append(to, "]");
    } else if (json_is_string(value)) {
        append_format(to, ":%s ", name);
        append_json_bytes(to, text);
    } else {
        append_format(to, ":%s %lld", name, json_integer_value(value));
    }
}

/* Takes the line's reference, as json_write() does. */
static void write_edn(FILE *to, json_t *line) {
    struct buffer text = {0};
    for (void *field = json_object_iter(line); field; field = json_object_iter_next(line, field)) {
        if (strcmp(json_object_iter_key(field), "values") == 0)
            continue;
        text_append(&text, text.size == 0 ? "{" : ", ");
        append_edn_field(line, json_object_iter_key(field), &text);
    }
    text_append(&text, "}");
    fwrite(text.data, 1, text.size, to);
    buffer_deinit(&text);
    json_decref(line);
}

/* --- one operation ---------------------------------------------------------------------------- */

static const char *type_of(const struct logged_operation *operation, bool begins) {
    static const char *const ENDS[] = {[OPERATION_UNDER_WAY] = "info",
                                       [OPERATION_DONE] = "ok",
                                       [OPERATION_FAILED] = "fail",
                                       [OPERATION_IN_DOUBT] = "info"};
    return begins ? "invoke" : ENDS[operation->end];
}

/* What it wrote, or gave. */
static void add_values(struct writer *writer, const struct logged_operation *operation,
                       bool begins) {
    const uint32_t *ids = writer->history->log->ids + operation->ids_from;
    uint32_t count = begins ? 0 : operation->id_count;
    if (operation->write != 0) {
        ids = &operation->write;
        count = action_is(writer->history->writes[operation->write].action, ACTION_VALUE);
    }
    struct buffer key = {0};
    history_key_text(writer->history, operation->key, &key);
    json_set(writer->line, "key", json_of_bytes(buffer_bytes(&key)));
    buffer_deinit(&key);
    if (!begins || operation->write != 0)
        add_ids(writer, "values", ids, count);
}

/* What the command asked for: so many replicas, and what its context had seen. */
static void add_request(struct writer *writer, const struct logged_operation *operation) {
    const struct history *history = writer->history;
    const struct client_group *group =
        &history->scenario->groups[history->client_group[operation->client]];
    struct buffer key = {0};
    history_full_key(history, operation->key, &key);
    const struct keyspace_config *keyspace =
        scenario_keyspace_of(&history->scenario->cluster, buffer_bytes(&key));
    buffer_deinit(&key);
    const struct write_record *write = &history->writes[operation->write];
    bool writes = operation->write != 0;
    bool is_plain = writes ? write->blind || write->is_update : operation->one_winner;
    char client[2 * SCENARIO_NAME_MAX];
    scenario_host_name(history->scenario, history->scenario->cluster.node_count + operation->client,
                       client);
    add_text(writer, "command", history_command(history, operation));
    add_text(writer, "client", client);
    add_number(writer, "connection", operation->connection);
    add_text(writer, "node", history->scenario->cluster.nodes[operation->node].name);
    json_set(writer->line, "keyspace", json_of_bytes(keyspace->name));
    add_number(writer, "n", keyspace->n);
    if (keyspace->linearizable)
        add_number(writer, "linearizable", 1);
    if (writes)
        add_number(writer, "w", is_plain || group->w == 0 ? keyspace->w : group->w);
    else
        add_number(writer, "r", is_plain || group->r == 0 ? keyspace->r : group->r);
    if (writes && !is_plain)
        add_ids(writer, "seen", history->seen + write->seen_from, write->seen_count);
    if (write->amount != 0)
        json_set(writer->line, "by", json_integer(write->amount));
    if (write->ttl != 0)
        add_number(writer, "ttl", write->ttl);
}

/* "nil", "#12" for the text of a write, or "#12+5" for its number after increments by 5. */
static void add_shown(struct writer *writer, const char *name, const struct shown *shown) {
    char text[sizeof "#4294967295-9223372036854775808"] = "nil";
    int size = shown->exists ? snprintf(text, sizeof text, "#%" PRIu32, shown->write) : 0;
    if (shown->is_number)
        (void)snprintf(text + size, sizeof text - (size_t)size, "%+" PRId64, shown->sum);
    add_text(writer, name, text);
}

/* What a checker of all commands needs beside the values. */
static void add_terms(struct writer *writer, const struct logged_operation *operation) {
    const struct write_record *write = &writer->history->writes[operation->write];
    if (operation->watches)
        add_number(writer, "watches", 1);
    if (operation->write == 0)
        return;
    if (action_is(write->action, ACTION_NUMBER))
        add_shown(writer, "stores", &(struct shown){true, true, operation->write, 0});
    if (write->action == ACTION_CAS || write->action == ACTION_DELIFEQ)
        add_shown(writer, "expects", &write->expected);
    if (write->expire_if != EXPIRE_ALWAYS)
        add_text(writer, "if", expire_if_option(write->expire_if));
}

static void add_findings(struct writer *writer, const struct logged_operation *operation) {
    const struct write_record *write = &writer->history->writes[operation->write];
    if (operation->write == 0 ? operation->shown.is_number
                              : action_is(write->action, ACTION_SHOWS | ACTION_ADDS))
        add_shown(writer, "shows", &operation->shown);
    if (operation->write != 0 && write->action == ACTION_REMOVE && !write->is_of_flush)
        add_number(writer, "removed", operation->shown.exists);
    if (operation->write != 0 && write->action == ACTION_MULTI)
        add_number(writer, "dated", !write->leaves_deadline);
}

static const char *function_of(const struct history *history,
                               const struct logged_operation *operation) {
    if (operation->write == 0)
        return operation->asks_ttl ? "ttl" : "read";
    return history->writes[operation->write].is_update ? "update" : "write";
}

static void write_operation(struct writer *writer, const struct logged_operation *operation,
                            bool begins, FILE *to) {
    /* From its third key on, each key of a command has a process that is used only once. */
    uint32_t once = 2U * SECOND_PARTS + operation->from;
    uint32_t *process = operation->is_second && operation[-1].is_second
                            ? &once
                            : &writer->processes[operation->is_second][operation->connection];
    writer->line = json_object();
    add_number(writer, "index", writer->index++);
    add_number(writer, "time", begins ? operation->begun : operation->ended);
    add_number(writer, "process", *process);
    add_text(writer, "type", type_of(operation, begins));
    add_text(writer, "f", function_of(writer->history, operation));
    add_values(writer, operation, begins);
    if (begins)
        add_request(writer, operation);
    else if (operation->why != NULL)
        add_text(writer, "error", operation->why + (operation->why[0] == '-'));
    else if (operation->reply != NULL)
        add_text(writer, "reply", operation->reply);
    if (begins)
        add_terms(writer, operation);
    else if (operation->end == OPERATION_DONE)
        add_findings(writer, operation);
    (writer->format == HISTORY_EDN ? write_edn : json_write)(to, writer->line);
    fputc('\n', to);
    if (!begins && operation->end == OPERATION_IN_DOUBT)
        *process += writer->clients;
}

static bool is_chosen(const struct story_options *options,
                      const struct logged_operation *operation) {
    return (options->key == KEY_NONE || options->key == operation->key) &&
           (options->node == HOST_NONE || options->node == operation->node) &&
           operation->begun >= options->from && operation->begun <= options->until;
}

void history_file_write(const struct history *history, const struct story_options *options,
                        enum history_format format, FILE *to) {
    const struct operation_log *log = history->log;
    struct writer writer = {
        .history = history, .format = format, .clients = history->connection_count};
    for (uint32_t i = 0; i < writer.clients; i++) {
        writer.processes[0][i] = i;
        writer.processes[1][i] = SECOND_PARTS + i;
    }
    for (uint32_t moment = 0; moment < log->moment_count; moment++) {
        const struct logged_operation *operation = &log->operations[log->moments[moment]];
        if (is_chosen(options, operation))
            write_operation(&writer, operation, operation->from == moment, to);
    }
}
