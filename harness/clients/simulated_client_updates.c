/* The commands that came with expiry and counters, and what their replies tell the history. A
 * transaction is sent at once, and answered by one reply for each command of it. */
#include "harness/clients/simulated_client_internal.h"

#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"
#include "harness/clients/written_value.h"
#include "harness/judge/oracle_updates.h"

#include <inttypes.h>
#include <stdio.h>

enum { WORDS_MAX = 8, MILLISECONDS_PER_SECOND = 1000 };

/* --- commands --------------------------------------------------------------------------------- */

/* Its words lie one behind the other in client->scratch. */
struct command {
    struct client *client;
    size_t ends[WORDS_MAX];
    uint32_t count;
};

static void end_word(struct command *command) {
    command->ends[command->count++] = command->client->scratch.size;
}

static void add_word(struct command *command, const char *word) {
    text_append(&command->client->scratch, word);
    end_word(command);
}

static void add_number(struct command *command, int64_t number) {
    text_append_i64(&command->client->scratch, number);
    end_word(command);
}

static struct command begin_command(struct client *client, const char *name, uint32_t key) {
    struct command command = {.client = client};
    buffer_clear(&client->scratch);
    add_word(&command, name);
    history_key_text(client->history, key, &client->scratch);
    end_word(&command);
    return command;
}

static void end_command(const struct command *command) {
    struct client *client = command->client;
    struct bytes words[WORDS_MAX];
    for (uint32_t i = 0; i < command->count; i++) {
        size_t begin = i == 0 ? 0 : command->ends[i - 1];
        words[i] = bytes_slice(buffer_bytes(&client->scratch), begin, command->ends[i] - begin);
    }
    reply_put_command(&client->command, words, command->count);
    client->replies_due++;
}

static void put_keyless(struct client *client, const char *name) {
    struct bytes word = bytes_of_text(name);
    reply_put_command(&client->command, &word, 1);
    client->replies_due++;
}

static void put_increment(struct client *client, const struct write_record *write) {
    static const char *const NAMES[2][2] = {{"INCRBY", "INCR"}, {"DECRBY", "DECR"}};
    bool is_down = write->action == ACTION_DECR;
    int64_t by = is_down ? -write->amount : write->amount;
    struct command command = begin_command(client, NAMES[is_down][by == 1], write->key);
    if (by != 1)
        add_number(&command, by);
    end_command(&command);
}

static void put_expire(struct client *client, const struct write_record *write) {
    uint64_t unit = write->ttl % MILLISECONDS_PER_SECOND == 0 ? MILLISECONDS_PER_SECOND : 1;
    struct command command = begin_command(client, unit == 1 ? "PEXPIRE" : "EXPIRE", write->key);
    add_number(&command, (int64_t)(write->ttl / unit));
    end_command(&command);
}

/* The commands of their own take no deadline. */
static void put_set(struct client *client, uint32_t id) {
    static const char *const OPTIONS[ACTION_COUNT] = {
        [ACTION_SETNX] = "NX", [ACTION_SETXX] = "XX", [ACTION_GETSET] = "GET"};
    static const char *const OWN[ACTION_COUNT] = {
        [ACTION_SETNX] = "SETNX", [ACTION_GETSET] = "GETSET"};
    const struct write_record *write = &client->history->writes[id];
    const char *own = write->ttl == 0 ? OWN[write->action] : NULL;
    struct command command = begin_command(client, own != NULL ? own : "SET", write->key);
    if (write->action == ACTION_RESET)
        written_number_encode(id, &client->scratch);
    else
        client_append_value(client);
    end_word(&command);
    if (own == NULL && OPTIONS[write->action] != NULL)
        add_word(&command, OPTIONS[write->action]);
    if (write->ttl != 0) {
        add_word(&command, "PX");
        add_number(&command, (int64_t)write->ttl);
    }
    end_command(&command);
}

static void put_write(struct client *client, uint32_t id) {
    const struct write_record *write = &client->history->writes[id];
    enum client_action action = write->action;
    if (action_is(action, ACTION_VALUE))
        put_set(client, id);
    if (action_is(action, ACTION_ADDS))
        put_increment(client, write);
    if (action == ACTION_EXPIRE || action == ACTION_MULTI)
        put_expire(client, write);
    if (action == ACTION_PERSIST || action == ACTION_GETDEL) {
        struct command command = begin_command(client, action_command(action), write->key);
        end_command(&command);
    }
}

static bool is_transaction(const struct client *client) {
    return client->action == ACTION_MULTI || client->action == ACTION_BATCH;
}

void client_send_update(struct client *client, struct effects *effects) {
    uint32_t first = client->history->group_key_first[client->setup->group_index];
    uint32_t next_key = first + (client->key - first + 1) % client->group->keys;
    bool is_batch = client->action == ACTION_BATCH;
    client->write =
        client_begin_write(client, is_batch ? ACTION_RESET : client->action, client->key);
    if (is_batch && next_key != client->key)
        client->second_write = client_begin_write(client, ACTION_INCR, next_key);
    client->replies_due = 0;
    buffer_clear(&client->command);
    if (is_transaction(client))
        put_keyless(client, "MULTI");
    put_write(client, client->write);
    if (client->second_write != 0)
        put_write(client, client->second_write);
    if (is_transaction(client))
        put_keyless(client, "EXEC");
    client_send_command(client, effects);
}

/* --- replies ---------------------------------------------------------------------------------- */

static void complain(struct client *client, uint32_t id, enum oracle oracle, const char *what) {
    const struct write_record *write = &client->history->writes[id];
    history_fail(client->history, oracle, world_now(client->setup->world), "%s #%u %s",
                 action_command(write->action), id, what);
}

/* An answer like any other: the key holds a text, or several. As in Redis, the other commands of a
 * transaction are done all the same. */
static bool is_about_value(const struct reply *reply) {
    return reply->kind == REPLY_ERROR &&
           (bytes_start_with(reply->text, bytes_of_text("ERR value is not an integer")) ||
            bytes_start_with(reply->text, bytes_of_text("SIBLINGS")));
}

static bool is_failure(const struct reply *reply) {
    return reply->kind == REPLY_ERROR && !is_about_value(reply);
}

static bool is_integer(const struct reply *reply, int64_t number) {
    return reply->kind == REPLY_INTEGER && reply->integer == number;
}

/* False when this is no reply to the action. */
static bool read_answer(struct client *client, const struct write_record *write,
                        const struct reply *reply, struct write_answer *answer) {
    enum client_action action = write->action;
    if (action_is(action, ACTION_ADDS)) {
        answer->tells = true;
        answer->shown = reply->kind == REPLY_INTEGER ? shown_of_number(reply->integer)
                                                     : (struct shown){.exists = true};
        answer->is_declined = reply->kind != REPLY_INTEGER && action != ACTION_MULTI;
        return reply->kind == REPLY_INTEGER || is_about_value(reply);
    }
    if (action == ACTION_GETSET || action == ACTION_GETDEL) {
        answer->tells = true;
        answer->shown.exists = is_about_value(reply);
        answer->is_declined =
            is_about_value(reply) || (action == ACTION_GETDEL && reply->kind == REPLY_NULL);
        return reply->kind == REPLY_NULL || is_about_value(reply) ||
               (reply->kind == REPLY_BULK &&
                shown_of_value(client->history, write->key, reply->text, &answer->shown));
    }
    answer->is_declined =
        action != ACTION_RESET && (reply->kind == REPLY_NULL || is_integer(reply, 0));
    return answer->is_declined || reply->kind == REPLY_STATUS || is_integer(reply, 1);
}

/* Returns whether the write has failed. */
static bool take_part(struct client *client, uint32_t id, const struct reply *reply) {
    struct history *history = client->history;
    struct write_answer answer = {0};
    if (is_failure(reply)) {
        /* With the sign before it. */
        client_fail_write(client, id, bytes_of(reply->text.data - 1, reply->text.size + 1));
        return true;
    }
    if (!read_answer(client, &history->writes[id], reply, &answer))
        complain(client, id, ORACLE_PHANTOM_VALUES, "was answered with what is no reply to it");
    history_answer_write(history, id, &answer, world_now(client->setup->world));
    if (answer.tells)
        client_sum_up(client, &answer.shown);
    else
        (void)snprintf(client->answer, sizeof client->answer, answer.is_declined ? "no" : "ok");
    operation_log_note_reply(history->log, client->setup->client, client->answer);
    return false;
}

/* After an increment the key exists, be it as a text. So its deadline must have been set. */
static void check_whole(struct client *client, const struct reply *added,
                        const struct reply *dated) {
    if (is_failure(added) ? !is_failure(dated) : !is_integer(dated, 1))
        complain(client, client->write, ORACLE_UPDATES,
                 "is on one key, and its reply says that only one of its commands was done");
}

bool client_take_update(struct client *client, struct bytes bytes, bool *failed) {
    struct reply_reader reader = {.bytes = bytes};
    struct reply first = {0}, second = {0};
    if (--client->replies_due > 0)
        return false;
    (void)reply_next(&reader, &first);
    second = first;
    if (is_transaction(client) && first.kind == REPLY_ARRAY) {
        (void)reply_next(&reader, &first);
        (void)reply_next(&reader, &second);
    }
    if (client->action == ACTION_MULTI)
        check_whole(client, &first, &second);
    /* The log of operations ends the later part first. */
    char answer[sizeof client->answer];
    *failed = client->second_write != 0 && take_part(client, client->second_write, &second);
    memcpy(answer, client->answer, sizeof answer);
    if (take_part(client, client->write, &first))
        *failed = true;
    else if (client->second_write != 0)
        memcpy(client->answer, answer, sizeof answer);
    return true;
}

void client_take_ttl(struct client *client, struct bytes bytes) {
    struct reply_reader reader = {.bytes = bytes};
    struct instant now = world_now(client->setup->world);
    struct reply reply = {0};
    if (reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_INTEGER)
        history_fail(client->history, ORACLE_PHANTOM_VALUES, now,
                     "PTTL was answered with what is no reply to it");
    history_end_ttl_read(client->history, &client->read, reply.integer, now);
    (void)snprintf(client->answer, sizeof client->answer, "%" PRId64, reply.integer);
    operation_log_note_reply(client->history->log, client->setup->client, client->answer);
}

void client_sum_up(struct client *client, const struct shown *shown) {
    if (shown->is_number)
        (void)snprintf(client->answer, sizeof client->answer, "%" PRId64, shown->sum);
    else
        (void)snprintf(client->answer, sizeof client->answer, shown->exists ? "value" : "nil");
}
