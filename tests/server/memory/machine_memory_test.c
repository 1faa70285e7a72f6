/* How much memory the process may use, on a system whose control groups are as a test says. */
#include "server/memory/machine_memory.h"

#include <errno.h>
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { FILES_MAX = 6, MIB = 1 << 20 };

struct file {
    char *path, *text;
};

/* Libraries may open files while they are loaded, before any test has named some. */
static const struct file NO_FILES[FILES_MAX];
static const struct file *files = NO_FILES;

/* The linker takes it for fopen(), whatever the headers make of that name. */
FILE *open_instead(const char *path, const char *mode) __asm__("fopen");

/* There are no other files than these. */
FILE *open_instead(const char *path, const char *mode) {
    for (int i = 0; i < FILES_MAX && files[i].path != NULL; i++) {
        if (strcmp(files[i].path, path) == 0)
            return fmemopen(files[i].text, strlen(files[i].text), mode);
    }
    errno = ENOENT;
    return NULL;
}

static uint64_t memory_with(const struct file *there) {
    files = there;
    return machine_memory();
}

static void the_least_limit_of_all_groups_around_the_process_counts(void **state) {
    (void)state;
    uint64_t whole = memory_with((struct file[FILES_MAX]){{0}});
    assert_true(whole > 9 * MIB);
    static char LINE[] = "0::/machine/pod/box\n";
    static char *const LEVELS[] = {"", "/machine", "/machine/pod", "/machine/pod/box"};
    for (int least = 0; least < 4; least++) {
        struct file there[FILES_MAX] = {{"/proc/self/cgroup", LINE}};
        char paths[4][64];
        for (int i = 0; i < 4; i++) {
            snprintf(paths[i], sizeof paths[i], "/sys/fs/cgroup%s/memory.max", LEVELS[i]);
            there[i + 1] = (struct file){paths[i], i == least ? "8388608\n"
                                                   : i == 1   ? "max\n"
                                                              : "9437184\n"};
        }
        assert_int_equal(memory_with(there), 8 * MIB);
    }
}

static void older_control_groups_count_as_well(void **state) {
    (void)state;
    assert_int_equal(
        memory_with((struct file[FILES_MAX]){
            {"/proc/self/cgroup", "12:cpu,cpuacct:/a\n7:memory:/a/b\n"},
            {"/sys/fs/cgroup/memory/a/b/memory.limit_in_bytes", "9223372036854771712\n"},
            {"/sys/fs/cgroup/memory/a/memory.limit_in_bytes", "8388608\n"}}),
        8 * MIB);
}

int sched_getaffinity(pid_t process, size_t size, cpu_set_t *allowed) {
    (void)process;
    CPU_ZERO_S(size, allowed);
    for (size_t core = 0; core < 12; core += 2)
        CPU_SET_S(core, size, allowed);
    return 0;
}

static uint32_t cores_with(const struct file *there) {
    files = there;
    return machine_cores();
}

static void cores_are_the_least_of_affinity_and_quotas(void **state) {
    (void)state;
    static const struct {
        char *quota;
        uint32_t cores;
    } CASES[] = {{"max 100000\n", 6}, {"900000 100000\n", 6}, {"175000 50000\n", 3}, {"1 9\n", 1}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++)
        assert_int_equal(
            cores_with((struct file[FILES_MAX]){{"/proc/self/cgroup", "0::/pod/box\n"},
                                                {"/sys/fs/cgroup/pod/box/cpu.max", "max 100\n"},
                                                {"/sys/fs/cgroup/pod/cpu.max", CASES[i].quota}}),
            CASES[i].cores);
    assert_int_equal(cores_with((struct file[FILES_MAX]){
                         {"/proc/self/cgroup", "3:cpuset:/b\n12:cpu,cpuacct:/a\n"},
                         {"/sys/fs/cgroup/cpu/a/cpu.cfs_quota_us", "400000\n"},
                         {"/sys/fs/cgroup/cpu/a/cpu.cfs_period_us", "100000\n"},
                         {"/sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1\n"},
                         {"/sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n"}}),
                     4);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_least_limit_of_all_groups_around_the_process_counts),
        cmocka_unit_test(older_control_groups_count_as_well),
        cmocka_unit_test(cores_are_the_least_of_affinity_and_quotas),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
