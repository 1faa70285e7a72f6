/* Sleeps, polls and timed locks. Each asks the kernel without waiting, and lets the world run while
 * the answer is "nothing yet". */
#include "harness/programs/preload/preload.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/single_threaded.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

enum { POLL_SPINS = 100, NAP_NANOSECONDS = 200000, TEXT_SIZE = 320 };
static const struct timespec AT_ONCE = {0};

static bool is_at_work(long thread) {
    char text[TEXT_SIZE];
    (void)snprintf(text, sizeof text, "/proc/%ld/task/%ld/stat", thread, thread);
    int file = open(text, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return false;
    ssize_t size = pread(file, text, sizeof text, 0);
    close(file);
    const char *name_end = size > 2 ? memrchr(text, ')', (size_t)size - 2) : NULL;
    return name_end != NULL && (name_end[2] == 'R' || name_end[2] == 'D');
}

static bool has_thread_at_work(void) {
    DIR *threads = opendir("/proc/self/task");
    bool has = false;
    if (threads == NULL)
        preload_refuse("has threads, and /proc cannot be read");
    for (const struct dirent *entry; !has && (entry = readdir(threads)) != NULL;) {
        long thread = strtol(entry->d_name, NULL, 10);
        has = thread > 0 && thread != getpid() && is_at_work(thread);
    }
    closedir(threads);
    return has;
}

static void nap(void) {
    syscall(SYS_nanosleep, &(struct timespec){.tv_nsec = NAP_NANOSECONDS}, NULL);
}

struct wait {
    uint64_t end;
    bool has_asked, had_child;
};

static struct wait wait_for(const struct timespec *timeout) {
    if (timeout == NULL || timeout->tv_sec > BILLION)
        return (struct wait){.end = FOR_EVER};
    preload_spin(POLL_SPINS);
    return (struct wait){.end = preload_now() + (uint64_t)timeout->tv_sec * BILLION +
                                (uint64_t)timeout->tv_nsec};
}

/* Before each question to the kernel; false: the time is over. What a thread or a child is doing
 * may be the answer, so it takes no virtual time. One thread can wake another behind our look, and
 * therefore all must rest twice. */
static bool goes_on(struct wait *wait) {
    siginfo_t child = {0};
    int error = errno;
    if (wait->has_asked && preload_now() >= wait->end)
        return false;
    if (wait->had_child)
        nap();
    else if (wait->has_asked)
        preload_yield(wait->end);
    for (int rests = 0; !__libc_single_threaded && rests < 2;) {
        rests = has_thread_at_work() ? 0 : rests + 1;
        if (rests == 0)
            nap();
    }
    wait->had_child =
        waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT) == 0 && child.si_pid == 0;
    wait->has_asked = true;
    errno = error;
    return true;
}

static bool waits_virtually(void) {
    if (preload_is_served() && !preload_is_main_thread())
        preload_refuse("sleeps in a second thread");
    return preload_is_served();
}

/* A child closes its pipes a moment before it ends. The run must not depend on who is first. */
REPLACE(pid_t, waitpid, pid_t child, int *status, int options) {
    while (child > 0 && (options & WNOHANG) != 0 && preload_is_main_thread() && is_at_work(child))
        nap();
    return REAL(waitpid)(child, status, options);
}

/* --- sleeps ----------------------------------------------------------------------------------- */

REPLACE(int, clock_nanosleep, clockid_t clock, int flags, const struct timespec *time,
        struct timespec *left) {
    if (!waits_virtually())
        return REAL(clock_nanosleep)(clock, flags, time, left);
    struct timespec timeout = flags & TIMER_ABSTIME ? preload_time_until(clock, time) : *time;
    for (struct wait wait = wait_for(&timeout); goes_on(&wait);)
        continue;
    return 0;
}

REPLACE(int, nanosleep, const struct timespec *time, struct timespec *left) {
    return waits_virtually() ? own_clock_nanosleep(CLOCK_MONOTONIC, 0, time, left)
                             : REAL(nanosleep)(time, left);
}

REPLACE(int, usleep, useconds_t time) {
    return own_nanosleep(&(struct timespec){time / MILLION, (long)(time % MILLION) * THOUSAND},
                         NULL);
}

REPLACE(unsigned, sleep, unsigned seconds) {
    struct timespec left = {0};
    own_nanosleep(&(struct timespec){.tv_sec = seconds}, &left);
    return (unsigned)left.tv_sec;
}

/* --- polls ------------------------------------------------------------------------------------ */

static const struct timespec *of_milliseconds(int milliseconds, struct timespec *room) {
    *room = (struct timespec){milliseconds / THOUSAND, (long)(milliseconds % THOUSAND) * MILLION};
    return milliseconds < 0 ? NULL : room;
}

REPLACE(int, ppoll, struct pollfd *files, nfds_t count, const struct timespec *timeout,
        const sigset_t *mask) {
    int ready = 0;
    if (!preload_is_main_thread()) {
        for (nfds_t i = 0; i < count; i++)
            (void)preload_port_of(files[i].fd);
        return REAL(ppoll)(files, count, timeout, mask);
    }
    for (struct wait wait = wait_for(timeout); ready == 0 && goes_on(&wait);)
        ready = REAL(ppoll)(files, count, &AT_ONCE, mask);
    return ready;
}

REPLACE(int, poll, struct pollfd *files, nfds_t count, int milliseconds) {
    return own_ppoll(files, count, of_milliseconds(milliseconds, &(struct timespec){0}), NULL);
}

REPLACE(int, __poll_chk, struct pollfd *files, nfds_t count, int milliseconds) {
    return own_poll(files, count, milliseconds);
}

bool preload_await_input(int descriptor, const struct timespec *timeout) {
    return own_ppoll(&(struct pollfd){.fd = descriptor, .events = POLLIN}, 1, timeout, NULL) != 0;
}

REPLACE(int, epoll_pwait, int poller, struct epoll_event *events, int most, int milliseconds,
        const sigset_t *mask) {
    struct timespec room;
    int ready = 0;
    if (!preload_is_main_thread())
        return REAL(epoll_pwait)(poller, events, most, milliseconds, mask);
    for (struct wait wait = wait_for(of_milliseconds(milliseconds, &room));
         ready == 0 && goes_on(&wait);)
        ready = REAL(epoll_pwait)(poller, events, most, 0, mask);
    return ready;
}

REPLACE(int, epoll_wait, int poller, struct epoll_event *events, int most, int milliseconds) {
    return own_epoll_pwait(poller, events, most, milliseconds, NULL);
}

REPLACE(int, pselect, int count, fd_set *reads, fd_set *writes, fd_set *errors,
        const struct timespec *timeout, const sigset_t *mask) {
    fd_set *sets[] = {reads, writes, errors}, asked[3];
    size_t size = ((size_t)count + 7) / 8;
    int ready = 0;
    if (size > sizeof(fd_set) || !waits_virtually())
        return REAL(pselect)(count, reads, writes, errors, timeout, mask);
    for (int i = 0; i < 3; i++) {
        if (sets[i] != NULL)
            memcpy(&asked[i], sets[i], size);
    }
    for (struct wait wait = wait_for(timeout); ready == 0 && goes_on(&wait);) {
        for (int i = 0; i < 3; i++) {
            if (sets[i] != NULL)
                memcpy(sets[i], &asked[i], size);
        }
        ready = REAL(pselect)(count, reads, writes, errors, &AT_ONCE, mask);
    }
    return ready;
}

REPLACE(int, select, int count, fd_set *reads, fd_set *writes, fd_set *errors,
        struct timeval *timeout) {
    struct timespec time;
    if (!preload_is_served())
        return REAL(select)(count, reads, writes, errors, timeout);
    if (timeout != NULL)
        TIMEVAL_TO_TIMESPEC(timeout, &time);
    return own_pselect(count, reads, writes, errors, timeout != NULL ? &time : NULL, NULL);
}

/* --- locks and timers ------------------------------------------------------------------------- */

/* Python's Event.wait() and Queue.get(). */
REPLACE(int, sem_clockwait, sem_t *semaphore, clockid_t clock, const struct timespec *until) {
    if (!waits_virtually())
        return REAL(sem_clockwait)(semaphore, clock, until);
    struct timespec timeout = preload_time_until(clock, until);
    for (struct wait wait = wait_for(&timeout); goes_on(&wait);) {
        if (sem_trywait(semaphore) == 0)
            return 0;
    }
    errno = ETIMEDOUT;
    return -1;
}

REPLACE(int, sem_timedwait, sem_t *semaphore, const struct timespec *until) {
    return own_sem_clockwait(semaphore, CLOCK_REALTIME, until);
}

/* Runtimes wait like this for their own threads, which work in the machine's time. */
REPLACE(int, pthread_cond_clockwait, pthread_cond_t *condition, pthread_mutex_t *mutex,
        clockid_t clock, const struct timespec *until) {
    if (!preload_is_served())
        return REAL(pthread_cond_clockwait)(condition, mutex, clock, until);
    struct timespec real = preload_real_time_after(preload_time_until(clock, until));
    return REAL(pthread_cond_clockwait)(condition, mutex, CLOCK_MONOTONIC, &real);
}

/* A condition does not tell its clock, but no monotonic one has run for thirty years. */
REPLACE(int, pthread_cond_timedwait, pthread_cond_t *condition, pthread_mutex_t *mutex,
        const struct timespec *until) {
    return own_pthread_cond_clockwait(
        condition, mutex, until->tv_sec > BILLION ? CLOCK_REALTIME : CLOCK_MONOTONIC, until);
}

static void refuse_timer(bool is_set) {
    if (is_set && preload_is_served())
        preload_refuse("sets a timer of the kernel, such as alarm()");
}

REPLACE(unsigned, alarm, unsigned seconds) {
    refuse_timer(seconds > 0);
    return REAL(alarm)(seconds);
}

REPLACE(int, setitimer, int which, const struct itimerval *timer, struct itimerval *former) {
    refuse_timer(which == ITIMER_REAL && timer != NULL && timerisset(&timer->it_value));
    return REAL(setitimer)(which, timer, former);
}

REPLACE(int, timerfd_create, int clock, int flags) {
    refuse_timer(true);
    return REAL(timerfd_create)(clock, flags);
}
