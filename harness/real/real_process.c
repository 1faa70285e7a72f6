#include "harness/real/real_process.h"

#include "engine/base/check.h"
#include "harness/base/exit_code.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NOT_STARTED = 127, RUN_MILLISECONDS_MAX = 300000, TEXT_SIZE = 128 };

[[noreturn]] void real_give_up(const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    (void)vfprintf(stderr, format, arguments);
    va_end(arguments);
    (void)fputc('\n', stderr);
    _exit(EXIT_PROGRAM_FAILED);
}

/* In a group of its own, so that Ctrl-C does not stop a node as if it had failed. */
pid_t process_fork(void) {
    pid_t parent = getpid(), child = fork();
    if (child < 0)
        real_give_up("cannot start a process: %s", strerror(errno));
    if (child == 0 &&
        (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent || setpgid(0, 0) != 0))
        _exit(NOT_STARTED);
    return child;
}

static void reset_signals(void) {
    sigset_t none;
    for (int number = 1; number < SIGRTMIN; number++)
        (void)signal(number, SIG_DFL);
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

/* They hold logins for the user's own cluster, and the way to the user's service manager. */
static void drop_settings(void) {
    static const char *const NAMES[] = {"DUNLIN_USER",          "DUNLIN_PASSWORD",
                                        "DUNLIN_TLS_AUTHORITY", "DUNLIN_TLS_CERTIFICATE",
                                        "DUNLIN_TLS_KEY",       "NOTIFY_SOCKET"};
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++)
        unsetenv(NAMES[i]);
}

pid_t process_start(const char *directory, const char *log, const char *const *arguments) {
    pid_t child = process_fork();
    if (child != 0)
        return child;
    reset_signals();
    drop_settings();
    int flags = O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC;
    int output = chdir(directory) == 0 ? open(log, flags, 0600) : -1;
    int input = open("/dev/null", O_RDONLY | O_CLOEXEC);
    if (input >= 0 && output >= 0 && dup2(input, STDIN_FILENO) >= 0 &&
        dup2(output, STDOUT_FILENO) >= 0 && dup2(output, STDERR_FILENO) >= 0)
        execvp(arguments[0], (char *const *)arguments);
    (void)fprintf(stderr, "cannot run %s: %s\n", arguments[0], strerror(errno));
    _exit(NOT_STARTED);
}

bool process_has_ended(pid_t *child, int *status) {
    if (*child == 0 || waitpid(*child, status, WNOHANG) != *child)
        return false;
    *child = 0;
    return true;
}

void process_stop(pid_t child) {
    siginfo_t state;
    kill(child, SIGSTOP);
    while (waitid(P_PID, (id_t)child, &state, WSTOPPED | WEXITED | WNOWAIT) != 0 && errno == EINTR)
        continue;
}

void process_kill(pid_t *child) {
    if (*child == 0)
        return;
    kill(*child, SIGKILL);
    while (waitpid(*child, NULL, 0) < 0 && errno == EINTR)
        continue;
    *child = 0;
}

bool process_run(const char *directory, const char *log, const char *const *arguments) {
    pid_t child = process_start(directory, log, arguments);
    int status = -1;
    for (int i = 0; i < RUN_MILLISECONDS_MAX && !process_has_ended(&child, &status); i++)
        poll(NULL, 0, 1);
    process_kill(&child);
    return status == 0;
}

unsigned long long process_waited(pid_t child) {
    char text[TEXT_SIZE], *second = NULL;
    (void)snprintf(text, sizeof text, "/proc/%d/schedstat", (int)child);
    FILE *file = fopen(text, "re");
    if (file == NULL)
        return 0;
    if (fgets(text, sizeof text, file) != NULL)
        second = strchr(text, ' ');
    (void)fclose(file);
    return second == NULL ? 0 : strtoull(second, NULL, 10);
}

bool process_has_socket(pid_t child, unsigned long long inode) {
    char wanted[TEXT_SIZE], text[TEXT_SIZE];
    ssize_t size = snprintf(wanted, sizeof wanted, "socket:[%llu]", inode);
    (void)snprintf(text, sizeof text, "/proc/%d/fd", (int)child);
    DIR *descriptors = opendir(text);
    if (descriptors == NULL)
        return false;
    int directory = dirfd(descriptors);
    CHECK(directory >= 0);
    bool has = false;
    for (const struct dirent *entry; !has && (entry = readdir(descriptors)) != NULL;)
        has = readlinkat(directory, entry->d_name, text, sizeof text) == size &&
              memcmp(text, wanted, (size_t)size) == 0;
    closedir(descriptors);
    return has;
}
