#include "server/client/client_tls.h"

#include "engine/base/text.h"
#include "server/tls/tls_session.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

enum { PIECE_BYTES = 64 << 10 };

struct tunnel {
    int local, remote;
    struct tls_session *session;
    struct buffer to_local, to_remote;
    bool has_replied, remote_has_ended;
    uint8_t piece[PIECE_BYTES];
};

static void destroy(struct tunnel *tunnel) {
    tls_session_close(tunnel->session);
    buffer_deinit(&tunnel->to_local);
    buffer_deinit(&tunnel->to_remote);
    close(tunnel->local);
    close(tunnel->remote);
    free(tunnel);
}

static bool would_block(void) {
    return errno == EAGAIN || errno == EINTR;
}

/* What nobody takes any more is dropped: reading finds out that the other side is gone, and why. */
static void send_some(int descriptor, struct buffer *bytes) {
    if (bytes->size == 0)
        return;
    ssize_t sent = send(descriptor, bytes->data, bytes->size, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent > 0 || !would_block())
        buffer_consume(bytes, sent > 0 ? (size_t)sent : bytes->size);
}

/* Empty when nothing has come. */
static struct bytes receive_some(struct tunnel *tunnel, int descriptor, bool *has_ended) {
    ssize_t size = recv(descriptor, tunnel->piece, sizeof tunnel->piece, MSG_DONTWAIT);
    *has_ended = size == 0 || (size < 0 && !would_block());
    return bytes_of(tunnel->piece, size > 0 ? (size_t)size : 0);
}

static void receive_remote(struct tunnel *tunnel) {
    tls_session_feed(tunnel->session,
                     receive_some(tunnel, tunnel->remote, &tunnel->remote_has_ended));
}

static bool shake(struct tunnel *tunnel, int seconds, struct buffer *cause) {
    while (cause->size == 0) {
        tls_session_shake(tunnel->session);
        send_some(tunnel->remote, &tunnel->to_remote);
        struct pollfd remote = {.fd = tunnel->remote,
                                .events = tunnel->to_remote.size > 0 ? POLLOUT : POLLIN};
        if (tls_session_phase(tunnel->session) == TLS_OPEN)
            return true;
        if (tls_session_phase(tunnel->session) == TLS_FAILED)
            buffer_append(cause, tls_session_cause(tunnel->session));
        else if (tunnel->remote_has_ended)
            text_append(cause, "it closes the connection during the handshake");
        else if (poll(&remote, 1, seconds * 1000) == 0)
            text_append(cause, "it takes connections, but does not answer");
        else
            receive_remote(tunnel);
    }
    return false;
}

/* In TLS 1.3 a client hears only after its handshake that its certificate was refused. The cause
 * then becomes the reply to its first command. */
static void take_replies(struct tunnel *tunnel) {
    struct tls_session *session = tunnel->session;
    while (tls_session_has_input(session)) {
        size_t size = tls_session_read(session, tunnel->piece, sizeof tunnel->piece);
        buffer_append(&tunnel->to_local, bytes_of(tunnel->piece, size));
        tunnel->has_replied |= size > 0;
    }
    tunnel->remote_has_ended |= tls_session_phase(session) != TLS_OPEN;
    if (tls_session_phase(session) == TLS_FAILED && !tunnel->has_replied) {
        text_append(&tunnel->to_local, "-TLS with the server fails: ");
        buffer_append(&tunnel->to_local, tls_session_cause(session));
        text_append(&tunnel->to_local, "\r\n");
        tunnel->has_replied = true;
    }
}

/* A side is read only when what it gave last has left. False when hiredis has closed its end. */
static bool carry(struct tunnel *tunnel) {
    take_replies(tunnel);
    send_some(tunnel->local, &tunnel->to_local);
    send_some(tunnel->remote, &tunnel->to_remote);
    bool owes_local = tunnel->to_local.size > 0, owes_remote = tunnel->to_remote.size > 0;
    if (tunnel->remote_has_ended && !owes_local)
        shutdown(tunnel->local, SHUT_WR);
    bool reads_remote = !owes_local && !tunnel->remote_has_ended, local_has_ended = false;
    struct pollfd ends[] = {
        {.fd = tunnel->local,
         .events = (short)((owes_local ? POLLOUT : 0) | (owes_remote ? 0 : POLLIN))},
        {.fd = owes_remote || reads_remote ? tunnel->remote : -1,
         .events = (short)((owes_remote ? POLLOUT : 0) | (reads_remote ? POLLIN : 0))}};
    if (poll(ends, 2, -1) < 0)
        return would_block();
    if ((ends[0].revents & ~POLLOUT) != 0) {
        tls_session_send(tunnel->session, receive_some(tunnel, tunnel->local, &local_has_ended));
        tls_session_flush(tunnel->session);
    }
    if (reads_remote && (ends[1].revents & ~POLLOUT) != 0)
        receive_remote(tunnel);
    return !local_has_ended;
}

static void *run_tunnel(void *argument) {
    struct tunnel *tunnel = argument;
    while (carry(tunnel)) {
    }
    tls_session_end(tunnel->session);
    send_some(tunnel->remote, &tunnel->to_remote);
    destroy(tunnel);
    return NULL;
}

/* Signals stay with the command's own threads. Returns 0, or the error number. */
static int start_thread(struct tunnel *tunnel) {
    sigset_t all, before;
    pthread_t thread;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    int error = pthread_create(&thread, NULL, run_tunnel, tunnel);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (error == 0)
        pthread_detach(thread);
    return error;
}

bool client_tls_begin(redisContext *connection, const struct tls_context *context, const char *host,
                      int seconds, struct buffer *cause) {
    int pair[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0) {
        text_append(cause, strerror(errno));
        return false;
    }
    struct tunnel *tunnel = calloc(1, sizeof *tunnel);
    CHECK(tunnel != NULL);
    tunnel->remote = connection->fd;
    tunnel->local = pair[0];
    connection->fd = pair[1];
    tunnel->session = tls_session_open(context, TLS_DIALS, host, &tunnel->to_remote);
    int error = shake(tunnel, seconds, cause) ? start_thread(tunnel) : 0;
    if (error != 0)
        text_append(cause, strerror(error));
    if (cause->size > 0)
        destroy(tunnel);
    return cause->size == 0;
}
