/* time_protocol: what the simulator and a process in virtual time say to each other.
 *
 *     process:    "I wait until 1.5 s"                 "I wait until 2.2 s"
 *     simulator:            ... the world runs ...  "it is 1.2 s" (a reply has come)
 *
 * Only one of them runs at a time. The tracer speaks for all processes of a program, and hands
 * over their connections. Under the preloaded library, the process connects to a Unix socket that
 * is named after the node's TCP port, because there bytes have arrived as soon as they are sent.
 */
#ifndef DUNLIN_HARNESS_TIME_PROTOCOL_H
#define DUNLIN_HARNESS_TIME_PROTOCOL_H

#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>

/* This variable has the id of the process that gets virtual time. Its children inherit the library,
 * but keep real time. */
#define TIME_OWNER "DUNLIN_VIRTUAL_TIME"
#define TIME_SOCKET_PREFIX "dunlin-sim/"
enum { TIME_DESCRIPTOR = 200 };

#define USE_WALL_TIME "Use wall time (leave out --virtual-time or `time: virtual`)"
/* A refusal, with the seconds, a thread and what it does. */
#define TIME_STANDS_STILL                                                                          \
    "has kept virtual time standing for %g s: %s %s. " USE_WALL_TIME                               \
    ", or if it only needs longer, raise its group's timeout: clients: [{name: app, timeout: 5m}]"

struct time_request {
    enum time_request_kind {
        TIME_WAITS,    /* until `number` nanoseconds. Only this request has an answer */
        TIME_REFUSES,  /* `text` says what cannot be served */
        TIME_CONNECTS, /* to the node `number`, with a passed descriptor */
        TIME_LOOKS_UP, /* a name, in vain, at the server `text` */
        TIME_EXITS,    /* with the status `number` */
    } kind;
    char text[396];
    uint64_t number;
};

/* A struct cmsghdr with its data. */
struct passed_descriptor {
    size_t size;
    int level, type, descriptor;
};
static_assert(sizeof(struct passed_descriptor) == CMSG_SPACE(sizeof(int)), "as in cmsg(3)");

static inline struct passed_descriptor passed_descriptor_of(int descriptor) {
    return (struct passed_descriptor){CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS, descriptor};
}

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
