#include "harness/programs/tracer/tracee.h"

#include "harness/programs/tracer/simulator_line.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

enum { PATH_BYTES = 64, STATUS_BYTES = 16 << 10, RED_ZONE_BYTES = 128 };

int process_open_memory(pid_t thread) {
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "/proc/%d/mem", thread);
    return open(path, O_RDWR);
}

/* Docker 20.10 allows ptrace, but not the two faster calls. */
static bool copy_memory(const struct tracee *tracee, void *own, uint64_t address, size_t size,
                        bool writes) {
    struct iovec here = {own, size}, there = {(void *)address, size};
    ssize_t copied =
        (writes ? process_vm_writev : process_vm_readv)(tracee->id, &here, 1, &there, 1, 0);
    if (copied >= 0 || (errno != EPERM && errno != ENOSYS))
        return copied == (ssize_t)size;
    int memory = process_open_memory(tracee->id);
    if (memory < 0 && tracee_kernel_state(tracee) == 't')
        simulator_refuse("runs %s, which has changed its user or hidden its memory. Start the "
                         "simulator as that user",
                         tracee_describe(tracee, "comm", ""));
    copied = (writes ? pwritev : preadv)(memory, &here, 1, (off_t)address);
    close(memory);
    return copied == (ssize_t)size;
}

bool tracee_read(const struct tracee *tracee, uint64_t from, void *to, size_t size) {
    return from != 0 && copy_memory(tracee, to, from, size, false);
}

bool tracee_write(const struct tracee *tracee, uint64_t to, const void *from, size_t size) {
    return to != 0 && copy_memory(tracee, (void *)from, to, size, true);
}

const char *tracee_describe(const struct tracee *tracee, const char *file, const char *label) {
    static char text[STATUS_BYTES];
    (void)snprintf(text, sizeof text, "/proc/%d/%s", tracee->id, file);
    int opened = open(text, O_RDONLY);
    ssize_t size = read(opened, text, sizeof text - 1);
    close(opened);
    text[size > 0 ? size : 0] = 0;
    char *found = strstr(text, label);
    if (found == NULL)
        return "";
    found[strcspn(found, "\n")] = 0;
    return found + strlen(label);
}

char tracee_kernel_state(const struct tracee *tracee) {
    return tracee_describe(tracee, "status", "State:\t")[0];
}

bool tracee_has_signal(const struct tracee *tracee, const char *set, int number) {
    return (strtoull(tracee_describe(tracee, "status", set), NULL, 16) >> (number - 1) & 1) != 0;
}

bool tracee_stat(const struct tracee *tracee, int descriptor, struct stat *to) {
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", tracee->id, descriptor);
    return stat(path, to) == 0;
}

/* WNOWAIT leaves a death to the tracer's main loop. A killed main thread reports nothing until that
 * loop has reaped the others, so its state is checked whenever the tracer's timer interrupts. */
int tracee_step(const struct tracee *tracee) {
    siginfo_t news;
    int status;
    if (ptrace(PTRACE_SYSCALL, tracee->id, 0L, 0L) != 0)
        return -1;
    while (waitid(P_PID, (id_t)tracee->id, &news, WEXITED | WSTOPPED | WNOWAIT | __WALL) != 0) {
        if (errno != EINTR || tracee_kernel_state(tracee) == 'Z')
            return -1;
    }
    return news.si_code == CLD_TRAPPED && waitpid(tracee->id, &status, __WALL) > 0 ? status >> 8
                                                                                   : -1;
}

static void run_to(const struct tracee *tracee, int wanted) {
    for (int stop = 0; stop != wanted && stop != -1;)
        stop = tracee_step(tracee);
}

/* Makes the thread perform a call, from one exit to the next. */
static long inject(const struct tracee *tracee, struct system_call call) {
    tracee_rewind(tracee, &call);
    run_to(tracee, STOP_AT_CALL);
    run_to(tracee, STOP_AT_CALL);
    return tracee_result(tracee);
}

/* Makes the thread send the descriptor to `mailbox`, and brings it back to its call's entry. */
static void send_to_mailbox(const struct tracee *tracee, int descriptor, int mailbox) {
    struct letter {
        struct msghdr message;
        struct passed_descriptor passed;
        struct sockaddr_un address;
    } kept, *place = (struct letter *)(tracee->stack - RED_ZONE_BYTES) - 1;
    struct letter letter = {.message = {.msg_name = &place->address,
                                        .msg_namelen = sizeof letter.address,
                                        .msg_control = &place->passed,
                                        .msg_controllen = sizeof letter.passed},
                            .passed = passed_descriptor_of(descriptor)};
    uint64_t mask, all = UINT64_MAX;
    getsockname(mailbox, (struct sockaddr *)&letter.address, &letter.message.msg_namelen);
    /* Go's stacks are small, so the place may belong to another goroutine. */
    if (!tracee_read(tracee, (uint64_t)place, &kept, sizeof kept))
        return;
    tracee_write(tracee, (uint64_t)place, &letter, sizeof letter);
    ptrace(PTRACE_GETSIGMASK, tracee->id, sizeof mask, &mask);
    ptrace(PTRACE_SETSIGMASK, tracee->id, sizeof all, &all);
    tracee_replace_call(tracee, &(struct system_call){SYS_socket, {AF_UNIX, SOCK_DGRAM}});
    run_to(tracee, STOP_AT_CALL);
    uint64_t sender = (uint64_t)tracee_result(tracee);
    inject(tracee, (struct system_call){SYS_sendmsg, {sender, (uint64_t)place}});
    inject(tracee, (struct system_call){SYS_close, {sender}});
    tracee_write(tracee, (uint64_t)place, &kept, sizeof kept);
    tracee_rewind(tracee, &tracee->call);
    run_to(tracee, STOP_BY_FILTER);
    ptrace(PTRACE_SETSIGMASK, tracee->id, sizeof mask, &mask);
}

int tracee_try_borrow(const struct tracee *tracee, int descriptor) {
    return (int)syscall(SYS_pidfd_getfd, tracee->pidfd, descriptor, 0);
}

int tracee_borrow(const struct tracee *tracee) {
    int descriptor = (int)tracee->call.arguments[0];
    struct passed_descriptor copy = passed_descriptor_of(tracee_try_borrow(tracee, descriptor));
    if (copy.descriptor >= 0)
        return copy.descriptor;
    int mailbox = socket(AF_UNIX, SOCK_DGRAM, 0);
    struct sockaddr unnamed = {.sa_family = AF_UNIX}; /* unix(7), "Autobind feature" */
    simulator_require(mailbox >= 0, "socket");
    simulator_require(bind(mailbox, &unnamed, sizeof unnamed.sa_family) == 0, "bind");
    send_to_mailbox(tracee, descriptor, mailbox);
    struct msghdr message = {.msg_control = &copy, .msg_controllen = sizeof copy};
    bool has_arrived = recvmsg(mailbox, &message, MSG_DONTWAIT) >= 0;
    close(mailbox);
    return has_arrived ? copy.descriptor : -1;
}

bool socket_is_stream(pid_t thread, int descriptor) {
    char path[PATH_BYTES], protocol[PATH_BYTES] = "";
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", thread, descriptor);
    return getxattr(path, "system.sockprotoname", protocol, sizeof protocol - 1) < 0 ||
           strstr(protocol, "TCP") != NULL || strstr(protocol, "STREAM") != NULL;
}
