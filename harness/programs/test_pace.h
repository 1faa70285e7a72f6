/* test_pace: how much real time the tests of a run take, and when a run has seen enough of them.
 *
 *     struct test_pace pace = {.slice = 6 * SUITE_SECOND, .began = wall_nanoseconds(), ...};
 *     if (test_pace_follow(&pace, &tests)) ...         // stop the run
 */
#ifndef DUNLIN_HARNESS_TEST_PACE_H
#define DUNLIN_HARNESS_TEST_PACE_H

#include "harness/programs/test_timeline.h"

enum { SLOWEST_TESTS = 3 };

struct timed_test {
    char name[TEST_TEXT_MAX];
    uint64_t took;
};

/* Times are nanoseconds of the machine. */
struct test_pace {
    uint64_t slice;   /* The run is cut once its tests have taken this long. 0: never. */
    uint32_t horizon; /* The run is stopped after this many tests. 0: after all. */
    const char
        *stop_file; /* If set, a cut creates this file, and the hook skips the other tests. */
    /* The parent shares these, to read them after it has killed the run. `slowest` may be null. */
    struct timed_test *running, *slowest;
    uint64_t began;

    uint64_t startup; /* The time until the first test. */
    uint32_t followed, finished;
    bool is_cut;
};

/* Returns true if the run must be stopped. */
bool test_pace_follow(struct test_pace *pace, struct test_timeline *tests);

#endif
