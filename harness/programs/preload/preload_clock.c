/* The line to the simulator, clocks and randomness. */
#include "harness/programs/preload/preload.h"
#include "harness/programs/preload/time_protocol.h"

#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

enum {
    UPTIME_SECONDS = 1000,
    SPINS_MAX = 100000,
    SPIN_NANOSECONDS = 10 * MILLION,
    LOST_LINE = 125
};

static enum { NOT_KNOWN, SERVED, NOT_SERVED } service;
static _Atomic uint64_t now, randomness;
static uint64_t epoch, seed;
static uint32_t spins;
static pthread_t main_thread;

void preload_find(void **function, const char *name) {
    if (*function == NULL)
        *function = dlsym(RTLD_NEXT, name);
}

/* PHP and libuv ask for randomness by number. */
REPLACE(long, syscall, long number, void *first, long b, long c, long d, long e, long f) {
    if (number != SYS_getrandom || !preload_is_served())
        return REAL(syscall)(number, first, b, c, d, e, f);
    preload_fill_randomly(first, (size_t)b);
    return b;
}

static struct time_answer ask(const struct time_request *request) {
    struct time_answer answer;
    struct mmsghdr message = {
        .msg_hdr = {.msg_iov = &(struct iovec){&answer, sizeof answer}, .msg_iovlen = 1}};
    int error = errno;
    /* recvmmsg() is the one way to receive that is not replaced. */
    if (TEMP_FAILURE_RETRY(send(TIME_DESCRIPTOR, request, sizeof *request, MSG_NOSIGNAL)) < 0 ||
        TEMP_FAILURE_RETRY(recvmmsg(TIME_DESCRIPTOR, &message, 1, 0, NULL)) < 0 ||
        message.msg_len != sizeof answer) {
        dprintf(STDERR_FILENO, "Error: descriptor %d was closed, and virtual time needs it\n",
                TIME_DESCRIPTOR);
        _exit(LOST_LINE);
    }
    errno = error;
    now = answer.now;
    return answer;
}

static void leave_to_parent(void) {
    service = NOT_SERVED;
}

/* Another library's constructor may come first. */
bool preload_is_served(void) {
    if (service != NOT_KNOWN)
        return service == SERVED;
    const char *owner = getenv(TIME_OWNER);
    service = owner != NULL && strtol(owner, NULL, 10) == getpid() ? SERVED : NOT_SERVED;
    if (service == NOT_SERVED)
        return false;
    struct time_answer answer = ask(&(struct time_request){0});
    main_thread = pthread_self();
    epoch = answer.epoch;
    randomness = seed = answer.seed + answer.now;
    return true;
}

__attribute__((constructor)) static void begin(void) {
    if (preload_is_served())
        pthread_atfork(NULL, NULL, leave_to_parent);
}

bool preload_is_main_thread(void) {
    return preload_is_served() && pthread_equal(pthread_self(), main_thread);
}

[[noreturn]] void preload_refuse(const char *what) {
    struct time_request request = {.kind = TIME_REFUSES};
    (void)snprintf(
        request.text, sizeof request.text,
        "%s, which virtual time cannot serve on a system that denies tracing. " USE_WALL_TIME,
        what);
    for (;;)
        (void)ask(&request);
}

uint64_t preload_now(void) {
    return now;
}

void preload_yield(uint64_t until) {
    spins = 0;
    (void)ask(&(struct time_request){.number = until});
}

void preload_spin(uint32_t weight) {
    if (!preload_is_main_thread())
        return;
    spins += weight;
    if (spins > SPINS_MAX)
        preload_yield(now + SPIN_NANOSECONDS);
}

/* --- clocks ----------------------------------------------------------------------------------- */

static struct timespec time_on(clockid_t clock) {
    bool is_of_day =
        clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
    uint64_t time = now + (is_of_day ? epoch : (uint64_t)UPTIME_SECONDS * BILLION);
    return (struct timespec){(time_t)(time / BILLION), (long)(time % BILLION)};
}

struct timespec preload_time_until(clockid_t clock, const struct timespec *time) {
    struct timespec present = time_on(clock);
    struct timespec left = {time->tv_sec - present.tv_sec, time->tv_nsec - present.tv_nsec};
    if (left.tv_nsec < 0)
        left = (struct timespec){left.tv_sec - 1, left.tv_nsec + BILLION};
    return left.tv_sec < 0 ? (struct timespec){0} : left;
}

REPLACE(int, clock_gettime, clockid_t clock, struct timespec *to) {
    bool is_of_processor =
        clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
    if (is_of_processor || !preload_is_served())
        return REAL(clock_gettime)(clock, to);
    preload_spin(1);
    *to = time_on(clock);
    return 0;
}

struct timespec preload_real_time_after(struct timespec time) {
    struct timespec real;
    REAL(clock_gettime)(CLOCK_MONOTONIC, &real);
    long nanoseconds = real.tv_nsec + time.tv_nsec;
    time_t seconds = time.tv_sec < BILLION ? time.tv_sec : BILLION;
    return (struct timespec){real.tv_sec + seconds + nanoseconds / BILLION, nanoseconds % BILLION};
}

/* --- randomness ------------------------------------------------------------------------------- */

/* SplitMix64 (Steele, Lea and Flood, 2014). Other threads draw apart: their order varies. */
void preload_fill_randomly(void *to, size_t size) {
    static _Atomic uint64_t of_others;
    for (size_t i = 0; i < size; i++) {
        uint64_t step = 0x9e3779b97f4a7c15U;
        uint64_t mixed = preload_is_main_thread() ? atomic_fetch_add(&randomness, step)
                                                  : ~seed + atomic_fetch_add(&of_others, step);
        mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9U;
        mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111ebU;
        ((uint8_t *)to)[i] = (uint8_t)(mixed >> 56);
    }
}

REPLACE(ssize_t, getrandom, void *to, size_t size, unsigned flags) {
    return own_syscall(SYS_getrandom, to, (long)size, flags, 0, 0, 0);
}

REPLACE(int, getentropy, void *to, size_t size) {
    if (!preload_is_served())
        return REAL(getentropy)(to, size);
    preload_fill_randomly(to, size);
    return 0;
}
