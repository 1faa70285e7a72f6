/* Wakes the node at its deadline. The node tells by late timeouts that the machine is busy, and
 * libuv's timers are up to two milliseconds late on an idle one. So the host uses a timer of the
 * kernel, the alarm.
 */
#include "server/daemon/host/host_internal.h"

#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

enum { NANOSECONDS_PER_SECOND = 1000000000, READING_LAG_MILLISECONDS = 50 };

/* CLOCK_MONOTONIC stands still while the machine is suspended, which would hide that pause. */
struct instant host_now(void) {
    struct timespec time;
    clock_gettime(CLOCK_BOOTTIME, &time);
    return (struct instant){(uint64_t)time.tv_sec * NANOSECONDS_PER_SECOND +
                            (uint64_t)time.tv_nsec};
}

static bool is_due(const struct host *host) {
    return instant_reached(host_now(), node_deadline(host->node));
}

/* The only source of timeouts, so the loop reads the sockets between any two of them. A node that
 * wakes from a pause relies on that (standstill.h). It allows 100 ms for the reading,
 * so I/O threads may lag by less. One that stands still for longer makes the node stand still. */
static void on_idle(uv_idle_t *idle) {
    struct host *host = idle->data;
    if (!is_due(host))
        return;
    io_threads_catch_up(host->io, duration_of_milliseconds(READING_LAG_MILLISECONDS));
    const struct server_config *config = host->source.started;
    host_step(host, &(struct event){.kind = EVENT_TIMEOUT,
                                    .disk_free_bytes = host_look_at_space(host),
                                    .brings_mark = founding_watch_finds_mark(config, host->node)});
}

static void on_alarm(uv_poll_t *alarm, int status, int events) {
    struct host *host = alarm->data;
    uint64_t expirations;
    (void)status;
    (void)events;
    if (read(host->alarm_descriptor, &expirations, sizeof expirations) > 0)
        host->alarm_due = INSTANT_NEVER;
}

void host_open_timer(struct host *host) {
    host->alarm_due = INSTANT_NEVER;
    host->alarm_descriptor = timerfd_create(CLOCK_BOOTTIME, TFD_NONBLOCK | TFD_CLOEXEC);
    CHECK(uv_poll_init(&host->loop, &host->alarm, host->alarm_descriptor) == 0);
    uv_idle_init(&host->loop, &host->at_once);
    host->alarm.data = host->at_once.data = host;
    uv_poll_start(&host->alarm, UV_READABLE, on_alarm);
}

/* Nearly every request moves the deadline to a later time. The alarm then stays as it is: to ring
 * once in vain costs less than a system call for each request. */
void host_set_timer(struct host *host) {
    if (host->completions.count > 0 || host->begun_reads.count > 0 || host->lost.count > 0 ||
        host->line.count > 0 || node_awaits_end_of_turn(host->node) || is_due(host)) {
        uv_idle_start(&host->at_once, on_idle);
        return;
    }
    uv_idle_stop(&host->at_once);
    struct instant due = node_deadline(host->node);
    if (!instant_before(due, host->alarm_due))
        return;
    host->alarm_due = due;
    struct itimerspec at = {
        .it_value = {.tv_sec = (time_t)(due.nanoseconds / NANOSECONDS_PER_SECOND),
                     .tv_nsec = (long)(due.nanoseconds % NANOSECONDS_PER_SECOND)}};
    CHECK(timerfd_settime(host->alarm_descriptor, TFD_TIMER_ABSTIME, &at, NULL) == 0);
}
