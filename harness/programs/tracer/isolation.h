/* isolation: what keeps parallel runs of programs out of each other's way.
 *
 *     isolation_claim_core();
 *     if (isolation_is_possible() && fork() == 0)
 *         isolation_enter(seed);
 *     isolation_release_core();
 */
#ifndef DUNLIN_HARNESS_ISOLATION_H
#define DUNLIN_HARNESS_ISOLATION_H

#include <stdint.h>

/* Runs `attempt`, which cannot be undone, in a child process. */
bool succeeds_in_child(bool (*attempt)(void));

/* Whether the system allows private namespaces for ports and process ids. */
bool isolation_is_possible(void);
/* Enters the namespaces, and returns in a descendant whose process id follows from the seed. The
 * caller ends when that descendant does. */
bool isolation_enter(uint64_t seed);

/* Binds this process and its future children to the core that the fewest simulators use. Only one
 * of those processes runs at a time, and a switch within a core is much cheaper. Claims nest. */
void isolation_claim_core(void);
void isolation_release_core(void);
/* Gives a child that is not traced all cores back. */
void isolation_leave_core(void);

#endif
