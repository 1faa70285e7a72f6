#include "harness/run/watchdog.h"

#include "harness/base/breakdown.h"
#include "harness/base/exit_code.h"
#include "harness/run/run_internal.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/time.h>

static int look_every_seconds = 30;

/* There is one run at a time in a process, and one signal. */
static const struct run *watched;
static uint64_t events_seen;

static void look(int number) {
    (void)number;
    uint64_t events = world_event_count(run_world(watched));
    /* The search for a linearizable order can take seconds, and has a bound of its own. */
    if (events != events_seen || watched->is_judging) {
        events_seen = events;
        return;
    }
    /* The program will never leave the step that was interrupted, so nothing here can disturb
     * it. */
    fprintf(
        stderr,
        "a step does not end: event %llu, at %.6f s of virtual time, has used %d s of processor "
        "time\n",
        (unsigned long long)events, (double)world_now(run_world(watched)).nanoseconds / 1e9,
        look_every_seconds);
    fflush(stderr);
    breakdown_tell(true);
    _Exit(EXIT_PROPERTY_FAILED);
}

static void set_timer(int seconds) {
    struct itimerval timer = {.it_interval = {.tv_sec = seconds}, .it_value = {.tv_sec = seconds}};
    setitimer(ITIMER_VIRTUAL, &timer, NULL);
}

void watchdog_set_patience(int seconds) {
    look_every_seconds = seconds;
}

void watchdog_begin(const struct run *run) {
    watched = run;
    events_seen = UINT64_MAX;
    signal(SIGVTALRM, look);
    set_timer(look_every_seconds);
}

void watchdog_end(void) {
    set_timer(0);
    watched = NULL;
}
