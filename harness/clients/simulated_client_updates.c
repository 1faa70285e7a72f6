/* What the replies to the commands of expiry and counters tell the history. A transaction is
 * answered by one reply for each command of it. */
#include "harness/clients/simulated_client_internal.h"

#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"
#include "harness/judge/oracles/oracle_updates.h"

#include <inttypes.h>
#include <stdio.h>

static void complain(struct client *client, uint32_t id, enum oracle oracle, const char *what) {
    const struct write_record *write = &client->history->writes[id];
    history_fail(client->history, VIOLATION(oracle, client_now(client), .writes = {id}),
                 "%s #%u %s", action_command(write->action), id, what);
}

/* An answer like any other: the key holds a text, or several. As in Redis, the other commands of a
 * transaction are done all the same. */
static bool is_about_value(const struct reply *reply) {
    return reply->kind == REPLY_ERROR &&
           (bytes_start_with(reply->text, bytes_of_text("ERR value is not an integer")) ||
            bytes_start_with(reply->text, bytes_of_text("ERR hash value is not an integer")) ||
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
        answer->shown = reply->kind == REPLY_INTEGER
                            ? shown_of_number(client->history, reply->integer)
                            : (struct shown){.exists = true};
        answer->is_declined =
            reply->kind != REPLY_INTEGER && (action != ACTION_MULTI || answer->leaves_deadline);
        return reply->kind == REPLY_INTEGER || is_about_value(reply);
    }
    if (action_is(action, ACTION_SHOWS)) {
        answer->tells = true;
        answer->shown.exists = is_about_value(reply);
        answer->is_declined =
            is_about_value(reply) || (action != ACTION_GETSET && reply->kind == REPLY_NULL);
        return reply->kind == REPLY_NULL || is_about_value(reply) ||
               (reply->kind == REPLY_BULK &&
                shown_of_value(client->history, write->key, reply->text, &answer->shown));
    }
    answer->is_declined =
        (action != ACTION_RESET && (reply->kind == REPLY_NULL || is_integer(reply, 0))) ||
        (action_is(action, ACTION_COMPARES) && is_about_value(reply));
    return answer->is_declined || reply->kind == REPLY_STATUS || is_integer(reply, 1);
}

/* A script returns a sum as its digits, because Lua's numbers have only 53 bits. */
static struct reply with_exact_sum(const struct client *client, const struct write_record *write,
                                   const struct reply *reply) {
    struct reply exact = *reply;
    if (client->history->scenario->spelling != SPELLING_COMMANDS &&
        action_is(write->action, ACTION_ADDS) && reply->kind == REPLY_BULK &&
        text_parse_i64(reply->text, &exact.integer))
        exact.kind = REPLY_INTEGER;
    return exact;
}

/* Returns whether the write has failed. */
static bool take_part(struct client *client, uint32_t id, const struct reply *reply,
                      struct write_answer answer) {
    struct history *history = client->history;
    if (is_failure(reply)) {
        /* With the sign before it. */
        client_fail_write(client, id, bytes_of(reply->text.data - 1, reply->text.size + 1));
        return true;
    }
    struct reply exact = with_exact_sum(client, &history->writes[id], reply);
    if (!read_answer(client, &history->writes[id], &exact, &answer))
        complain(client, id, ORACLE_PHANTOM_VALUES, "was answered with what is no reply to it");
    history_answer_write(history, id, &answer, client_now(client));
    if (request_type_of(client->action) == REQUEST_READ) {
        client->read.shown = answer.shown;
        history_end_read_of_update(history, &client->read, client_now(client));
    }
    if (answer.tells)
        client_sum_up(client, &answer.shown);
    else
        (void)snprintf(client->answer, sizeof client->answer, answer.is_declined ? "no" : "ok");
    operation_log_note_reply(history->log, client->connection, client->answer);
    return false;
}

/* After an increment the key exists, be it as a text. So its deadline must have been set,
 * unless that had a condition. */
static void check_whole(struct client *client, const struct reply *added,
                        const struct reply *dated) {
    bool may_decline = client->history->writes[client->write].expire_if != EXPIRE_ALWAYS;
    bool is_done = is_integer(dated, 1) || (may_decline && is_integer(dated, 0));
    if (is_failure(added) ? !is_failure(dated) : !is_done)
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
    if (client_is_in_transaction(client) && first.kind == REPLY_ARRAY) {
        (void)reply_next(&reader, &first);
        (void)reply_next(&reader, &second);
    }
    if (client->action == ACTION_MULTI)
        check_whole(client, &first, &second);
    /* The log of operations ends the later part first. */
    char answer[sizeof client->answer];
    *failed = client->second_write != 0 &&
              take_part(client, client->second_write, &second, (struct write_answer){0});
    memcpy(answer, client->answer, sizeof answer);
    bool leaves_deadline = client->action == ACTION_MULTI && is_integer(&second, 0);
    if (take_part(client, client->write, &first,
                  (struct write_answer){.leaves_deadline = leaves_deadline}))
        *failed = true;
    else if (client->second_write != 0)
        memcpy(client->answer, answer, sizeof answer);
    return true;
}

void client_take_ttl(struct client *client, struct bytes bytes) {
    struct reply_reader reader = {.bytes = bytes};
    struct instant now = client_now(client);
    struct reply reply = {0};
    if (reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_INTEGER)
        history_fail(client->history,
                     VIOLATION(ORACLE_PHANTOM_VALUES, now, .key = named(client->read.key)),
                     "%s was answered with what is no reply to it",
                     ttl_spelling_of(client->read.ttl_form)->ask);
    history_end_ttl_read(client->history, &client->read, reply.integer, now);
    (void)snprintf(client->answer, sizeof client->answer, "%" PRId64, reply.integer);
    operation_log_note_reply(client->history->log, client->connection, client->answer);
}

void client_sum_up(struct client *client, const struct shown *shown) {
    if (shown->is_number)
        (void)snprintf(client->answer, sizeof client->answer, "%" PRId64, shown->sum);
    else
        (void)snprintf(client->answer, sizeof client->answer, shown->exists ? "value" : "nil");
}
