#include "harness/programs/tracer/tracer.h"

#include "engine/base/min_max.h"
#include "harness/base/breakdown.h"
#include "harness/base/machine.h"
#include "harness/programs/tracer/isolation.h"
#include "harness/programs/tracer/simulator_line.h"
#include "harness/programs/tracer/traced_calls.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    TICK_MICROSECONDS = 20000,
    /* Threads that only wake each other must not stop the clock for ever. */
    FREE_SWITCHES = 2000,
    SWITCH_NANOSECONDS = 20000,
    LOCK_RETRY_NANOSECONDS = 10000000,
    LOCK_RETRY_REAL_MICROSECONDS = 1000,
};

struct tracer {
    const struct tracer_setup *setup;
    struct traced_threads threads;
    struct traced_calls calls;
    pid_t root;
    struct wake_counts observed; /* when the kernel last had nothing under way */
    bool has_seen_death;         /* since then */
    /* Since all threads last waited. */
    uint64_t switches, busy_since;
};

static volatile sig_atomic_t has_ticked;

/* --- events of ptrace ------------------------------------------------------------------------- */

static void take_death(struct tracer *tracer, pid_t id, int status) {
    struct traced_thread *thread = threads_find(&tracer->threads, id);
    if (id == tracer->root) {
        virtual_network_flush(&tracer->calls.network);
        simulator_tell((struct time_request){.kind = TIME_EXITS, .number = (uint64_t)status}, -1);
        _exit(EXIT_SUCCESS);
    }
    if (thread == NULL)
        return;
    tracer->calls.counts.signals += thread->tracee.process == id; /* SIGCHLD */
    tracer->calls.counts.changes++;
    tracer->has_seen_death = true;
    threads_remove(&tracer->threads, thread);
    threads_end_vfork(&tracer->threads, id);
    virtual_timers_forget(&tracer->calls.timers, id, true);
}

/* The id of the new thread, or the one that the thread had before its exec. */
static pid_t id_in_event(const struct traced_thread *thread) {
    unsigned long id = 0;
    ptrace(PTRACE_GETEVENTMSG, thread->tracee.id, 0L, &id);
    return (pid_t)id;
}

/* The first stop of the child is reported before or after its parent's event. */
static void take_birth(struct tracer *tracer, struct traced_thread *parent, bool is_vfork) {
    pid_t id = id_in_event(parent);
    int status;
    if (id == 0)
        return;
    parent->vfork_child = id;
    thread_enter(parent, is_vfork ? THREAD_VFORKING : THREAD_READY);
    struct traced_thread *child = threads_find(&tracer->threads, id);
    if (child == NULL && TEMP_FAILURE_RETRY(waitpid(id, &status, __WALL)) == id &&
        WIFSTOPPED(status))
        child = threads_add(&tracer->threads, id);
    if (child != NULL)
        thread_enter(child, THREAD_READY);
    else
        threads_end_vfork(&tracer->threads, id);
}

/* The thread that execs takes the id of the main thread, and its own disappears (ptrace(2)). */
static void take_exec(struct tracer *tracer, struct traced_thread *thread) {
    pid_t id = thread->tracee.id, former = id_in_event(thread);
    thread_forget_call(thread);
    if (tracee_load_call(&thread->tracee))
        virtual_clock_prepare_image(&tracer->calls.clock, &thread->tracee);
    virtual_timers_forget(&tracer->calls.timers, id, false);
    threads_end_vfork(&tracer->threads, id);
    thread_resume(thread, PTRACE_CONT, 0);
    if (former != id)
        take_death(tracer, former, 0);
}

static void take_stop(struct tracer *tracer, struct traced_thread *thread, int status) {
    int event = status >> 16;
    thread_enter(thread, THREAD_RUNNING);
    if (status >> 8 == STOP_BY_FILTER) {
        calls_enter(&tracer->calls, thread);
    } else if (status >> 8 == STOP_AT_CALL) {
        calls_leave(&tracer->calls, thread);
    } else if (event == 0) {
        calls_deliver_signal(&tracer->calls, thread, WSTOPSIG(status));
    } else if (event == PTRACE_EVENT_EXEC) {
        take_exec(tracer, thread);
    } else if (event != PTRACE_EVENT_STOP) {
        take_birth(tracer, thread, event == PTRACE_EVENT_VFORK);
    } else if (WSTOPSIG(status) == SIGTRAP) {
        thread_resume(thread, PTRACE_CONT, 0);
    } else {
        thread_enter(thread, THREAD_STOPPED);
        tracer->calls.counts.signals++;
    }
}

static void await_event(struct tracer *tracer) {
    int status;
    pid_t id = waitpid(-1, &status, __WALL);
    CHECK(id > 0 || errno == EINTR);
    if (id < 0)
        return;
    struct traced_thread *thread = threads_find(&tracer->threads, id);
    if (!WIFSTOPPED(status))
        take_death(tracer, id, status);
    else if (thread == NULL)
        threads_add(&tracer->threads, id);
    else
        take_stop(tracer, thread, status);
}

/* --- threads that do not stop ----------------------------------------------------------------- */

/* The number of the call in which the thread sleeps in real time; -1 if it does not. */
static long sleeps_in(const struct tracee *tracee) {
    const char *text =
        tracee_kernel_state(tracee) == 'S' ? tracee_describe(tracee, "syscall", "") : "";
    return *text >= '0' && *text <= '9' ? strtol(text, NULL, 10) : -1;
}

/* Both ends of a FIFO must be inside open() at once, and stopping every open() would be slow. So a
 * thread that is found asleep there starts its call again, this time with a stop at the exit. */
static void leave_in_kernel(struct tracer *tracer, struct traced_thread *thread) {
    int status;
    ptrace(PTRACE_INTERRUPT, thread->tracee.id, 0L, 0L);
    CHECK(TEMP_FAILURE_RETRY(waitpid(thread->tracee.id, &status, __WALL)) > 0);
    if (!WIFSTOPPED(status)) {
        take_death(tracer, thread->tracee.id, status);
        return;
    }
    int stop = status >> 16 == PTRACE_EVENT_STOP ? tracee_step(&thread->tracee) : status >> 8;
    if (stop == STOP_AT_CALL && tracee_load_call(&thread->tracee) &&
        thread->tracee.call.number == SYS_openat) {
        thread_wait_in_kernel(thread);
        tracer->calls.counts.changes++;
    } else if (stop != -1) { /* it was only a slow file system */
        take_stop(tracer, thread, stop << 8);
    }
}

static void inspect(struct tracer *tracer, struct traced_thread *running) {
    long call = sleeps_in(&running->tracee);
    char what[64] = "computes or loops without waiting";
    has_ticked = false;
    if (call == SYS_openat) {
        leave_in_kernel(tracer, running);
    } else if (wall_nanoseconds() - tracer->busy_since > tracer->setup->patience) {
        if (call >= 0)
            (void)snprintf(what, sizeof what, "is blocked in system call %ld", call);
        simulator_refuse(TIME_STANDS_STILL, (double)tracer->setup->patience / CLOCK_SECOND,
                         tracee_describe(&running->tracee, "comm", ""), what);
    }
}

/* --- the schedule ----------------------------------------------------------------------------- */

/* A main thread gets the first chance of a signal, as it does from the kernel. */
enum priority { CANNOT_RUN, HAS_YIELDED, MAY_RUN, MAY_HAVE_SIGNAL, MAIN_MAY_HAVE_SIGNAL };

static bool is_waiting(const struct traced_thread *thread) {
    return thread->state == THREAD_PARKED || thread->state == THREAD_BLOCKED;
}

static enum priority priority_of(const struct traced_thread *thread,
                                 const struct traced_calls *calls) {
    uint64_t now = calls->clock.world;
    bool is_main = thread->tracee.id == thread->tracee.process;
    if (thread->state == THREAD_RESTING && thread->deadline <= now)
        return thread->deadline == now ? HAS_YIELDED : MAY_RUN;
    if (!is_waiting(thread))
        return thread->state == THREAD_READY ? MAY_RUN : CANNOT_RUN;
    if (thread->seen.signals != calls->counts.signals)
        return is_main ? MAIN_MAY_HAVE_SIGNAL : MAY_HAVE_SIGNAL;
    return thread->deadline <= now || thread->seen.changes != calls->counts.changes ? MAY_RUN
                                                                                    : CANNOT_RUN;
}

/* Tries the threads of this priority, from a place that the seed chooses, until one goes on. */
static void run_one(struct tracer *tracer, enum priority priority) {
    const struct traced_threads *threads = &tracer->threads;
    uint32_t first = prng_below(&tracer->calls.clock.schedule, threads->count);
    for (uint32_t i = 0; i < threads->count; i++) {
        struct traced_thread *thread = &threads->items[(first + i) % threads->count];
        if (priority_of(thread, &tracer->calls) != priority)
            continue;
        if (!is_waiting(thread)) {
            tracer->calls.counts.changes++;
            thread_resume(thread, PTRACE_CONT, 0);
            return;
        }
        calls_wake(&tracer->calls, thread);
        /* Where descriptors cannot be borrowed, a blocked thread must run to learn that it still
         * waits. Both kinds of systems must draw the same numbers. */
        if (!is_waiting(thread) || thread->row->kind == CALL_AWAITS_INPUT ||
            thread->row->kind == CALL_POLLS)
            return;
    }
}

static void let_world_run(struct tracer *tracer, uint64_t until, bool is_busy) {
    uint64_t busy_for = wall_nanoseconds() - tracer->busy_since;
    file_times_settle(&tracer->calls.files);
    virtual_clock_wait(&tracer->calls.clock, until);
    tracer->calls.counts.changes++;
    if (!is_busy || tracer->calls.clock.world < until) /* a reply counts as progress too */
        tracer->switches = busy_for = 0;
    tracer->busy_since = wall_nanoseconds() - busy_for;
}

static void await_next_deadline(struct tracer *tracer) {
    uint64_t until = virtual_timers_next(&tracer->calls.timers);
    uint64_t retry = tracer->calls.clock.world + LOCK_RETRY_NANOSECONDS;
    bool is_busy = false, may_await_stranger = false;
    for (uint32_t i = 0; i < tracer->threads.count; i++) {
        const struct traced_thread *thread = &tracer->threads.items[i];
        is_busy |= thread->state == THREAD_RESTING;
        may_await_stranger |= is_waiting(thread) && thread->row->kind == CALL_LOCKS;
        if (is_waiting(thread) || thread->state == THREAD_RESTING)
            until = min_u64(until, thread->deadline);
    }
    /* Another program or a parallel run may hold the lock, and nobody reports its release. */
    if (may_await_stranger && retry <= until) {
        until = retry;
        usleep(LOCK_RETRY_REAL_MICROSECONDS);
    }
    let_world_run(tracer, until, is_busy);
}

/* Lets the kernel finish what the last thread has caused. True if that brings no event. */
static bool settle(struct tracer *tracer) {
    struct traced_calls *calls = &tracer->calls;
    calls->counts.signals += virtual_timers_expire(&calls->timers, calls->clock.world);
    bool may_be_signalled =
        tracer->has_seen_death || tracer->observed.signals != calls->counts.signals;
    if (!may_be_signalled && tracer->observed.changes == calls->counts.changes)
        return true;
    virtual_network_flush(&calls->network);
    bool has_worked = threads_observe(&tracer->threads, may_be_signalled);
    tracer->observed = calls->counts;
    calls->counts.changes += has_worked;
    tracer->has_seen_death = false;
    if (has_worked || threads_find_running(&tracer->threads) != NULL)
        return false;
    if (++tracer->switches > FREE_SWITCHES)
        calls->clock.program->now += SWITCH_NANOSECONDS;
    return true;
}

static void schedule_next(struct tracer *tracer) {
    enum priority highest = CANNOT_RUN;
    for (uint32_t i = 0; i < tracer->threads.count; i++)
        highest = max_u32(highest, priority_of(&tracer->threads.items[i], &tracer->calls));
    if (highest == CANNOT_RUN)
        await_next_deadline(tracer);
    else if (virtual_clock_is_ahead(&tracer->calls.clock))
        let_world_run(tracer, tracer->calls.clock.program->now, true);
    else
        run_one(tracer, highest);
}

/* --- the start -------------------------------------------------------------------------------- */

/* As fork(), but the child goes on only once it is traced and has its filter. */
static pid_t fork_traced(void) {
    long options = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD |
                   PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK |
                   PTRACE_O_TRACEEXEC;
    int gate[2];
    if (pipe(gate) != 0)
        return -1;
    pid_t child = fork();
    bool is_traced =
        child > 0 && ptrace(PTRACE_SEIZE, child, 0L, options) == 0 && write(gate[1], "", 1) == 1;
    close(gate[1]);
    if (child == 0 && (read(gate[0], &(char){0}, 1) != 1 || !call_filter_install()))
        _exit(EXIT_FAILURE);
    close(gate[0]);
    if (child <= 0 || is_traced)
        return child;
    waitpid(child, NULL, 0);
    return -1;
}

bool tracer_is_possible(void) {
    int status = 0;
    pid_t child = fork_traced();
    if (child == 0)
        _exit((int)syscall(SYS_sched_yield));
    if (child < 0 || TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0 || !WIFSTOPPED(status))
        return false;
    bool is_possible = close(process_open_memory(child)) == 0;
    kill(child, SIGKILL);
    (void)TEMP_FAILURE_RETRY(waitpid(child, NULL, 0));
    return is_possible;
}

[[noreturn]] static void become_program(char *const *words) {
    setpgid(0, 0); /* a signal to its group must not hit the tracer */
#ifdef __x86_64__
    prctl(PR_SET_TSC, (long)PR_TSC_SIGSEGV); /* Go seeds its scheduler from the cycle counter */
#endif
    execvp(words[0], words);
    simulator_refuse("cannot run '%s': %s", words[0], strerror(errno));
}

static void note_tick(int number) {
    (void)number;
    has_ticked = true;
}

static void start(struct tracer *tracer) {
    struct traced_calls *calls = &tracer->calls;
    struct timeval tick = {.tv_usec = TICK_MICROSECONDS};
    breakdown_listen(NULL, NULL); /* the listener belongs to the simulator */
    for (int i = STDERR_FILENO + 1; i < TIME_DESCRIPTOR; i++)
        close(i);
    closefrom(TIME_DESCRIPTOR + 1);
    fcntl(TIME_DESCRIPTOR, F_SETFD, FD_CLOEXEC);
    fstat(STDOUT_FILENO, &calls->output);
    virtual_clock_init(&calls->clock, tracer->setup->clock_file);
    virtual_network_init(&calls->network, tracer->setup);
    uint64_t seed = prng_u64(&calls->clock.schedule);
    simulator_require(!tracer->setup->has_namespaces || isolation_enter(seed), "namespaces");
    virtual_network_open(&calls->network);
    simulator_require(private_files_enter(&tracer->setup->files, tracer->setup->has_namespaces),
                      "private files");
    file_times_init(&calls->files, calls->clock.program);
    prctl(PR_SET_CHILD_SUBREAPER, 1L);
    tracer->root = fork_traced();
    if (tracer->root == 0)
        become_program(tracer->setup->words);
    simulator_require(tracer->root > 0, "ptrace");
    thread_enter(threads_add(&tracer->threads, tracer->root), THREAD_RUNNING);
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = note_tick}, NULL);
    setitimer(ITIMER_REAL, &(struct itimerval){tick, tick}, NULL);
    tracer->busy_since = wall_nanoseconds();
}

[[noreturn]] void tracer_run(const struct tracer_setup *setup) {
    struct tracer tracer = {.setup = setup};
    start(&tracer);
    for (;;) {
        struct traced_thread *running = threads_find_running(&tracer.threads);
        if (running != NULL && has_ticked)
            inspect(&tracer, running);
        else if (running != NULL)
            await_event(&tracer);
        else if (settle(&tracer))
            schedule_next(&tracer);
    }
}
