#include "harness/clients/simulated_connection.h"

#include "engine/base/text.h"

void selection_ask(struct selection *selection, uint8_t database, struct buffer *to) {
    if (database == selection->database && !selection->was_refused)
        return;
    *selection = (struct selection){.database = database, .is_awaited = true};
    reply_put_select(to, database);
}

bool selection_take(struct selection *selection, struct bytes reply) {
    if (!selection->is_awaited)
        return false;
    selection->is_awaited = false;
    selection->was_refused = reply.data[0] == '-';
    return true;
}

void connection_deinit(struct simulated_connection *connection) {
    buffer_deinit(&connection->input);
}

static void forget_link(struct simulated_connection *connection) {
    connection->link.value = 0;
    connection->is_open = false;
    connection->selection = (struct selection){0};
    connection->taken = connection->input.size;
}

void connection_hang_up(struct simulated_connection *connection, struct effects *effects) {
    if (connection_is_dialled(connection))
        effects_close(effects, connection->link);
    forget_link(connection);
}

void connection_dial(struct simulated_connection *connection, uint64_t *links_made,
                     struct bytes node, struct effects *effects) {
    struct buffer address = {0};
    connection_hang_up(connection, effects);
    buffer_append(&address, node);
    text_append(&address, ":7000");
    connection->link = (struct link_id){2 * (*links_made)++ + 1};
    effects_connect(effects, connection->link, arena_copy(&effects->arena, buffer_bytes(&address)));
    buffer_deinit(&address);
}

void connection_send(struct simulated_connection *connection, struct bytes commands,
                     struct effects *effects) {
    CHECK(connection->is_open);
    effects_send(effects, connection->link, arena_copy(&effects->arena, commands));
}

void connection_ask(struct simulated_connection *connection, const struct bytes *words,
                    uint32_t count, struct effects *effects) {
    struct buffer command = {0};
    reply_put_command(&command, words, count);
    connection_send(connection, buffer_bytes(&command), effects);
    buffer_deinit(&command);
}

void connection_select(struct simulated_connection *connection, uint8_t database,
                       struct effects *effects) {
    struct buffer command = {0};
    selection_ask(&connection->selection, database, &command);
    if (command.size > 0)
        connection_send(connection, buffer_bytes(&command), effects);
    buffer_deinit(&command);
}

enum connection_news connection_hear(struct simulated_connection *connection,
                                     const struct event *event) {
    if (!connection_is_dialled(connection) || event->link.value != connection->link.value)
        return CONNECTION_NO_NEWS;
    if (event->kind == EVENT_LINK_OPENED) {
        connection->is_open = true;
        return CONNECTION_OPENED;
    }
    if (event->kind == EVENT_LINK_CLOSED) {
        forget_link(connection);
        return CONNECTION_CLOSED;
    }
    if (event->kind != EVENT_LINK_BYTES)
        return CONNECTION_NO_NEWS;
    buffer_consume(&connection->input, connection->taken);
    connection->taken = 0;
    buffer_append(&connection->input, event->bytes);
    return CONNECTION_BYTES;
}

static enum reply_state take_reply(struct simulated_connection *connection, struct bytes *reply) {
    size_t size = connection->input.size - connection->taken;
    if (size == 0)
        return REPLY_CUT;
    *reply = bytes_of(connection->input.data + connection->taken, size);
    enum reply_state state = reply_is_complete(*reply, &size);
    if (state == REPLY_WHOLE)
        reply->size = size;
    if (state != REPLY_CUT)
        connection->taken += reply->size;
    return state;
}

enum reply_state connection_next_reply(struct simulated_connection *connection,
                                       struct bytes *reply) {
    enum reply_state state = take_reply(connection, reply);
    return state == REPLY_WHOLE && selection_take(&connection->selection, *reply)
               ? take_reply(connection, reply)
               : state;
}

static void *take_context(void *context, uint32_t host) {
    (void)host;
    return context;
}

static void keep_context(void *instance) {
    (void)instance;
}

struct program lasting_program(void *context,
                               void (*step)(void *, const struct event *, struct effects *),
                               struct instant (*deadline)(const void *)) {
    return (struct program){.context = context,
                            .create = take_context,
                            .destroy = keep_context,
                            .step = step,
                            .deadline = deadline};
}
