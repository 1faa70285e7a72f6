#include "harness/runner/child.h"

#include "engine/base/memory.h"
#include "harness/base/exit_code.h"
#include "harness/base/kept_memory.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum { SAID_BYTES_MAX = 16384 };

struct child {
    child_work *work;
    void *context;
    pid_t process; /* 0: none */
    int channel;   /* the number of a job goes there, and comes back when it is done */
    int answer_file, error_file;
    struct job_progress *progress; /* null until the first start */
    bool is_busy;
    uint64_t job;
    uint64_t cpu_before; /* that the process had used when the job began */
};

void job_end_deinit(struct job_end *end) {
    buffer_deinit(&end->answer);
    buffer_deinit(&end->said);
}

struct job_progress *child_progress(const struct child *child) {
    return child->progress;
}

/* --- the child -------------------------------------------------------------------------------- */

static void put(int file, struct bytes bytes, size_t at) {
    for (size_t done = 0; done < bytes.size;) {
        ssize_t wrote = pwrite(file, bytes.data + done, bytes.size - done, (off_t)(at + done));
        if (wrote <= 0) {
            perror("dunlin-sim: cannot hand over a result");
            _exit(EXIT_PROGRAM_FAILED);
        }
        done += (size_t)wrote;
    }
}

void child_answer(const struct child *child, struct bytes head, struct bytes rest) {
    put(child->answer_file, head, 0);
    put(child->answer_file, rest, head.size);
    CHECK(ftruncate(child->answer_file, (off_t)(head.size + rest.size)) == 0);
}

void child_append_said(const struct child *child, struct buffer *to) {
    output_read_back(child->error_file, SAID_BYTES_MAX, to);
}

[[noreturn]] static void serve(struct child *child) {
    uint64_t job;
    dup2(child->error_file, STDERR_FILENO);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    kept_memory_begin();
    while (read(child->channel, &job, sizeof job) == sizeof job &&
           child->work(child->context, job, child) &&
           write(child->channel, &job, sizeof job) == sizeof job)
        continue;
    _exit(EXIT_PASSED);
}

/* --- the parent ------------------------------------------------------------------------------- */

struct child *child_create(child_work *work, void *context) {
    struct child *child = memory_allocate_zeroed(1, sizeof *child);
    *child = (struct child){.work = work, .context = context, .answer_file = -1, .error_file = -1};
    return child;
}

static bool open_file(int *file, const char *name) {
    if (*file < 0)
        *file = memfd_create(name, MFD_CLOEXEC);
    return *file >= 0;
}

static bool share_progress(struct child *child) {
    void *shared = child->progress != NULL
                       ? child->progress
                       : mmap(NULL, sizeof *child->progress, PROT_READ | PROT_WRITE,
                              MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    child->progress = shared == MAP_FAILED ? NULL : shared;
    return child->progress != NULL;
}

static bool start(struct child *child) {
    int ends[2];
    if (!open_file(&child->answer_file, "answer") || !open_file(&child->error_file, "stderr") ||
        !share_progress(child) || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
        return false;
    (void)signal(SIGCHLD, SIG_DFL); /* if our caller ignores it, no status would be kept */
    (void)fflush(NULL);
    pid_t process = fork();
    int error = errno;
    child->channel = ends[process == 0];
    close(ends[process != 0]);
    if (process == 0)
        serve(child);
    if (process < 0)
        close(child->channel);
    child->process = process > 0 ? process : 0;
    child->cpu_before = 0;
    errno = error;
    return process > 0;
}

/* Returns the status of its end. */
static int reap(struct child *child, uint64_t *cpu) {
    /* Other children have inherited this end, so closing it would tell nothing. */
    shutdown(child->channel, SHUT_RDWR);
    close(child->channel);
    int status = machine_wait_for(child->process, cpu);
    child->process = 0;
    return status;
}

int child_ask(struct child *child, uint64_t job) {
    CHECK(!child->is_busy);
    if (child->process == 0 && !start(child))
        return -1;
    child->progress->done = child->progress->total = 0;
    child->is_busy = true;
    child->job = job;
    (void)send(child->channel, &job, sizeof job, MSG_NOSIGNAL); /* it fails if the child is dead */
    return child->channel;
}

static uint64_t since_before(const struct child *child, uint64_t cpu) {
    return cpu > child->cpu_before ? cpu - child->cpu_before : 0;
}

uint64_t child_cpu_nanoseconds(const struct child *child) {
    CHECK(child->is_busy);
    return since_before(child, cpu_nanoseconds_of(child->process));
}

void child_kill(const struct child *child) {
    CHECK(child->is_busy && child->process > 0);
    kill(child->process, SIGKILL);
}

static void take_file(int file, size_t limit, struct buffer *to) {
    buffer_clear(to);
    output_read_back(file, limit, to);
    CHECK(to->size == 0 || (ftruncate(file, 0) == 0 && lseek(file, 0, SEEK_SET) == 0));
}

void child_finish(struct child *child, struct job_end *end) {
    uint64_t job, cpu = 0;
    int status = 0;
    CHECK(child->is_busy);
    if (read(child->channel, &job, sizeof job) == sizeof job)
        cpu = cpu_nanoseconds_of(child->process);
    else
        status = reap(child, &cpu);
    end->job = child->job;
    end->cpu_nanoseconds = since_before(child, cpu);
    end->is_done = WIFEXITED(status) && WEXITSTATUS(status) == EXIT_PASSED;
    end->engine_checked = WIFEXITED(status) && WEXITSTATUS(status) == EXIT_PROPERTY_FAILED;
    end->signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    take_file(child->answer_file, SIZE_MAX, &end->answer);
    take_file(child->error_file, SAID_BYTES_MAX, &end->said);
    child->cpu_before = cpu;
    child->is_busy = false;
}

void child_destroy(struct child *child) {
    uint64_t cpu = 0;
    if (child->is_busy)
        child_kill(child);
    if (child->process != 0)
        (void)reap(child, &cpu);
    if (child->answer_file >= 0)
        close(child->answer_file);
    if (child->error_file >= 0)
        close(child->error_file);
    if (child->progress != NULL)
        (void)munmap(child->progress, sizeof *child->progress);
    memory_release(child);
}
