/* preload: libdunlin-time.so, which gives a process virtual time, and randomness from the seed.
 * It is used only where the system denies tracing.
 *
 * It replaces functions of the C library. Where the main thread would wait, it tells the simulator
 * until when, and is told the time at which it goes on (time_protocol.h). Other threads and child
 * processes may compute: time stands still until they rest.
 *
 *     preload_clock.c    the line to the simulator, clocks and randomness
 *     preload_waits.c    sleeps, polls and timed locks
 *     preload_sockets.c  connections to the cluster
 *     preload_derived.c  what it shares with the tracer's library, fast_clock.c
 */
#ifndef DUNLIN_HARNESS_PRELOAD_H
#define DUNLIN_HARNESS_PRELOAD_H

#include <stdint.h>
#include <time.h>

/* Begins the definition that takes the place of `name`. REAL(name) is the C library's. */
#define REPLACE(type, name, ...)                                                                   \
    static type (*real_##name)(__VA_ARGS__) __attribute__((unused));                               \
    __attribute__((visibility("default"))) type own_##name(__VA_ARGS__) __asm__(#name);            \
    type own_##name(__VA_ARGS__)
#define REAL(name) (preload_find((void **)&real_##name, #name), real_##name)

#define FOR_EVER UINT64_MAX
enum { BILLION = 1000000000, MILLION = 1000000, THOUSAND = 1000 };

void preload_find(void **function, const char *name);
/* False in a child process, which keeps the machine's time. */
bool preload_is_served(void);
bool preload_is_main_thread(void);
[[noreturn]] void preload_refuse(const char *what);

/* Virtual nanoseconds. */
uint64_t preload_now(void);
/* Lets the world run until `until`, or until the world has news for the program. */
void preload_yield(uint64_t until);
/* For a program that asks again and again without waiting: time passes for it, too. */
void preload_spin(uint32_t weight);
/* How long it is from now until that clock shows this time. */
struct timespec preload_time_until(clockid_t clock, const struct timespec *time);
/* What the machine's monotonic clock will show after `time`. */
struct timespec preload_real_time_after(struct timespec time);
void preload_fill_randomly(void *to, size_t size);

/* The port of the node that the descriptor is connected to; 0: it is no such connection. Only the
 * main thread may use such a connection. */
uint16_t preload_port_of(int descriptor);
/* False if nothing could be read within this time. A null timeout means no limit. */
bool preload_await_input(int descriptor, const struct timespec *timeout);

#endif
