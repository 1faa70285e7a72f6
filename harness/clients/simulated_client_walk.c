/* SCAN, KEYS and FLUSHDB. The history has a SCAN or KEYS as a read that shows no value, and a flush
 * as a DEL of every key of its database. */
#include "harness/clients/simulated_client_internal.h"

#include "harness/clients/node_choice.h"
#include "harness/clients/reply_reader.h"
#include "harness/judge/record/key_promises.h"

#include <stdio.h>

static void send_page(struct client *client, struct bytes cursor, struct effects *effects) {
    static const char *const COUNTS[] = {"1", "10", "1000"};
    struct bytes words[] = {bytes_of_text("SCAN"), cursor, bytes_of_text("COUNT"),
                            bytes_of_text(COUNTS[prng_below(&client->prng, 3)])};
    buffer_clear(&client->command);
    reply_put_command(&client->command, words, 4);
    client_send_part(client, effects);
}

static enum write_outcome outcome_of_flush(const struct client *client, uint32_t key,
                                           enum write_outcome answered) {
    return history_key_database(client->history, key) == client->walk.database
               ? promises_flush(client->history, key, answered)
               : WRITE_NOT_WRITTEN;
}

void client_send_walk(struct client *client, struct effects *effects) {
    struct history *history = client->history;
    client->walk.command = action_command(client->action);
    client->walk.may_repeat = client->action == ACTION_SCAN;
    client->walk.database = history_key_database(history, client->key);
    walk_begin(history, &client->walk, client_now(client));
    if (client->action == ACTION_FLUSH) {
        client->write = history->write_count;
        client->walk.deletes = 0;
        uint64_t spares_from =
            walk_spares_from(history, &client->walk, client->setup->nodes[client->node]);
        for (uint32_t key = 0; key < history->key_count; key++) {
            /* The history needs one delete, even if the flush spares every key. */
            if (outcome_of_flush(client, key, WRITE_ACKNOWLEDGED) == WRITE_NOT_WRITTEN &&
                (client->walk.deletes > 0 || key + 1 < history->key_count))
                continue;
            uint32_t id = client_begin_write(client, ACTION_REMOVE, key);
            CHECK(id == client->write + client->walk.deletes);
            client->walk.deletes++;
            history->writes[id].is_of_flush = true;
            history->writes[id].spares_from = spares_from;
        }
    } else {
        client->phase = CLIENT_READING;
        client_begin_read(client);
    }
    if (client->action == ACTION_SCAN) {
        send_page(client, bytes_of_text("0"), effects);
        return;
    }
    struct bytes words[] = {bytes_of_text(client->walk.command), bytes_of_text("*")};
    buffer_clear(&client->command);
    reply_put_command(&client->command, words, client->action == ACTION_KEYS ? 2 : 1);
    client_send_command(client, effects);
}

/* The deletes have consecutive ids, and the log wants the last to end first. */
static void end_flush(struct client *client, enum write_outcome outcome, bool has_left) {
    struct history *history = client->history;
    for (uint32_t id = client->write + client->walk.deletes; id-- > client->write;) {
        bool is_certain =
            outcome != WRITE_ACKNOWLEDGED || walk_has_flushed(history, &client->walk, id);
        history_end_write(history, id,
                          outcome_of_flush(client, history->writes[id].key,
                                           is_certain ? outcome : WRITE_IN_DOUBT),
                          client_now(client));
        if (has_left)
            client_note_departure(client, id);
    }
}

/* A walk makes many round trips, so a timeout says nothing of the cluster's availability. */
void client_give_up_walk(struct client *client) {
    if (client->action == ACTION_FLUSH)
        end_flush(client, WRITE_IN_DOUBT, true);
    else
        history_read_failed(client->history, &client->read, client_now(client));
    operation_log_explain(client->history->log, client->connection,
                          bytes_of_text("no answer came"));
}

/* False when the reply is none to the command. `cursor` stays as it is after KEYS. */
static bool take_keys(struct client *client, struct bytes bytes, struct bytes *cursor) {
    struct reply_reader reader = {.bytes = bytes};
    struct reply reply;
    if (client->action == ACTION_SCAN) {
        if (reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_ARRAY ||
            reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_BULK)
            return false;
        *cursor = reply.text;
    }
    if (reply_next(&reader, &reply) != REPLY_WHOLE || reply.kind != REPLY_ARRAY)
        return false;
    while (reply_next(&reader, &reply) == REPLY_WHOLE) {
        if (reply.kind != REPLY_BULK)
            return false;
        walk_show(client->history, &client->walk, reply.text, client_now(client));
    }
    return true;
}

/* The next page comes through the next node, if the client is connected to it. */
static void go_on(struct client *client, struct bytes cursor, struct effects *effects) {
    uint32_t following = (client->node + 1) % client->setup->node_count;
    uint32_t next = node_choice(client->setup, &(struct node_wish){.preferred = &following});
    if (client->links[next].state == CLIENT_LINK_OPEN)
        client->node = next;
    struct instant now =
        instant_after(client->zero, (struct duration){client_now(client).nanoseconds});
    client->due = instant_after(now, client->group->timeout);
    send_page(client, cursor, effects);
}

/* DBSIZE counts what KEYS lists, so it follows each KEYS. False when it does not. */
static bool ask_count(struct client *client, struct effects *effects) {
    if (client->action != ACTION_KEYS || client->group->half_closes)
        return false;
    walk_begin(client->history, &client->walk, client_now(client));
    buffer_clear(&client->command);
    struct bytes word = bytes_of_text("DBSIZE");
    reply_put_command(&client->command, &word, 1);
    client_send_command(client, effects);
    return true;
}

static void take_count(struct client *client, struct bytes bytes) {
    struct reply_reader reader = {.bytes = bytes};
    struct reply reply;
    if (reply_next(&reader, &reply) == REPLY_WHOLE)
        walk_count(client->history, &client->walk, client->setup->nodes[client->node],
                   reply.integer, client_now(client));
    history_end_read_unseen(client->history, &client->read, client_now(client));
}

bool client_take_walk(struct client *client, struct bytes reply, struct effects *effects,
                      bool *failed) {
    struct history *history = client->history;
    struct bytes cursor = bytes_of_text("0");
    *failed = reply.data[0] == '-';
    (void)snprintf(client->answer, sizeof client->answer, "%s", *failed ? "error" : "ok");
    if (client->action == ACTION_FLUSH) {
        end_flush(client, *failed ? client_outcome_of(reply) : WRITE_ACKNOWLEDGED, false);
    } else if (*failed) {
        history_read_failed(history, &client->read, client_now(client));
        walk_fail(history, &client->walk, client->setup->nodes[client->node],
                  bytes_slice(reply, 0, reply.size - 2), client_now(client));
    } else if (reply.data[0] == ':') {
        take_count(client, reply);
    } else {
        if (!take_keys(client, reply, &cursor))
            history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, client_now(client)),
                         "%s was answered with what is no reply to it", client->walk.command);
        if (!bytes_equal(cursor, bytes_of_text("0"))) {
            go_on(client, cursor, effects);
            return false;
        }
        walk_end(history, &client->walk, client_now(client));
        if (ask_count(client, effects))
            return false;
        history_end_read_unseen(history, &client->read, client_now(client));
    }
    operation_log_explain(history->log, client->connection,
                          *failed ? bytes_slice(reply, 0, reply.size - 2)
                                  : bytes_of_text("it was a walk over all keys, and has ended"));
    return true;
}
