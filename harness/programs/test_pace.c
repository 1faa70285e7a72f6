#include "harness/programs/test_pace.h"

#include "harness/base/machine.h"

#include <sys/stat.h>

static void note_time(struct timed_test *to, const struct test_section *test) {
    memcpy(to->name, test->test.name, sizeof to->name);
    to->took = test->took;
}

static void rank(struct timed_test slowest[SLOWEST_TESTS], const struct test_section *test) {
    int at = 0;
    while (at < SLOWEST_TESTS - 1 && strcmp(slowest[at].name, test->test.name) != 0)
        at++;
    if (slowest[at].took >= test->took)
        return;
    for (; at > 0 && slowest[at - 1].took < test->took; at--)
        slowest[at] = slowest[at - 1];
    note_time(&slowest[at], test);
}

bool test_pace_follow(struct test_pace *pace, struct test_timeline *tests) {
    uint64_t now = wall_nanoseconds();
    pace->running->name[0] = 0;
    for (; pace->followed < tests->count; pace->followed++) {
        struct test_section *test = &tests->items[pace->followed];
        bool is_running = pace->followed + 1 == tests->count && test->result == TEST_UNFINISHED;
        if (is_running) {
            test->took = now - test->began;
            note_time(pace->running, test);
        }
        if (test->test.name[0] != 0 && pace->startup == 0)
            pace->startup = test->began - pace->began;
        if (test->test.name[0] != 0 && pace->slowest != NULL)
            rank(pace->slowest, test);
        if (is_running)
            break;
        pace->finished += test->result == TEST_PASSED || test->result == TEST_FAILED;
    }
    bool is_due = pace->slice != 0 && pace->startup != 0 && !tests->is_unlinked &&
                  now - pace->began > pace->startup + pace->slice;
    if (pace->stop_file != NULL) {
        pace->is_cut |= is_due && !pace->is_cut && tests->has_hook &&
                        mknod(pace->stop_file, S_IFREG | S_IRUSR, 0) == 0;
        return false;
    }
    pace->is_cut |= is_due;
    return pace->is_cut || (pace->horizon != 0 && pace->finished >= pace->horizon);
}
