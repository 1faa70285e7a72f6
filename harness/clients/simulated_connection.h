/* simulated_connection: how a program of the harness talks to a node's client port.
 *
 *     dial --> CONNECTION_OPENED --> ask --> CONNECTION_BYTES --> next reply ... --> hang up
 *       '---------------------- CONNECTION_CLOSED, at any time
 *
 * A connection has no timer: its owner decides how long to wait, and what to do then.
 *
 *     connection_dial(&connection, &links_made, bytes_of_text("n1"), effects);
 *     if (connection_hear(&connection, event) == CONNECTION_OPENED)
 *         connection_ask(&connection, words, count, effects);
 *     while (connection_next_reply(&connection, &reply) == REPLY_WHOLE) ...
 *     connection_hang_up(&connection, effects);
 */
#ifndef DUNLIN_HARNESS_SIMULATED_CONNECTION_H
#define DUNLIN_HARNESS_SIMULATED_CONNECTION_H

#include "harness/clients/reply_reader.h"
#include "sim/world.h"

/* The database of a connection. A SELECT is sent with the next command, without a wait between. */
struct selection {
    uint8_t database;
    bool is_awaited, was_refused;
};

/* Appends a SELECT if one is needed. No other reply may be due. */
void selection_ask(struct selection *selection, uint8_t database, struct buffer *to);
/* True when the reply answers the SELECT. */
bool selection_take(struct selection *selection, struct bytes reply);

/* The zero value is not dialled. */
struct simulated_connection {
    struct link_id link; /* 0: none */
    bool is_open;
    struct selection selection;
    struct buffer input;
    size_t taken; /* bytes of the input that were replies */
};

enum connection_news { CONNECTION_NO_NEWS, CONNECTION_OPENED, CONNECTION_BYTES, CONNECTION_CLOSED };

void connection_deinit(struct simulated_connection *connection);

static inline bool connection_is_dialled(const struct simulated_connection *connection) {
    return connection->link.value != 0;
}

/* Hangs up first. All connections of a host share `links_made`, which numbers their links. */
void connection_dial(struct simulated_connection *connection, uint64_t *links_made,
                     struct bytes node, struct effects *effects);
/* Does nothing if the connection is not dialled. */
void connection_hang_up(struct simulated_connection *connection, struct effects *effects);
void connection_send(struct simulated_connection *connection, struct bytes commands,
                     struct effects *effects);
void connection_ask(struct simulated_connection *connection, const struct bytes *words,
                    uint32_t count, struct effects *effects);
/* Selects the database. The reply to the SELECT is skipped. */
void connection_select(struct simulated_connection *connection, uint8_t database,
                       struct effects *effects);
/* Takes any event of the host. */
enum connection_news connection_hear(struct simulated_connection *connection,
                                     const struct event *event);
/* A whole reply lives until the connection next hears bytes, even after a hang-up. */
enum reply_state connection_next_reply(struct simulated_connection *connection,
                                       struct bytes *reply);

/* A program whose state is `context`, which outlives its process. */
struct program lasting_program(void *context,
                               void (*step)(void *, const struct event *, struct effects *),
                               struct instant (*deadline)(const void *));

#endif
