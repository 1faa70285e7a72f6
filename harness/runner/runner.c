#include "harness/runner/runner.h"

#include "engine/base/memory.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    AHEAD = 256, /* jobs may end so many places before their turn, for each child */
    /* An interrupt that comes just before the wait does not end it. */
    LOOK_EVERY_MILLISECONDS = 200,
};

struct place {
    struct job_end end;
    bool has_ended;
};

struct runner {
    const struct runner_task *task;
    struct child *children[JOBS_MAX];
    struct pollfd channels[JOBS_MAX]; /* -1: the child is idle */
    uint64_t jobs[JOBS_MAX];
    struct place *places; /* a ring over the jobs that were started and not taken */
    uint64_t started, taken;
    bool is_broken, has_enough;
};

static struct place *place_of(const struct runner *runner, uint64_t job) {
    return &runner->places[job % (runner->task->at_once * AHEAD)];
}

static bool may_start(const struct runner *runner) {
    return !runner->is_broken && runner->started < runner->task->count &&
           runner->started - runner->taken < runner->task->at_once * AHEAD;
}

static void start_more(struct runner *runner) {
    for (uint64_t i = 0; i < runner->task->at_once && may_start(runner); i++) {
        if (runner->channels[i].fd >= 0)
            continue;
        runner->channels[i].fd = child_ask(runner->children[i], runner->started);
        runner->is_broken = runner->channels[i].fd < 0;
        if (runner->is_broken)
            perror("dunlin-sim: cannot start a run");
        else
            runner->jobs[i] = runner->started++;
    }
}

static void tell_progress(const struct runner *runner) {
    for (uint64_t i = 0; runner->task->wait != NULL && i < runner->task->at_once; i++) {
        if (runner->channels[i].fd >= 0 && runner->jobs[i] == runner->taken)
            runner->task->wait(runner->task->context, child_progress(runner->children[i]));
    }
}

static void collect(struct runner *runner) {
    if (poll(runner->channels, runner->task->at_once, LOOK_EVERY_MILLISECONDS) <= 0) {
        tell_progress(runner);
        return;
    }
    for (uint64_t i = 0; i < runner->task->at_once; i++) {
        if (runner->channels[i].revents == 0)
            continue;
        struct place *place = place_of(runner, runner->jobs[i]);
        child_finish(runner->children[i], &place->end);
        place->has_ended = true;
        runner->channels[i].fd = -1;
    }
}

static void pass_next(struct runner *runner) {
    struct place *place = place_of(runner, runner->taken++);
    if (place->has_ended && !runner->has_enough)
        runner->has_enough = !runner->task->take(runner->task->context, &place->end);
    job_end_deinit(&place->end);
    place->has_ended = false;
}

bool runner_run(const struct runner_task *task) {
    CHECK(task->at_once > 0 && task->at_once <= JOBS_MAX);
    struct runner runner = {
        .task = task,
        .places = memory_allocate_zeroed(task->at_once * AHEAD, sizeof(struct place))};
    for (uint64_t i = 0; i < task->at_once; i++) {
        runner.children[i] = child_create(task->work, task->context);
        runner.channels[i] = (struct pollfd){.fd = -1, .events = POLLIN};
    }
    while (!runner.has_enough && !(task->is_interruptible && machine_interrupt() != 0)) {
        start_more(&runner);
        if (runner.taken == runner.started)
            break;
        if (place_of(&runner, runner.taken)->has_ended)
            pass_next(&runner);
        else
            collect(&runner);
    }
    for (uint64_t i = 0; i < task->at_once; i++)
        child_destroy(runner.children[i]);
    while (runner.taken < runner.started)
        pass_next(&runner);
    memory_release(runner.places);
    return !runner.is_broken;
}

void runner_insist(const struct job_end *end) {
    if (end->said.size > 0)
        (void)fwrite(end->said.data, 1, end->said.size, stderr);
    if (!end->is_done)
        exit(command_end(end->engine_checked ? EXIT_PROPERTY_FAILED : EXIT_PROGRAM_FAILED,
                         end->signal));
}
