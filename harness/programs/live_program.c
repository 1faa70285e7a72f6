#include "harness/programs/live_program.h"

#include "harness/base/machine.h"
#include "harness/programs/preload/time_protocol.h"
#include "harness/programs/program_output.h"
#include "harness/programs/supervisor.h"
#include "harness/scenario/scenario_programs.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/personality.h>
#include <sys/resource.h>
#include <unistd.h>

enum { SOCKETS_MAX = 1000, READ_BYTES = 256 << 10, LOOK_MILLISECONDS = 100 };
/* Places in `polled`. Each port has two listeners, by TCP and for virtual time. Sockets follow. */
enum { POLL_SUPERVISOR, POLL_OUTPUT, POLL_CLOCK, POLL_LISTENERS };
#define USE_WALL_TIME ". Virtual time cannot serve that: use wall time"

struct live_socket {
    int descriptor;
    uint64_t connection;
    struct buffer input, output;
    size_t sent;
    bool has_ended; /* the process has closed it */
    bool closes;    /* behind the output */
};

struct live_program {
    struct live_setup setup;
    const struct scenario *scenario;
    struct supervisor supervisor;
    struct program_output output;
    int child_output, child_clock; /* the process's ends */
    char library[PATH_MAX];
    uint16_t ports[SCENARIO_NODES_MAX + 1];
    LIST_OF(struct pollfd) polled;
    uint32_t first_socket;
    LIST_OF(struct live_socket) sockets;
    uint64_t connections;
    bool has_library; /* it has asked for the time */
    bool has_moved;   /* bytes, since it was last told the time */
    bool is_over;
};

__attribute__((format(printf, 2, 3))) static void refuse(struct live_program *live,
                                                         const char *format, ...) {
    char text[PATH_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (!live->is_over)
        program_recording_add(live->setup.recording, RECORDED_REFUSAL, 0, bytes_of_text(text));
    live->is_over = true;
}

static void add_polled(struct live_program *live, int descriptor, int events) {
    *LIST_ADD(&live->polled) = (struct pollfd){.fd = descriptor, .events = (short)events};
}

/* --- the start -------------------------------------------------------------------------------- */

static void add_listener(struct live_program *live, struct sockaddr *address, socklen_t size) {
    int listener = socket(address->sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (listener < 0 || bind(listener, address, size) != 0 || listen(listener, SOCKETS_MAX) != 0 ||
        getsockname(listener, address, &size) != 0)
        refuse(live, "cannot get a port on 127.0.0.1: %s", strerror(errno));
    add_polled(live, listener, POLLIN);
}

static void open_ports(struct live_program *live) {
    for (uint32_t i = 0; i <= live->scenario->cluster.node_count; i++) {
        struct sockaddr_in any = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
        add_listener(live, (struct sockaddr *)&any, sizeof any);
        live->ports[i] = ntohs(any.sin_port);
        struct sockaddr_un named = time_socket_of(live->ports[i]);
        if (live->setup.has_virtual_time)
            add_listener(live, (struct sockaddr *)&named, sizeof named);
        else
            add_polled(live, -1, 0);
    }
    live->first_socket = live->polled.count;
}

static void find_library(struct live_program *live) {
    char own[PATH_MAX], path[2 * PATH_MAX];
    bool is_known = realpath("/proc/self/exe", own) != NULL;
    (void)snprintf(path, sizeof path, "%.*s/../lib/dunlin/libdunlin-time.so",
                   is_known ? (int)(strrchr(own, '/') - own) : 0, own);
    if (realpath(path, live->library) == NULL)
        refuse(live, "needs %s for virtual time: %s", path, strerror(errno));
    else if (strpbrk(live->library, " :") != NULL)
        refuse(live, "cannot preload %s, whose path has a space or a colon", live->library);
}

__attribute__((format(printf, 2, 3))) static void set_variable(const char *name, const char *format,
                                                               ...) {
    char *value = NULL;
    va_list arguments;
    va_start(arguments, format);
    CHECK(vasprintf(&value, format, arguments) >= 0 && setenv(name, value, true) == 0);
    va_end(arguments);
    free(value);
}

static void set_environment(const struct live_program *live) {
    const struct live_setup *setup = &live->setup;
    struct buffer nodes = {0};
    for (uint32_t i = 0; i < setup->client->node_count; i++)
        append_format(&nodes, "%s127.0.0.1:%u", i > 0 ? "," : "",
                      live->ports[setup->client->nodes[i]]);
    set_variable("DUNLIN_NODES", "%.*s", (int)nodes.size, (const char *)nodes.data);
    set_variable("REDIS_URL", "redis://127.0.0.1:%u", live->ports[setup->home]);
    set_variable("REDIS_HOST", "127.0.0.1");
    set_variable("REDIS_PORT", "%u", live->ports[setup->home]);
    set_variable("DUNLIN_CLIENT", "%s", setup->name);
    set_variable("DUNLIN_SEED", "%" PRIu64, setup->recording->seed + live->scenario->seed_offset);
    set_variable("DUNLIN_SHARED", "%s", setup->shared);
    setenv("PYTHONUNBUFFERED", "1", false); /* so that its lines have their time in the story */
    buffer_deinit(&nodes);
}

static void become_program(void *context) {
    const struct live_program *live = context;
    const struct scenario_program *program = &live->setup.client->group->program;
    const char *preloaded = getenv("LD_PRELOAD");
    struct buffer directory = {0};
    set_environment(live);
    if (!live->setup.has_terminal) {
        dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
        dup2(live->child_output, STDOUT_FILENO);
    }
    dup2(STDOUT_FILENO, STDERR_FILENO);
    (void)close_range(STDERR_FILENO + 1, UINT_MAX, CLOSE_RANGE_CLOEXEC);
    if (live->setup.has_virtual_time) {
        fcntl(dup2(live->child_clock, TIME_DESCRIPTOR), F_SETFD, 0);
        set_variable(TIME_OWNER, "%d", (int)getpid());
        set_variable("LD_PRELOAD", "%s %s", live->library, preloaded != NULL ? preloaded : "");
        (void)personality(ADDR_NO_RANDOMIZE); /* addresses decide the order of some hash tables */
    }
    scenario_program_directory(live->scenario, program, &directory);
    if (chdir((const char *)directory.data) == 0)
        execvp(program->words[0], (char *const *)program->words);
}

struct live_program *live_program_start(const struct live_setup *setup) {
    struct live_program *live = memory_allocate_zeroed(1, sizeof *live);
    const struct scenario_program *program = &setup->client->group->program;
    int output[2] = {-1, -1}, clock[2] = {-1, -1};
    struct rlimit files;
    live->setup = *setup;
    live->scenario = setup->client->history->scenario;
    if (getrlimit(RLIMIT_NOFILE, &files) == 0)
        setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
    if (pipe2(output, O_CLOEXEC) != 0 || fcntl(output[0], F_SETFL, O_NONBLOCK) != 0 ||
        socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, clock) != 0)
        refuse(live, "cannot be started: %s", strerror(errno));
    live->output.pipe = output[0];
    live->child_output = output[1];
    live->child_clock = clock[1];
    for (int i = 0; i < POLL_LISTENERS; i++)
        add_polled(live, i == POLL_CLOCK ? clock[0] : -1, POLLIN);
    open_ports(live);
    if (setup->has_virtual_time)
        find_library(live);
    if (!live->is_over &&
        !supervisor_start(&live->supervisor, become_program, live, setup->has_terminal))
        refuse(live, "cannot run '%s' in the directory '%s': %s", program->words[0],
               program->directory, strerror(errno));
    close(output[1]);
    return live;
}

/* --- sockets ---------------------------------------------------------------------------------- */

static void accept_all(struct live_program *live, uint32_t place) {
    uint32_t node = (place - POLL_LISTENERS) / 2;
    bool is_tcp = (place - POLL_LISTENERS) % 2 == 0;
    if (is_tcp && live->setup.has_virtual_time)
        refuse(live, "connects from a child process, or without the C library, as Go and static "
                     "programs do" USE_WALL_TIME);
    while (!live->is_over) {
        int accepted =
            accept4(live->polled.items[place].fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (accepted < 0 && errno != EAGAIN && errno != ECONNABORTED)
            refuse(live, "has a connection that cannot be accepted: %s", strerror(errno));
        if (accepted < 0)
            return;
        (void)setsockopt(accepted, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
        *LIST_ADD(&live->sockets) =
            (struct live_socket){.descriptor = accepted, .connection = ++live->connections};
        program_recording_add(live->setup.recording, RECORDED_OPEN, node, (struct bytes){0});
        if (live->sockets.count > SOCKETS_MAX)
            refuse(live, "has more than %d connections", SOCKETS_MAX);
    }
}

static void read_socket(struct live_socket *socket) {
    static uint8_t bytes[READ_BYTES];
    ssize_t size = recv(socket->descriptor, bytes, sizeof bytes, 0);
    if (size < 0 && errno == EAGAIN)
        return;
    socket->has_ended = size <= 0;
    buffer_append(&socket->input, bytes_of(bytes, size > 0 ? (size_t)size : 0));
}

/* True if anything has moved. */
static bool write_socket(struct live_socket *socket) {
    size_t left = socket->output.size - socket->sent;
    if (left > 0) {
        ssize_t size =
            send(socket->descriptor, socket->output.data + socket->sent, left, MSG_NOSIGNAL);
        if (size < 0 && errno == EAGAIN)
            return false;
        socket->sent += size < 0 ? left : (size_t)size;
    }
    if (socket->sent < socket->output.size)
        return true;
    socket->sent = socket->output.size = 0;
    if (socket->closes && !socket->has_ended) {
        shutdown(socket->descriptor, SHUT_RDWR);
        socket->has_ended = true;
    }
    return left > 0;
}

/* Waits for anything from the process, and moves what can be moved. True if anything has. */
static bool pump(struct live_program *live, int milliseconds) {
    size_t held = live->setup.recording->entries.size;
    bool has_moved = false;
    live->polled.count = live->first_socket;
    live->polled.items[POLL_SUPERVISOR].fd = live->supervisor.line;
    live->polled.items[POLL_OUTPUT].fd = live->output.pipe;
    for (uint32_t i = 0; i < live->sockets.count; i++) {
        struct live_socket *socket = &live->sockets.items[i];
        has_moved |= write_socket(socket);
        held += socket->input.size + socket->output.size;
        add_polled(live, socket->has_ended ? -1 : socket->descriptor,
                   POLLIN | (socket->output.size > 0 ? POLLOUT : 0));
    }
    if (held > (size_t)RECORDED_MEBIBYTES_MAX << 20)
        refuse(live, "has sent, or left unread, more than the %d MiB that a run can hold",
               RECORDED_MEBIBYTES_MAX);
    (void)TEMP_FAILURE_RETRY(poll(live->polled.items, live->polled.count, milliseconds));
    for (uint32_t i = POLL_OUTPUT; i < live->polled.count; i++) {
        if ((live->polled.items[i].revents & ~POLLOUT) == 0 || i == POLL_CLOCK)
            continue;
        has_moved = true;
        if (i == POLL_OUTPUT)
            program_output_read(&live->output, live->setup.recording);
        else if (i < live->first_socket)
            accept_all(live, i);
        else
            read_socket(&live->sockets.items[i - live->first_socket]);
    }
    live->has_moved |= has_moved;
    return has_moved;
}

static void close_socket(struct live_socket *socket) {
    close(socket->descriptor);
    buffer_deinit(&socket->input);
    buffer_deinit(&socket->output);
}

/* Only at the end of a turn, so that the run does not depend on how the kernel cut the bytes. */
static void record_sockets(struct live_program *live) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < live->sockets.count; i++) {
        struct live_socket *socket = &live->sockets.items[i];
        if (socket->input.size > 0)
            program_recording_add(live->setup.recording, RECORDED_BYTES, socket->connection,
                                  buffer_bytes(&socket->input));
        buffer_clear(&socket->input);
        if (socket->has_ended) {
            program_recording_add(live->setup.recording, RECORDED_CLOSE, socket->connection,
                                  (struct bytes){0});
            close_socket(socket);
        } else {
            live->sockets.items[kept++] = *socket;
        }
    }
    live->sockets.count = kept;
}

void live_program_send(struct live_program *live, uint64_t connection, struct bytes bytes) {
    for (uint32_t i = 0; i < live->sockets.count; i++) {
        if (live->sockets.items[i].connection == connection)
            buffer_append(&live->sockets.items[i].output, bytes);
    }
}

void live_program_close(struct live_program *live, uint64_t connection) {
    for (uint32_t i = 0; i < live->sockets.count; i++)
        live->sockets.items[i].closes |= live->sockets.items[i].connection == connection;
}

/* --- turns ------------------------------------------------------------------------------------ */

static void look_for_end(struct live_program *live) {
    int status;
    if (live->polled.items[POLL_SUPERVISOR].revents == 0 ||
        !supervisor_has_ended(&live->supervisor, &status))
        return;
    while (!live->is_over && pump(live, 0))
        continue;
    if (live->setup.has_virtual_time && !live->has_library)
        refuse(live, "does not load shared libraries" USE_WALL_TIME);
    record_sockets(live);
    program_output_end(&live->output, live->setup.recording);
    program_recording_add(live->setup.recording, RECORDED_EXIT, (uint64_t)status,
                          (struct bytes){0});
    live->is_over = true;
}

static void tell_time(struct live_program *live, uint64_t now) {
    struct time_answer answer = {
        .now = now,
        .epoch = duration_of_milliseconds(live->scenario->world.epoch.milliseconds).nanoseconds,
        .seed = live->setup.seed};
    live->has_moved = false;
    (void)send(live->polled.items[POLL_CLOCK].fd, &answer, sizeof answer,
               MSG_NOSIGNAL | MSG_DONTWAIT);
}

/* True if the process waits for the world. If bytes have moved, it may only have waited for room in
 * a socket, so it looks again at the same time. */
static bool falls_asleep(struct live_program *live, uint64_t now) {
    const struct pollfd *clock = &live->polled.items[POLL_CLOCK];
    struct time_request request;
    if (clock->revents == 0 || recv(clock->fd, &request, sizeof request, 0) != sizeof request)
        return false;
    live->has_library = true;
    if (request.refusal[0] != 0) {
        refuse(live, "%.*s" USE_WALL_TIME, (int)sizeof request.refusal, request.refusal);
        return false;
    }
    if (pump(live, 0) || live->has_moved || request.until <= now) {
        tell_time(live, now);
        return false;
    }
    program_recording_add(live->setup.recording, RECORDED_SLEEP, request.until, (struct bytes){0});
    return true;
}

static void run_until_asleep(struct live_program *live, uint64_t now) {
    uint64_t began = wall_nanoseconds(), patience = live->setup.client->group->timeout.nanoseconds;
    if (live->has_library)
        tell_time(live, now);
    while (!live->is_over && !falls_asleep(live, now)) {
        (void)pump(live, LOOK_MILLISECONDS);
        look_for_end(live);
        if (wall_nanoseconds() - began > patience)
            refuse(live,
                   "has kept virtual time standing for %g s: it loops, or waits for another thread "
                   "or process. Use wall time, or raise its group's timeout",
                   (double)patience / 1e9);
    }
}

void live_program_turn(struct live_program *live, uint64_t now) {
    if (live->is_over)
        return;
    (void)pump(live, 0);
    if (live->setup.has_virtual_time)
        run_until_asleep(live, now);
    else
        look_for_end(live);
    record_sockets(live);
}

void live_program_pause(struct live_program *live, bool is_paused) {
    if (!live->is_over && !live->setup.has_virtual_time)
        supervisor_signal(&live->supervisor, is_paused ? SIGSTOP : SIGCONT);
}

const uint16_t *live_program_ports(const struct live_program *live) {
    return live->ports;
}

void live_program_end(struct live_program *live) {
    if (live == NULL)
        return;
    supervisor_end(&live->supervisor);
    program_output_end(&live->output, live->setup.recording);
    close(live->child_clock);
    for (uint32_t i = live->first_socket - 1; i >= POLL_CLOCK; i--)
        close(live->polled.items[i].fd);
    for (uint32_t i = 0; i < live->sockets.count; i++)
        close_socket(&live->sockets.items[i]);
    LIST_DEINIT(&live->sockets);
    LIST_DEINIT(&live->polled);
    memory_release(live);
}
