#include "server/procedures/core/tool.h"

#include "engine/base/check.h"

#include <stdarg.h>
#include <stdlib.h>

struct tool_frame *tool_enter(struct tool *tool, size_t size) {
    CHECK(tool->phase != TOOL_WAITS); /* A call before this one lacks its AWAIT(). */
    struct tool_frame **frame = tool->present == NULL ? &tool->outermost : &tool->present->callee;
    if (*frame == NULL) {
        CHECK(tool->phase == TOOL_RUNS);
        *frame = calloc(1, size);
        CHECK(*frame != NULL);
        **frame = (struct tool_frame){.tool = tool, .caller = tool->present};
    }
    tool->present = *frame;
    return *frame;
}

void tool_leave(struct tool_frame **frame) {
    struct tool *tool = (*frame)->tool;
    CHECK(tool->present == *frame && tool->phase != TOOL_IS_ANSWERED);
    tool->present = (*frame)->caller;
    if (tool->phase == TOOL_WAITS)
        return;
    *(tool->present == NULL ? &tool->outermost : &tool->present->callee) = NULL;
    free(*frame);
}

bool tool_has_waited(struct tool *tool) {
    CHECK(tool->phase != TOOL_WAITS);
    tool->phase = tool->phase == TOOL_RUNS && !tool->is_killed ? TOOL_WAITS : TOOL_RUNS;
    return tool->phase == TOOL_RUNS;
}

void tool_resume(struct tool *tool, uint64_t now) {
    CHECK(tool->phase == TOOL_WAITS && tool->present == NULL);
    tool->phase = TOOL_IS_ANSWERED;
    tool->now = now;
    buffer_deinit(&tool->request.commands);
}

struct tool tool_for_job(const struct tool *parent) {
    return (struct tool){.out = parent->out,
                         .err = parent->err,
                         .is_on_terminal = parent->is_on_terminal,
                         .log = parent->log,
                         .now = parent->now,
                         .is_killed = parent->is_killed};
}

void tool_pause(struct tool *tool, uint64_t milliseconds) {
    tool->request.kind = TOOL_PAUSES;
    tool->request.milliseconds = milliseconds;
    if (tool_has_waited(tool) && tool->is_killed)
        tool->now += milliseconds;
}

void tool_run_jobs(struct tool *tool, uint32_t count, tool_job *job, void *context) {
    for (uint32_t i = 0; tool->is_killed && tool->phase == TOOL_RUNS && i < count; i++) {
        struct tool own = tool_for_job(tool);
        job(&own, context, i);
    }
    tool->request.kind = TOOL_RUNS_JOBS;
    tool->request.job = job;
    tool->request.context = context;
    tool->request.count = count;
    (void)tool_has_waited(tool);
}

bool tool_say(const struct tool *tool, const char *format, ...) {
    char *sentence;
    va_list arguments;
    va_start(arguments, format);
    CHECK(vasprintf(&sentence, format, arguments) >= 0);
    va_end(arguments);
    (void)fprintf(tool->err, "%sdunlin: %s\n", tool->is_on_terminal ? "\r\033[K" : "", sentence);
    free(sentence);
    return false;
}

void tool_note(const struct tool *tool, const char *sentence) {
    if (tool->log != NULL)
        tool->log(sentence);
    else
        (void)tool_say(tool, "%s", sentence);
}
