#include "harness/programs/tracer/virtual_network.h"

#include "harness/programs/tracer/simulator_line.h"

#include <errno.h>
#include <linux/magic.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>

enum { BUFFER_BYTES = 200 << 10, DNS_PORT = 53, LINE_BYTES = 256 };

static int option_of(int socket, int name) {
    int value = 0;
    getsockopt(socket, SOL_SOCKET, name, &value, &(socklen_t){sizeof value});
    return value;
}

static uint16_t local_port(int socket) {
    union socket_address address = {0};
    getsockname(socket, &address.any, &(socklen_t){sizeof address});
    return socket_address_port(&address);
}

/* Nagle's algorithm, pacing and the tuning of buffers all go by real time (tcp(7)). Accepted
 * sockets inherit these options. */
static void avoid_kernel_timers(int socket) {
    setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    setsockopt(socket, IPPROTO_TCP, TCP_CONGESTION, "reno", sizeof "reno");
    setsockopt(socket, SOL_SOCKET, SO_SNDBUF, &(int){BUFFER_BYTES}, sizeof(int));
    setsockopt(socket, SOL_SOCKET, SO_RCVBUF, &(int){BUFFER_BYTES}, sizeof(int));
}

static long connect_to(int socket, const union socket_address *address) {
    return TEMP_FAILURE_RETRY(connect(socket, &address->any, sizeof *address)) == 0 ? 0 : -errno;
}

void virtual_network_init(struct virtual_network *network, const struct tracer_setup *setup) {
    *network = (struct virtual_network){
        .setup = setup,
        .machine_sockets = {fopen("/proc/net/tcp", "re"), fopen("/proc/net/tcp6", "re")}};
    clock_gettime(CLOCK_REALTIME_COARSE, &network->began);
    simulator_require(network->machine_sockets[0] != NULL, "/proc/net/tcp");
}

static int bind_loopback(int type) {
    union socket_address any = socket_address_loopback(AF_INET, 0);
    int bound = socket(AF_INET, type | SOCK_CLOEXEC, 0);
    simulator_require(bound >= 0 && bind(bound, &any.any, sizeof any) == 0, "a port on 127.0.0.1");
    return bound;
}

void virtual_network_open(struct virtual_network *network) {
    network->entrance = bind_loopback(SOCK_STREAM);
    network->echo = bind_loopback(SOCK_DGRAM);
    union socket_address echo = socket_address_loopback(AF_INET, local_port(network->echo));
    avoid_kernel_timers(network->entrance);
    simulator_require(listen(network->entrance, 1) == 0 && connect_to(network->echo, &echo) == 0,
                      "loopback");
}

/* A busy kernel leaves packets to ksoftirqd. Each core has one queue of them, in order. */
void virtual_network_flush(const struct virtual_network *network) {
    if (send(network->echo, "", 0, 0) == 0)
        (void)TEMP_FAILURE_RETRY(recv(network->echo, NULL, 0, 0));
}

/* With a short backlog, the kernel would drop a SYN and send it again in real time. */
long virtual_network_listen(struct virtual_network *network, int socket) {
    struct stat file;
    if (listen(socket, SOMAXCONN) != 0 || fstat(socket, &file) != 0)
        return -errno;
    if (local_port(socket) != 0) {
        avoid_kernel_timers(socket);
        *LIST_ADD(&network->listeners) = (struct own_listener){file.st_ino, local_port(socket)};
    }
    return 0;
}

/* A private namespace has its own ports. Otherwise a port may have passed to another process. */
static bool is_own(const struct virtual_network *network, uint16_t port, ino_t inode) {
    for (uint32_t i = 0; i < network->listeners.count; i++) {
        const struct own_listener *own = &network->listeners.items[i];
        if (own->port == port && (network->setup->has_namespaces || own->inode == inode))
            return true;
    }
    return false;
}

/* The kernel lists listening sockets first (Documentation/networking/proc_net_tcp.rst). */
static bool lists_outside_server(const struct virtual_network *network, FILE *table,
                                 uint16_t port) {
    char line[LINE_BYTES], its_port[5], state[3], inode[21];
    if (table == NULL || fflush(table) != 0 || fseek(table, 0, SEEK_SET) != 0 ||
        fgets(line, sizeof line, table) == NULL)
        return false;
    while (fgets(line, sizeof line, table) != NULL &&
           sscanf(line, "%*s %*[^:]:%4s %*s %2s %*s %*s %*s %*s %*s %20s", its_port, state,
                  inode) == 3 &&
           strtol(state, NULL, 16) == TCP_LISTEN) {
        if (strtol(its_port, NULL, 16) == port && !is_own(network, port, strtoul(inode, NULL, 10)))
            return true;
    }
    return false;
}

static bool has_outside_server(const struct virtual_network *network, uint16_t port) {
    return !is_own(network, port, 0) &&
           (lists_outside_server(network, network->machine_sockets[0], port) ||
            lists_outside_server(network, network->machine_sockets[1], port));
}

static bool is_loopback(const union socket_address *address) {
    const struct in6_addr *six = &address->six.sin6_addr;
    bool is_six = address->any.sa_family == AF_INET6;
    if (is_six && !IN6_IS_ADDR_V4MAPPED(six))
        return IN6_IS_ADDR_LOOPBACK(six) || IN6_IS_ADDR_UNSPECIFIED(six);
    uint32_t host = ntohl(is_six ? six->s6_addr32[3] : address->four.sin_addr.s_addr);
    return host == INADDR_ANY || host >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
}

static void name_address(const union socket_address *address, char *to, size_t size) {
    char host[2 * INET6_ADDRSTRLEN] = "";
    getnameinfo(&address->any, sizeof *address, host, sizeof host, NULL, 0, NI_NUMERICHOST);
    (void)snprintf(to, size, address->any.sa_family == AF_INET6 ? "[%s]:%u" : "%s:%u", host,
                   socket_address_port(address));
}

[[noreturn]] static void refuse_server(const char *name, const char *advice) {
    simulator_refuse("connects to %s, a server outside the simulated cluster. " USE_WALL_TIME
                     ", or let the test start that server itself. If it is the test's Redis, %s",
                     name, advice);
}

/* Some libraries call connect() again to learn whether the first call has succeeded. */
static long connect_to_node(const struct virtual_network *network, int socket, uint32_t node) {
    union socket_address peer, entrance = socket_address_loopback(option_of(socket, SO_DOMAIN),
                                                                  local_port(network->entrance));
    bool was_connected = getpeername(socket, &peer.any, &(socklen_t){sizeof peer}) == 0;
    setsockopt(socket, IPPROTO_IPV6, IPV6_V6ONLY, &(int){0}, sizeof(int));
    long result = connect_to(socket, &entrance);
    if (was_connected || (result != 0 && result != -EINPROGRESS))
        return result;
    int accepted = (int)TEMP_FAILURE_RETRY(accept4(network->entrance, NULL, NULL, SOCK_NONBLOCK));
    simulator_require(accepted >= 0, "accept");
    simulator_tell((struct time_request){.kind = TIME_CONNECTS, .number = node}, accepted);
    close(accepted);
    return result;
}

static long connect_by_ip(const struct virtual_network *network, int socket,
                          union socket_address address) {
    const struct tracer_setup *setup = network->setup;
    struct time_request request = {.kind = TIME_LOOKS_UP};
    name_address(&address, request.text, sizeof request.text);
    if (socket_address_port(&address) == DNS_PORT) {
        simulator_tell(request, -1);
        return -ENETUNREACH;
    }
    if (option_of(socket, SO_TYPE) != SOCK_STREAM) {
        /* Datagrams for other machines, such as metrics, go to the discard port. */
        if (!is_loopback(&address))
            address = socket_address_loopback(address.any.sa_family, IPPORT_DISCARD);
        return connect_to(socket, &address);
    }
    avoid_kernel_timers(socket);
    cluster_ports_redirect(&setup->ports, &address);
    uint16_t port = socket_address_port(&address);
    for (uint32_t node = 0; node < setup->node_port_count && is_loopback(&address); node++) {
        if (port == setup->node_ports[node])
            return connect_to_node(network, socket, node);
    }
    if (is_loopback(&address) && !has_outside_server(network, port))
        return connect_to(socket, &address);
    char advice[LINE_BYTES];
    (void)snprintf(advice, sizeof advice, "add --map-port %u", port);
    refuse_server(request.text, advice);
}

/* The C library asks these daemons for users and hosts, and reads /etc if they are absent. */
static bool is_name_service(const char *path) {
    return strstr(path, "/run/nscd/") != NULL || strstr(path, "/run/systemd/") != NULL ||
           strstr(path, "/run/avahi-daemon/") != NULL || strstr(path, "/var/lib/sss/") != NULL;
}

/* Nothing connects through an overlay to a socket below it, so that server would seem absent. */
static bool is_covered_socket(const struct virtual_network *network, const struct tracee *tracee,
                              const char *name) {
    char path[PATH_MAX];
    struct stat file;
    struct statfs system;
    (void)snprintf(path, sizeof path, "/proc/%d/%s/%s", tracee->id, name[0] == '/' ? "root" : "cwd",
                   name);
    return network->setup->has_namespaces && network->setup->files.layer != NULL &&
           stat(path, &file) == 0 && S_ISSOCK(file.st_mode) && statfs(path, &system) == 0 &&
           system.f_type == OVERLAYFS_SUPER_MAGIC &&
           (file.st_mtime != network->began.tv_sec ? file.st_mtime < network->began.tv_sec
                                                   : file.st_mtim.tv_nsec < network->began.tv_nsec);
}

bool virtual_network_connect(const struct virtual_network *network, const struct tracee *tracee,
                             int socket, long *result) {
    union {
        char terminated[sizeof(struct sockaddr_storage) + 1];
        union socket_address ip;
        struct sockaddr_un local;
    } to = {0};
    socklen_t size = (socklen_t)tracee->call.arguments[2];
    if (socket < 0)
        *result = -EBADF;
    else if (size >= sizeof to.terminated ||
             !tracee_read(tracee, tracee->call.arguments[1], &to, size))
        *result = -EINVAL;
    else if (socket_address_port(&to.ip) != 0)
        *result = connect_by_ip(network, socket, to.ip);
    else if (to.local.sun_family == AF_UNIX && is_name_service(to.local.sun_path))
        *result = -ENOENT;
    else if (to.local.sun_family == AF_UNIX &&
             is_covered_socket(network, tracee, to.local.sun_path))
        refuse_server(to.local.sun_path, "connect to REDIS_URL instead");
    else
        return false;
    return true;
}

/* SO_PEERCRED names the process that has called listen(), which the tracer does for the program. */
void virtual_network_check_peer(int socket) {
    struct ucred peer = {0};
    struct sockaddr_un address = {0};
    getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer});
    getpeername(socket, (struct sockaddr *)&address, &(socklen_t){sizeof address - 1});
    if (address.sun_family != AF_UNIX || option_of(socket, SO_TYPE) == SOCK_DGRAM ||
        peer.pid == getpid())
        return;
    if (address.sun_path[0] == 0)
        address.sun_path[0] = '@';
    refuse_server(address.sun_path, "connect to REDIS_URL instead");
}
