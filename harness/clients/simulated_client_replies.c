/* How a request ends, by a reply or without one, and what the history is told of that. */
#include "harness/clients/simulated_client_internal.h"

#include "harness/clients/reply_reader.h"
#include "harness/judge/claims/decisions.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/oracle_updates.h"

#include <stdio.h>

static bool add_value(struct client *client, struct bytes value) {
    if (!shown_of_value(client->history, client->key, value, &client->shown)) {
        history_saw_phantom(client->history, client->key, value, client_now(client));
        return false;
    }
    if (action_is(client->action, ACTION_COMPARES)) {
        buffer_clear(&client->value);
        buffer_append(&client->value, value);
    }
    oracle_check_shown(client->history, &client->read, &client->shown, client_now(client));
    return client->shown.write == 0 || id_set_add(&client->ids, client->shown.write);
}

/* DGET: [context, value...]; GET: a value or nothing. False when the reply is none of these. */
static bool decode_read(struct client *client, struct bytes bytes, struct bytes *context) {
    struct reply_reader reader = {.bytes = bytes};
    struct reply reply;
    client->ids.count = 0;
    client->shown = (struct shown){0};
    if (reply_next(&reader, &reply) != REPLY_WHOLE)
        return false;
    if (reply.kind == REPLY_NULL)
        return true;
    if (reply.kind == REPLY_BULK)
        return add_value(client, reply.text);
    if (reply.kind != REPLY_ARRAY || reply.integer < 1)
        return false;
    for (int64_t i = 0, count = reply.integer; i < count; i++) {
        if (reply_next_value(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_BULK)
            return false;
        if (i == 0)
            *context = reply.text;
        else if (!add_value(client, reply.text))
            return false;
    }
    return true;
}

static void remember(struct client *client, struct bytes context, const struct id_set *seen) {
    if (client->group->context != CONTEXT_LAST)
        return;
    struct known_context *known = client_known(client, client->key);
    buffer_clear(&known->context);
    buffer_append(&known->context, context);
    known->given_at = context.size == 0 ? 0 : client_now(client).nanoseconds;
    id_set_copy(&known->seen, seen);
}

static bool reply_begins_with(struct bytes reply, const char *text) {
    return bytes_start_with(reply, bytes_of_text(text));
}

/* The key has siblings, and its keyspace answers GET with an error then. This is an answer, too. */
static bool says_siblings(struct bytes reply) {
    return reply_begins_with(reply, "-SIBLINGS");
}

/* The keyspace may have got fewer replicas than the client names, or not offer what it asks. */
static bool wishes_too_much(struct bytes reply) {
    static const char SCRIPTS_ARE_OFF[] = "`scripts` is off";
    return reply_begins_with(reply, "-ERR the option") ||
           reply_begins_with(reply, "-UNSUPPORTED WATCH is not offered") ||
           (reply_begins_with(reply, "-UNSUPPORTED EVAL") &&
            memmem(reply.data, reply.size, SCRIPTS_ARE_OFF, sizeof SCRIPTS_ARE_OFF - 1) != NULL) ||
           reply_begins_with(reply, "-REFUSED nothing was read: the keyspace is linearizable");
}

/* The command itself is at fault: no cluster would carry it out. */
static bool is_refusal(struct bytes reply) {
    return reply_begins_with(reply, "-REFUSED") || reply_begins_with(reply, "-EXECABORT");
}

/* Without the end of the line. */
static struct bytes sentence_of(struct bytes reply) {
    return bytes_slice(reply, 0, reply.size < 2 ? reply.size : reply.size - 2);
}

/* The code of an error; `error` where no answer came. */
static void sum_up_failure(struct client *client, struct bytes why) {
    int size = 0;
    while ((size_t)size + 1 < why.size && why.data[size + 1] != ' ')
        size++;
    if (why.data[0] == '-')
        (void)snprintf(client->answer, sizeof client->answer, "%.*s", size,
                       (const char *)why.data + 1);
    else
        (void)snprintf(client->answer, sizeof client->answer, "error");
}

struct ended_request client_describe_end(const struct client *client, uint64_t begun, uint32_t id,
                                         enum request_end end, struct bytes why) {
    const struct write_record *write = &client->history->writes[id];
    bool is_connected = end != REQUEST_END_NO_CONNECTION;
    return (struct ended_request){
        .begun = begun,
        .connected = is_connected ? client->links[client->node].connected.nanoseconds : begun,
        .client = client->setup->client,
        .key = id != 0 ? write->key : client->key,
        .node = client->setup->nodes[client->node],
        .write = id,
        .writes = id != 0,
        /* A read of a linearizable key may need its owner, too. */
        .is_update = write->is_update || client->history->keys[client->key].has_ballots,
        .is_conditional =
            action_is(write->action, ACTION_CONDITIONAL) || write->as_delete != 0 ||
            (write->is_update && client->history->scenario->spelling != SPELLING_COMMANDS),
        .end = end,
        .is_given_up = client->is_out_of_patience,
        .why = why};
}

static void note_end(struct client *client, uint64_t begun, uint32_t id, enum request_end end,
                     struct bytes why) {
    struct ended_request request = client_describe_end(client, begun, id, end, why);
    if (!client->is_excused)
        oracle_check_request(client->history, &request, client_now(client));
}

static void note_success(struct client *client) {
    uint32_t id = client->phase == CLIENT_READING ? 0 : client->write;
    note_end(client, id == 0 ? client->read.begun : client->history->writes[id].begun, id,
             REQUEST_END_SUCCESS, (struct bytes){0});
}

static void note_failure(struct client *client, uint64_t begun, uint32_t id, struct bytes why) {
    operation_log_explain(client->history->log, client->connection, why);
    sum_up_failure(client, why);
    if (wishes_too_much(why) || reply_begins_with(why, "-UPGRADE") || (id != 0 && is_refusal(why)))
        return;
    note_end(client, begun, id,
             why.data[0] == '-'                   ? REQUEST_END_ERROR
             : client->phase == CLIENT_CONNECTING ? REQUEST_END_NO_CONNECTION
                                                  : REQUEST_END_SILENCE,
             why);
}

/* The client has tried to connect for no longer than its timeout. */
static uint64_t dialled_at(const struct client *client) {
    uint64_t now = client_now(client).nanoseconds, timeout = client->group->timeout.nanoseconds;
    return now > timeout ? now - timeout : 0;
}

static bool take_read(struct client *client, struct bytes reply, struct effects *effects,
                      bool *failed) {
    struct bytes context = {0};
    if (says_siblings(reply)) {
        history_end_read_unseen(client->history, &client->read, client_now(client));
        operation_log_explain(client->history->log, client->connection, sentence_of(reply));
        sum_up_failure(client, sentence_of(reply));
        *failed = client->action == ACTION_WATCH;
        return true;
    }
    if (reply.data[0] == '-') {
        history_read_failed(client->history, &client->read, client_now(client));
        note_failure(client, client->read.begun, 0, sentence_of(reply));
        *failed = true;
        return true;
    }
    if (client->action == ACTION_PTTL) {
        client_take_ttl(client, reply);
        return true;
    }
    if (!decode_read(client, reply, &context)) {
        history_end_read_unseen(client->history, &client->read, client_now(client));
        operation_log_explain(client->history->log, client->connection,
                              bytes_of_text("what came is no reply to it"));
        history_fail(
            client->history,
            VIOLATION(ORACLE_PHANTOM_VALUES, client_now(client), .key = named(client->read.key)),
            "a read was answered with what is no reply to it");
        return true;
    }
    client->read.shown = client->shown;
    history_end_read(client->history, &client->read, &client->ids, client_now(client));
    client_sum_up(client, &client->shown);
    if (client->shown.is_number)
        operation_log_note_reply(client->history->log, client->connection, client->answer);
    if (client->read.one_winner)
        oracle_model_read(client->history, &client->read, &client->shown, client_now(client));
    else
        remember(client, context, &client->ids);
    if (client_adds_by_set(client) || action_is(client->action, ACTION_COMPARES)) {
        client_send_write(client, effects);
        return false;
    }
    bool merges = client->action == ACTION_MERGE && client->ids.count > 1;
    if (!merges && client->action != ACTION_PUT && client->action != ACTION_DELETE)
        return true;
    id_set_copy(&client->seen, &client->ids);
    buffer_clear(&client->context);
    buffer_append(&client->context, context);
    client->context_at = context.size == 0 ? 0 : client_now(client).nanoseconds;
    client_send_write(client, effects);
    return false;
}

enum write_outcome client_outcome_of(struct bytes reply) {
    static const char *const NOTHING_WRITTEN[] = {"-REFUSED", "-UNAVAILABLE", "-BUSY",
                                                  "-FULL",    "-BADCONTEXT",  "-SIBLINGS",
                                                  "-UPGRADE", "-EXECABORT",   "-MOVED"};
    for (size_t i = 0; i < sizeof NOTHING_WRITTEN / sizeof NOTHING_WRITTEN[0]; i++) {
        if (reply_begins_with(reply, NOTHING_WRITTEN[i]))
            return WRITE_NOT_WRITTEN;
    }
    return WRITE_IN_DOUBT;
}

void client_fail_write(struct client *client, uint32_t id, struct bytes error) {
    history_end_write(client->history, id, client_outcome_of(error), client_now(client));
    note_failure(client, client->history->writes[id].begun, id, error);
}

/* Unlike a DEL, that leaves no tombstone on an ordinary key. */
static bool has_removed_no_element(const struct history *history,
                                   const struct write_record *write) {
    const struct key_record *key = &history->keys[write->key];
    return write->action == ACTION_REMOVE && write->is_update && !write->has_found &&
           key_is_collection(key) && history->scenario->spelling != SPELLING_SETS;
}

static void take_write(struct client *client, struct bytes reply, bool *failed) {
    *failed = reply.data[0] == '-';
    (void)snprintf(client->answer, sizeof client->answer, "ok");
    struct write_record *write = &client->history->writes[client->write];
    write->has_found = reply_begins_with(reply, ":1");
    write->is_uncounted = reply_begins_with(reply, "-INDOUBT the key is deleted");
    if (client->action == ACTION_REMOVE && reply_begins_with(reply, ":0"))
        decisions_check_absence(client->history, client->write, client_now(client));
    if (*failed)
        client_fail_write(client, client->write, sentence_of(reply));
    else if (has_removed_no_element(client->history, write))
        history_answer_write(client->history, client->write,
                             &(struct write_answer){.is_declined = true}, client_now(client));
    else
        history_end_write(client->history, client->write, WRITE_ACKNOWLEDGED, client_now(client));
    if (client->action == ACTION_REMOVE && !*failed) {
        struct shown before = {.exists = client->history->writes[client->write].has_found};
        history_note_shown(client->history, client->connection, &before);
    }
    struct reply_reader reader = {.bytes = reply};
    struct reply parsed;
    if (*failed || !client_writes_causally(client->action) ||
        reply_next(&reader, &parsed) != REPLY_WHOLE || parsed.kind != REPLY_BULK)
        return;
    /* The new context covers the write too, unless no context could say that without claiming what
     * the client has not seen: then it comes back as it was. */
    bool covers_write = !bytes_equal(parsed.text, buffer_bytes(&client->context));
    /* The history knows what the write itself had seen. */
    bool shows = covers_write && !action_is(client->action, ACTION_DELETES);
    if (parsed.text.size == 0 || shows)
        client->seen.count = 0;
    if (parsed.text.size > 0 && shows)
        (void)id_set_add(&client->seen, client->write);
    remember(client, parsed.text, &client->seen);
}

bool client_take_reply(struct client *client, struct bytes reply, struct effects *effects,
                       bool *failed) {
    *failed = false;
    if (action_is(client->action, ACTION_WALKS))
        return client_take_walk(client, reply, effects, failed);
    if (client->parts.count > 0) {
        client_take_many(client, reply, failed);
        return true;
    }
    if (client->phase == CLIENT_READING && --client->replies_due > 0 && reply.data[0] != '-')
        return false; /* WATCH has its answer */
    /* A transaction may still fail in its last reply. */
    if (client->phase != CLIENT_READING && client->action >= ACTION_FIRST_OF_TYPES) {
        bool has_ended = client_take_update(client, reply, failed);
        if (has_ended && !*failed)
            note_success(client);
        return has_ended;
    }
    if (reply.data[0] != '-')
        note_success(client);
    if (client->phase == CLIENT_READING)
        return take_read(client, reply, effects, failed);
    take_write(client, reply, failed);
    return true;
}

/* Until the node hears that its client has gone, it treats the write as one whose client waits. */
void client_note_departure(struct client *client, uint32_t id) {
    uint32_t node = client->setup->nodes[client->node];
    struct link_id link = client->links[client->node].beyond;
    if (world_knows_link(client->setup->world, node, link) ||
        client->history->truth.reset_at[node] > client->history->writes[id].begun)
        history_note_departure(client->history, id, node, link);
    else if (client->history->writes[id].is_of_flush &&
             world_host_is_up(client->setup->world, node))
        history_note_departure(client->history, id, node, (struct link_id){0});
}

/* A machine that loses its power closes nothing, so its clients learn of that only by their next
 * request. No node ever sees that request. */
static struct bytes explain_silence(struct client *client, uint64_t begun) {
    uint64_t lost_at = client->history->power_lost_at[client->setup->nodes[client->node]];
    if (lost_at <= client->links[client->node].connected.nanoseconds || lost_at > begun)
        return bytes_of_text("no answer came");
    history_count(client->history, client->connection, FIGURE_REQUESTS_ON_DEAD_CONNECTIONS, 1);
    return bytes_of_text("its connection had died when the node lost power");
}

/* An update in doubt stays adrift: its owner may apply it whatever the client's node has heard. */
static void give_up_write(struct client *client, uint32_t id) {
    const struct write_record *write = &client->history->writes[id];
    history_end_write(client->history, id, WRITE_IN_DOUBT, client_now(client));
    if (!write->is_update)
        client_note_departure(client, id);
    note_failure(client, write->begun, id, explain_silence(client, write->begun));
}

void client_give_up(struct client *client) {
    struct instant now = client_now(client);
    struct history *history = client->history;
    bool was_sent = client->phase == CLIENT_READING || client->phase == CLIENT_WRITING;
    if (was_sent && action_is(client->action, ACTION_WALKS)) {
        client_give_up_walk(client);
        return;
    }
    if (client->parts.count > 0) {
        client_give_up_many(client);
        return;
    }
    switch (client->phase) {
    case CLIENT_IDLE:
        return;
    case CLIENT_CONNECTING:
        for (uint32_t i = 0; i < client_count_keys(client); i++) {
            client_begin_read(client);
            history_read_failed(history, &client->read, now);
        }
        note_failure(client, dialled_at(client), 0, bytes_of_text("no connection was made"));
        return;
    case CLIENT_READING:
        history_read_failed(history, &client->read, now);
        note_failure(client, client->read.begun, 0, explain_silence(client, client->read.begun));
        return;
    case CLIENT_WRITING:
        if (client->second_write != 0)
            give_up_write(client, client->second_write);
        give_up_write(client, client->write);
        return;
    }
}
