/* port_guard: leads port 6379 to the cluster for a program that is not traced.
 *
 * A seccomp filter shows each connect() to the supervisor, which changes the address in the
 * program's memory before the kernel reads it. That needs no ptrace, so debuggers still work. It
 * prevents accidents, and is no sandbox.
 *
 *     int guard = call_filter_watch_connects();
 *     if (!port_guard_serve(guard, &ports)) ...        // when it is readable
 */
#ifndef DUNLIN_HARNESS_PORT_GUARD_H
#define DUNLIN_HARNESS_PORT_GUARD_H

#include "harness/programs/preload/cluster_ports.h"

bool port_guard_is_possible(void);
/* Serves one call. False if the address is hidden from this process: the call stays blocked. */
bool port_guard_serve(int guard, const struct cluster_ports *ports);

#endif
