/* Connections to the cluster. They are Unix sockets (time_protocol.h) that pass for TCP. */
#include "harness/programs/preload/cluster_ports.h"
#include "harness/programs/preload/preload.h"
#include "harness/programs/preload/time_protocol.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

static int pose_as_tcp(uint16_t port, void *to, socklen_t *size) {
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    memcpy(to, &address, *size < sizeof address ? *size : sizeof address);
    *size = sizeof address;
    return 0;
}

REPLACE(int, getpeername, int socket, void *to, socklen_t *size) {
    uint16_t port = preload_port_of(socket);
    return port != 0 ? pose_as_tcp(port, to, size) : REAL(getpeername)(socket, to, size);
}

REPLACE(int, getsockname, int socket, void *to, socklen_t *size) {
    return preload_port_of(socket) != 0 ? pose_as_tcp((uint16_t)socket, to, size)
                                        : REAL(getsockname)(socket, to, size);
}

uint16_t preload_port_of(int descriptor) {
    struct sockaddr_un peer = {0};
    size_t prefix = strlen(TIME_SOCKET_PREFIX);
    int error = errno;
    bool is_connected = preload_is_served() &&
                        REAL(getpeername)(descriptor, &peer, &(socklen_t){sizeof peer - 1}) == 0;
    errno = error;
    if (!is_connected || peer.sun_family != AF_UNIX ||
        memcmp(peer.sun_path + 1, TIME_SOCKET_PREFIX, prefix) != 0)
        return 0;
    if (!preload_is_main_thread())
        preload_refuse("uses the cluster from a second thread");
    return (uint16_t)strtol(peer.sun_path + 1 + prefix, NULL, 10);
}

REPLACE(int, setsockopt, int socket, int level, int name, const void *value, socklen_t size) {
    if (level != SOL_SOCKET && preload_port_of(socket) != 0)
        return 0;
    return REAL(setsockopt)(socket, level, name, value, size);
}

static struct timeval receive_timeout_of(int socket) {
    struct timeval timeout = {0};
    getsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &timeout, &(socklen_t){sizeof timeout});
    return timeout;
}

static void take_place(int replacement, int descriptor) {
    struct timeval timeout = receive_timeout_of(descriptor);
    own_setsockopt(replacement, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    fcntl(replacement, F_SETFL, fcntl(descriptor, F_GETFL));
    dup3(replacement, descriptor, fcntl(descriptor, F_GETFD) & FD_CLOEXEC ? O_CLOEXEC : 0);
    close(replacement);
}

/* Fills `to` if the address has a port that leads to the cluster. */
static bool is_redirected(const void *address, socklen_t size, union socket_address *to) {
    char *ports = getenv(CLUSTER_PORTS_VARIABLE);
    if (ports == NULL)
        return false;
    uint16_t target = (uint16_t)strtol(ports, &ports, 10);
    memcpy(to, address, size < sizeof *to ? size : sizeof *to);
    if (!cluster_ports_redirect(&(struct cluster_ports){ports, target}, to))
        return false;
    if (preload_is_served())
        *to = socket_address_loopback(AF_INET, target);
    return true;
}

/* Another server would answer in the machine's time, and every timeout would be over by then. */
REPLACE(int, connect, int descriptor, const struct sockaddr_in *address, socklen_t size) {
    static const char ELSEWHERE[] = "connects to a server outside the simulated cluster";
    union socket_address cluster = {0};
    int type = 0;
    getsockopt(descriptor, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type});
    if (type == SOCK_STREAM && is_redirected(address, size, &cluster)) {
        address = &cluster.four;
        size = sizeof cluster;
    }
    if (!preload_is_served() || type != SOCK_STREAM || preload_port_of(descriptor) != 0)
        return preload_port_of(descriptor) != 0 ? 0 : REAL(connect)(descriptor, address, size);
    if (address->sin_family == AF_UNIX && REAL(connect)(descriptor, address, size) != 0)
        return -1;
    if (!preload_is_main_thread())
        preload_refuse("connects from a second thread");
    if (address->sin_family != AF_INET || address->sin_addr.s_addr != htonl(INADDR_LOOPBACK))
        preload_refuse(ELSEWHERE);
    struct sockaddr_un named = time_socket_of(ntohs(address->sin_port));
    int replacement = socket(AF_UNIX, SOCK_STREAM, 0);
    if (replacement < 0)
        return -1;
    if (REAL(connect)(replacement, (const void *)&named, sizeof named) != 0)
        preload_refuse(ELSEWHERE);
    take_place(replacement, descriptor);
    preload_yield(0); /* so that connections are accepted in their order */
    return 0;
}

/* --- reads that block ------------------------------------------------------------------------- */

static bool times_out(int descriptor, int flags) {
    if (preload_port_of(descriptor) == 0)
        return false;
    preload_spin(1);
    if ((flags & MSG_DONTWAIT) != 0 || (fcntl(descriptor, F_GETFL) & O_NONBLOCK) != 0)
        return false;
    struct timeval set = receive_timeout_of(descriptor);
    struct timespec timeout = {set.tv_sec, set.tv_usec * THOUSAND};
    if (preload_await_input(descriptor, set.tv_sec + set.tv_usec > 0 ? &timeout : NULL))
        return false;
    errno = EAGAIN;
    return true;
}

REPLACE(ssize_t, recvfrom, int socket, void *to, size_t size, int flags, void *from,
        socklen_t *from_size) {
    return times_out(socket, flags) ? -1 : REAL(recvfrom)(socket, to, size, flags, from, from_size);
}

REPLACE(ssize_t, recv, int socket, void *to, size_t size, int flags) {
    return own_recvfrom(socket, to, size, flags, NULL, NULL);
}

REPLACE(ssize_t, __recv_chk, int socket, void *to, size_t size, size_t room, int flags) {
    return times_out(socket, flags) ? -1 : REAL(__recv_chk)(socket, to, size, room, flags);
}

REPLACE(ssize_t, recvmsg, int socket, struct msghdr *message, int flags) {
    return times_out(socket, flags) ? -1 : REAL(recvmsg)(socket, message, flags);
}

REPLACE(ssize_t, read, int descriptor, void *to, size_t size) {
    enum { MEMORY_DEVICES = 1, RANDOM = 8, URANDOM = 9 };
    struct stat file;
    if (!preload_is_served() || fstat(descriptor, &file) != 0)
        return REAL(read)(descriptor, to, size);
    if (S_ISCHR(file.st_mode) && (file.st_rdev == makedev(MEMORY_DEVICES, RANDOM) ||
                                  file.st_rdev == makedev(MEMORY_DEVICES, URANDOM))) {
        preload_fill_randomly(to, size);
        return (ssize_t)size;
    }
    return S_ISSOCK(file.st_mode) && times_out(descriptor, 0) ? -1
                                                              : REAL(read)(descriptor, to, size);
}

REPLACE(ssize_t, __read_chk, int descriptor, void *to, size_t size, size_t room) {
    return size <= room ? own_read(descriptor, to, size)
                        : REAL(__read_chk)(descriptor, to, size, room);
}
