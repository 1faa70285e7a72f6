#include "harness/real/real_socket.h"

#include "engine/base/memory.h"
#include "harness/real/real_process.h"

#include <errno.h>
#include <openssl/ssl.h>
#include <poll.h>

enum { READ_BYTES = 65536, BILLION = 1000000000 };

struct write {
    uv_write_t request;
    struct buffer bytes;
};

static struct sockaddr_in loopback(uint16_t port) {
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static uint16_t port_of(int descriptor) {
    struct sockaddr_in address = {0};
    socklen_t size = sizeof address;
    CHECK(getsockname(descriptor, (struct sockaddr *)&address, &size) == 0);
    return ntohs(address.sin_port);
}

struct real_port port_reserve(void) {
    struct sockaddr_in any = loopback(0);
    int descriptor = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), yes = 1;
    if (descriptor < 0 || bind(descriptor, (struct sockaddr *)&any, sizeof any) != 0 ||
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) != 0)
        real_give_up("cannot get a port on 127.0.0.1: %s", strerror(errno));
    return (struct real_port){descriptor, port_of(descriptor)};
}

struct tls_context *sockets_trust(const char *authority) {
    struct setting_problem problem = {0};
    struct tls_context *tls =
        tls_context_open(&(struct tls_files){.authority = authority}, &problem);
    if (tls == NULL)
        real_give_up("cannot trust %s", authority);
    /* One thread does the handshakes of all clients, and keeps the world's time as well. So it
     * offers the certificates' curve first: P-384, which a system may prefer, is far slower. */
    CHECK(SSL_CTX_set1_groups_list(tls->ssl, "P-256:P-384") == 1);
    return tls;
}

/* --- reading and writing ---------------------------------------------------------------------- */

static void on_written(uv_write_t *request, int) {
    struct write *write = (struct write *)request;
    buffer_deinit(&write->bytes);
    memory_release(write);
}

static void on_shut_down(uv_shutdown_t *request, int) {
    memory_release(request);
}

/* What the other side refuses is dropped; reading then finds the end. */
static void write_output(struct real_socket *socket) {
    struct buffer *bytes = socket->tls != NULL ? &socket->encrypted : &socket->output;
    if (socket->tls != NULL && tls_session_phase(socket->tls) != TLS_HANDSHAKE) {
        tls_session_send(socket->tls, buffer_bytes(&socket->output));
        buffer_clear(&socket->output);
        (socket->ends_output ? tls_session_end : tls_session_flush)(socket->tls);
    }
    if (bytes->size > 0) {
        struct write *write = memory_allocate(sizeof *write);
        uv_buf_t piece = {.base = (char *)bytes->data, .len = bytes->size};
        write->bytes = *bytes;
        *bytes = (struct buffer){0};
        if (uv_write(&write->request, &socket->uv->stream, &piece, 1, on_written) != 0)
            on_written(&write->request, 0);
    }
    if (socket->ends_output && socket->output.size == 0) {
        uv_shutdown_t *request = memory_allocate(sizeof *request);
        if (uv_shutdown(request, &socket->uv->stream, on_shut_down) != 0)
            on_shut_down(request, 0);
        socket->ends_output = false;
    }
}

static void decrypt(struct real_socket *socket, struct bytes received) {
    tls_session_feed(socket->tls, received);
    tls_session_shake(socket->tls);
    while (tls_session_has_input(socket->tls)) {
        uint8_t *room = buffer_reserve(&socket->input, TLS_RECORD_BYTES);
        socket->input.size += tls_session_read(socket->tls, room, TLS_RECORD_BYTES);
    }
    socket->has_ended = tls_session_phase(socket->tls) >= TLS_ENDED;
}

static void lend_room(uv_handle_t *, size_t, uv_buf_t *room) {
    static char bytes[READ_BYTES];
    *room = uv_buf_init(bytes, sizeof bytes);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *room) {
    struct real_socket *socket = stream->data;
    size_t before = socket->input.size;
    if (size < 0)
        socket->has_ended = true;
    else if (socket->tls != NULL)
        decrypt(socket, bytes_of(room->base, (size_t)size));
    else
        buffer_append(&socket->input, bytes_of(room->base, (size_t)size));
    socket_update(socket);
    if (socket->on_news != NULL && (socket->has_ended || socket->input.size > before))
        socket->on_news(socket->owner);
}

void socket_update(struct real_socket *socket) {
    if (!socket->is_connected)
        return;
    if (socket->has_ended || socket->is_full)
        (void)uv_read_stop(&socket->uv->stream);
    else
        (void)uv_read_start(&socket->uv->stream, lend_room, on_read);
    if (!socket->has_ended)
        write_output(socket);
}

void socket_send(struct real_socket *socket, struct bytes bytes) {
    if (socket->has_ended)
        return;
    buffer_append(&socket->output, bytes);
    socket_update(socket);
}

/* The timers of libuv count in milliseconds, and links are quicker. The backend's timeout is 0
 * while the loop has work of its own, such as a new socket to watch. */
void sockets_wait(uv_loop_t *loop, struct duration most) {
    struct timespec time = {(time_t)(most.nanoseconds / BILLION),
                            (long)(most.nanoseconds % BILLION)};
    if (uv_backend_timeout(loop) != 0)
        (void)ppoll(&(struct pollfd){.fd = uv_backend_fd(loop), .events = POLLIN}, 1, &time, NULL);
    (void)uv_run(loop, UV_RUN_NOWAIT);
}

/* --- opening and closing ---------------------------------------------------------------------- */

static uv_tcp_t *begin(struct real_socket *socket) {
    CHECK(!socket->is_open);
    socket->uv = memory_allocate(sizeof *socket->uv);
    uv_tcp_t *tcp = &socket->uv->tcp;
    CHECK(uv_tcp_init(socket->loop, tcp) == 0 && uv_tcp_nodelay(tcp, 1) == 0);
    tcp->data = socket;
    socket->is_open = true;
    return tcp;
}

static void on_dialled(uv_poll_t *poll, int, int) {
    struct real_socket *listener = poll->data;
    listener->on_news(listener->owner);
}

/* uv_listen() can go on accepting for as long as anybody waits. After a stall, nodes dial again
 * faster than inode_of() can name them, so it would never return. */
void socket_listen(struct real_socket *socket, struct real_port port) {
    if (listen(port.descriptor, SOMAXCONN) != 0)
        real_give_up("cannot listen on 127.0.0.1:%u: %s", port.number, strerror(errno));
    socket->uv = memory_allocate(sizeof *socket->uv);
    CHECK(uv_poll_init(socket->loop, &socket->uv->poll, port.descriptor) == 0 &&
          uv_poll_start(&socket->uv->poll, UV_READABLE, on_dialled) == 0);
    socket->uv->poll.data = socket;
    socket->is_open = true;
}

static unsigned long long inode_of(uint16_t from, uint16_t to) {
    enum { LINE_SIZE = 256, FIELDS_BEFORE_INODE = 8 };
    char line[LINE_SIZE], ends[LINE_SIZE], *field = NULL;
    unsigned host = htonl(INADDR_LOOPBACK);
    (void)snprintf(ends, sizeof ends, "%08X:%04X %08X:%04X", host, from, host, to);
    FILE *table = fopen("/proc/net/tcp", "re");
    if (table == NULL)
        real_give_up("cannot read /proc/net/tcp: %s", strerror(errno));
    while (field == NULL && fgets(line, sizeof line, table) != NULL)
        field = strstr(line, ends);
    (void)fclose(table);
    for (int i = 0; field != NULL && i < FIELDS_BEFORE_INODE; i++) {
        field += strcspn(field, " ");
        field += strspn(field, " ");
    }
    return field == NULL ? 0 : strtoull(field, NULL, 10);
}

bool socket_accept(const struct real_socket *listener, struct real_socket *accepted,
                   unsigned long long *inode) {
    enum { TRIES = 3 }; /* a table that changes while it is read may skip a line */
    struct sockaddr_in from = {0};
    socklen_t size = sizeof from;
    int listening = -1;
    CHECK(uv_fileno(&listener->uv->handle, &listening) == 0);
    int descriptor = accept4(listening, (struct sockaddr *)&from, &size, SOCK_CLOEXEC);
    if (descriptor < 0 && (errno == EMFILE || errno == ENFILE))
        real_give_up("cannot accept a connection: %s", strerror(errno));
    if (descriptor < 0)
        return false;
    for (int i = 0; inode != NULL && i < TRIES && (i == 0 || *inode == 0); i++)
        *inode = inode_of(ntohs(from.sin_port), port_of(listening));
    CHECK(uv_tcp_open(begin(accepted), descriptor) == 0);
    accepted->is_connected = true;
    socket_update(accepted);
    return true;
}

static void on_connected(uv_connect_t *request, int status) {
    uv_stream_t *stream = request->handle;
    memory_release(request);
    if (uv_is_closing((uv_handle_t *)stream))
        return;
    struct real_socket *socket = stream->data;
    socket->is_connected = status == 0;
    /* A read of no bytes begins the TLS handshake, and a failed one ends the socket. */
    on_read(stream, status == 0 ? 0 : UV_EOF, &(uv_buf_t){0});
}

void socket_connect(struct real_socket *socket, struct real_port port,
                    const struct tls_context *tls) {
    struct sockaddr_in address = loopback(port.number);
    uv_connect_t *request = memory_allocate(sizeof *request);
    int status = uv_tcp_connect(request, begin(socket), (struct sockaddr *)&address, on_connected);
    if (status != 0)
        real_give_up("cannot dial 127.0.0.1:%u: %s", port.number, uv_strerror(status));
    if (tls != NULL)
        socket->tls = tls_session_open(tls, TLS_DIALS, "127.0.0.1", &socket->encrypted);
}

static void on_closed(uv_handle_t *handle) {
    memory_release(handle);
}

void socket_close(struct real_socket *socket) {
    if (!socket->is_open)
        return;
    uv_close(&socket->uv->handle, on_closed);
    tls_session_close(socket->tls);
    buffer_deinit(&socket->input);
    buffer_deinit(&socket->output);
    buffer_deinit(&socket->encrypted);
    *socket = (struct real_socket){
        .loop = socket->loop, .on_news = socket->on_news, .owner = socket->owner};
}
