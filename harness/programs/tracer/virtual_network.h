/* virtual_network: where the connections of a traced program lead.
 *
 *     a port of the cluster             to the tracer, which hands its end to the simulator
 *     a server of the program's own     there
 *     a local port without a server     to the kernel's error
 *     any other server                  to a refusal, because it would answer in real time
 *
 *     virtual_network_init(&network, setup);      // before the namespaces are entered
 *     virtual_network_open(&network);             // after that
 *     if (virtual_network_connect(&network, tracee, socket, &result)) ...
 */
#ifndef DUNLIN_HARNESS_VIRTUAL_NETWORK_H
#define DUNLIN_HARNESS_VIRTUAL_NETWORK_H

#include "engine/base/list.h"
#include "harness/programs/tracer/tracee.h"
#include "harness/programs/tracer/tracer.h"

#include <stdio.h>

struct virtual_network {
    const struct tracer_setup *setup;
    FILE *machine_sockets[2]; /* /proc/net/tcp and tcp6, outside the private namespace */
    int entrance;             /* listens for connections to the cluster */
    int echo;                 /* a datagram socket that is connected to itself */
    struct timespec began;    /* The machine's time when the program began. */
    LIST_OF(struct own_listener {
        ino_t inode;
        uint16_t port;
    })
    listeners;
};

void virtual_network_init(struct virtual_network *network, const struct tracer_setup *setup);
void virtual_network_open(struct virtual_network *network);
/* Waits until the kernel has delivered what was sent on loopback from this core. */
void virtual_network_flush(const struct virtual_network *network);

/* In these, `socket` is the tracer's copy of the call's descriptor. */
long virtual_network_listen(struct virtual_network *network, int socket);
/* False if the thread must make the call itself. If that call succeeds, check the peer. */
bool virtual_network_connect(const struct virtual_network *network, const struct tracee *tracee,
                             int socket, long *result);
void virtual_network_check_peer(int socket);

#endif
