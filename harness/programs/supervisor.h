/* supervisor: a process between the simulator and a user's program, which makes sure that nothing
 * of that program stays behind. In wall time, it also serves the port guard.
 *
 *     simulator --signals to pass on--> supervisor --fork--> program --fork--> ...
 *               <--how it has ended----
 *
 * Orphans come to the supervisor, even those that have left the process group. It kills them all
 * when the program ends, or when its line is closed, which also happens if the simulator is killed.
 *
 *     if (!supervisor_start(&supervisor, &task)) ...
 *     if (supervisor_has_ended(&supervisor, &status)) ...
 *     supervisor_end(&supervisor);
 */
#ifndef DUNLIN_HARNESS_SUPERVISOR_H
#define DUNLIN_HARNESS_SUPERVISOR_H

#include "harness/programs/preload/cluster_ports.h"

#include <sys/types.h>

/* The zero value supervises nothing. */
struct supervisor {
    pid_t process;
    int line; /* readable once the program has ended */
};

struct supervised_task {
    /* Runs in the new process, and returns only if it fails, with errno. */
    void (*become)(void *context);
    void *context;
    bool has_terminal;
    const struct cluster_ports *guarded; /* null: no port guard */
};

/* In place of a status: the program was ended because the guard could not check a connection. */
enum { SUPERVISOR_CANNOT_GUARD = -2 };

/* False, with errno, if the program could not be started. */
bool supervisor_start(struct supervisor *supervisor, const struct supervised_task *task);
/* Sends the signal to the program's process group, and returns once it has been sent. */
void supervisor_signal(const struct supervisor *supervisor, int number);
bool supervisor_has_ended(const struct supervisor *supervisor, int *status);
void supervisor_end(struct supervisor *supervisor);

#endif
