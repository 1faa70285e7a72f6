/* Links that others open: listening and accepting.
 *
 * When the system has no descriptor or memory left for another link, new clients wait in the queue
 * of the listening socket. The node tries again in a moment, so it neither spins nor drops them.
 *
 * While TLS handshakes are backed up, clients wait in the accept queue, and peers in the
 * listening socket. A link has a deadline, and pushes out the oldest that has not logged in: if all
 * became links at once, a crowd would push out itself.
 */
#include "server/client/address.h"
#include "server/daemon/host/host_internal.h"
#include "server/daemon/system/listeners.h"
#include "server/log/notes.h"

#include "engine/base/text.h"
#include "engine/node/client/session/reserve.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { ACCEPTS_PER_TURN_MAX = 64, PAUSE_MILLISECONDS = 100, CLOSES_AHEAD_MAX = 16 };

static void take(struct host *host, enum link_role role, const struct accepted *socket) {
    bool is_client = role == LINK_CLIENT;
    struct host_link *link =
        host_create_link(host, (struct link_id){2 * ++host->links_accepted}, is_client);
    link->connected = true;
    host_count_waiting(link, host->tls.config.context != NULL);
    address_text(&socket->remote, link->remote);
    host_order(link, is_client ? WIRE_TAKE_CLIENT : WIRE_TAKE_PEER, (uint64_t)socket->descriptor,
               (struct bytes){0});
    struct event event = {.kind = EVENT_LINK_ACCEPTED,
                          .link = link->id,
                          .role = role,
                          .remote = bytes_of_text(link->remote)};
    host_step(host, &event);
    host_begin_reading(link);
}

/* The node counts a link as gone when it has closed it. If I/O threads fell behind with that, a
 * flood of connections would take the store's descriptors. */
static void await_closes(struct host *host) {
    if (host->closes < CLOSES_AHEAD_MAX)
        return;
    host->closes = 0;
    io_threads_catch_up(host->io, (struct duration){0});
}

static void on_knock(uv_poll_t *poll, int status, int events);

static void on_pause_over(uv_timer_t *timer) {
    struct host_listener *listener = timer->data;
    uv_poll_start(&listener->poll, UV_READABLE, on_knock);
}

static void pause_listener(struct host_listener *listener, int number) {
    uv_poll_stop(&listener->poll);
    uv_timer_start(&listener->pause, on_pause_over, PAUSE_MILLISECONDS, 0);
    if (listener->is_troubled)
        return;
    listener->is_troubled = true;
    struct buffer sentence = {0};
    text_append(&sentence, "cannot accept connections for now: ");
    text_append(&sentence, strerror(number));
    note_print(NOTE_WARNING, buffer_bytes(&sentence));
    buffer_deinit(&sentence);
}

static bool has_handshakes_enough(const struct host *host, enum link_role role) {
    return host->handshakes_waiting[role == LINK_CLIENT] >= host->handshakes_waiting_max;
}

static bool must_wait(const struct host *host, enum link_role role) {
    return has_handshakes_enough(host, role) ||
           (role == LINK_CLIENT && host->queued.sockets.count > 0);
}

/* The queue uses only descriptors that are reserved for clients. */
static bool may_accept(const struct host *host, enum link_role role) {
    uint32_t queued = host->queued.sockets.count;
    uint64_t descriptors = (uint64_t)host->clients_max + reserve_size(host->clients_max);
    return !must_wait(host, role) || (role == LINK_CLIENT && queued < ACCEPT_QUEUE_MAX &&
                                      queued + host->client_count < descriptors);
}

static void resume_listeners(struct host *host) {
    for (uint32_t i = 0; i < host->listener_count; i++) {
        struct host_listener *listener = &host->listeners[i];
        if (!listener->is_held_back || listener->descriptor < 0 ||
            !may_accept(host, listener->role))
            continue;
        listener->is_held_back = false;
        uv_poll_start(&listener->poll, UV_READABLE, on_knock);
    }
}

static void on_admission(uv_idle_t *idle) {
    struct host *host = idle->data;
    uint32_t left = accept_queue_sweep(&host->queued, uv_now(&host->loop));
    host->report.tls_handshakes_failed += left;
    host->report.closed[CLOSE_TLS_ERROR] += left;
    while (host->queued.sockets.count > 0 && !has_handshakes_enough(host, LINK_CLIENT)) {
        struct accepted socket = accept_queue_take(&host->queued);
        take(host, LINK_CLIENT, &socket);
    }
    uv_idle_stop(idle);
    resume_listeners(host);
}

/* This may be called within a step of the node, so the next client is admitted later. */
void host_count_waiting(struct host_link *link, bool waits) {
    struct host *host = link->host;
    if (link->awaits_handshake == waits)
        return;
    uint32_t *count = &host->handshakes_waiting[link->is_client];
    *count = waits ? *count + 1 : *count - 1;
    link->awaits_handshake = waits;
    if (host->queued.sockets.count > 0 && !has_handshakes_enough(host, LINK_CLIENT))
        uv_idle_start(&host->admission, on_admission);
    resume_listeners(host);
}

static void on_knock(uv_poll_t *poll, int status, int events) {
    (void)events;
    struct host_listener *listener = poll->data;
    if (status < 0) { /* libuv has stopped polling it */
        pause_listener(listener, -status);
        return;
    }
    for (int i = 0; i < ACCEPTS_PER_TURN_MAX && listener->descriptor >= 0; i++) {
        if (!may_accept(listener->host, listener->role)) {
            listener->is_held_back = true;
            uv_poll_stop(poll);
            return;
        }
        await_closes(listener->host);
        struct sockaddr_storage remote = {0};
        int descriptor = accept4(listener->descriptor, (struct sockaddr *)&remote,
                                 &(socklen_t){sizeof remote}, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (descriptor >= 0) {
            listener->is_troubled = false;
            const struct accepted socket = {descriptor, remote};
            if (must_wait(listener->host, listener->role))
                accept_queue_add(&listener->host->queued, &socket);
            else
                take(listener->host, listener->role, &socket);
        } else if (errno == EAGAIN) {
            return;
        } else if (listeners_must_pause(errno)) {
            pause_listener(listener, errno);
            return;
        } /* else this one has gone away again */
    }
}

static void add_listener(struct host *host, enum link_role role, int descriptor) {
    struct host_listener *listener = &host->listeners[host->listener_count++];
    *listener = (struct host_listener){.host = host, .role = role, .descriptor = descriptor};
    uv_timer_init(&host->loop, &listener->pause);
    CHECK(uv_poll_init(&host->loop, &listener->poll, descriptor) == 0);
    listener->pause.data = listener->poll.data = listener;
    uv_poll_start(&listener->poll, UV_READABLE, on_knock);
}

bool host_listen(struct host *host, enum link_role role, const char *address,
                 struct buffer *problem) {
    struct listeners listeners;
    if (!listeners_open(&listeners, address, problem))
        return false;
    for (uint32_t i = 0; i < listeners.count; i++)
        add_listener(host, role, listeners.descriptors[i]);
    return true;
}

void host_stop_listening(struct host *host) {
    accept_queue_deinit(&host->queued);
    for (unsigned i = 0; i < host->listener_count; i++) {
        struct host_listener *listener = &host->listeners[i];
        if (listener->descriptor < 0)
            continue;
        uv_close((uv_handle_t *)&listener->poll, NULL);
        uv_close((uv_handle_t *)&listener->pause, NULL);
        close(listener->descriptor);
        listener->descriptor = -1;
    }
}
