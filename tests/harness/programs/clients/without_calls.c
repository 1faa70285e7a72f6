/* Runs a command on a system that denies some calls:
 *
 *     without_calls "unshare personality pidfd_getfd" dunlin-sim run ...
 */
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static const struct {
    const char *name;
    unsigned number;
} CALLS[] = {{"ptrace", SYS_ptrace},
             {"seccomp", SYS_seccomp},
             {"unshare", SYS_unshare},
             {"mount", SYS_mount},
             {"personality", SYS_personality},
             {"pidfd_getfd", SYS_pidfd_getfd},
             {"process_vm", SYS_process_vm_readv},
             {"process_vm", SYS_process_vm_writev}};

int main(int count, char **words) {
    if (count < 3 || prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) != 0)
        return 2;
    for (size_t i = 0; i < sizeof CALLS / sizeof CALLS[0]; i++) {
        struct sock_filter code[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
                                     BPF_JUMP(BPF_JMP | BPF_JEQ, CALLS[i].number, 0, 1),
                                     BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | EPERM),
                                     BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
        struct sock_fprog filter = {sizeof code / sizeof code[0], code};
        if (strstr(words[1], CALLS[i].name) != NULL &&
            prctl(PR_SET_SECCOMP, (long)SECCOMP_MODE_FILTER, &filter) != 0)
            return 2;
    }
    execvp(words[2], words + 2);
    return 127;
}
