#include "harness/programs/live_program.h"

#include "harness/base/machine.h"
#include "harness/programs/preload/time_protocol.h"
#include "harness/programs/program_launch.h"
#include "harness/programs/program_notes.h"
#include "harness/programs/program_output.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

enum { SOCKETS_MAX = 1000, READ_BYTES = 256 << 10, LOOK_MILLISECONDS = 100 };
/* Places in `polled`. Each port has two listeners, by TCP and for the library. Sockets follow. */
enum { POLL_SUPERVISOR, POLL_OUTPUT, POLL_CLOCK, POLL_LISTENERS };
/* The tracer maps these ports itself, so they can be the same in every run. */
enum { FIRST_TRACED_PORT = 29301 };
/* A socket that held fewer bytes cannot have blocked its writer. */
enum { BLOCKING_BYTES_MIN = 512 };
/* The tracer's own refusal says more, so it gets this much longer than the program's timeout. */
#define TRACER_GRACE_NANOSECONDS UINT64_C(10000000000)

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
    struct program_launch launch;
    LIST_OF(struct pollfd) polled;
    uint32_t first_socket;
    LIST_OF(struct live_socket) sockets;
    uint64_t connections;
    enum { LIVE_STARTING, LIVE_KNOWS_TIME, LIVE_OVER } phase;
    bool may_be_unblocked; /* by its sockets, since it was last told the time */
};

__attribute__((format(printf, 2, 3))) static void refuse(struct live_program *live,
                                                         const char *format, ...) {
    char text[PATH_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (live->phase == LIVE_OVER)
        return;
    program_output_end(&live->output, live->setup.recording); /* the refusal quotes its end */
    program_recording_add(live->setup.recording, RECORDED_REFUSAL, 0, bytes_of_text(text));
    live->phase = LIVE_OVER;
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
        if (live->launch.method == LAUNCH_TRACED) {
            live->launch.ports[i] = (uint16_t)(FIRST_TRACED_PORT + i);
            continue;
        }
        struct sockaddr_in any = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
        add_listener(live, (struct sockaddr *)&any, sizeof any);
        live->launch.ports[i] = ntohs(any.sin_port);
        struct sockaddr_un named = time_socket_of(live->launch.ports[i]);
        if (live->setup.has_virtual_time)
            add_listener(live, (struct sockaddr *)&named, sizeof named);
        else
            add_polled(live, -1, 0);
    }
    live->first_socket = live->polled.count;
}

struct live_program *live_program_start(const struct live_setup *setup) {
    struct live_program *live = memory_allocate_zeroed(1, sizeof *live);
    const struct scenario_program *program = &setup->client->group->program;
    int output[2] = {-1, -1}, clock[2] = {-1, -1};
    struct rlimit files;
    struct buffer problem = {0};
    live->setup = *setup;
    live->output.pipe = -1;
    program_launch_init(&live->launch, &live->setup, &problem);
    live->scenario = setup->client->history->scenario;
    if (getrlimit(RLIMIT_NOFILE, &files) == 0)
        setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
    if (pipe2(output, O_CLOEXEC) != 0 || fcntl(output[0], F_SETFL, O_NONBLOCK) != 0 ||
        socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, clock) != 0)
        refuse(live, "cannot be started: %s", strerror(errno));
    live->output.pipe = output[0];
    live->launch.output = output[1];
    live->launch.clock = clock[1];
    for (int i = 0; i < POLL_LISTENERS; i++)
        add_polled(live, i == POLL_CLOCK ? clock[0] : -1, POLLIN);
    open_ports(live);
    if (problem.size > 0)
        refuse(live, "%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    if (live->phase != LIVE_OVER && !program_launch_start(&live->launch, &live->supervisor))
        refuse(live, "cannot run '%s' in the directory '%s': %s", setup->words[0],
               program->directory, strerror(errno));
    close(output[1]);
    return live;
}

/* --- sockets ---------------------------------------------------------------------------------- */

static void add_socket(struct live_program *live, int descriptor, uint64_t node) {
    *LIST_ADD(&live->sockets) =
        (struct live_socket){.descriptor = descriptor, .connection = ++live->connections};
    program_recording_add(live->setup.recording, RECORDED_OPEN, node, (struct bytes){0});
    if (live->sockets.count > SOCKETS_MAX || descriptor < 0)
        refuse(live, "has more than %u connections", live->sockets.count - 1);
}

uint64_t live_program_adopt(struct live_program *live, int socket) {
    add_socket(live, socket, 0);
    return live->connections;
}

static void accept_all(struct live_program *live, uint32_t place) {
    uint32_t node = (place - POLL_LISTENERS) / 2;
    bool is_tcp = (place - POLL_LISTENERS) % 2 == 0;
    if (is_tcp && live->setup.has_virtual_time)
        refuse(live, "connects from a child process, or without the C library, as Go and static "
                     "programs do, on a system that denies tracing. " USE_WALL_TIME);
    while (live->phase != LIVE_OVER) {
        int accepted =
            accept4(live->polled.items[place].fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (accepted < 0 && errno != EAGAIN && errno != ECONNABORTED)
            refuse(live, "has a connection that cannot be accepted: %s", strerror(errno));
        if (accepted < 0)
            return;
        (void)setsockopt(accepted, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
        add_socket(live, accepted, node);
    }
}

/* True if that may have ended a wait of the process. */
static bool read_socket(struct live_socket *socket) {
    static uint8_t bytes[READ_BYTES];
    ssize_t size = recv(socket->descriptor, bytes, sizeof bytes, 0);
    if (size < 0 && errno == EAGAIN)
        return false;
    socket->has_ended = size <= 0;
    if (socket->has_ended) /* the process may still read, and must find the end */
        shutdown(socket->descriptor, SHUT_RDWR);
    buffer_append(&socket->input, bytes_of(bytes, size > 0 ? (size_t)size : 0));
    return socket->has_ended || size >= BLOCKING_BYTES_MIN;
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
    live->may_be_unblocked |= has_moved;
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
            live->may_be_unblocked |= read_socket(&live->sockets.items[i - live->first_socket]);
    }
    live->may_be_unblocked |= has_moved && live->launch.method == LAUNCH_PRELOADED;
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

static void record_exit(struct live_program *live, uint64_t status) {
    while (live->phase != LIVE_OVER && pump(live, 0))
        continue;
    record_sockets(live);
    program_output_end(&live->output, live->setup.recording);
    program_recording_add(live->setup.recording, RECORDED_EXIT, status, (struct bytes){0});
    live->phase = LIVE_OVER;
}

/* The tracer reports the program's exit as a request, so its own end comes too early. */
static void look_for_end(struct live_program *live) {
    int status;
    if (live->polled.items[POLL_SUPERVISOR].revents == 0 ||
        !supervisor_has_ended(&live->supervisor, &status))
        return;
    if (status == SUPERVISOR_CANNOT_GUARD)
        refuse(live, "connects from a process that has changed its user or hidden its memory, so "
                     "it cannot be kept from a real Redis. To take that risk, add "
                     "--allow-real-redis, and map no port");
    else if (live->launch.method == LAUNCH_TRACED)
        refuse(live, "has lost its tracer. " USE_WALL_TIME);
    else if (live->launch.method == LAUNCH_PRELOADED && live->phase == LIVE_STARTING)
        refuse(live,
               "does not load shared libraries, on a system that denies tracing. " USE_WALL_TIME);
    else
        record_exit(live, (uint64_t)status);
}

static void tell_time(struct live_program *live, uint64_t now) {
    struct time_answer answer = {
        .now = now,
        .epoch = duration_of_milliseconds(live->scenario->world.epoch.milliseconds).nanoseconds,
        .seed = live->setup.seed};
    live->may_be_unblocked = false;
    (void)send(live->polled.items[POLL_CLOCK].fd, &answer, sizeof answer,
               MSG_NOSIGNAL | MSG_DONTWAIT);
}

/* True if the process waits for the world. If bytes have moved, it may only have waited for room in
 * a socket, so it looks again at the same time. */
static bool falls_asleep(struct live_program *live, uint64_t now, uint64_t until) {
    CHECK(live->phase != LIVE_OVER);
    live->phase = LIVE_KNOWS_TIME;
    (void)pump(live, 0);
    if (live->may_be_unblocked || until <= now) {
        tell_time(live, now);
        return false;
    }
    program_recording_add(live->setup.recording, RECORDED_SLEEP, until, (struct bytes){0});
    return true;
}

/* True if the request ends the turn. */
static bool take_request(struct live_program *live, uint64_t now) {
    struct time_request request;
    struct passed_descriptor passed = passed_descriptor_of(-1);
    struct msghdr message = {.msg_iov = &(struct iovec){&request, sizeof request},
                             .msg_iovlen = 1,
                             .msg_control = &passed,
                             .msg_controllen = sizeof passed};
    if (recvmsg(live->polled.items[POLL_CLOCK].fd, &message, MSG_CMSG_CLOEXEC) != sizeof request)
        return false;
    request.text[sizeof request.text - 1] = 0;
    switch (request.kind) {
    case TIME_WAITS:
        return falls_asleep(live, now, request.number);
    case TIME_REFUSES:
        refuse(live, "%s", request.text);
        break;
    case TIME_CONNECTS:
        add_socket(live, passed.descriptor, request.number);
        break;
    case TIME_LOOKS_UP:
        program_recording_add(live->setup.recording, RECORDED_NOTE, NOTE_NO_DNS,
                              bytes_of_text(request.text));
        break;
    case TIME_EXITS:
        /* The tracer ends now. Killing it would lose the account of the program's CPU time. */
        (void)poll(&live->polled.items[POLL_SUPERVISOR], 1, 10 * LOOK_MILLISECONDS);
        record_exit(live, request.number);
        break;
    }
    return false;
}

/* While a traced program runs, its sockets are left alone: how much a write takes must not depend
 * on when they are read. */
static void await_request(struct live_program *live) {
    struct pollfd *polled = live->polled.items;
    if (live->launch.method != LAUNCH_TRACED) {
        (void)pump(live, LOOK_MILLISECONDS);
        return;
    }
    polled[POLL_OUTPUT].fd = live->output.pipe;
    (void)TEMP_FAILURE_RETRY(poll(polled, POLL_LISTENERS, LOOK_MILLISECONDS));
    if (polled[POLL_OUTPUT].revents != 0)
        program_output_read(&live->output, live->setup.recording);
}

static void run_until_asleep(struct live_program *live, uint64_t now) {
    uint64_t began = wall_nanoseconds(), patience = live->setup.client->group->timeout.nanoseconds;
    uint64_t grace = live->launch.method == LAUNCH_TRACED ? TRACER_GRACE_NANOSECONDS : 0;
    if (live->phase == LIVE_KNOWS_TIME)
        tell_time(live, now);
    while (live->phase != LIVE_OVER) {
        await_request(live);
        if (live->polled.items[POLL_CLOCK].revents == 0)
            look_for_end(live);
        else if (live->phase == LIVE_OVER || take_request(live, now))
            return;
        if (live->setup.gives_up != NULL && live->setup.gives_up(live->setup.context))
            return;
        if (wall_nanoseconds() - began > patience + grace)
            refuse(live, TIME_STANDS_STILL, (double)patience / 1e9, "it",
                   "loops, or waits for another thread or process");
    }
}

void live_program_expect_results(struct live_program *live, bool is_in_output) {
    live->output.has_results = is_in_output;
}

void live_program_turn(struct live_program *live, uint64_t now) {
    if (live->phase == LIVE_OVER)
        return;
    (void)pump(live, 0);
    if (live->setup.has_virtual_time)
        run_until_asleep(live, now);
    else
        look_for_end(live);
    record_sockets(live);
}

void live_program_pause(struct live_program *live, bool is_paused) {
    if (live->phase != LIVE_OVER && !live->setup.has_virtual_time)
        supervisor_signal(&live->supervisor, is_paused ? SIGSTOP : SIGCONT);
}

const uint16_t *live_program_ports(const struct live_program *live) {
    return live->launch.ports;
}

void live_program_end(struct live_program *live) {
    if (live == NULL)
        return;
    supervisor_end(&live->supervisor);
    program_output_end(&live->output, live->setup.recording);
    close(live->launch.clock);
    for (uint32_t i = live->first_socket - 1; i >= POLL_CLOCK; i--)
        close(live->polled.items[i].fd);
    for (uint32_t i = 0; i < live->sockets.count; i++)
        close_socket(&live->sockets.items[i]);
    program_launch_deinit(&live->launch);
    LIST_DEINIT(&live->sockets);
    LIST_DEINIT(&live->polled);
    memory_release(live);
}
