#include "server/procedures/core/node_client.h"

#include "engine/redis/resp.h"

#include <stdarg.h>

void client_close(struct client *client) {
    if (client->link != NULL)
        client->hang_up(client->link);
    client->link = NULL;
}

bool client_fail(struct client *client, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(client->problem.sentence, sizeof client->problem.sentence, format, arguments);
    va_end(arguments);
    client->problem.is_said_by_node = false;
    client_close(client);
    return false;
}

bool client_is_refused(const struct client *client, const char *code) {
    return client->problem.is_said_by_node && error_has_code(client->problem.sentence, code);
}

void client_prepare(struct client *client, const struct client_options *options) {
    client_close(client);
    (void)snprintf(client->address, sizeof client->address, "%s",
                   options->address != NULL ? options->address : CLIENT_DEFAULT_ADDRESS);
    client->server_name = options->server_name;
    client->answer_seconds = options->answer_seconds;
    client->socket_seconds = 0;
    client->deadline = options->deadline;
    client->problem.is_said_by_node = client->problem.has_connected = false;
}

redisReply *client_unless_error(struct client *client, redisReply *reply) {
    if (reply->type != REDIS_REPLY_ERROR)
        return reply;
    (void)snprintf(client->problem.sentence, sizeof client->problem.sentence, "%s", reply->str);
    client->problem.is_said_by_node = true;
    freeReplyObject(reply);
    return NULL;
}

/* --- requests --------------------------------------------------------------------------------- */

bool tool_connect(struct tool *tool, struct client *client, const struct client_options *options) {
    if (tool->phase == TOOL_RUNS)
        client_prepare(client, options);
    tool->request.kind = TOOL_CONNECTS;
    tool->request.client = client;
    return tool_has_waited(tool) && client->link != NULL;
}

static void append(struct tool *tool, const char *format, va_list arguments) {
    char *command;
    int size = redisvFormatCommand(&command, format, arguments);
    CHECK(size >= 0);
    buffer_append(&tool->request.commands, bytes_of(command, (size_t)size));
    redisFreeCommand(command);
}

void tool_append(struct tool *tool, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    append(tool, format, arguments);
    va_end(arguments);
}

void tool_append_words(struct tool *tool, const struct bytes *words, uint32_t count) {
    resp_put_array(&tool->request.commands, count);
    for (uint32_t i = 0; i < count; i++)
        resp_put_bulk(&tool->request.commands, words[i]);
}

redisReply *tool_receive(struct tool *tool, struct client *client) {
    struct tool_request *request = &tool->request;
    if (tool->is_killed)
        client_close(client);
    if (tool->phase == TOOL_RUNS && client->link == NULL) {
        buffer_deinit(&request->commands);
        return NULL;
    }
    request->kind = TOOL_RECEIVES;
    request->client = client;
    redisReply *reply = tool_has_waited(tool) ? request->reply : NULL;
    request->reply = NULL;
    return reply;
}

redisReply *tool_ask(struct tool *tool, struct client *client, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    if (tool->phase == TOOL_RUNS)
        append(tool, format, arguments);
    va_end(arguments);
    return tool_receive(tool, client);
}

redisReply *tool_ask_once(struct tool *tool, const struct client_options *options,
                          struct client_problem *problem, const char *command) {
    redisReply *reply;
    STEPS(struct client client;) {
        AWAIT(tool_connect(tool, &my->client, options));
        AWAIT(reply = tool_ask(tool, &my->client, command));
    }
    client_close(&my->client);
    if (problem != NULL)
        *problem = my->client.problem;
    return reply;
}
