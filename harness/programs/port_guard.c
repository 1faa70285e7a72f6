#include "harness/programs/port_guard.h"

#include "engine/base/min_max.h"
#include "harness/programs/tracer/call_table.h"
#include "harness/programs/tracer/isolation.h"

#include <linux/seccomp.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

static bool try_to_guard(void) {
    int gate[2];
    pid_t child = pipe(gate) == 0 ? fork() : -1;
    if (child < 0)
        return false;
    bool sees_memory = child > 0 && process_open_memory(child) >= 0;
    close(gate[1]);
    if (child == 0)
        _exit((int)read(gate[0], &(char){0}, 1));
    waitpid(child, NULL, 0);
    return sees_memory && call_filter_watch_connects() >= 0;
}

bool port_guard_is_possible(void) {
    return succeeds_in_child(try_to_guard);
}

bool port_guard_serve(int guard, const struct cluster_ports *ports) {
    struct seccomp_notif call = {0};
    union socket_address address = {0};
    if (ioctl(guard, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0)
        return true;
    struct seccomp_notif_resp answer = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    size_t size = min_u64((socklen_t)call.data.args[2], sizeof address);
    off_t place = (off_t)call.data.args[1];
    int memory = process_open_memory((pid_t)call.pid);
    bool is_safe = memory >= 0;
    /* A call that a signal has ended is no longer valid, and its memory is in other use. */
    if (pread(memory, &address, size, place) > 0 && cluster_ports_redirect(ports, &address) &&
        socket_is_stream((pid_t)call.pid, (int)call.data.args[0]))
        is_safe = ioctl(guard, SECCOMP_IOCTL_NOTIF_ID_VALID, &call.id) == 0 &&
                  pwrite(memory, &address, size, place) == (ssize_t)size;
    close(memory);
    if (is_safe)
        ioctl(guard, SECCOMP_IOCTL_NOTIF_SEND, &answer);
    return is_safe || ioctl(guard, SECCOMP_IOCTL_NOTIF_ID_VALID, &call.id) != 0;
}
