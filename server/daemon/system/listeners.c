#include "server/daemon/system/listeners.h"

#include "engine/base/text.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

/* A fleet that reconnects waits here. The system allows no more than net.core.somaxconn. */
enum { LISTEN_BACKLOG = 4096 };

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

bool listeners_open(struct listeners *listeners, const char *address, struct buffer *problem) {
    struct address_list list;
    listeners->count = 0;
    if (!address_resolve(address, &list, problem))
        return false;
    int error = EADDRNOTAVAIL;
    for (uint32_t i = 0; i < list.count && error == EADDRNOTAVAIL; i++) {
        int descriptor = open_listener(&list.items[i]);
        if (descriptor >= 0)
            listeners->descriptors[listeners->count++] = descriptor;
        else if (errno != EAFNOSUPPORT || list.count == 1)
            error = errno;
    }
    if (error == EADDRNOTAVAIL && listeners->count > 0)
        return true;
    listeners_close(listeners);
    text_append(problem, "cannot listen on ");
    text_append(problem, address);
    text_append(problem, ": ");
    text_append(problem, strerror(error));
    return false;
}

void listeners_close(struct listeners *listeners) {
    while (listeners->count > 0)
        close(listeners->descriptors[--listeners->count]);
}

bool listeners_must_pause(int error) {
    return error == EMFILE || error == ENFILE || error == ENOBUFS || error == ENOMEM;
}
