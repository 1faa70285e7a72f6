/* real_socket: a TCP connection on 127.0.0.1 that never blocks, with or without TLS.
 *
 *     struct real_socket socket = {.loop = loop, .on_news = wake, .owner = link};
 *     socket_connect(&socket, port, tls);
 *     socket_send(&socket, bytes);
 *     sockets_wait(loop, duration);            // calls wake(link) when socket.input has grown
 *     socket_close(&socket);
 */
#ifndef DUNLIN_HARNESS_REAL_SOCKET_H
#define DUNLIN_HARNESS_REAL_SOCKET_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"
#include "server/tls/tls_session.h"

#include <uv.h>

/* The struct must not move while the socket is open. */
struct real_socket {
    uv_loop_t *loop;
    void (*on_news)(void *owner); /* must not close any socket */
    void *owner;
    bool is_open, is_connected;
    bool has_ended;          /* nothing follows what `input` has */
    bool ends_output;        /* the output ends after what `output` has */
    bool is_full;            /* its owner takes nothing for now */
    union uv_any_handle *uv; /* outlives the socket, until the loop has closed it */
    struct tls_session *tls;
    struct buffer input, output; /* plain text; the output waits here for the handshakes */
    struct buffer encrypted;     /* what TLS has yet to send */
};

/* A port that stays taken for as long as the descriptor is open. A server may still listen there,
 * so nobody else gets the port of a node that is down. */
struct real_port {
    int descriptor;
    uint16_t number;
};
struct real_port port_reserve(void);

struct tls_context *sockets_trust(const char *authority);
/* Waits until a socket has news, but no longer than `most`. */
void sockets_wait(uv_loop_t *loop, struct duration most);

/* Calls `on_news` once in each sockets_wait() while somebody waits. The port must stay open for as
 * long as the socket. */
void socket_listen(struct real_socket *socket, struct real_port port);
/* False when nobody waits. `inode` is that of the dialler's socket; 0: not known, or not wanted. */
bool socket_accept(const struct real_socket *listener, struct real_socket *accepted,
                   unsigned long long *inode);
/* `tls` may be null. A refusal shows as `has_ended`. */
void socket_connect(struct real_socket *socket, struct real_port port,
                    const struct tls_context *tls);
void socket_send(struct real_socket *socket, struct bytes bytes);
/* Call this after changing a flag. */
void socket_update(struct real_socket *socket);
/* The socket can then connect again. */
void socket_close(struct real_socket *socket);

#endif
