/* time_protocol: what the simulator and a process in virtual time say to each other.
 *
 *     process:    "I wait until 1.5 s"                 "I wait until 2.2 s"
 *     simulator:            ... the world runs ...  "it is 1.2 s" (a reply has come)
 *
 * Only one of them runs at a time. In place of a node's TCP port, the process connects to a Unix
 * socket that is named after it, because there bytes have arrived as soon as they are sent.
 */
#ifndef DUNLIN_HARNESS_TIME_PROTOCOL_H
#define DUNLIN_HARNESS_TIME_PROTOCOL_H

#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>

/* It has the id of the process that is served. Its children inherit the library, but no time. */
#define TIME_OWNER "DUNLIN_VIRTUAL_TIME"
#define TIME_SOCKET_PREFIX "dunlin-sim/"
enum { TIME_DESCRIPTOR = 200 };

struct time_request {
    uint64_t until;    /* nanoseconds; 0: it only asks for the time */
    char refusal[120]; /* what it has done that cannot be served; empty: nothing */
};

struct time_answer {
    uint64_t now, epoch; /* nanoseconds */
    uint64_t seed;
};

static inline struct sockaddr_un time_socket_of(uint16_t port) {
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    (void)snprintf(address.sun_path + 1, sizeof address.sun_path - 1, TIME_SOCKET_PREFIX "%u",
                   port);
    return address;
}

#endif
