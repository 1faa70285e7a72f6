#include "server/daemon/wire/tcp_socket.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

enum { KEEPALIVE_PROBES = 3, KEEPALIVE_SECONDS_MAX = 32767, NANOSECONDS_PER_SECOND = 1000000000 };

/* As in Redis: the first probe after the interval, and the end after a second interval. */
void tcp_socket_keep_alive(int descriptor, struct duration interval) {
    if (interval.nanoseconds == 0)
        return;
    uint64_t seconds = (interval.nanoseconds - 1) / NANOSECONDS_PER_SECOND + 1;
    int idle = seconds < KEEPALIVE_SECONDS_MAX ? (int)seconds : KEEPALIVE_SECONDS_MAX;
    int between = idle < KEEPALIVE_PROBES ? 1 : idle / KEEPALIVE_PROBES;
    /* A socket that refuses these still serves its client. */
    (void)setsockopt(descriptor, IPPROTO_TCP, TCP_KEEPIDLE, &idle, sizeof idle);
    (void)setsockopt(descriptor, IPPROTO_TCP, TCP_KEEPINTVL, &between, sizeof between);
    (void)setsockopt(descriptor, IPPROTO_TCP, TCP_KEEPCNT, &(int){KEEPALIVE_PROBES}, sizeof(int));
    (void)setsockopt(descriptor, SOL_SOCKET, SO_KEEPALIVE, &(int){1}, sizeof(int));
}

/* The kernel's times are those of arrival, so a process that is slow to read does not distort them.
 * The FIN is the last segment that has acknowledged anything, unless data was sent after it. */
struct duration tcp_socket_silence_before_end(int descriptor) {
    struct tcp_info info = {0};
    socklen_t size = sizeof info;
    if (getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) != 0)
        return (struct duration){0};
    uint32_t since_data = info.tcpi_last_data_recv < info.tcpi_last_data_sent
                              ? info.tcpi_last_data_recv
                              : info.tcpi_last_data_sent;
    uint32_t since_end = info.tcpi_last_ack_recv;
    return duration_of_milliseconds(since_data > since_end ? since_data - since_end : 0);
}

bool tcp_socket_has_ended(int descriptor) {
    return poll(&(struct pollfd){.fd = descriptor, .events = POLLRDHUP}, 1, 0) == 1;
}

uint32_t tcp_socket_milliseconds_since_data(int descriptor) {
    struct tcp_info info = {0};
    socklen_t size = sizeof info;
    (void)getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size);
    return info.tcpi_last_data_recv;
}
