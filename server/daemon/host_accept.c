/* Links that others open: listening and accepting.
 *
 * When the system has no descriptor or memory left for another link, new clients wait in the queue
 * of the listening socket. The node tries again in a moment, so it neither spins nor drops them.
 */
#include "server/daemon/address.h"
#include "server/daemon/host_internal.h"
#include "server/daemon/notes.h"

#include "engine/base/text.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { LISTEN_BACKLOG = 512, ACCEPTS_PER_TURN_MAX = 64, PAUSE_MILLISECONDS = 100 };

static void tell_node(struct host_link *link, enum link_role role) {
    char remote[ADDRESS_TEXT_SIZE];
    address_of_peer(&link->socket, remote);
    struct event event = {.kind = EVENT_LINK_ACCEPTED,
                          .link = link->id,
                          .role = role,
                          .remote = bytes_of_text(remote)};
    host_step(link->host, &event);
}

static void take(struct host_listener *listener, int descriptor) {
    struct host *host = listener->host;
    struct host_link *link = host_create_link(host, (struct link_id){2 * ++host->links_accepted});
    if (uv_tcp_open(&link->socket, descriptor) != 0) {
        close(descriptor);
        host_forget_link(link);
        return;
    }
    host_socket_keep_alive(descriptor, host->keepalive);
    link->is_client = listener->role == LINK_CLIENT;
    if (link->is_client)
        link->kept = HOST_KEPT_CLIENT_BYTES;
    host_begin_link(link);
    tell_node(link, listener->role);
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

static void on_knock(uv_poll_t *poll, int status, int events) {
    (void)status;
    (void)events;
    struct host_listener *listener = poll->data;
    for (int i = 0; i < ACCEPTS_PER_TURN_MAX && listener->descriptor >= 0; i++) {
        int descriptor = accept4(listener->descriptor, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (descriptor >= 0) {
            listener->is_troubled = false;
            take(listener, descriptor);
        } else if (errno == EAGAIN) {
            return;
        } else if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
            pause_listener(listener, errno);
            return;
        } /* else this one has gone away again */
    }
}

/* A descriptor, or -1 with errno. */
static int open_listener(const struct sockaddr_storage *address) {
    int descriptor = socket(address->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
        return -1;
    socklen_t size =
        address->ss_family == AF_INET6 ? sizeof(struct sockaddr_in6) : sizeof(struct sockaddr_in);
    if (setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)) == 0 &&
        bind(descriptor, (const struct sockaddr *)address, size) == 0 &&
        listen(descriptor, LISTEN_BACKLOG) == 0)
        return descriptor;
    int number = errno;
    close(descriptor);
    errno = number;
    return -1;
}

static void add_listener(struct host *host, enum link_role role, int descriptor) {
    struct host_listener *listener = &host->listeners[host->listener_count++];
    *listener = (struct host_listener){.host = host, .role = role, .descriptor = descriptor};
    uv_timer_init(&host->loop, &listener->pause);
    CHECK(uv_poll_init(&host->loop, &listener->poll, descriptor) == 0);
    listener->pause.data = listener->poll.data = listener;
    uv_poll_start(&listener->poll, UV_READABLE, on_knock);
}

/* On every result of a name that is an address of this machine: others may try any of them. */
bool host_listen(struct host *host, enum link_role role, const char *address,
                 struct buffer *problem) {
    struct address_list list;
    if (!address_resolve(address, &list, problem))
        return false;
    uint32_t before = host->listener_count;
    int error = EADDRNOTAVAIL;
    for (uint32_t i = 0; i < list.count && error == EADDRNOTAVAIL; i++) {
        int descriptor = open_listener(&list.items[i]);
        if (descriptor >= 0)
            add_listener(host, role, descriptor);
        else if (errno != EAFNOSUPPORT || list.count == 1)
            error = errno;
    }
    if (error == EADDRNOTAVAIL && host->listener_count > before)
        return true;
    text_append(problem, "cannot listen on ");
    text_append(problem, address);
    text_append(problem, ": ");
    text_append(problem, strerror(error));
    return false;
}

void host_stop_listening(struct host *host) {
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
