/* program_launch: how a program is served on this system, and what its process starts with.
 *
 *     program_launch_init(&launch, &setup, &problem);
 *     ... fill in `ports`, `output` and `clock` ...
 *     if (!program_launch_start(&launch, &supervisor)) ...
 *     program_launch_deinit(&launch);
 */
#ifndef DUNLIN_HARNESS_PROGRAM_LAUNCH_H
#define DUNLIN_HARNESS_PROGRAM_LAUNCH_H

#include "harness/programs/live_program.h"
#include "harness/programs/supervisor.h"

#include <limits.h>

enum launch_method {
    LAUNCH_TRACED,    /* virtual time */
    LAUNCH_PRELOADED, /* virtual time, where the system denies tracing */
    LAUNCH_IN_WALL_TIME,
};

struct program_launch {
    const struct live_setup *setup;
    enum launch_method method;
    char library[PATH_MAX]; /* to preload; empty: none */
    struct buffer mapped_ports;
    uint16_t ports[SCENARIO_NODES_MAX + 1];
    int output, clock; /* the process's ends */
};

/* Records a note for each thing that the system lacks. Fills `problem` if no start is possible. */
void program_launch_init(struct program_launch *launch, const struct live_setup *setup,
                         struct buffer *problem);
void program_launch_deinit(struct program_launch *launch);
/* As supervisor_start(). */
bool program_launch_start(struct program_launch *launch, struct supervisor *supervisor);

#endif
