#include "server/daemon/monitor/http_server.h"

#include "engine/base/text.h"
#include "server/daemon/system/listeners.h"

#include <errno.h>
#include <microhttpd.h>
#include <stdlib.h>
#include <time.h>

enum {
    /* A closed connection stays until the library's next run, and each listener adds one a turn. */
    CONNECTION_PLACES = HTTP_CONNECTIONS_MAX + ADDRESS_RESULTS_MAX,
    REST_FACTOR = 9,
    REST_MILLISECONDS_MAX = 250, /* probes usually wait for a second */
};

struct http_server {
    struct MHD_Daemon *library;
    http_answer *answer;
    void *context;
    uint64_t turn;
    struct listeners listeners;
    uv_poll_t polls[ADDRESS_RESULTS_MAX + 1]; /* of the listeners, and then of the library */
    uv_timer_t timer;                         /* the library's next timeout, or the end of a rest */
    int connections[CONNECTION_PLACES];       /* their descriptors, the oldest first */
    uint32_t connection_count;
};

/* --- what the library calls ------------------------------------------------------------------- */

static enum MHD_Result send_reply(struct MHD_Connection *connection, struct http_reply reply) {
    struct MHD_Response *response = MHD_create_response_from_buffer(
        reply.body.size, (void *)reply.body.data, MHD_RESPMEM_MUST_COPY);
    if (response == NULL)
        return MHD_NO;
    bool is_queued = MHD_add_response_header(response, "Content-Type", reply.content_type) &&
                     MHD_add_response_header(response, "Allow", "GET, HEAD") &&
                     MHD_add_response_header(response, "Connection", "close") &&
                     MHD_queue_response(connection, reply.status, response);
    MHD_destroy_response(response);
    return is_queued ? MHD_YES : MHD_NO;
}

/* The first call comes with the headers. Answering then means that no body is ever read. */
static enum MHD_Result on_request(void *context, struct MHD_Connection *connection,
                                  const char *path, const char *method, const char *version,
                                  const char *body, size_t *body_size, void **request) {
    (void)version, (void)body, (void)body_size, (void)request;
    struct http_server *server = context;
    if (strcmp(method, "GET") == 0 || strcmp(method, "HEAD") == 0)
        return send_reply(connection, server->answer(server->context, path, server->turn));
    return send_reply(connection, (struct http_reply){MHD_HTTP_METHOD_NOT_ALLOWED, "text/plain",
                                                      bytes_of_text("only GET and HEAD\n")});
}

static void on_connection(void *context, struct MHD_Connection *connection, void **own,
                          enum MHD_ConnectionNotificationCode change) {
    (void)own;
    struct http_server *server = context;
    int descriptor =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < server->connection_count; i++) {
        if (server->connections[i] != descriptor)
            server->connections[kept++] = server->connections[i];
    }
    if (change == MHD_CONNECTION_NOTIFY_STARTED) {
        CHECK(kept < CONNECTION_PLACES);
        server->connections[kept++] = descriptor;
    }
    server->connection_count = kept;
}

/* --- in the loop ------------------------------------------------------------------------------ */

/* Returns false when the system has no room for another connection. */
static bool accept_one(struct http_server *server, int listener) {
    struct sockaddr_storage address;
    socklen_t size = sizeof address;
    int descriptor =
        accept4(listener, (struct sockaddr *)&address, &size, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (descriptor < 0)
        return !listeners_must_pause(errno);
    /* The library closes what it cannot take, and what it finds shut down. */
    (void)MHD_add_connection(server->library, descriptor, (struct sockaddr *)&address, size);
    for (uint32_t i = 0; i + HTTP_CONNECTIONS_MAX < server->connection_count; i++)
        (void)shutdown(server->connections[i], SHUT_RDWR);
    return true;
}

static uint64_t thread_microseconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return (uint64_t)time.tv_sec * 1000000 + (uint64_t)time.tv_nsec / 1000;
}

/* Returns how many milliseconds to rest. */
static uint64_t work(struct http_server *server) {
    uint64_t began = thread_microseconds();
    bool has_room = true;
    server->turn++;
    for (uint32_t i = 0; i < server->listeners.count; i++)
        has_room = accept_one(server, server->listeners.descriptors[i]) && has_room;
    (void)MHD_run(server->library);
    uint64_t rest = (thread_microseconds() - began) * REST_FACTOR / 1000;
    return has_room && rest < REST_MILLISECONDS_MAX ? rest : REST_MILLISECONDS_MAX;
}

static void take_turn(struct http_server *server);

static void on_readable(uv_poll_t *poll, int status, int events) {
    (void)status, (void)events;
    take_turn(poll->data);
}

static void on_timer(uv_timer_t *timer) {
    take_turn(timer->data);
}

static void take_turn(struct http_server *server) {
    uint64_t rest = work(server);
    for (uint32_t i = 0; i <= server->listeners.count; i++) {
        if (rest > 0)
            uv_poll_stop(&server->polls[i]);
        else if (!uv_is_active((uv_handle_t *)&server->polls[i]))
            uv_poll_start(&server->polls[i], UV_READABLE, on_readable);
    }
    MHD_UNSIGNED_LONG_LONG wait = rest;
    uv_update_time(server->timer.loop);
    /* libuv would run a timer of 0 again at once, before the loop's other work. */
    if (rest > 0 || MHD_get_timeout(server->library, &wait) == MHD_YES)
        uv_timer_start(&server->timer, on_timer, wait > 0 ? wait : 1, 0);
    else
        uv_timer_stop(&server->timer);
}

void http_server_start(struct http_server *server, uv_loop_t *loop) {
    const struct listeners *listeners = &server->listeners;
    int of_library = MHD_get_daemon_info(server->library, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
    for (uint32_t i = 0; i <= listeners->count; i++) {
        int descriptor = i < listeners->count ? listeners->descriptors[i] : of_library;
        CHECK(uv_poll_init(loop, &server->polls[i], descriptor) == 0);
        server->polls[i].data = server;
    }
    uv_timer_init(loop, &server->timer);
    server->timer.data = server;
    take_turn(server);
}

void http_server_stop(struct http_server *server) {
    for (uint32_t i = 0; i <= server->listeners.count; i++)
        uv_close((uv_handle_t *)&server->polls[i], NULL);
    uv_close((uv_handle_t *)&server->timer, NULL);
}

/* --- its life --------------------------------------------------------------------------------- */

struct http_server *http_server_open(const char *address, http_answer *answer, void *context,
                                     struct buffer *problem) {
    struct http_server *server = calloc(1, sizeof *server);
    CHECK(server != NULL);
    server->answer = answer;
    server->context = context;
    if (!listeners_open(&server->listeners, address, problem)) {
        free(server);
        return NULL;
    }
    server->library =
        MHD_start_daemon(MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET, 0, NULL, NULL, on_request,
                         server, MHD_OPTION_CONNECTION_LIMIT, (unsigned)CONNECTION_PLACES,
                         MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)HTTP_REQUEST_BYTES,
                         MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)HTTP_IDLE_SECONDS,
                         MHD_OPTION_NOTIFY_CONNECTION, on_connection, server, MHD_OPTION_END);
    if (server->library != NULL)
        return server;
    text_append(problem, "cannot start libmicrohttpd: ");
    text_append(problem, strerror(errno));
    http_server_close(server);
    return NULL;
}

void http_server_close(struct http_server *server) {
    if (server->library != NULL)
        MHD_stop_daemon(server->library);
    listeners_close(&server->listeners);
    free(server);
}
