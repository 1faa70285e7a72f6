/* traced_threads: all threads of a program, in the order of their births, and their states.
 *
 * Invariant: at most one thread executes the program's code. Several are THREAD_RUNNING only while
 * they die or leave the kernel.
 *
 *     struct traced_thread *thread = threads_find(&threads, id);
 *     thread_resume(thread, PTRACE_CONT, 0);
 */
#ifndef DUNLIN_HARNESS_TRACED_THREADS_H
#define DUNLIN_HARNESS_TRACED_THREADS_H

#include "engine/base/list.h"
#include "harness/programs/tracer/call_table.h"

enum thread_state {
    THREAD_NEW, /* its parent has not reported it yet */
    THREAD_READY,
    THREAD_RUNNING,   /* its next stop or its death will be reported */
    THREAD_RESTING,   /* it has yielded or spun, and lets others run until its deadline */
    THREAD_PARKED,    /* it waits at the entry of a call */
    THREAD_BLOCKED,   /* it waits at the exit of a call, which restarts when it is resumed */
    THREAD_IN_KERNEL, /* it waits inside a call, and will stop at the exit */
    THREAD_VFORKING,  /* until its child execs or ends */
    THREAD_STOPPED,   /* by a signal, until SIGCONT */
    THREAD_ZOMBIE,    /* a main thread that has ended before the others */
};

/* Counts of what may end a wait. */
struct wake_counts {
    uint64_t changes; /* a thread or the world has run */
    uint64_t signals; /* a signal may have been sent */
};

struct traced_thread {
    struct tracee tracee;
    enum thread_state state;
    uint64_t deadline;
    struct wake_counts seen; /* the counts when the thread last found that it must wait */
    uint64_t spins;          /* the weight of its calls since it last waited or used a file */
    pid_t vfork_child;
    uint64_t kernel_sleeps; /* as last observed in THREAD_IN_KERNEL */
    /* The call that the thread is in, over all attempts. */
    const struct call_row *row; /* null: none */
    uint64_t transferred;       /* bytes */
    int socket;                 /* a copy of the socket that is being connected; -1: none */
    enum { SOCKET_TIMEOUT_UNSEEN, SOCKET_TIMEOUT_SEEN, SOCKET_TIMEOUT_READ } socket_timeout;
};

/* A list. Adding and removing move its items. */
struct traced_threads {
    struct traced_thread *items;
    uint32_t count, capacity;
};

struct traced_thread *threads_add(struct traced_threads *threads, pid_t id);
void threads_remove(struct traced_threads *threads, struct traced_thread *thread);
/* Both return null if there is none. */
struct traced_thread *threads_find(const struct traced_threads *threads, pid_t id);
struct traced_thread *threads_find_running(const struct traced_threads *threads);
/* Finds the threads that the kernel has woken, killed or continued by itself. Those that will
 * report become THREAD_RUNNING. The last two happen only after a signal or a death. True if a
 * thread has worked inside a call and waits again, as sendfile() does when there is room. */
bool threads_observe(struct traced_threads *threads, bool may_be_signalled);
void threads_end_vfork(struct traced_threads *threads, pid_t child);

void thread_enter(struct traced_thread *thread, enum thread_state next);
void thread_resume(struct traced_thread *thread, enum __ptrace_request how, int signal);
/* At an entry: lets the call block for real, while other threads run. */
void thread_wait_in_kernel(struct traced_thread *thread);
void thread_forget_call(struct traced_thread *thread);

#endif
