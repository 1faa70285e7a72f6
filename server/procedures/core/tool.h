/* tool: an operator's procedure as a state machine, which takes replies and returns requests.
 *
 *     reply --> tool_resume() --> the procedure runs until it must wait --> tool->request
 *
 * A procedure has no socket, clock or exit(). A driver performs its requests: socket_driver.h for
 * the commands, and simulated_tool.h in the simulator, which so runs the commands' own code.
 *
 * A function that may wait is written from top to bottom, and is called again after each wait:
 *
 *     static bool ping_twice(struct tool *tool, struct client *client) {
 *         redisReply *reply;
 *         STEPS(int count;) {
 *             for (; my->count < 2; my->count++) {
 *                 AWAIT(reply = tool_ask(tool, client, "PING"));
 *                 if (reply == NULL)
 *                     return false;
 *                 freeReplyObject(reply);
 *             }
 *         }
 *         return true;
 *     }
 *
 * STEPS() jumps to the AWAIT() at which the function has stopped. Three rules follow:
 *
 * - Only the fields of `my` keep their values across an AWAIT(). They begin as zero.
 * - What stands before STEPS(), and the call in an AWAIT(), run again after each wait. So they must
 *   have no other effect. An awaited function's result is 0 while it waits.
 * - Every call that takes the tool and may wait stands in an AWAIT(), or is all that its caller
 *   does.
 */
#ifndef DUNLIN_SERVER_TOOL_H
#define DUNLIN_SERVER_TOOL_H

#include "engine/base/bytes.h"

#include <hiredis/hiredis.h>
#include <stdio.h>

struct tool;
struct client;

/* One of several procedures that run at once. It touches only its own item of the context. */
typedef void tool_job(struct tool *tool, void *context, uint32_t index);

enum tool_request_kind {
    TOOL_CONNECTS, /* `client` to its address, and logs in. A failure is left in its problem. */
    TOOL_RECEIVES, /* the next reply on `client`, after `commands` were sent there */
    TOOL_PAUSES,   /* for `milliseconds` */
    TOOL_RUNS_JOBS /* `count` of `job` at once, each with a tool_for_job(), until all have ended */
};

struct tool_request {
    enum tool_request_kind kind;
    struct client *client;
    struct buffer commands;
    redisReply *reply; /* The driver sets it. Null: the client's problem says why there is none. */
    uint64_t milliseconds;
    tool_job *job;
    void *context;
    uint32_t count;
};

/* The state of one function that has begun, and has not returned. */
struct tool_frame {
    struct tool *tool;
    struct tool_frame *caller, *callee;
    int step; /* the line of its AWAIT(); 0: its beginning */
};

struct tool {
    FILE *out, *err;
    bool is_on_terminal; /* `err` is one */
    /* Takes the place of `err` for tool_note(). It may be null. */
    void (*log)(const char *sentence);
    uint64_t now; /* milliseconds, on a clock that never steps */
    /* No request is made any more: each fails at once, so the procedure runs to its end. */
    bool is_killed;
    enum { TOOL_RUNS, TOOL_WAITS, TOOL_IS_ANSWERED } phase;
    struct tool_request request;
    struct tool_frame *outermost, *present;
};

/* --- for procedures --------------------------------------------------------------------------- */

/* The arguments declare the fields of `my`. A block follows. */
#define STEPS(...) STEPS_WITH_RETURN(return 0, __VA_ARGS__)
/* The same in a function without a result. */
#define VOID_STEPS(...) STEPS_WITH_RETURN(return, __VA_ARGS__)

#define STEPS_WITH_RETURN(RETURN, ...)                                                             \
    struct own_frame {                                                                             \
        struct tool_frame head;                                                                    \
        __VA_ARGS__                                                                                \
    };                                                                                             \
    [[gnu::cleanup(tool_leave)]] struct tool_frame *frame =                                        \
        tool_enter(tool, sizeof(struct own_frame));                                                \
    [[maybe_unused]] struct own_frame *my = (struct own_frame *)frame;                             \
    if (false) {                                                                                   \
    waits:                                                                                         \
        RETURN;                                                                                    \
    }                                                                                              \
    switch (frame->step)                                                                           \
    default:

#define AWAIT(call)                                                                                \
    do {                                                                                           \
        frame->step = __LINE__;                                                                    \
        [[fallthrough]];                                                                           \
    case __LINE__:                                                                                 \
        (call);                                                                                    \
        if (tool->phase == TOOL_WAITS)                                                             \
            goto waits;                                                                            \
    } while (false)

void tool_pause(struct tool *tool, uint64_t milliseconds);
/* Ten nodes that hang so cost no more time than one. */
void tool_run_jobs(struct tool *tool, uint32_t count, tool_job *job, void *context);
/* Prints "dunlin: ..." as a line of `err`, on a terminal over any line of progress. Returns false,
 * for `return tool_say(...)`. */
[[gnu::format(printf, 2, 3)]] bool tool_say(const struct tool *tool, const char *format, ...);
/* A sentence that a daemon writes to its log, and a command to `err`. */
void tool_note(const struct tool *tool, const char *sentence);

/* The first call makes the tool wait for its request, and returns false. The call after the answer
 * returns true. */
bool tool_has_waited(struct tool *tool);
struct tool_frame *tool_enter(struct tool *tool, size_t size);
void tool_leave(struct tool_frame **frame);

/* --- for drivers ------------------------------------------------------------------------------ */

/* Before each call of the procedure but the first, once its request has been performed. */
void tool_resume(struct tool *tool, uint64_t now);
struct tool tool_for_job(const struct tool *parent);

#endif
