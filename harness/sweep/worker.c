#include "harness/sweep/worker.h"

#include "harness/base/exit_code.h"
#include "harness/sweep/worker_child.h"

#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

void stretch_advance(const struct sweep *sweep, struct stretch *stretch) {
    CHECK(stretch->count > 0);
    stretch->index++;
    stretch->count--;
    bool has_next = stretch->count == 0 || sweep_next(sweep, &stretch->first);
    CHECK(has_next);
}

struct run_report worker_report(const struct worker_task *task,
                                const struct worker_message *message) {
    const struct sweep_run *run = &task->stretch.first;
    const struct scenario_source *source = task->sweep->sources.items[run->source];
    return (struct run_report){.scenario = scenario_source_name(source),
                               .path = scenario_source_path(source),
                               .seed = run->seed,
                               .result = message->result,
                               .crashed = message->is_broken,
                               .engine_checked = message->engine_checked,
                               .cpu_nanoseconds = message->cpu,
                               .wall_nanoseconds = message->wall,
                               .out = message->has_left ? task->out : NULL};
}

void worker_read(int file, size_t limit, struct buffer *to) {
    off_t size = lseek(file, 0, SEEK_END);
    size_t wanted = size < 0 ? 0 : (size_t)size < limit ? (size_t)size : limit;
    uint8_t *into = buffer_reserve(to, wanted + 1);
    ssize_t got = pread(file, into, wanted, 0);
    to->size += got > 0 ? (size_t)got : 0;
}

bool worker_start(struct worker *worker, const struct worker_task *task) {
    worker->task = *task;
    worker->report_file = memfd_create("report", MFD_CLOEXEC);
    worker->error_file = memfd_create("stderr", MFD_CLOEXEC);
    fflush(NULL);
    worker->process = worker->report_file < 0 || worker->error_file < 0 ? -1 : fork();
    if (worker->process == 0)
        worker_child_run(worker);
    if (worker->process > 0)
        return true;
    if (worker->report_file >= 0)
        close(worker->report_file);
    if (worker->error_file >= 0)
        close(worker->error_file);
    worker->process = 0;
    return false;
}

/* Of a run that came to its end: for instance that its directory could not be written. */
static void pass_errors_on(int file) {
    struct buffer text = {0};
    worker_read(file, WORKER_CRASH_BYTES_MAX, &text);
    fwrite(text.data, 1, text.size, stderr);
    buffer_deinit(&text);
}

/* What kept the child from writing its report. */
static void describe_end(int wait_status, struct run_report *report, struct buffer *to) {
    bool killed = WIFSIGNALED(wait_status);
    report->timed_out = killed && WTERMSIG(wait_status) == SIGALRM;
    report->crashed = !report->timed_out;
    report->engine_checked =
        WIFEXITED(wait_status) && WEXITSTATUS(wait_status) == EXIT_PROPERTY_FAILED;
    if (report->crashed && killed)
        append_format(to, "it was ended by signal %d (%s)\n", WTERMSIG(wait_status),
                      strsignal(WTERMSIG(wait_status)));
}

void worker_collect(struct worker *worker, int wait_status) {
    worker->wait_status = wait_status;
    worker->taken = 0;
    worker->is_over = false;
    buffer_clear(&worker->messages);
    worker_read(worker->report_file, WORKER_REPORT_BYTES_MAX, &worker->messages);
}

/* The run that the process ended in, without a word of its own or with its last one. */
static void tell_end(struct worker *worker, const struct worker_message *message,
                     struct run_report *report, struct buffer *memory) {
    size_t crash = memory->size;
    if (message == NULL)
        describe_end(worker->wait_status, report, memory);
    if (message != NULL && !message->is_broken)
        pass_errors_on(worker->error_file);
    else
        worker_read(worker->error_file, WORKER_CRASH_BYTES_MAX, memory);
    report->story = bytes_of(memory->data, crash);
    report->crash = bytes_of(memory->data + crash, memory->size - crash);
    worker->is_over = true;
}

bool worker_next_report(struct worker *worker, struct run_report *report, struct buffer *memory) {
    struct worker_message message = {0};
    size_t left = worker->messages.size - worker->taken;
    bool is_whole = left >= sizeof message;
    bool has_ended_well = WIFEXITED(worker->wait_status) && WEXITSTATUS(worker->wait_status) == 0;
    if (worker->task.stretch.count == 0 || worker->is_over || (!is_whole && has_ended_well))
        return false;
    buffer_clear(memory);
    if (is_whole)
        memcpy(&message, worker->messages.data + worker->taken, sizeof message);
    worker->taken += is_whole ? sizeof message : 0;
    *report = worker_report(&worker->task, &message);
    if (message.is_last)
        buffer_append(memory, bytes_of(worker->messages.data + worker->taken,
                                       worker->messages.size - worker->taken));
    if (!is_whole || message.is_last)
        tell_end(worker, is_whole ? &message : NULL, report, memory);
    stretch_advance(worker->task.sweep, &worker->task.stretch);
    return true;
}

void worker_release(struct worker *worker) {
    if (!worker->is_over)
        pass_errors_on(worker->error_file);
    close(worker->report_file);
    close(worker->error_file);
    buffer_deinit(&worker->messages);
    worker->process = 0;
}

void worker_stop(struct worker *worker) {
    if (worker->process == 0)
        return;
    kill(worker->process, SIGKILL);
    waitpid(worker->process, NULL, 0);
    worker->is_over = true;
    worker_release(worker);
}
