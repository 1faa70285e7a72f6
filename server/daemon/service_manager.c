#include "server/daemon/service_manager.h"

#include "server/daemon/notes.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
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

void service_manager_report(enum node_phase *reported, enum node_phase phase) {
    if (*reported == phase)
        return;
    *reported = phase;
    const char *path = getenv("NOTIFY_SOCKET");
    if (path == NULL || path[0] == 0 || MESSAGES[phase] == NULL)
        return;
    int error = send_message(path, MESSAGES[phase]);
    if (error == 0)
        return;
    char sentence[160];
    (void)snprintf(sentence, sizeof sentence, "cannot reach systemd through NOTIFY_SOCKET: %s",
                   strerror(error));
    note_print(NOTE_WARNING, bytes_of_text(sentence));
}
