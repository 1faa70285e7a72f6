#include "server/daemon/system/service_manager.h"

#include "engine/base/hash.h"
#include "server/files/whole_file.h"
#include "server/log/notes.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

static const char *const MESSAGES[NODE_HALTED + 1] = {
    [NODE_RECOVERING] = "STATUS=Recovering the store",
    [NODE_SERVING] = "READY=1\nSTATUS=Serving",
    [NODE_STOPPING] = "STOPPING=1\nSTATUS=Draining",
};

/* Returns 0, or the error number. */
static int send_message(const char *path, const char *message) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    size_t length = strlen(path);
    if (length >= sizeof address.sun_path)
        return ENAMETOOLONG;
    memcpy(address.sun_path, path, length + 1);
    if (path[0] == '@')
        address.sun_path[0] = 0; /* the abstract namespace */
    int descriptor = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
        return errno;
    /* A busy manager is waited for, but one that hangs must not stop the node. */
    struct timeval patience = {.tv_sec = 1};
    (void)setsockopt(descriptor, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    ssize_t sent =
        sendto(descriptor, message, strlen(message), MSG_NOSIGNAL, (struct sockaddr *)&address,
               (socklen_t)(offsetof(struct sockaddr_un, sun_path) + length));
    int error = sent < 0 ? errno : 0;
    close(descriptor);
    return error;
}

static void notify(const char *message) {
    const char *path = getenv("NOTIFY_SOCKET");
    if (path == NULL || path[0] == 0 || message == NULL)
        return;
    int error = send_message(path, message);
    if (error == 0)
        return;
    char sentence[160];
    (void)snprintf(sentence, sizeof sentence, "cannot reach systemd through NOTIFY_SOCKET: %s",
                   strerror(error));
    note_print(NOTE_WARNING, bytes_of_text(sentence));
}

void service_manager_report(enum node_phase *reported, enum node_phase phase) {
    if (*reported != phase)
        notify(MESSAGES[phase]);
    *reported = phase;
}

void service_manager_waits(const char *what, const char *reason) {
    static uint64_t logged;
    struct buffer text = {0}, message = {0};
    append_format(&text, "%s", what);
    if (reason != NULL)
        append_format(&text, ": %s", reason);
    if (reason != NULL && hash64(buffer_bytes(&text)) != logged)
        note_report(NOTE_INFO, "waits for %s: %s", what, reason);
    logged = hash64(buffer_bytes(&text));
    append_format(&message, "STATUS=Waiting for ");
    append_one_line(&message, buffer_bytes(&text));
    buffer_put_u8(&message, 0);
    notify((const char *)message.data);
    buffer_deinit(&text);
    buffer_deinit(&message);
}

void service_manager_is_planned(void) {
    notify("READY=1\nSTATUS=Waiting for `dunlin cluster commit` to let it into the cluster");
}

static void write_reload_result(struct bytes result) {
    const char *path = getenv("DUNLIN_RELOAD_RESULT");
    if (path != NULL && path[0] != 0 && !whole_file_replace(path, result, 0640))
        note_report(NOTE_WARNING, "cannot write %s (DUNLIN_RELOAD_RESULT): %s", path,
                    strerror(errno));
}

void service_manager_takes_reloads(void) {
    write_reload_result((struct bytes){0});
}

void service_manager_reloaded(bool is_refused, struct bytes reason) {
    write_reload_result(is_refused ? reason : bytes_of_text("reloaded"));
}

/* sd_watchdog_enabled(3) advises half of the time. A third leaves more for one long step. */
uint64_t service_manager_beat_interval(void) {
    const char *limit = getenv("WATCHDOG_USEC"), *process = getenv("WATCHDOG_PID");
    if (limit == NULL || (process != NULL && strtol(process, NULL, 10) != getpid()))
        return 0;
    uint64_t microseconds = strtoull(limit, NULL, 10);
    return microseconds == 0 ? 0 : microseconds / 3000 + 1;
}

void service_manager_beat(void) {
    notify("WATCHDOG=1");
}

void service_manager_sleep(uint64_t milliseconds) {
    uint64_t interval = service_manager_beat_interval();
    while (milliseconds > 0) {
        uint64_t part = interval > 0 && interval < milliseconds ? interval : milliseconds;
        (void)nanosleep(&(struct timespec){.tv_sec = (time_t)(part / 1000),
                                           .tv_nsec = (long)(part % 1000) * 1000000},
                        NULL);
        milliseconds -= part;
        if (interval > 0)
            service_manager_beat();
    }
}
