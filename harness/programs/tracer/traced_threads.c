#include "harness/programs/tracer/traced_threads.h"

#include <sched.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Any thread can become THREAD_RUNNING, if only to die. */
void thread_enter(struct traced_thread *thread, enum thread_state next) {
    static const unsigned ALLOWED[THREAD_ZOMBIE + 1] = {
        [THREAD_NEW] = 1U << THREAD_READY,
        [THREAD_RUNNING] = ~(1U << THREAD_NEW),
        [THREAD_VFORKING] = 1U << THREAD_READY,
        [THREAD_STOPPED] = 1U << THREAD_READY,
    };
    CHECK(next == THREAD_RUNNING || (ALLOWED[thread->state] & 1U << next) != 0);
    CHECK(thread->row != NULL || (next != THREAD_PARKED && next != THREAD_BLOCKED));
    CHECK(thread->row == NULL || (next != THREAD_RESTING && next != THREAD_IN_KERNEL));
    thread->state = next;
}

void thread_resume(struct traced_thread *thread, enum __ptrace_request how, int signal) {
    thread_enter(thread, THREAD_RUNNING);
    ptrace(how, thread->tracee.id, 0L, (long)signal);
}

void thread_wait_in_kernel(struct traced_thread *thread) {
    thread_forget_call(thread);
    thread_resume(thread, PTRACE_SYSCALL, 0);
    thread_enter(thread, THREAD_IN_KERNEL);
}

void thread_forget_call(struct traced_thread *thread) {
    if (thread->socket >= 0)
        close(thread->socket);
    thread->socket = -1;
    thread->row = NULL;
    thread->transferred = 0;
    thread->socket_timeout = SOCKET_TIMEOUT_UNSEEN;
}

struct traced_thread *threads_add(struct traced_threads *threads, pid_t id) {
    CHECK(threads_find(threads, id) == NULL);
    struct traced_thread *thread = LIST_ADD(threads);
    struct tracee *tracee = &thread->tracee;
    *thread = (struct traced_thread){.tracee.id = id, .state = THREAD_NEW, .socket = -1};
    tracee->process = (pid_t)strtol(tracee_describe(tracee, "status", "Tgid:\t"), NULL, 10);
    tracee->pidfd = (int)syscall(SYS_pidfd_open, tracee->process, 0);
    return thread;
}

void threads_remove(struct traced_threads *threads, struct traced_thread *thread) {
    size_t place = (size_t)(thread - threads->items);
    CHECK(place < threads->count);
    thread_forget_call(thread);
    if (thread->tracee.pidfd >= 0)
        close(thread->tracee.pidfd);
    memmove(thread, thread + 1, (--threads->count - place) * sizeof *thread);
}

struct traced_thread *threads_find(const struct traced_threads *threads, pid_t id) {
    for (uint32_t i = 0; i < threads->count; i++) {
        if (threads->items[i].tracee.id == id)
            return &threads->items[i];
    }
    return NULL;
}

struct traced_thread *threads_find_running(const struct traced_threads *threads) {
    for (uint32_t i = 0; i < threads->count; i++) {
        if (threads->items[i].state == THREAD_RUNNING)
            return &threads->items[i];
    }
    return NULL;
}

void threads_end_vfork(struct traced_threads *threads, pid_t child) {
    for (uint32_t i = 0; i < threads->count; i++) {
        if (threads->items[i].state == THREAD_VFORKING && threads->items[i].vfork_child == child)
            thread_enter(&threads->items[i], THREAD_READY);
    }
}

/* Whoever wakes a thread makes it runnable at once, so this does not depend on timing. */
static char await_rest(const struct tracee *tracee) {
    char state;
    while ((state = tracee_kernel_state(tracee)) == 'R' || state == 'D')
        sched_yield();
    return state;
}

static bool will_report(const struct traced_thread *thread, bool may_be_signalled) {
    const struct tracee *tracee = &thread->tracee;
    if (thread->state == THREAD_IN_KERNEL)
        return await_rest(tracee) != 'S';
    if (!may_be_signalled)
        return false;
    if (thread->state == THREAD_ZOMBIE)
        return await_rest(tracee) == 0 ||
               strcmp(tracee_describe(tracee, "status", "Threads:\t"), "1") == 0;
    /* A killed thread refuses requests before its death is reported (ptrace(2)). */
    return ptrace(PTRACE_GETEVENTMSG, tracee->id, 0L, &(unsigned long){0}) != 0;
}

static bool has_slept_again(struct traced_thread *thread) {
    uint64_t before = thread->kernel_sleeps;
    thread->kernel_sleeps =
        strtoull(tracee_describe(&thread->tracee, "status", "voluntary_ctxt_switches:"), NULL, 10);
    return thread->kernel_sleeps != before;
}

bool threads_observe(struct traced_threads *threads, bool may_be_signalled) {
    bool has_worked = false;
    for (uint32_t i = 0; i < threads->count; i++) {
        struct traced_thread *thread = &threads->items[i];
        CHECK(thread->state != THREAD_RUNNING);
        if (will_report(thread, may_be_signalled))
            thread_enter(thread, THREAD_RUNNING);
        else if (thread->state == THREAD_STOPPED && may_be_signalled &&
                 tracee_has_signal(&thread->tracee, "ShdPnd:", SIGCONT))
            thread_enter(thread, THREAD_READY);
        else if (thread->state == THREAD_IN_KERNEL)
            has_worked |= has_slept_again(thread);
    }
    return has_worked;
}
