/* supervisor: a process between the simulator and a user's program, which sees to it that nothing of
 * that program stays behind.
 *
 *     simulator --signals to pass on--> supervisor --fork--> program --fork--> ...
 *               <--how it has ended----
 *
 * Orphans come to the supervisor, even those that have left the process group. It kills them all when
 * the program ends, or when its line is closed, which also happens if the simulator is killed.
 *
 *     if (!supervisor_start(&supervisor, become_program, context, false)) ...
 *     if (supervisor_has_ended(&supervisor, &status)) ...
 *     supervisor_end(&supervisor);
 */
#ifndef DUNLIN_HARNESS_SUPERVISOR_H
#define DUNLIN_HARNESS_SUPERVISOR_H

#include <stdbool.h>
#include <sys/types.h>

/* The zero value keeps nothing. */
struct supervisor {
    pid_t process;
    int line; /* readable once the program has ended */
};

/* `become` runs in the new process, and returns only if it fails, with errno. Then this is false,
 * with that errno. */
bool supervisor_start(struct supervisor *supervisor, void (*become)(void *context), void *context,
                      bool has_terminal);
/* To the program's process group. It has been sent when this returns. */
void supervisor_signal(const struct supervisor *supervisor, int number);
bool supervisor_has_ended(const struct supervisor *supervisor, int *status);
void supervisor_end(struct supervisor *supervisor);

#endif
