#include "harness/programs/tracer/virtual_timers.h"

#include "engine/base/min_max.h"

#include <errno.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <unistd.h>

struct virtual_timer {
    pid_t process;
    enum timer_kind { TIMER_ALARM, TIMER_POSIX, TIMER_DESCRIPTOR } kind;
    int id; /* what the process calls it */
    uint64_t at, interval;
    struct sigevent event;
    int overruns;
    int eventfd; /* the tracer's copy; -1: none */
};

static struct virtual_timer *add(struct virtual_timers *timers, pid_t process, enum timer_kind kind,
                                 int id) {
    struct virtual_timer *timer = LIST_ADD(timers);
    *timer = (struct virtual_timer){
        .process = process,
        .kind = kind,
        .id = id,
        .at = NO_DEADLINE,
        .eventfd = -1,
        .event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGALRM, .sigev_value = {id}}};
    return timer;
}

static void discard(struct virtual_timers *timers, struct virtual_timer *timer) {
    if (timer->eventfd >= 0)
        close(timer->eventfd);
    *timer = timers->items[--timers->count];
}

/* Finds the timer that the call names. Only a POSIX timer must have been created before. */
static struct virtual_timer *find(struct virtual_timers *timers, const struct tracee *tracee,
                                  enum timer_kind kind) {
    int id = kind == TIMER_ALARM ? 0 : (int)tracee->call.arguments[0];
    for (uint32_t i = 0; i < timers->count; i++) {
        struct virtual_timer *timer = &timers->items[i];
        if (timer->process == tracee->process && timer->kind == kind && timer->id == id)
            return timer;
    }
    return kind == TIMER_POSIX ? NULL : add(timers, tracee->process, kind, id);
}

static long create(struct virtual_timers *timers, const struct tracee *tracee) {
    const uint64_t *arguments = tracee->call.arguments;
    struct virtual_timer *timer = add(timers, tracee->process, TIMER_POSIX, ++timers->last_id);
    tracee_read(tracee, arguments[1], &timer->event, sizeof timer->event);
    if (!shared_clock_serves((clockid_t)arguments[0])) /* computing takes no time */
        timer->event.sigev_notify = SIGEV_NONE;
    return tracee_write(tracee, arguments[2], &timer->id, sizeof timer->id) ? 0 : -EFAULT;
}

/* Zero would mean that the timer is not armed. */
static uint64_t time_left(const struct virtual_timer *timer, const struct virtual_clock *clock) {
    return timer->at == NO_DEADLINE ? 0 : max_u64(virtual_clock_left(clock, timer->at), IN_TIMEVAL);
}

/* A struct itimerval has the layout of a struct itimerspec. */
enum { VALUE_OFFSET = offsetof(struct itimerspec, it_value) };

static long get(const struct virtual_timer *timer, const struct virtual_clock *clock,
                const struct tracee *tracee, uint64_t to) {
    if (timer == NULL)
        return -EINVAL;
    enum time_unit unit = timer->kind == TIMER_ALARM ? IN_TIMEVAL : IN_TIMESPEC;
    bool is_written = tracee_write_time(tracee, to, unit, timer->interval) &&
                      tracee_write_time(tracee, to + VALUE_OFFSET, unit, time_left(timer, clock));
    return is_written ? 0 : -EFAULT;
}

static long set(struct virtual_timer *timer, const struct virtual_clock *clock,
                const struct tracee *tracee) {
    bool is_alarm = tracee->call.number == SYS_setitimer;
    bool is_absolute = !is_alarm && (tracee->call.arguments[1] & TIMER_ABSTIME) != 0;
    const uint64_t *new_and_old = &tracee->call.arguments[is_alarm ? 1 : 2];
    enum time_unit unit = is_alarm ? IN_TIMEVAL : IN_TIMESPEC;
    uint64_t interval, value;
    if (timer == NULL || !tracee_read_time(tracee, new_and_old[0], unit, &interval) ||
        !tracee_read_time(tracee, new_and_old[0] + VALUE_OFFSET, unit, &value))
        return -EINVAL;
    get(timer, clock, tracee, new_and_old[1]);
    timer->interval = interval == NO_DEADLINE ? 0 : interval;
    timer->at = value == 0 ? NO_DEADLINE : virtual_clock_deadline(clock, value, is_absolute);
    return 0;
}

/* The number may name another timerfd by now. Setting one clears its count of expirations. */
static long set_timerfd(struct virtual_timer *timer, const struct virtual_clock *clock,
                        const struct tracee *tracee) {
    if (timer->eventfd >= 0)
        close(timer->eventfd);
    timer->eventfd = tracee_borrow(tracee);
    if (timer->eventfd < 0)
        return -EBADF;
    if (poll(&(struct pollfd){.fd = timer->eventfd, .events = POLLIN}, 1, 0) > 0)
        eventfd_read(timer->eventfd, &(eventfd_t){0});
    return set(timer, clock, tracee);
}

static long set_alarm(struct virtual_timer *timer, const struct virtual_clock *clock,
                      unsigned seconds) {
    uint64_t left = time_left(timer, clock);
    timer->interval = 0;
    timer->at =
        seconds == 0 ? NO_DEADLINE : virtual_clock_deadline(clock, seconds * CLOCK_SECOND, false);
    return (long)max_u64((left + CLOCK_SECOND / 2) / CLOCK_SECOND, left > 0);
}

long virtual_timers_answer(struct virtual_timers *timers, const struct virtual_clock *clock,
                           const struct tracee *tracee) {
    const uint64_t *arguments = tracee->call.arguments;
    struct virtual_timer *posix = find(timers, tracee, TIMER_POSIX);
    switch (tracee->call.number) {
    case SYS_timer_create:
        return create(timers, tracee);
    case SYS_timer_settime:
        return set(posix, clock, tracee);
    case SYS_timer_gettime:
        return get(posix, clock, tracee, arguments[1]);
    case SYS_timer_getoverrun:
        return posix == NULL ? -EINVAL : posix->overruns;
    case SYS_timer_delete:
        if (posix == NULL)
            return -EINVAL;
        discard(timers, posix);
        return 0;
    case SYS_timerfd_settime:
        return set_timerfd(find(timers, tracee, TIMER_DESCRIPTOR), clock, tracee);
    case SYS_timerfd_gettime:
        return get(find(timers, tracee, TIMER_DESCRIPTOR), clock, tracee, arguments[1]);
    case SYS_setitimer:
        return set(find(timers, tracee, TIMER_ALARM), clock, tracee);
    case SYS_getitimer:
        return get(find(timers, tracee, TIMER_ALARM), clock, tracee, arguments[1]);
    default: /* alarm(), which arm64 does not have */
        return set_alarm(find(timers, tracee, TIMER_ALARM), clock, (unsigned)arguments[0]);
    }
}

uint64_t virtual_timers_next(const struct virtual_timers *timers) {
    uint64_t next = NO_DEADLINE;
    for (uint32_t i = 0; i < timers->count; i++)
        next = min_u64(next, timers->items[i].at);
    return next;
}

/* rt_sigqueueinfo(2) lets any process send SI_TIMER, which glibc's timer thread demands. */
static void notify(const struct virtual_timer *timer) {
    const struct sigevent *event = &timer->event;
    siginfo_t details = {.si_signo = event->sigev_signo, .si_code = SI_TIMER};
    details.si_timerid = timer->id;
    details.si_overrun = timer->overruns;
    details.si_value = event->sigev_value;
    if (timer->kind == TIMER_DESCRIPTOR)
        eventfd_write(timer->eventfd, (eventfd_t)timer->overruns + 1);
    else if (event->sigev_notify == SIGEV_THREAD_ID)
        syscall(SYS_rt_tgsigqueueinfo, timer->process, event->_sigev_un._tid, details.si_signo,
                &details);
    else if (event->sigev_notify != SIGEV_NONE)
        syscall(SYS_rt_sigqueueinfo, timer->process, details.si_signo, &details);
}

bool virtual_timers_expire(struct virtual_timers *timers, uint64_t now) {
    bool any = false;
    for (uint32_t i = 0; i < timers->count; i++) {
        struct virtual_timer *timer = &timers->items[i];
        if (timer->at > now)
            continue;
        uint64_t missed = timer->interval == 0 ? 0 : (now - timer->at) / timer->interval;
        timer->overruns = (int)min_u64(missed, INT32_MAX);
        timer->at = timer->interval == 0 ? NO_DEADLINE : timer->at + (missed + 1) * timer->interval;
        CHECK(timer->at > now);
        notify(timer);
        any = true;
    }
    return any;
}

void virtual_timers_forget(struct virtual_timers *timers, pid_t process, bool has_ended) {
    for (uint32_t i = timers->count; i-- > 0;) {
        struct virtual_timer *timer = &timers->items[i];
        if (timer->process == process && (has_ended || timer->kind == TIMER_POSIX))
            discard(timers, timer);
    }
}
