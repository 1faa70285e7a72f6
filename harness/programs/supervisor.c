#include "harness/programs/supervisor.h"

#include "harness/programs/port_guard.h"
#include "harness/programs/tracer/call_table.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum { SIGNAL_SENT = -1, NOT_STARTED = 127, TEXT_SIZE = 320 };
/* The only descriptors that the supervisor keeps. */
enum { LINE, GUARD };

static void tell(int line, int number) {
    (void)send(line, &number, sizeof number, MSG_NOSIGNAL);
}

static ssize_t hear(int line, int *number, int flags) {
    return TEMP_FAILURE_RETRY(recv(line, number, sizeof *number, flags));
}

static bool is_child(const char *process) {
    char text[TEXT_SIZE];
    (void)snprintf(text, sizeof text, "/proc/%s/stat", process);
    int file = open(text, O_RDONLY);
    if (file < 0)
        return false;
    ssize_t size = read(file, text, sizeof text - 1);
    close(file);
    text[size > 0 ? size : 0] = 0;
    const char *name_end = strrchr(text, ')');
    return name_end != NULL && strtol(name_end + strlen(") S"), NULL, 10) == getpid();
}

/* A child's id is not given out again until we have waited for it, so this hits nobody else. */
static bool kill_children(void) {
    bool any = false;
    DIR *all = opendir("/proc");
    if (all == NULL)
        return false;
    for (const struct dirent *entry; (entry = readdir(all)) != NULL;) {
        pid_t process = (pid_t)strtol(entry->d_name, NULL, 10);
        any |= process > 0 && is_child(entry->d_name) && kill(process, SIGKILL) == 0;
    }
    closedir(all);
    return any;
}

/* Leaves the program itself unreaped, so that its id still names its group. */
static bool reap_orphans_until(pid_t program) {
    for (;;) {
        siginfo_t ended = {0};
        if (waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) != 0 || ended.si_pid == 0)
            return false;
        if (ended.si_pid == program)
            return true;
        waitpid(ended.si_pid, NULL, 0);
    }
}

static void signal_all(pid_t program, int number) {
    if (kill(-program, number) != 0)
        kill(program, number);
}

/* Serves the line and the guard until the program must end. False if the guard has failed. */
static bool serve(pid_t program, const struct cluster_ports *guarded, const sigset_t *blocked) {
    struct pollfd awaited[] = {{LINE, POLLIN, 0},
                               {guarded != NULL ? GUARD : -1, POLLIN, 0},
                               {signalfd(-1, blocked, SFD_NONBLOCK), POLLIN, 0}};
    struct signalfd_siginfo unused;
    int number;
    while (!reap_orphans_until(program)) {
        (void)poll(awaited, 3, -1);
        if ((awaited[GUARD].revents & POLLIN) != 0 && !port_guard_serve(GUARD, guarded))
            return false;
        if (read(awaited[2].fd, &unused, sizeof unused) > 0 || awaited[LINE].revents == 0)
            continue;
        if (hear(LINE, &number, 0) <= 0)
            break;
        signal_all(program, number);
        tell(LINE, SIGNAL_SENT);
    }
    return true;
}

[[noreturn]] static void supervise(pid_t program, const struct cluster_ports *guarded,
                                   const sigset_t *blocked) {
    bool was_served = serve(program, guarded, blocked);
    int status = 0;
    signal_all(program, SIGKILL);
    waitpid(program, &status, 0);
    for (pid_t ended = 1; ended > 0;) {
        ended = waitpid(-1, NULL, WNOHANG);
        if (ended == 0 && kill_children())
            ended = wait(NULL);
    }
    tell(LINE, was_served ? status : SUPERVISOR_CANNOT_GUARD);
    _exit(0);
}

[[noreturn]] static void become_supervisor(int line, int errors,
                                           const struct supervised_task *task) {
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, NULL);
    for (int number = 1; number < SIGRTMIN; number++)
        (void)signal(number, SIG_DFL);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    if (!task->has_terminal) /* it must survive a kill of the simulator's whole group */
        setsid();
    int guard = task->guarded != NULL ? call_filter_watch_connects() : -1;
    pid_t program = task->guarded == NULL || guard >= 0 ? fork() : -1;
    if (program > 0) {
        dup2(line, LINE);
        closefrom(guard >= 0 && dup2(guard, GUARD) == GUARD ? GUARD + 1 : GUARD);
        supervise(program, task->guarded, &all);
    }
    if (program == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (!task->has_terminal)
            setpgid(0, 0);
        sigprocmask(SIG_UNBLOCK, &all, NULL);
        task->become(task->context);
    }
    tell(errors, errno);
    _exit(NOT_STARTED);
}

bool supervisor_start(struct supervisor *supervisor, const struct supervised_task *task) {
    int line[2] = {-1, -1}, errors[2] = {-1, -1}, type = SOCK_SEQPACKET | SOCK_CLOEXEC;
    bool has_lines =
        socketpair(AF_UNIX, type, 0, line) == 0 && socketpair(AF_UNIX, type, 0, errors) == 0;
    pid_t process = has_lines ? fork() : -1;
    if (process == 0)
        become_supervisor(line[1], errors[1], task);
    int error = process < 0 ? errno : 0;
    close(line[1]);
    close(errors[1]);
    (void)hear(errors[0], &error, 0); /* a successful exec closes it */
    close(errors[0]);
    if (process > 0)
        *supervisor = (struct supervisor){process, line[0]};
    else
        close(line[0]);
    errno = error;
    return error == 0;
}

void supervisor_signal(const struct supervisor *supervisor, int number) {
    tell(supervisor->line, number);
    if (hear(supervisor->line, &number, MSG_PEEK) > 0 && number == SIGNAL_SENT)
        (void)hear(supervisor->line, &number, 0);
}

bool supervisor_has_ended(const struct supervisor *supervisor, int *status) {
    *status = SIGKILL; /* if the supervisor itself was killed */
    return hear(supervisor->line, status, MSG_DONTWAIT) >= 0;
}

void supervisor_end(struct supervisor *supervisor) {
    if (supervisor->process == 0)
        return;
    shutdown(supervisor->line, SHUT_RDWR);
    close(supervisor->line);
    (void)TEMP_FAILURE_RETRY(waitpid(supervisor->process, NULL, 0));
    *supervisor = (struct supervisor){0};
}
