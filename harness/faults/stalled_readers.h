/* stalled_readers: clients that ask for more than a node keeps for replies, and take none of it.
 *
 *     connect --> ECHO ... QUIT, all at once --> read nothing --the fault ends--> read on
 *
 * These clients name no key, so no oracle needs to know of them. Their arguments grow with the
 * node's memory: each has a sixty-fourth of the part for replies, and all together ask for more
 * than that part.
 */
#ifndef DUNLIN_HARNESS_STALLED_READERS_H
#define DUNLIN_HARNESS_STALLED_READERS_H

#include "sim/world.h"

struct injector;
struct stalled_readers;

/* Creates the injector's readers, and returns the program of their host. */
struct program injector_stalled_readers(struct injector *injector, uint32_t host);
/* `readers` may be null. */
void stalled_readers_destroy(struct stalled_readers *readers);

#endif
