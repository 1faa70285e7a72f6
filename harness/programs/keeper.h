/* keeper: a process between the simulator and a user's program, which sees to it that nothing of
 * that program stays behind.
 *
 *     simulator --signals to pass on--> keeper --fork--> program --fork--> ...
 *               <--how it has ended----
 *
 * Orphans come to the keeper, even those that have left the process group. It kills them all when
 * the program ends, or when its line is closed, which also happens if the simulator is killed.
 *
 *     if (!keeper_start(&keeper, become_program, context, false)) ...
 *     if (keeper_has_ended(&keeper, &status)) ...
 *     keeper_end(&keeper);
 */
#ifndef DUNLIN_HARNESS_KEEPER_H
#define DUNLIN_HARNESS_KEEPER_H

#include <stdbool.h>
#include <sys/types.h>

/* The zero value keeps nothing. */
struct keeper {
    pid_t process;
    int line; /* readable once the program has ended */
};

/* `become` runs in the new process, and returns only if it fails, with errno. Then this is false,
 * with that errno. */
bool keeper_start(struct keeper *keeper, void (*become)(void *context), void *context,
                  bool has_terminal);
/* To the program's process group. It has been sent when this returns. */
void keeper_signal(const struct keeper *keeper, int number);
bool keeper_has_ended(const struct keeper *keeper, int *status);
void keeper_end(struct keeper *keeper);

#endif
