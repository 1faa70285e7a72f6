#include "reports/play/play_server.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "harness/base/exit_code.h"
#include "harness/base/output.h"
#include "reports/play/play_run.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <inttypes.h>
#include <microhttpd.h>
#include <netinet/in.h>
#include <nettle/memops.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CONNECTIONS_MAX = 32, RUN_SECONDS_MAX = 120, RUN_GIBIBYTES_MAX = 4 };
enum { ROOT_SIZE = 34, MESSAGES_BYTES_MAX = 16 << 10, POLL_MILLISECONDS = 5 };

struct site {
    struct bytes page;
    char root[ROOT_SIZE + 1]; /* "/TOKEN/" */
};

[[noreturn]] static void run_in_child(struct bytes request, int answer, int messages) {
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    (void)setrlimit(RLIMIT_CPU, &(struct rlimit){RUN_SECONDS_MAX, RUN_SECONDS_MAX + 1});
#ifndef __SANITIZE_ADDRESS__ /* which reserves terabytes */
    rlim_t memory = (rlim_t)RUN_GIBIBYTES_MAX << 30;
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){memory, memory});
#endif
    FILE *file = fdopen(answer, "w");
    _exit(file == NULL || dup2(messages, STDERR_FILENO) < 0 ? EXIT_PROGRAM_FAILED
                                                            : play_run(request, file));
}

/* Returns the child's status. */
static int await_child(pid_t child, int browser) {
    int status = -1;
    while (waitpid(child, &status, WNOHANG) == 0) {
        if (poll(&(struct pollfd){.fd = browser, .events = POLLRDHUP}, 1, POLL_MILLISECONDS) > 0)
            (void)kill(child, SIGKILL);
    }
    return status;
}

/* Appends {"messages": "...", "answer": {...}}, without an answer if the run has given none. */
static void run_apart(struct bytes request, int browser, struct buffer *to) {
    int answer = memfd_create("answer", 0), messages = memfd_create("messages", 0), status = -1;
    pid_t child = answer < 0 || messages < 0 ? -1 : fork();
    struct buffer said = {0};
    if (child == 0)
        run_in_child(request, answer, messages);
    if (child < 0) {
        append_format(&said, "The run cannot start: %s.", strerror(errno));
    } else {
        status = await_child(child, browser);
        output_read_back(messages, MESSAGES_BYTES_MAX, &said);
        if (WIFSIGNALED(status))
            append_format(&said, "The run was ended: %s.", strsignal(WTERMSIG(status)));
    }
    json_t *outcome = JSON_OBJECT_OF({"messages", json_of_bytes(buffer_bytes(&said))});
    if (status == 0) {
        json_append_open(to, outcome, "answer");
        output_read_back(answer, (size_t)lseek(answer, 0, SEEK_END), to);
        text_append(to, "}");
    } else {
        json_append(to, outcome);
    }
    buffer_deinit(&said);
    (void)close(answer);
    (void)close(messages);
}

static enum MHD_Result respond(struct MHD_Connection *connection, unsigned status, const char *type,
                               struct bytes body) {
    const char *const headers[][2] = {{"Content-Type", type},
                                      {"Cache-Control", "no-store"},
                                      {"X-Content-Type-Options", "nosniff"},
                                      {"X-Frame-Options", "DENY"}};
    struct MHD_Response *response =
        MHD_create_response_from_buffer(body.size, (void *)body.data, MHD_RESPMEM_MUST_COPY);
    CHECK(response != NULL);
    for (size_t i = 0; i < sizeof headers / sizeof headers[0]; i++)
        (void)MHD_add_response_header(response, headers[i][0], headers[i][1]);
    enum MHD_Result result = MHD_queue_response(connection, status, response);
    MHD_destroy_response(response);
    return result;
}

static enum MHD_Result refuse(struct MHD_Connection *connection, unsigned status, const char *why) {
    return respond(connection, status, "text/plain", bytes_of_text(why));
}

/* Host may have any port, because a tunnel can forward another one. */
static bool is_own_origin(struct MHD_Connection *connection) {
    const char *host = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Host");
    const char *origin = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Origin");
    if (host == NULL)
        return false;
    struct bytes name = bytes_of(host, strcspn(host, ":")), scheme = bytes_of_text("http://");
    return (bytes_equal(name, bytes_of_text("127.0.0.1")) ||
            bytes_equal(name, bytes_of_text("localhost"))) &&
           (origin == NULL || (bytes_start_with(bytes_of_text(origin), scheme) &&
                               strcmp(origin + scheme.size, host) == 0));
}

static enum MHD_Result route(const struct site *site, struct MHD_Connection *connection,
                             const char *path, const char *method, void **body) {
    if (!is_own_origin(connection))
        return refuse(connection, MHD_HTTP_FORBIDDEN, "The playground answers no other origin.\n");
    if (strlen(path) < ROOT_SIZE || !memeql_sec(path, site->root, ROOT_SIZE))
        return refuse(connection, MHD_HTTP_FORBIDDEN,
                      "Open the whole address that `dunlin-sim play` printed at its last start.\n");
    if (strcmp(method, "GET") == 0 && path[ROOT_SIZE] == 0)
        return respond(connection, MHD_HTTP_OK, "text/html; charset=utf-8", site->page);
    if (strcmp(method, "POST") != 0 || strcmp(path + ROOT_SIZE, "run") != 0)
        return refuse(connection, MHD_HTTP_NOT_FOUND, "The playground has no such page.\n");
    *body = memory_allocate_zeroed(1, sizeof(struct buffer));
    return MHD_YES;
}

/* The library calls with the headers, with each part of the body, and once more at the end. */
static enum MHD_Result on_request(void *site, struct MHD_Connection *connection, const char *path,
                                  const char *method, const char *version, const char *part,
                                  size_t *part_size, void **state) {
    (void)version;
    struct buffer *body = *state, outcome = {0};
    if (body == NULL)
        return route(site, connection, path, method, state);
    if (*part_size > 0) {
        if (body->size <= PLAY_REQUEST_BYTES_MAX)
            buffer_append(body, bytes_of(part, *part_size));
        *part_size = 0;
        return MHD_YES;
    }
    if (body->size > PLAY_REQUEST_BYTES_MAX)
        return refuse(connection, MHD_HTTP_CONTENT_TOO_LARGE, "The scenario is too large.\n");
    run_apart(buffer_bytes(body),
              MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd,
              &outcome);
    enum MHD_Result result =
        respond(connection, MHD_HTTP_OK, "application/json", buffer_bytes(&outcome));
    buffer_deinit(&outcome);
    return result;
}

static void on_completed(void *context, struct MHD_Connection *connection, void **body,
                         enum MHD_RequestTerminationCode why) {
    (void)context, (void)connection, (void)why;
    if (*body != NULL)
        buffer_deinit(*body);
    memory_release(*body);
    *body = NULL;
}

/* Negative after an error. libmicrohttpd could open the socket, but does not say why that fails. */
static int listen_on(uint16_t port) {
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int yes = 1, listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (listener >= 0 && setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) == 0 &&
        bind(listener, (struct sockaddr *)&address, sizeof address) == 0 &&
        listen(listener, SOMAXCONN) == 0)
        return listener;
    (void)fprintf(stderr, "dunlin-sim play: cannot listen on 127.0.0.1:%u: %s\n", port,
                  strerror(errno));
    if (listener >= 0)
        close(listener);
    return -1;
}

bool play_serve(struct bytes page, uint16_t port) {
    struct site site = {.page = page};
    uint64_t token[2];
    CHECK(getrandom(token, sizeof token, 0) == sizeof token);
    (void)snprintf(site.root, sizeof site.root, "/%016" PRIx64 "%016" PRIx64 "/", token[0],
                   token[1]);
    sigset_t endings;
    sigemptyset(&endings);
    sigaddset(&endings, SIGINT);
    sigaddset(&endings, SIGTERM);
    sigprocmask(SIG_BLOCK, &endings, NULL);
    int listener = listen_on(port);
    if (listener < 0)
        return false;
    struct MHD_Daemon *server = MHD_start_daemon(
        MHD_USE_THREAD_PER_CONNECTION | MHD_USE_POLL_INTERNAL_THREAD, 0, NULL, NULL, on_request,
        &site, MHD_OPTION_LISTEN_SOCKET, listener, MHD_OPTION_CONNECTION_LIMIT,
        (unsigned)CONNECTIONS_MAX, MHD_OPTION_THREAD_STACK_SIZE, (size_t)8 << 20,
        MHD_OPTION_NOTIFY_COMPLETED, on_completed, NULL, MHD_OPTION_END);
    if (server == NULL) {
        (void)fputs("dunlin-sim play: the system refuses the server a thread or memory\n", stderr);
        return false;
    }
    printf("Open http://127.0.0.1:%u%s in a browser. Ctrl-C ends the playground.\n",
           MHD_get_daemon_info(server, MHD_DAEMON_INFO_BIND_PORT)->port, site.root);
    (void)fflush(stdout);
    int ending;
    (void)sigwait(&endings, &ending);
    MHD_stop_daemon(server);
    return true;
}
