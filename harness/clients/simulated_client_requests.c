#include "harness/clients/simulated_client_internal.h"

#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"
#include "harness/clients/written_value.h"
#include "harness/judge/oracle.h"
#include "harness/judge/oracle_updates.h"

#include <inttypes.h>
#include <stdio.h>

enum { WORDS_MAX = 12 };

struct known_context *client_known(struct client *client, uint32_t key) {
    struct known_context *known = &client->known[key % KNOWN_CONTEXTS];
    if (known->key_and_one != key + 1) {
        known->key_and_one = key + 1;
        known->given_at = 0;
        known->seen.count = 0;
        buffer_clear(&known->context);
    }
    return known;
}

static struct instant now_of(const struct client *client) {
    return world_now(client->setup->world);
}

/* --- commands --------------------------------------------------------------------------------- */

struct words {
    struct bytes words[WORDS_MAX];
    uint32_t count;
    char digits[4][4];
    uint32_t digits_used;
};

static void add_word(struct words *words, const char *text) {
    words->words[words->count++] = bytes_of_text(text);
}

static void add_option(struct words *words, const char *name, uint8_t number) {
    if (number == 0)
        return;
    char *digits = words->digits[words->digits_used++];
    digits[0] = (char)('0' + number % 10);
    digits[1] = 0;
    add_word(words, name);
    add_word(words, digits);
}

void client_send_command(struct client *client, struct effects *effects) {
    bool is_last = client->phase == CLIENT_WRITING || !action_is(client->action, ACTION_WRITES);
    if (client->group->half_closes && is_last)
        world_half_close_after_send(client->setup->world,
                                    client->history->scenario->cluster.node_count +
                                        client->setup->client,
                                    client->links[client->node].id);
    effects_send(effects, client->links[client->node].id,
                 arena_copy(&effects->arena, buffer_bytes(&client->command)));
}

static void send_words(struct client *client, const struct words *words, struct effects *effects) {
    buffer_clear(&client->command);
    reply_put_command(&client->command, words->words, words->count);
    client_send_command(client, effects);
}

static struct keyspace_config keyspace_of(struct client *client, uint32_t key) {
    buffer_clear(&client->scratch);
    history_key_text(client->history, key, &client->scratch);
    return scenario_least_keyspace(client->history->scenario, buffer_bytes(&client->scratch));
}

/* Whether the read shows one value at most, and takes no options. */
static bool reads_plainly(const struct client *client) {
    return client->action == ACTION_GET || client->action == ACTION_PTTL;
}

/* As many as the group asks for, or as there can be. */
static uint8_t copies_of(const struct client *client, uint8_t asked) {
    uint32_t machines = client->history->scenario->cluster.machine_count;
    return asked < machines ? asked : (uint8_t)machines;
}

/* An acknowledgement stands for one copy on each machine of the time at most. */
static uint8_t copies_written(const struct client *client, uint8_t asked) {
    uint32_t machines = client->history->serving_machines;
    return asked < machines ? asked : (uint8_t)machines;
}

/* How many owners of the key may be missing from the answer to a read. */
static uint8_t owners_unasked(struct client *client) {
    struct keyspace_config keyspace = keyspace_of(client, client->key);
    uint8_t n = copies_of(client, keyspace.n);
    uint32_t r = !reads_plainly(client) && client->group->r != 0 ? client->group->r : keyspace.r;
    return (uint8_t)(r < n ? n - r : 0);
}

void client_begin_read(struct client *client) {
    struct read_request request = {.client = client->setup->client,
                                   .key = client->key,
                                   .node = client->setup->nodes[client->node],
                                   .unasked = owners_unasked(client),
                                   .one_winner = reads_plainly(client),
                                   .asks_ttl = client->action == ACTION_PTTL};
    history_begin_read(client->history, &client->read, &request, now_of(client));
}

static void send_read(struct client *client, struct effects *effects) {
    struct words words = {0};
    client->phase = CLIENT_READING;
    client_begin_read(client);
    buffer_clear(&client->scratch);
    history_key_text(client->history, client->key, &client->scratch);
    add_word(&words, reads_plainly(client) ? action_command(client->action) : "DGET");
    words.words[words.count++] = buffer_bytes(&client->scratch);
    if (!reads_plainly(client)) {
        add_option(&words, "R", client->group->r);
        add_option(&words, "PR", client->group->pr);
    }
    send_words(client, &words, effects);
}

static bool action_is_causal(enum client_action action) {
    return action == ACTION_PUT || action == ACTION_DELETE || action == ACTION_MERGE;
}

uint32_t client_begin_write(struct client *client, enum client_action action, uint32_t key) {
    struct keyspace_config keyspace = keyspace_of(client, key);
    const struct client_group *group = client->group;
    bool causal = action_is_causal(action);
    uint8_t w = group->w != 0 && causal ? group->w : keyspace.w;
    uint8_t dw = group->dw != 0 && causal ? group->dw : keyspace.dw;
    struct write_request request = {.client = client->setup->client,
                                    .key = key,
                                    .context_at = causal ? client->context_at : 0,
                                    .action = action,
                                    .amount = client_draw_amount(client, action),
                                    .ttl = client_draw_ttl(client, action),
                                    .deletes = action_is(action, ACTION_DELETES),
                                    .blind = action_is(action, ACTION_BLIND),
                                    .copies = copies_written(client, w),
                                    .owners = keyspace.sloppy ? 0 : copies_of(client, keyspace.n),
                                    .node = (uint8_t)client->setup->nodes[client->node],
                                    .durable_copies = copies_written(client, dw)};
    if (client->setup->log != NULL) {
        struct scenario_operation *logged = &client->setup->log->operations[client->logged];
        logged->ttl = request.ttl != 0 ? request.ttl : logged->ttl;
        logged->by = (uint32_t)(request.amount < 0 ? -request.amount : request.amount);
    }
    client->phase = CLIENT_WRITING;
    return history_begin_write(client->history, &request, &client->seen, now_of(client));
}

void client_append_value(struct client *client) {
    uint32_t size = client_draw_value_size(client);
    written_value_encode(client->write, client->key, size, &client->scratch);
    if (client->setup->log != NULL)
        client->setup->log->operations[client->logged].value_size = size;
}

static void send_write(struct client *client, struct effects *effects) {
    struct words words = {0};
    char ttl[24];
    bool has_value = action_is(client->action, ACTION_TEXT);
    client->write = client_begin_write(client, client->action, client->key);
    buffer_clear(&client->scratch);
    history_key_text(client->history, client->key, &client->scratch);
    size_t key_size = client->scratch.size;
    if (has_value)
        client_append_value(client);
    add_word(&words, action_command(client->action));
    words.words[words.count++] = bytes_of(client->scratch.data, key_size);
    if (action_is_causal(client->action))
        words.words[words.count++] = buffer_bytes(&client->context);
    if (has_value)
        words.words[words.count++] =
            bytes_of(client->scratch.data + key_size, client->scratch.size - key_size);
    if (action_is_causal(client->action)) {
        add_option(&words, "W", client->group->w);
        add_option(&words, "DW", client->group->dw);
        add_option(&words, "PW", client->group->pw);
    }
    if (client->history->writes[client->write].ttl != 0) {
        snprintf(ttl, sizeof ttl, "%" PRIu64, client->history->writes[client->write].ttl);
        add_word(&words, "PX");
        add_word(&words, ttl);
    }
    send_words(client, &words, effects);
}

void client_send_first(struct client *client, struct effects *effects) {
    client->seen.count = 0;
    client->context_at = 0;
    client->second_write = 0;
    buffer_clear(&client->context);
    bool causal = client->action == ACTION_PUT || client->action == ACTION_DELETE;
    if (causal && client->group->context == CONTEXT_LAST) {
        const struct known_context *known = client_known(client, client->key);
        id_set_copy(&client->seen, &known->seen);
        buffer_append(&client->context, buffer_bytes(&known->context));
        client->context_at = known->given_at;
    }
    bool reads = !action_is(client->action, ACTION_WRITES) || client->action == ACTION_MERGE ||
                 (causal && client->group->context == CONTEXT_FRESH);
    if (action_is(client->action, ACTION_WALKS))
        client_send_walk(client, effects);
    else if (reads)
        send_read(client, effects);
    else if (client->action >= ACTION_FIRST_OF_TYPES)
        client_send_update(client, effects);
    else
        send_write(client, effects);
}

/* --- replies ---------------------------------------------------------------------------------- */

static bool add_value(struct client *client, struct bytes value) {
    if (!shown_of_value(client->history, client->key, value, &client->shown)) {
        history_saw_phantom(client->history, client->key, value, now_of(client));
        return false;
    }
    oracle_check_shown(client->history, &client->read, &client->shown, now_of(client));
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
        if (reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_BULK)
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
    known->given_at = context.size == 0 ? 0 : now_of(client).nanoseconds;
    id_set_copy(&known->seen, seen);
}

static bool reply_begins_with(struct bytes reply, const char *text) {
    return bytes_start_with(reply, bytes_of_text(text));
}

/* The key has siblings, and its keyspace answers GET with an error then. This is an answer, too. */
static bool says_siblings(struct bytes reply) {
    return reply_begins_with(reply, "-SIBLINGS");
}

/* The keyspace may have got fewer replicas than the client names. */
static bool wishes_too_much(struct bytes reply) {
    return reply_begins_with(reply, "-ERR the option");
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
        snprintf(client->answer, sizeof client->answer, "%.*s", size, (const char *)why.data + 1);
    else
        snprintf(client->answer, sizeof client->answer, "error");
}

/* Tells the oracle of availability about a request that failed: a write, or with id 0 a read. A
 * connection from before a fault may have been dead since, and nobody knows before a request goes
 * unanswered on it. */
static void note_failure(struct client *client, uint64_t begun, uint32_t id, struct bytes why) {
    const struct write_record *write = &client->history->writes[id];
    bool writes = id != 0;
    bool was_answered = why.data[0] == '-';
    operation_log_explain(client->history->log, client->setup->client, why);
    sum_up_failure(client, why);
    if (wishes_too_much(why) || reply_begins_with(why, "-UPGRADE") || (writes && is_refusal(why)))
        return;
    if (!was_answered && client->phase != CLIENT_CONNECTING &&
        client->links[client->node].connected.nanoseconds < client->history->calm_since)
        return;
    struct failed_request failed = {.begun = begun,
                                    .client = client->setup->client,
                                    .key = writes ? write->key : client->key,
                                    .node = client->setup->nodes[client->node],
                                    .writes = writes,
                                    .is_update = write->is_update,
                                    .is_conditional = action_is(write->action, ACTION_CONDITIONAL),
                                    .is_unanswered =
                                        !was_answered && client->phase != CLIENT_CONNECTING,
                                    .why = why};
    oracle_check_failure(client->history, &failed, now_of(client));
}

static bool take_read(struct client *client, struct bytes reply, struct effects *effects,
                      bool *failed) {
    struct bytes context = {0};
    if (says_siblings(reply)) {
        history_end_read_unseen(client->history, &client->read, now_of(client));
        operation_log_explain(client->history->log, client->setup->client, sentence_of(reply));
        sum_up_failure(client, sentence_of(reply));
        return true;
    }
    if (reply.data[0] == '-') {
        history_read_failed(client->history, &client->read, now_of(client));
        note_failure(client, client->read.begun, 0, sentence_of(reply));
        *failed = true;
        return true;
    }
    if (client->action == ACTION_PTTL) {
        client_take_ttl(client, reply);
        return true;
    }
    if (!decode_read(client, reply, &context)) {
        history_end_read_unseen(client->history, &client->read, now_of(client));
        operation_log_explain(client->history->log, client->setup->client,
                              bytes_of_text("what came is no reply to it"));
        history_fail(client->history, ORACLE_PHANTOM_VALUES, now_of(client),
                     "a read was answered with what is no reply to it");
        return true;
    }
    history_end_read(client->history, &client->read, &client->ids, now_of(client));
    client_sum_up(client, &client->shown);
    if (client->shown.is_number)
        operation_log_note_reply(client->history->log, client->setup->client, client->answer);
    if (client->action == ACTION_GET)
        oracle_model_read(client->history, &client->read, &client->shown, now_of(client));
    else
        remember(client, context, &client->ids);
    bool merges = client->action == ACTION_MERGE && client->ids.count > 1;
    if (!merges && client->action != ACTION_PUT && client->action != ACTION_DELETE)
        return true;
    id_set_copy(&client->seen, &client->ids);
    buffer_clear(&client->context);
    buffer_append(&client->context, context);
    client->context_at = context.size == 0 ? 0 : now_of(client).nanoseconds;
    send_write(client, effects);
    return false;
}

enum write_outcome client_outcome_of(struct bytes reply) {
    static const char *const NOTHING_WRITTEN[] = {"-REFUSED", "-UNAVAILABLE", "-BUSY",
                                                  "-FULL",    "-BADCONTEXT",  "-SIBLINGS",
                                                  "-UPGRADE", "-EXECABORT"};
    for (size_t i = 0; i < sizeof NOTHING_WRITTEN / sizeof NOTHING_WRITTEN[0]; i++) {
        if (reply_begins_with(reply, NOTHING_WRITTEN[i]))
            return WRITE_NOT_WRITTEN;
    }
    return WRITE_IN_DOUBT;
}

void client_fail_write(struct client *client, uint32_t id, struct bytes error) {
    history_end_write(client->history, id, client_outcome_of(error), now_of(client));
    note_failure(client, client->history->writes[id].begun, id, error);
}

static void take_write(struct client *client, struct bytes reply, bool *failed) {
    *failed = reply.data[0] == '-';
    snprintf(client->answer, sizeof client->answer, "ok");
    if (*failed)
        client_fail_write(client, client->write, sentence_of(reply));
    else
        history_end_write(client->history, client->write, WRITE_ACKNOWLEDGED, now_of(client));
    struct reply_reader reader = {.bytes = reply};
    struct reply parsed;
    if (*failed || !action_is_causal(client->action) ||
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
    if (client->phase == CLIENT_READING)
        return take_read(client, reply, effects, failed);
    if (client->action >= ACTION_FIRST_OF_TYPES)
        return client_take_update(client, reply, failed);
    take_write(client, reply, failed);
    return true;
}

/* Until the node hears that its client has gone, it treats the write as one whose client waits. */
void client_note_departure(struct client *client, uint32_t id) {
    uint32_t node = client->setup->nodes[client->node];
    struct link_id link = client->links[client->node].beyond;
    if (world_knows_link(client->setup->world, node, link))
        history_note_departure(client->history, id, node, link);
}

/* A machine that loses its power closes nothing, so its clients learn of that only by their next
 * request. No node ever sees that request. */
static struct bytes explain_silence(struct client *client, uint64_t begun) {
    uint64_t lost_at = client->history->power_lost_at[client->setup->nodes[client->node]];
    if (lost_at <= client->links[client->node].connected.nanoseconds || lost_at > begun)
        return bytes_of_text("no answer came");
    history_count(client->history, client->setup->client, FIGURE_REQUESTS_ON_DEAD_CONNECTIONS, 1);
    return bytes_of_text("its connection had died when the node lost power");
}

/* An update in doubt stays adrift: its owner may apply it whatever the client's node has heard. */
static void give_up_write(struct client *client, uint32_t id) {
    const struct write_record *write = &client->history->writes[id];
    history_end_write(client->history, id, WRITE_IN_DOUBT, now_of(client));
    if (!write->is_update)
        client_note_departure(client, id);
    note_failure(client, write->begun, id, explain_silence(client, write->begun));
}

void client_give_up(struct client *client) {
    struct instant now = now_of(client);
    struct history *history = client->history;
    bool was_sent = client->phase == CLIENT_READING || client->phase == CLIENT_WRITING;
    if (was_sent && action_is(client->action, ACTION_WALKS)) {
        client_give_up_walk(client);
        return;
    }
    switch (client->phase) {
    case CLIENT_IDLE:
        return;
    case CLIENT_CONNECTING:
        client_begin_read(client);
        history_read_failed(history, &client->read, now);
        note_failure(client, now.nanoseconds, 0, bytes_of_text("no connection was made"));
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
