/* wire_message: all that passes between the host and a wire, which is one link's socket and TLS.
 *
 *     host (engine's thread) --orders--> wire (an I/O thread) <--> socket
 *                            <--reports--
 *
 * The two share no memory. Messages about a link keep their order in each direction, and may cross:
 * each side ignores those about a link that it has closed. All bytes are plain text, and are
 * borrowed for the call.
 */
#ifndef DUNLIN_SERVER_WIRE_MESSAGE_H
#define DUNLIN_SERVER_WIRE_MESSAGE_H

#include "engine/base/event.h"

enum {
    WIRE_READ_BYTES = 1 << 16, /* taken from a socket at once */
};

/* Each names the fields that it uses, beside the link. */
enum wire_order {
    /* number: the descriptor of an accepted socket, which the wire owns from now on */
    WIRE_TAKE_CLIENT,
    WIRE_TAKE_PEER,
    /* bytes: a struct sockaddr_storage. Answered by WIRE_CONNECTED, WIRE_SHAKES or WIRE_GONE. */
    WIRE_DIAL,
    /* number: how many bytes it may have received since it began. The rest waits in the socket. */
    WIRE_ALLOW,
    /* bytes */
    WIRE_SEND,
    /* It is to close once its output has left, and to report WIRE_GONE. */
    WIRE_FINISH,
    /* At once. */
    WIRE_CLOSE,
    /* No link; bytes: a struct tls_config for handshakes from now on, with a context to own. */
    WIRE_USE_TLS,
    /* No link: the last order. Sends what the sockets take at once, and closes them. */
    WIRE_CLOSE_ALL,
};

enum wire_report {
    /* A dialled link is open, in plain text. */
    WIRE_CONNECTED,
    /* Of an accepted link. number: 1 when it joins the line for handshakes, 0 when it has had its
     * turn. Where TLS is configured, a new one joins without a report. */
    WIRE_LINED_UP,
    /* Its TLS handshake has begun. */
    WIRE_SHAKES,
    /* That has succeeded. bytes: a struct tls_certificates, and then the other side's names */
    WIRE_SECURED,
    /* bytes */
    WIRE_RECEIVED,
    /* Of a client. number: the nanoseconds of silence before that */
    WIRE_INPUT_ENDED,
    /* number: of all that it was to send, so much has left */
    WIRE_DRAINED,
    /* Its last report. bytes: why TLS has failed, if it has. Unless it was to finish, the socket
     * stays until WIRE_CLOSE. */
    WIRE_GONE,
};

struct wire_message {
    union {
        enum wire_order order;
        enum wire_report report;
    };
    struct link_id link;
    uint64_t number;
    struct bytes bytes;
};

struct wire_receiver {
    void (*take)(void *context, const struct wire_message *message);
    void *context;
};

#endif
