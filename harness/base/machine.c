#include "harness/base/machine.h"

#include "engine/base/check.h"

#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static uint64_t clock_nanoseconds(clockid_t clock) {
    struct timespec time = {0};
    clock_gettime(clock, &time);
    return (uint64_t)time.tv_sec * 1000000000U + (uint64_t)time.tv_nsec;
}

uint64_t wall_nanoseconds(void) {
    return clock_nanoseconds(CLOCK_MONOTONIC);
}

/* A run has one thread. While the watchdog's timer runs, the clock of the process moves
 * only in ticks of some milliseconds. */
uint64_t cpu_nanoseconds(void) {
    return clock_nanoseconds(CLOCK_THREAD_CPUTIME_ID);
}

uint64_t cpu_nanoseconds_of(pid_t process) {
    clockid_t clock;
    return clock_getcpuclockid(process, &clock) == 0 ? clock_nanoseconds(clock) : 0;
}

uint64_t machine_count_processors(void) {
    cpu_set_t set;
    int count = sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;
    return count < JOBS_MAX ? (uint64_t)count : JOBS_MAX;
}

int machine_wait_for(pid_t child, uint64_t *cpu) {
    struct rusage usage = {0};
    int status = 0;
    CHECK(wait4(child, &status, 0, &usage) == child);
    *cpu += (uint64_t)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000000000U +
            (uint64_t)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) * 1000U;
    return status;
}

static volatile sig_atomic_t interrupt;

static void on_interrupt(int number) {
    interrupt = number;
}

void machine_note_interrupt(int number) {
    struct sigaction action = {.sa_handler = on_interrupt, .sa_flags = SA_RESTART};
    CHECK(sigaction(number, &action, NULL) == 0);
}

int machine_interrupt(void) {
    return interrupt;
}

bool machine_is_program(const char *path, char absolute[PATH_MAX]) {
    struct stat status;
    return realpath(path, absolute) != NULL && stat(absolute, &status) == 0 &&
           S_ISREG(status.st_mode) && access(absolute, X_OK) == 0;
}

bool machine_find_program(const char *name, char absolute[PATH_MAX]) {
    char path[PATH_MAX];
    if (strchr(name, '/') != NULL)
        return machine_is_program(name, absolute);
    for (const char *left = getenv("PATH"); left != NULL && *left != 0;) {
        size_t size = strcspn(left, ":");
        (void)snprintf(path, sizeof path, "%.*s/%s", (int)size, left, name);
        if (size > 0 && machine_is_program(path, absolute))
            return true;
        left += size + (left[size] == ':');
    }
    return false;
}

void machine_note_interrupts(void) {
    static const int ENDING[] = {SIGINT, SIGTERM, SIGHUP};
    for (size_t i = 0; i < sizeof ENDING / sizeof ENDING[0]; i++) {
        struct sigaction now;
        if (sigaction(ENDING[i], NULL, &now) == 0 && now.sa_handler != SIG_IGN)
            machine_note_interrupt(ENDING[i]);
    }
}
