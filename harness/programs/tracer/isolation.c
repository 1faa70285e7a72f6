#include "harness/programs/tracer/isolation.h"

#include "engine/base/check.h"

#include <errno.h>
#include <fcntl.h>
#include <net/if.h>
#include <sched.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

enum { FIRST_ID = 10000, ID_RANGE = 20000, CLAIMS_PER_CORE_MAX = 64 };

static bool ends_well(pid_t child) {
    int status;
    return child > 0 && TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) == child && status == 0;
}

bool succeeds_in_child(bool (*attempt)(void)) {
    pid_t child = fork();
    if (child == 0)
        _exit(attempt() ? EXIT_SUCCESS : EXIT_FAILURE);
    return ends_well(child);
}

__attribute__((format(printf, 2, 3))) static bool write_setting(const char *path,
                                                                const char *format, ...) {
    int file = open(path, O_WRONLY);
    va_list arguments;
    if (file < 0)
        return false;
    va_start(arguments, format);
    bool is_written = vdprintf(file, format, arguments) > 0;
    va_end(arguments);
    close(file);
    return is_written;
}

/* Root gets no user namespace, in which it would lose its rights to other users' files. */
static bool unshare_all(void) {
    int spaces = CLONE_NEWNET | CLONE_NEWPID | CLONE_NEWNS;
    unsigned user = geteuid(), group = getegid();
    if (user == 0)
        return unshare(spaces) == 0;
    return unshare(spaces | CLONE_NEWUSER) == 0 && write_setting("/proc/self/setgroups", "deny") &&
           write_setting("/proc/self/uid_map", "%u %u 1", user, user) &&
           write_setting("/proc/self/gid_map", "%u %u 1", group, group);
}

static void continue_in_child(void) {
    pid_t child = fork();
    if (child != 0)
        _exit(ends_well(child) ? EXIT_SUCCESS : EXIT_FAILURE);
    prctl(PR_SET_PDEATHSIG, (long)SIGKILL);
}

static bool start_loopback(void) {
    int any = socket(AF_INET, SOCK_DGRAM, 0);
    bool is_up =
        ioctl(any, SIOCSIFFLAGS, &(struct ifreq){.ifr_name = "lo", .ifr_flags = IFF_UP}) == 0;
    close(any);
    return is_up;
}

bool isolation_enter(uint64_t seed) {
    if (!unshare_all())
        return false;
    continue_in_child();
    /* Without MS_SLAVE, the new /proc would spread to the machine (mount_namespaces(7)). */
    if (mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) != 0 ||
        mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, NULL) != 0)
        return false;
    /* Programs name files and locks after their process ids, so those must differ between them. */
    if (!write_setting("/proc/sys/kernel/ns_last_pid", "%d", FIRST_ID + (int)(seed % ID_RANGE)))
        return false;
    continue_in_child(); /* a child of process 1 would take itself for an orphan */
    return start_loopback();
}

static bool try_to_enter(void) {
    return isolation_enter(0);
}

bool isolation_is_possible(void) {
    return succeeds_in_child(try_to_enter);
}

/* A process has one affinity. The claim is the name of an abstract socket, which ends with it. */
static struct {
    unsigned depth;
    int socket;
    cpu_set_t allowed;
} claim;

static bool try_core(size_t core, int rank) {
    struct sockaddr_un name = {.sun_family = AF_UNIX};
    cpu_set_t only = {0};
    if (!CPU_ISSET(core, &claim.allowed))
        return false;
    CPU_SET(core, &only);
    (void)snprintf(name.sun_path + 1, sizeof name.sun_path - 1, "dunlin-core/%zu/%d", core, rank);
    return bind(claim.socket, (struct sockaddr *)&name, sizeof name) == 0 &&
           sched_setaffinity(0, sizeof only, &only) == 0;
}

void isolation_claim_core(void) {
    size_t current = (size_t)sched_getcpu();
    if (claim.depth++ > 0)
        return;
    claim.socket = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    sched_getaffinity(0, sizeof claim.allowed, &claim.allowed);
    for (int rank = 0; rank < CLAIMS_PER_CORE_MAX; rank++) {
        for (size_t i = 0; i < CPU_SETSIZE; i++) {
            if (try_core((current + i) % CPU_SETSIZE, rank))
                return;
        }
    }
}

void isolation_leave_core(void) {
    if (claim.depth > 0)
        sched_setaffinity(0, sizeof claim.allowed, &claim.allowed);
}

void isolation_release_core(void) {
    CHECK(claim.depth > 0);
    if (claim.depth == 1) {
        isolation_leave_core();
        close(claim.socket);
    }
    claim.depth--;
}
