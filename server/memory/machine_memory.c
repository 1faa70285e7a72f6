#include "server/memory/machine_memory.h"

#include "engine/base/min_max.h"

#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

enum { PATH_BYTES = 4096, GROUP_DEPTH_MAX = 32 };

/* The first or second number in a group's file. There is no limit when the file is not there, or
 * says "max" or -1. */
static uint64_t read_limit(const char *group, const char *name, bool is_second) {
    char path[3 * PATH_BYTES];
    (void)snprintf(path, sizeof path, "%s/%s", group, name);
    FILE *file = fopen(path, "r");
    long long number = 0;
    if (file == NULL)
        return UINT64_MAX;
    bool found = fscanf(file, is_second ? "%*s %lld" : "%lld", &number) == 1 && number > 0;
    (void)fclose(file);
    return found ? (uint64_t)number : UINT64_MAX;
}

/* Above memory.high, which systemd's MemoryHigh= sets, the kernel throttles the whole group. */
static uint64_t memory_of_group(const char *group, bool is_version_2) {
    if (!is_version_2)
        return read_limit(group, "memory.limit_in_bytes", false);
    return min_u64(read_limit(group, "memory.max", false), read_limit(group, "memory.high", false));
}

static uint64_t cores_of_group(const char *group, bool is_version_2) {
    uint64_t quota = read_limit(group, is_version_2 ? "cpu.max" : "cpu.cfs_quota_us", false);
    uint64_t period = is_version_2 ? read_limit(group, "cpu.max", true)
                                   : read_limit(group, "cpu.cfs_period_us", false);
    return quota == UINT64_MAX || period == UINT64_MAX ? UINT64_MAX : quota / period;
}

struct controller {
    const char *name;
    uint64_t (*limit_of)(const char *group, bool is_version_2);
};

/* A group is bound by its own limit and by those of all groups above it. */
static uint64_t limit_of_groups(const struct controller *controller, bool is_version_2,
                                char *group) {
    uint64_t limit = UINT64_MAX;
    for (int depth = 0; depth < GROUP_DEPTH_MAX; depth++) {
        char path[2 * PATH_BYTES];
        (void)snprintf(path, sizeof path, "/sys/fs/cgroup%s%s%s", is_version_2 ? "" : "/",
                       is_version_2 ? "" : controller->name, group);
        limit = min_u64(limit, controller->limit_of(path, is_version_2));
        char *last = strrchr(group, '/');
        if (last == NULL)
            break;
        *last = 0;
    }
    return limit;
}

static bool is_listed(const char *name, char *list) {
    for (const char *item; (item = strsep(&list, ",")) != NULL;) {
        if (strcmp(item, name) == 0)
            return true;
    }
    return false;
}

/* /proc/self/cgroup: "0::/path" of version 2, "7:cpu,cpuacct:/path" of version 1. */
static uint64_t limit_of_control_groups(const struct controller *controller) {
    FILE *file = fopen("/proc/self/cgroup", "r");
    char line[PATH_BYTES];
    uint64_t limit = UINT64_MAX;
    while (file != NULL && fgets(line, sizeof line, file) != NULL) {
        line[strcspn(line, "\n")] = 0;
        char *controllers = strchr(line, ':');
        char *group = controllers == NULL ? NULL : strchr(controllers + 1, ':');
        if (group == NULL)
            continue;
        *group++ = 0;
        bool is_version_2 = controllers[1] == 0;
        if (is_version_2 || is_listed(controller->name, controllers + 1))
            limit = min_u64(limit, limit_of_groups(controller, is_version_2, group));
    }
    if (file != NULL)
        (void)fclose(file);
    return limit;
}

/* `status` is what getrlimit() has answered. */
static uint64_t limit_of_process(int status, const struct rlimit *limit) {
    return status == 0 && limit->rlim_cur != RLIM_INFINITY ? limit->rlim_cur : UINT64_MAX;
}

uint64_t machine_memory(void) {
    struct rlimit limit;
    long pages = sysconf(_SC_PHYS_PAGES);
    long page = sysconf(_SC_PAGESIZE);
    uint64_t bytes = pages > 0 && page > 0 ? (uint64_t)pages * (uint64_t)page : UINT64_MAX;
    bytes =
        min_u64(bytes, limit_of_control_groups(&(struct controller){"memory", memory_of_group}));
    bytes = min_u64(bytes, limit_of_process(getrlimit(RLIMIT_AS, &limit), &limit));
    return min_u64(bytes, limit_of_process(getrlimit(RLIMIT_DATA, &limit), &limit));
}

uint32_t machine_cores(void) {
    cpu_set_t allowed;
    /* This fails on a machine with more cores than the set has bits. */
    uint64_t cores = sched_getaffinity(0, sizeof allowed, &allowed) == 0
                         ? (uint64_t)CPU_COUNT(&allowed)
                         : CPU_SETSIZE;
    cores = min_u64(cores, limit_of_control_groups(&(struct controller){"cpu", cores_of_group}));
    return cores > 0 ? (uint32_t)cores : 1;
}
