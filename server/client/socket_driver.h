/* socket_driver: runs a procedure (tool.h) on real nodes, and blocks until it has ended.
 *
 *     if (!DRIVE(change_client_read(tool, &client))) ...
 *     DRIVE_VOID(cluster_view_take(tool, &view, addresses, 1));
 *
 * Both declare `tool`, which prints to standard output and standard error.
 */
#ifndef DUNLIN_SERVER_SOCKET_DRIVER_H
#define DUNLIN_SERVER_SOCKET_DRIVER_H

#include "server/client/client.h"

#define DRIVE_VOID(call)                                                                           \
    do {                                                                                           \
        struct tool tool[] = {socket_driver_begin()};                                              \
        do                                                                                         \
            (call);                                                                                \
        while (socket_driver_perform(tool));                                                       \
    } while (false)

#define DRIVE(call)                                                                                \
    __extension__({                                                                                \
        struct tool tool[] = {socket_driver_begin()};                                              \
        typeof(call) driven;                                                                       \
        do                                                                                         \
            driven = call;                                                                         \
        while (socket_driver_perform(tool));                                                       \
        driven;                                                                                    \
    })

struct tool socket_driver_begin(void);
/* Performs the tool's request. False if it has none, because its procedure has ended. */
bool socket_driver_perform(struct tool *tool);
/* On a clock that never steps. */
uint64_t change_milliseconds_now(void);

#endif
