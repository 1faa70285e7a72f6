#include "server/client/socket_driver.h"

#include "server/client/at_once.h"
#include "server/client/descriptor_limit.h"
#include "server/log/notes.h"

#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

uint64_t change_milliseconds_now(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static void log_sentence(const char *sentence) {
    note_report(NOTE_INFO, "%s", sentence);
}

struct tool socket_driver_begin(void) {
    return (struct tool){.out = stdout,
                         .err = stderr,
                         .is_on_terminal = isatty(STDERR_FILENO) == 1,
                         .log = log_sentence,
                         .now = change_milliseconds_now()};
}

static void use_socket(struct tool_request *request) {
    struct client *client = request->client;
    if (request->kind == TOOL_CONNECTS) {
        (void)client_connect(client);
        return;
    }
    if (request->commands.size > 0)
        CHECK(redisAppendFormattedCommand(client->connection, (const char *)request->commands.data,
                                          request->commands.size) == REDIS_OK);
    request->reply = client_receive(client);
}

/* --- requests with a deadline ----------------------------------------------------------------- */

/* No timeout of a socket bounds a name server, or a node that sends its reply byte by byte. So a
 * thread performs the request on a copy of the client, and ends by itself if it is late. */
struct attempt {
    pthread_mutex_t lock;
    pthread_cond_t has_ended;
    bool is_done, is_abandoned;
    struct tool_request request;
    struct client client;
};

static void destroy(struct attempt *attempt) {
    pthread_mutex_destroy(&attempt->lock);
    pthread_cond_destroy(&attempt->has_ended);
    buffer_deinit(&attempt->request.commands);
    freeReplyObject(attempt->request.reply);
    client_close(&attempt->client);
    free(attempt);
}

static void *run_attempt(void *argument) {
    struct attempt *attempt = argument;
    use_socket(&attempt->request);
    pthread_mutex_lock(&attempt->lock);
    bool is_abandoned = attempt->is_abandoned;
    attempt->is_done = true;
    pthread_cond_signal(&attempt->has_ended);
    pthread_mutex_unlock(&attempt->lock);
    if (is_abandoned)
        destroy(attempt);
    return NULL;
}

/* Takes the request's commands and the client's connection over. */
static struct attempt *create_attempt(struct tool_request *request) {
    struct attempt *attempt = calloc(1, sizeof *attempt);
    CHECK(attempt != NULL);
    pthread_condattr_t attributes;
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(&attempt->has_ended, &attributes);
    pthread_condattr_destroy(&attributes);
    pthread_mutex_init(&attempt->lock, NULL);
    attempt->request = *request;
    attempt->client = *request->client;
    attempt->request.client = &attempt->client;
    request->commands = (struct buffer){0};
    request->client->link = NULL;
    return attempt;
}

static bool await_attempt(struct attempt *attempt, uint64_t deadline) {
    const struct timespec until = {.tv_sec = (time_t)(deadline / 1000),
                                   .tv_nsec = (long)(deadline % 1000 * 1000000)};
    pthread_mutex_lock(&attempt->lock);
    while (!attempt->is_done &&
           pthread_cond_timedwait(&attempt->has_ended, &attempt->lock, &until) == 0)
        continue;
    bool is_done = attempt->is_done;
    attempt->is_abandoned = !is_done;
    pthread_mutex_unlock(&attempt->lock);
    return is_done;
}

/* On a machine that has no thread left, only the timeouts of the socket bound the wait. */
static void use_socket_until_deadline(struct tool_request *request) {
    struct client *client = request->client;
    struct attempt *attempt = create_attempt(request);
    pthread_t thread;
    if (pthread_create(&thread, NULL, run_attempt, attempt) != 0) {
        use_socket(&attempt->request);
    } else if (await_attempt(attempt, client->deadline)) {
        pthread_join(thread, NULL);
    } else {
        pthread_detach(thread);
        (void)client_fail(client, "%s does not answer", client->address);
        return;
    }
    *client = attempt->client;
    request->reply = attempt->request.reply;
    attempt->client.link = NULL;
    attempt->request.reply = NULL;
    destroy(attempt);
}

/* --- all requests ----------------------------------------------------------------------------- */

static void run_job(void *context, uint32_t index) {
    const struct tool *parent = context;
    struct tool tool = tool_for_job(parent);
    tool.now = change_milliseconds_now();
    do
        parent->request.job(&tool, parent->request.context, index);
    while (socket_driver_perform(&tool));
}

bool socket_driver_perform(struct tool *tool) {
    struct tool_request *request = &tool->request;
    if (tool->phase != TOOL_WAITS)
        return false;
    switch (request->kind) {
    case TOOL_CONNECTS:
    case TOOL_RECEIVES:
        (request->client->deadline != 0 ? use_socket_until_deadline : use_socket)(request);
        break;
    case TOOL_PAUSES:
        (void)poll(NULL, 0, (int)request->milliseconds);
        break;
    case TOOL_RUNS_JOBS:
        (void)descriptors_raise(); /* Each job has a socket, and three with TLS. */
        at_once(request->count, run_job, tool);
        break;
    }
    tool_resume(tool, change_milliseconds_now());
    return true;
}
