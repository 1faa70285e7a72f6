/* wire_message: all that passes between the host and a wire, which is one link's socket and TLS.
 *
 *     host (engine's thread) --orders--> wire (an I/O thread) <--> socket
 *                            <--reports--
 *
 * The two share no memory. Messages about a link keep their order in each direction, and may cross:
 * each side ignores messages about a link that it has closed. All bytes are plain text, and are
 * borrowed for the call.
 */
#ifndef DUNLIN_SERVER_WIRE_MESSAGE_H
#define DUNLIN_SERVER_WIRE_MESSAGE_H

#include "engine/base/event.h"

enum {
    WIRE_READ_BYTES = 1 << 16, /* taken from a socket at once */
};

/* Each comment names the fields of wire_message that are used, besides `link`. */
enum wire_order {
    /* number: the descriptor of an accepted socket, which the wire owns from now on */
    WIRE_TAKE_CLIENT,
    WIRE_TAKE_PEER,
    /* bytes: a struct sockaddr_storage. Answered by WIRE_CONNECTED, WIRE_SHAKES or WIRE_GONE. */
    WIRE_DIAL,
    /* number: the total bytes that the wire may receive. The rest waits in the socket. */
    WIRE_ALLOW,
    /* bytes */
    WIRE_SEND,
    /* The wire closes once its output has left, and reports WIRE_GONE. */
    WIRE_FINISH,
    /* The wire closes at once. */
    WIRE_CLOSE,
    /* No link; bytes: a struct tls_config for handshakes from now on, with a context to own. */
    WIRE_USE_TLS,
    /* No link: the last order. Sends what the sockets take at once, and closes them. */
    WIRE_CLOSE_ALL,
};

enum wire_report {
    /* A dialled link is open, in plain text. */
    WIRE_CONNECTED,
    /* For an accepted link. number: 1 when the wire joins the handshake queue, 0 when it has had
     * its turn. If TLS is configured, a new wire joins without a report. */
    WIRE_LINED_UP,
    /* The wire's TLS handshake has begun. */
    WIRE_SHAKES,
    /* The handshake has succeeded. bytes: a struct tls_certificates, then the other side's names */
    WIRE_SECURED,
    /* bytes */
    WIRE_RECEIVED,
    /* A client's input has ended. number: the nanoseconds of silence before the end */
    WIRE_INPUT_ENDED,
    /* number: how many bytes of all WIRE_SEND orders have left */
    WIRE_DRAINED,
    /* The wire's last report. bytes: why TLS has failed, if it has. Except after WIRE_FINISH, the
     * socket stays open until WIRE_CLOSE. */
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
