/* A program's connections. Each is a simulated link, on which whole commands go out, and whole
 * replies come back. It is dialled for the first command, so DSIM works while the node is down. */
#include "harness/programs/programs_internal.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/node/client/commands/command_table.h"
#include "harness/base/machine.h"
#include "harness/clients/node_choice.h"
#include "harness/programs/reply_text.h"

#include <sched.h>

/* A program that closes so soon after its command has not waited for a reply. */
enum { FIRE_AND_FORGET_NANOSECONDS = 10000000, WAITING_MAX = 10000 };
enum { SERVER_READ_BYTES = 16384, SERVER_PATIENCE_SECONDS = 60 };

static void enter_phase(struct program_connection *connection, enum gateway_phase next) {
    static const unsigned ALLOWED[] = {
        [GATEWAY_UNCONNECTED] = 1U << GATEWAY_OPEN,
        [GATEWAY_OPEN] = 1U << GATEWAY_HOLDING,
        [GATEWAY_HOLDING] = 1U << GATEWAY_OPEN | 1U << GATEWAY_LOSING,
        [GATEWAY_LOSING] = 1U << GATEWAY_LOSING | 1U << GATEWAY_SILENT,
        [GATEWAY_SILENT] = 0,
    };
    CHECK((ALLOWED[connection->phase] & 1U << next) != 0);
    CHECK(next == GATEWAY_OPEN || connection->first != NULL);
    CHECK((connection->breaks_at != NO_TIME) == (next == GATEWAY_LOSING || next == GATEWAY_SILENT));
    connection->phase = next;
}

static bool awaits_faults(const struct program_connection *connection) {
    return connection->phase == GATEWAY_HOLDING || connection->phase == GATEWAY_LOSING;
}

void gateway_lose_reply(struct program_connection *connection, uint64_t breaks_at) {
    if (!awaits_faults(connection))
        return;
    connection->breaks_at = breaks_at;
    enter_phase(connection, GATEWAY_LOSING);
}

/* As a load balancer with health checks does. */
static uint32_t choose_node(struct program_client *client) {
    const struct client_setup *setup = client->setup;
    struct node_wish wish = {.prng = &client->prng};
    for (uint32_t i = 0; i < setup->node_count; i++)
        node_set_put(&wish.silent, i, !world_host_is_up(setup->world, setup->nodes[i]));
    return setup->nodes[node_choice(setup, &wish)];
}

void gateway_take(struct program_client *client, const struct recorded_entry *entry) {
    if (entry->kind == RECORDED_OPEN) {
        bool is_named = entry->number < client->all->scenario->cluster.node_count;
        *LIST_ADD(&client->connections) = (struct program_connection){
            .number = ++client->connections_made,
            .node = is_named ? (uint32_t)entry->number : choose_node(client),
            .breaks_at = NO_TIME};
        return;
    }
    for (uint32_t i = 0; i < client->connections.count; i++) {
        struct program_connection *connection = &client->connections.items[i];
        if (connection->number != entry->number)
            continue;
        buffer_append(&connection->unread, entry->bytes);
        connection->is_closed_by_program |= entry->kind == RECORDED_CLOSE;
    }
}

static void forget(struct program_client *client, uint32_t place) {
    struct program_connection *connection = &client->connections.items[place];
    while (connection->first != NULL)
        sent_forget(connection);
    connection_deinit(&connection->link);
    resp_parser_deinit(&connection->parser);
    buffer_deinit(&connection->unread);
    buffer_deinit(&connection->unsent);
    buffer_deinit(&connection->queued.key);
    buffer_deinit(&connection->probed_keys);
    buffer_deinit(&connection->tracking);
    written_keys_deinit(&connection->written);
    memmove(connection, connection + 1, (--client->connections.count - place) * sizeof *connection);
}

static void end_connection(struct program_client *client, uint32_t place, const char *why,
                           struct effects *effects) {
    struct program_connection *connection = &client->connections.items[place];
    size_t size;
    if (connection->phase == GATEWAY_SILENT &&
        reply_measure(buffer_bytes(&connection->link.input), &size) == REPLY_WHOLE)
        sent_end(client, connection, bytes_of(connection->link.input.data, size),
                 "its reply is lost, which was ");
    while (connection->first != NULL)
        sent_end(client, connection, (struct bytes){0},
                 connection->phase != GATEWAY_UNCONNECTED ? why
                                                          : "not sent, the node cannot be reached");
    connection_hang_up(&connection->link, effects);
    if (connection->server_link != 0)
        private_server_close(client->all->server, connection->server_link,
                             programs_now(client->all));
    if (client->live != NULL)
        live_program_close(client->live, connection->number);
    client->has_news |= !connection->is_closed_by_program;
    forget(client, place);
}

void gateway_deinit(struct program_client *client) {
    while (client->connections.count > 0)
        forget(client, client->connections.count - 1);
    LIST_DEINIT(&client->connections);
}

/* --- replies ---------------------------------------------------------------------------------- */

static bool uses_channels(const struct command *command) {
    return command != NULL && command->group != NULL && strcmp(command->group, "pubsub") == 0;
}

/* In RESP2, a list may begin with the word "message" too. Only a subscriber gets no lists. */
static enum push_kind push_kind_of(const struct program_connection *connection,
                                   struct bytes reply) {
    if (bytes_start_with(reply, bytes_of_text(">")))
        return reply_push_kind(reply);
    enum push_kind kind = connection->has_used_channels ? reply_push_kind(reply) : PUSH_NONE;
    return kind != PUSH_MESSAGE || connection->has_channels || connection->has_shard_channels
               ? kind
               : PUSH_NONE;
}

/* An event answers no command, and neither does the confirmation of a command's second channel. */
static bool is_unasked(const struct program_connection *connection, struct bytes reply) {
    const struct command *command = connection->first != NULL ? connection->first->command : NULL;
    enum push_kind kind = push_kind_of(connection, reply);
    return kind == PUSH_MESSAGE ||
           (kind == PUSH_CONFIRMATION &&
            (command == NULL ||
             !text_equal_ignoring_case(reply_confirmation(reply).command, command->name)));
}

/* A subscriber that speaks RESP3 gets lists as well, and its messages have a type of their own. */
static void follow_subscriptions(struct program_connection *connection, struct bytes reply) {
    if (bytes_equal(reply, bytes_of_text("+RESET\r\n")))
        connection->has_channels = connection->has_shard_channels = false;
    if (reply.data[0] != '*' || push_kind_of(connection, reply) != PUSH_CONFIRMATION)
        return;
    struct confirmation told = reply_confirmation(reply);
    bool is_of_shard = text_equal_ignoring_case(told.command, "SSUBSCRIBE") ||
                       text_equal_ignoring_case(told.command, "SUNSUBSCRIBE");
    *(is_of_shard ? &connection->has_shard_channels : &connection->has_channels) =
        told.has_subscriptions;
}

static void hand_over(struct program_client *client, const struct program_connection *connection,
                      struct bytes reply) {
    const struct command *command = connection->first != NULL ? connection->first->command : NULL;
    struct buffer changed = {0};
    client->has_news = true;
    if (client->live == NULL)
        return;
    if (client->all->server != NULL) { /* Its replies name no simulated node. */
        live_program_send(client->live, connection->number, reply);
        return;
    }
    if (is_unasked(connection, reply) || (command != NULL && command->place == PLACE_OF_SENTINEL)) {
        reply_readdress_sentinel(reply, &client->all->scenario->cluster,
                                 live_program_ports(client->live), &changed);
        reply = buffer_bytes(&changed);
    } else if (command != NULL && command->place == PLACE_OF_CLUSTER) {
        reply_readdress(reply, &client->all->scenario->cluster, live_program_ports(client->live),
                        &changed);
        reply = buffer_bytes(&changed);
    } else if (bytes_start_with(reply, bytes_of_text("-MOVED "))) {
        reply_readdress_words(reply, &client->all->scenario->cluster,
                              live_program_ports(client->live), &changed);
        reply = buffer_bytes(&changed);
    }
    live_program_send(client->live, connection->number, reply);
    buffer_deinit(&changed);
}

/* An error is no target: the node has not done the command. */
static bool is_hit(struct program_client *client, struct program_connection *connection,
                   struct bytes reply) {
    struct sent_command *sent = connection->first;
    if (sent == NULL || sent->has_met_triggers || reply.data[0] == '-')
        return false;
    sent->has_met_triggers = true;
    return triggers_hit(client, connection->node, sent, false);
}

/* A transaction that was sent in one piece loses all its replies, as with one lost packet. Some
 * libraries resend it only then. */
static bool is_in_lost_transaction(const struct program_connection *connection) {
    const struct sent_command *sent = connection->first;
    if (!connection->is_cut || !connection->last->places[PLACE_OF_EXEC])
        return false;
    while (sent->flags == 0)
        sent = sent->next;
    return sent == connection->last;
}

/* False if no further reply can be taken now. */
static bool take_probed_reply(struct program_client *client, struct program_connection *connection,
                              struct reader *input) {
    struct buffer replies = {0}, pushes = {0}, reply = {0};
    bool goes_on = probe_sort_replies(connection, input, &replies, &pushes);
    if (goes_on) {
        struct reader sorted = reader_of(buffer_bytes(&replies));
        const char *loss = probe_reply(client, connection, &sorted, &reply);
        goes_on = loss == NULL;
        if (loss != NULL)
            connection->breaks_at = programs_now(client->all);
        else if (!is_in_lost_transaction(connection))
            hand_over(client, connection, buffer_bytes(&reply));
        sent_end(client, connection, buffer_bytes(&reply), loss);
    }
    for (struct reader left = reader_of(buffer_bytes(&pushes)); goes_on && left.left > 0;)
        hand_over(client, connection, reply_take(&left));
    buffer_deinit(&replies);
    buffer_deinit(&pushes);
    buffer_deinit(&reply);
    return goes_on;
}

/* Passes whole replies on to the program. False if the node has sent something else. */
static bool take_replies(struct program_client *client, struct program_connection *connection) {
    struct buffer *input = &connection->link.input;
    struct reader left = reader_of(buffer_bytes(input));
    enum reply_state state;
    size_t size;
    while ((state = reply_measure(bytes_of(left.data, left.left), &size)) == REPLY_WHOLE) {
        follow_subscriptions(connection, bytes_of(left.data, size));
        if (is_unasked(connection, bytes_of(left.data, size))) {
            hand_over(client, connection, reader_take(&left, size));
            continue;
        }
        if (is_hit(client, connection, bytes_of(left.data, size))) {
            enter_phase(connection, GATEWAY_HOLDING);
            break;
        }
        if (client->all->options.probe != NULL && connection->first != NULL) {
            if (!take_probed_reply(client, connection, &left))
                break;
            continue;
        }
        struct bytes reply = reader_take(&left, size);
        hand_over(client, connection, reply);
        if (connection->first != NULL)
            sent_end(client, connection, reply, NULL);
    }
    if (left.left < input->size)
        buffer_consume(input, input->size - left.left);
    return state != REPLY_MALFORMED;
}

/* The server's timers matter only to a client that waits for it, so long sleeps cost nothing. */
static uint64_t server_due(const struct program_client *client) {
    const struct private_server *server = client->all->server;
    if (server == NULL || client->phase == PROGRAM_ENDED || client->all->history->verdict.failed)
        return NO_TIME;
    bool is_awaited = server->phase != SERVER_READY;
    for (uint32_t i = 0; i < client->connections.count; i++) {
        const struct program_connection *connection = &client->connections.items[i];
        is_awaited |= connection->first != NULL || connection->has_used_channels ||
                      connection->tracking_commands > 0;
    }
    return max_u64(server->busy_until,
                   min_u64(server->input_at, is_awaited ? server->wakes_at : NO_TIME));
}

static void run_server(struct program_client *client) {
    struct private_server *server = client->all->server;
    struct recorded_entry entry;
    (void)program_keep_pace(client, 0);
    private_server_turn(server, programs_now(client->all));
    while (private_server_next(server, &entry)) {
        for (uint32_t i = 0; i < client->connections.count; i++) {
            struct program_connection *connection = &client->connections.items[i];
            if (connection->server_link != entry.number)
                continue;
            buffer_append(&connection->link.input, entry.bytes);
            if (entry.kind == RECORDED_CLOSE)
                connection->is_closed_by_server = true;
        }
    }
    if (server->phase == SERVER_FAILED)
        program_refuse(client, buffer_bytes(&server->problem));
}

/* Before the program's next commands, the server catches up with its timers, and expires keys. */
static bool server_needs_turn(const struct program_client *client) {
    const struct private_server *server = client->all->server;
    uint64_t now = programs_now(client->all);
    return server_due(client) <= now ||
           (server != NULL && server->wakes_at <= now && client->phase == PROGRAM_RUNS);
}

void gateway_receive(struct program_client *client, const struct event *event,
                     struct effects *effects) {
    if (server_needs_turn(client))
        run_server(client);
    for (uint32_t i = 0; i < client->connections.count;) {
        struct program_connection *connection = &client->connections.items[i];
        enum connection_news news = connection->server_link != 0
                                        ? CONNECTION_BYTES
                                        : connection_hear(&connection->link, event);
        bool was_holding = connection->phase == GATEWAY_HOLDING;
        bool is_lost = news == CONNECTION_CLOSED || connection->is_closed_by_server;
        if (news == CONNECTION_OPENED || was_holding)
            enter_phase(connection, GATEWAY_OPEN);
        else if (connection->phase == GATEWAY_LOSING)
            enter_phase(connection, GATEWAY_SILENT);
        if (connection->phase == GATEWAY_OPEN && (news == CONNECTION_BYTES || was_holding))
            is_lost |= !take_replies(client, connection);
        if (is_lost || programs_now(client->all) >= connection->breaks_at)
            end_connection(client, i, "no reply, the connection is lost", effects);
        else
            i++;
    }
}

/* --- commands --------------------------------------------------------------------------------- */

static bool has_word(const struct call *call, uint32_t place, const char *word) {
    return place < call->count && text_equal_ignoring_case(call->words[place], word);
}

/* Simulated nodes have only the user `default`, who may give any password. */
static void put_command(struct program_connection *connection, const struct call *call) {
    struct bytes user = bytes_of_text("default"), *words = connection->parser.arguments;
    if (has_word(call, 0, "AUTH") && (call->count == 2 || call->count == 3)) {
        reply_put_command(&connection->unsent, (struct bytes[]){words[0], user, user}, 3);
        return;
    }
    for (uint32_t i = 2; has_word(call, 0, "HELLO") && i + 2 < call->count; i += 2) {
        if (has_word(call, i, "AUTH")) {
            words[i + 1] = words[i + 2] = user;
            break;
        }
    }
    reply_put_command(&connection->unsent, words, call->count);
}

static bool gets_reply(struct program_connection *connection, const struct call *call) {
    bool sets = has_word(call, 0, "CLIENT") && has_word(call, 1, "REPLY") && call->count == 3;
    if ((sets && has_word(call, 2, "ON")) || has_word(call, 0, "RESET"))
        connection->replies = REPLIES_ON;
    bool was_on = connection->replies == REPLIES_ON;
    if (sets && has_word(call, 2, "OFF"))
        connection->replies = REPLIES_OFF;
    else if (connection->replies != REPLIES_OFF)
        connection->replies = sets && has_word(call, 2, "SKIP") ? REPLIES_SKIP_NEXT : REPLIES_ON;
    return was_on && connection->replies == REPLIES_ON;
}

/* The probe sees the writes of a script only if the server runs the script at once. */
static bool waits_behind_blocked_command(const struct program_client *client,
                                         const struct program_connection *connection,
                                         const struct call *call) {
    if (client->all->server == NULL || call->command == NULL ||
        !(call->command->flags & COMMAND_SCRIPT))
        return false;
    for (const struct sent_command *sent = connection->first; sent != NULL; sent = sent->next) {
        if (sent->flags != 0 && server_command_blocks(sent->command))
            return true;
    }
    return false;
}

/* False if it must wait for the replies before it. */
static bool take_command(struct program_client *client, struct program_connection *connection) {
    struct call call = {.command = command_find(connection->parser.arguments[0]),
                        .words = connection->parser.arguments,
                        .count = connection->parser.argument_count};
    if (client->all->server != NULL)
        call.command = server_commands_find(&client->all->server->commands, &call);
    if (has_word(&call, 0, "DSIM")) {
        struct buffer reply = {0};
        if (connection->first != NULL)
            return false;
        program_place_fault(client, &call, &reply);
        hand_over(client, connection, buffer_bytes(&reply));
        buffer_deinit(&reply);
        return true;
    }
    if (waits_behind_blocked_command(client, connection, &call))
        return false;
    connection->has_used_channels |= uses_channels(call.command);
    size_t begin = connection->unsent.size;
    bool is_answered = gets_reply(connection, &call);
    if (is_answered)
        (void)triggers_hit(client, connection->node, sent_begin(client, connection, &call), true);
    put_command(connection, &call);
    if (is_answered)
        probe_request(client, connection, &call, begin);
    return true;
}

/* The node gets what is no command as it is, and answers it as it would in production. */
static void take_commands(struct program_client *client, struct program_connection *connection) {
    static const struct resp_limits ANY = {RESP_ARGUMENTS_LIMIT, RESP_BULK_BYTES_LIMIT, UINT32_MAX};
    struct reader left = reader_of(buffer_bytes(&connection->unread));
    enum resp_status status = RESP_EMPTY;
    while (left.left > 0 && status != RESP_PARTIAL && !connection->is_garbled &&
           !connection->is_cut && connection->waiting < WAITING_MAX) {
        struct bytes input = bytes_of(left.data, left.left);
        size_t consumed = 0;
        status = resp_parse(&connection->parser, &ANY, input, &consumed);
        if (status == RESP_COMPLETE && !take_command(client, connection))
            break;
        connection->is_garbled = status == RESP_MALFORMED;
        if (connection->is_garbled) {
            (void)sent_begin(client, connection, &(struct call){.words = &input, .count = 1});
            buffer_append(&connection->unsent, input);
        }
        (void)reader_take(&left, consumed);
    }
    if (left.left < connection->unread.size)
        buffer_consume(&connection->unread, connection->unread.size - left.left);
}

static void send_commands(struct program_client *client, struct program_connection *connection,
                          struct effects *effects) {
    const char *node = client->all->scenario->cluster.nodes[connection->node].name;
    if (connection->unsent.size == 0 || connection->phase == GATEWAY_SILENT)
        return;
    if (client->all->server != NULL) {
        if (connection->phase == GATEWAY_UNCONNECTED)
            enter_phase(connection, GATEWAY_OPEN);
        private_server_send(client->all->server, &connection->server_link,
                            buffer_bytes(&connection->unsent), programs_now(client->all));
        buffer_clear(&connection->unsent);
    } else if (connection->link.is_open) {
        connection_send(&connection->link, buffer_bytes(&connection->unsent), effects);
        buffer_clear(&connection->unsent);
    } else if (!connection_is_dialled(&connection->link)) {
        connection_dial(&connection->link, &client->links_made, bytes_of_text(node), effects);
        connection->dialled_at = programs_now(client->all);
    }
}

/* Work takes virtual time, since each read of the clock does. So a busy server is given more. */
static void await_pong(struct program_client *client) {
    struct private_server *server = client->all->server;
    uint64_t began = wall_nanoseconds(), pongs = server->pongs;
    private_server_ping(server, programs_now(client->all));
    run_server(client);
    while (server->pongs == pongs && server->monitor != 0 &&
           !client->all->history->verdict.failed) {
        if (wall_nanoseconds() - began > duration_of_seconds(SERVER_PATIENCE_SECONDS).nanoseconds)
            program_refuse(client, bytes_of_text("sends a script that the server does not finish"));
        if (client->has_virtual_time)
            server->busy_until = max_u64(server->busy_until, server->wakes_at);
        else
            sched_yield();
        run_server(client);
    }
}

/* Each answered ping shows that the server has been round its event loop, which reads from each
 * connection. */
void gateway_run_at_once(struct program_client *client, struct program_connection *connection) {
    struct private_server *server = client->all->server;
    size_t pings = 2 + connection->unsent.size / SERVER_READ_BYTES;
    send_commands(client, connection, NULL);
    uint64_t input_at = server->input_at;
    for (; pings > 0; pings--)
        await_pong(client);
    server->input_at = max_u64(input_at, server->busy_until);
}

void gateway_forward(struct program_client *client, struct effects *effects) {
    uint64_t now = programs_now(client->all);
    for (uint32_t i = 0; i < client->connections.count;) {
        struct program_connection *connection = &client->connections.items[i];
        take_commands(client, connection);
        send_commands(client, connection, effects);
        uint64_t due = awaits_faults(connection) ? now : connection->breaks_at;
        if (connection->is_closed_by_program) {
            bool dials = connection->phase == GATEWAY_UNCONNECTED && connection->unsent.size > 0;
            due = dials ? connection->dialled_at + FIRE_AND_FORGET_NANOSECONDS : now;
        }
        if (connection->is_closed_by_program && due <= now) {
            end_connection(client, i, "no reply before the program hangs up", effects);
            continue;
        }
        client->due = due < client->due ? due : client->due;
        i++;
    }
    client->due = min_u64(client->due, server_due(client));
}
