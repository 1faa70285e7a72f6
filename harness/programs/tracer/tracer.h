/* tracer: virtual time for a whole tree of processes and threads.
 *
 * A seccomp filter stops the system calls that wait, tell the time or draw random numbers. One
 * thread runs until it would block, and the seed picks the next. When none can run, the simulated
 * world does (time_protocol.h). Pipes, sockets and files remain the kernel's.
 *
 *     tracer.c           the start, the events of ptrace, and the choice of the next thread
 *     traced_calls.c     what happens at the entry and the exit of a call
 *     blocking_calls.c   timeouts and other arguments of waits
 *     traced_threads.c   the states of threads
 *     virtual_*.c        clocks and random numbers; timers; where connections lead
 *     file_times.c       the times of files
 *     call_table.c       the calls that stop, and the filter
 *     tracee*.c          a thread's memory, descriptors and registers
 *     private_files.c    files that last for one run
 *     isolation.c        private namespaces, and the choice of a core
 *
 *     if (tracer_is_possible() && fork() == 0)
 *         tracer_run(&setup);
 */
#ifndef DUNLIN_HARNESS_TRACER_H
#define DUNLIN_HARNESS_TRACER_H

#include "harness/programs/preload/cluster_ports.h"
#include "harness/programs/tracer/private_files.h"

struct tracer_setup {
    char *const *words;
    struct cluster_ports ports;
    const uint16_t *node_ports; /* by node; `ports.target` is one of them */
    uint32_t node_port_count;
    uint64_t patience;      /* nanoseconds of real time for which the program may be busy */
    const char *clock_file; /* to be created, for the struct shared_clock */
    struct private_files files;
    bool has_namespaces;
};

bool tracer_is_possible(void);
/* Takes over this process, whose TIME_DESCRIPTOR leads to the simulator. The kernel kills all
 * traced processes when this process ends. */
[[noreturn]] void tracer_run(const struct tracer_setup *setup);

#endif
