/* What both libraries replace with the help of the clock and the random numbers. */
#include "harness/programs/preload/preload.h"

#include <stdlib.h>
#include <sys/time.h>
#include <unistd.h>

REPLACE(int, gettimeofday, struct timeval *to, struct timezone *zone) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    if (to != NULL)
        *to = (struct timeval){time.tv_sec, time.tv_nsec / THOUSAND};
    if (zone != NULL)
        *zone = (struct timezone){0};
    return 0;
}

REPLACE(time_t, time, time_t *to) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    if (to != NULL)
        *to = time.tv_sec;
    return time.tv_sec;
}

/* libuuid would mix in the machine's address and a counter from a file. The token of redis-py's
 * Lock is such an id. This one has version 1 of RFC 4122, with a random node. */
REPLACE(int, uuid_generate_time_safe, uint8_t *id) {
    static const uint8_t PLACES[] = {3, 2, 1, 0, 5, 4, 7, 6}; /* of the time's bytes */
    static const uint64_t SECONDS_SINCE_1582 = 12219292800;
    struct timespec day;
    clock_gettime(CLOCK_REALTIME, &day);
    uint64_t ticks =
        ((uint64_t)day.tv_sec + SECONDS_SINCE_1582) * (BILLION / 100) + (uint64_t)day.tv_nsec / 100;
    for (size_t i = 0; i < sizeof PLACES; i++)
        id[PLACES[i]] = (uint8_t)(ticks >> 8 * i);
    if (getentropy(id + 8, 8) != 0)
        abort();
    id[6] |= 0x10;
    id[8] = (id[8] & 0x3f) | 0x80;
    return -1;
}
