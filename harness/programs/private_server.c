#include "harness/programs/private_server.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/programs/reply_text.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { ROUND_TRIP_NANOSECONDS = 100000, WALL_TICK_NANOSECONDS = 500000, START_SECONDS_MAX = 30 };
#define SOCKET_NAME "server.socket"

struct private_server *private_server_start(const char *program,
                                            const struct live_setup *of_program) {
    struct private_server *server = memory_allocate_zeroed(1, sizeof *server);
    struct live_setup setup = *of_program;
    const char *words[] = {program,        "--port",      "0",      "--dir", setup.directory,
                           "--unixsocket", SOCKET_NAME,   "--save", "",      "--tcp-backlog",
                           "1024",         "--daemonize", "no",     NULL};
    setup.words = words;
    setup.name = "server";
    setup.gives_up = NULL;
    setup.recording = &server->turn;
    setup.files = (struct private_files){0};
    server->program = program;
    server->directory = open(setup.directory, O_PATH | O_CLOEXEC);
    server->live = live_program_start(&setup);
    return server;
}

void private_server_end(struct private_server *server) {
    if (server == NULL)
        return;
    live_program_end(server->live);
    close(server->directory);
    program_recording_deinit(&server->turn);
    server_commands_deinit(&server->commands);
    buffer_deinit(&server->problem);
    buffer_deinit(&server->catalogue);
    buffer_deinit(&server->last_line);
    buffer_deinit(&server->monitored);
    buffer_deinit(&server->script_calls);
    memory_release(server);
}

static void fail(struct private_server *server, const char *what, struct bytes detail) {
    if (server->phase == SERVER_FAILED)
        return;
    append_format(&server->problem, "has no server, because %s %s%s", server->program, what,
                  detail.size > 0 ? ": " : "");
    buffer_append(&server->problem, detail);
    server->phase = SERVER_FAILED;
}

/* Returns 0 on failure. The directory's own path may be too long for the address of a socket. */
static uint64_t open_link(struct private_server *server) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int link = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    (void)snprintf(address.sun_path, sizeof address.sun_path, "/proc/self/fd/%d/" SOCKET_NAME,
                   server->directory);
    if (connect(link, (struct sockaddr *)&address, sizeof address) == 0)
        return live_program_adopt(server->live, link);
    if (server->phase == SERVER_READY)
        fail(server, "takes no connection", bytes_of_text(strerror(errno)));
    close(link);
    return 0;
}

static void start_monitor(struct private_server *server, uint64_t link) {
    server->monitor = link;
    buffer_clear(&server->monitored);
    live_program_send(server->live, link, bytes_of_text("MONITOR\r\n"));
}

void private_server_send(struct private_server *server, uint64_t *link, struct bytes commands,
                         uint64_t now) {
    if (server->phase == SERVER_READY && server->monitor == 0)
        start_monitor(server, open_link(server));
    *link = *link != 0 ? *link : open_link(server);
    live_program_send(server->live, *link, commands);
    if (*link != 0 || server->phase == SERVER_FAILED)
        server->input_at = min_u64(server->input_at, now + ROUND_TRIP_NANOSECONDS);
}

void private_server_ping(struct private_server *server, uint64_t now) {
    private_server_send(server, &server->monitor, bytes_of_text("PING\r\n"), now);
}

void private_server_close(struct private_server *server, uint64_t link, uint64_t now) {
    live_program_close(server->live, link);
    server->input_at = min_u64(server->input_at, now + ROUND_TRIP_NANOSECONDS);
}

void private_server_turn(struct private_server *server, uint64_t now) {
    uint64_t link = 0;
    server->input_at = UINT64_MAX;
    server->wakes_at = now + WALL_TICK_NANOSECONDS;
    live_program_turn(server->live, max_u64(now, server->busy_until));
    if (server->phase == SERVER_STARTING) {
        private_server_send(server, &link, bytes_of_text("COMMAND\r\n"), now);
        server->phase = link != 0 ? SERVER_ASKED : SERVER_STARTING;
    }
    if (server->phase < SERVER_READY && now >= duration_of_seconds(START_SECONDS_MAX).nanoseconds)
        fail(server, "does not answer on its socket", buffer_bytes(&server->last_line));
}

static void take_monitored(struct private_server *server, const struct recorded_entry *entry) {
    static const char OF_SCRIPT[] = " lua] \"";
    buffer_append(&server->monitored, entry->bytes);
    struct reader left = reader_of(buffer_bytes(&server->monitored));
    for (struct bytes line = reply_take(&left); !left.failed; line = reply_take(&left)) {
        server->pongs += bytes_start_with(line, bytes_of_text("+PONG")) || line.data[0] == '-';
        if (memmem(line.data, line.size, OF_SCRIPT, strlen(OF_SCRIPT)) != NULL)
            buffer_append(&server->script_calls, line);
    }
    if (left.left < server->monitored.size)
        buffer_consume(&server->monitored, server->monitored.size - left.left);
}

static void take_catalogue(struct private_server *server, const struct recorded_entry *entry) {
    struct buffer text = {0};
    buffer_append(&server->catalogue, entry->bytes);
    struct reader input = reader_of(buffer_bytes(&server->catalogue));
    struct bytes reply = reply_take(&input);
    if (input.failed)
        return;
    start_monitor(server, entry->number);
    reply_describe(reply, &text);
    if (server_commands_read(&server->commands, reply))
        server->phase = SERVER_READY;
    else
        fail(server, "does not answer COMMAND as Redis 7 and Valkey do", buffer_bytes(&text));
    buffer_deinit(&text);
}

bool private_server_next(struct private_server *server, struct recorded_entry *entry) {
    while (program_recording_next(&server->turn, &server->position, 0, entry)) {
        if (entry->kind == RECORDED_BYTES && server->phase == SERVER_ASKED) {
            take_catalogue(server, entry);
        } else if (entry->kind == RECORDED_BYTES && entry->number == server->monitor) {
            take_monitored(server, entry);
        } else if (entry->kind == RECORDED_CLOSE && entry->number == server->monitor) {
            server->monitor = 0; /* Tests of reconnection use CLIENT KILL. */
        } else if (entry->kind == RECORDED_BYTES || entry->kind == RECORDED_CLOSE) {
            return true;
        } else if (entry->kind == RECORDED_SLEEP) {
            server->wakes_at = entry->number;
        } else if (entry->kind == RECORDED_OUTPUT && entry->bytes.size > 0) {
            buffer_clear(&server->last_line);
            buffer_append(&server->last_line, entry->bytes);
        } else if (entry->kind == RECORDED_EXIT) {
            fail(server, "has exited", buffer_bytes(&server->last_line));
        } else if (entry->kind == RECORDED_REFUSAL) {
            fail(server, "was refused", entry->bytes);
        }
    }
    if (server->phase < SERVER_READY)
        server->wakes_at =
            min_u64(server->wakes_at, duration_of_seconds(START_SECONDS_MAX).nanoseconds);
    buffer_clear(&server->turn.entries);
    server->position = 0;
    return false;
}
