#include "server/tools/client.h"

#include "server/daemon/address.h"
#include "server/tools/client_tls.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

enum { CONNECT_SECONDS = 3, HANDSHAKE_SECONDS = 30 };

/* Null when the login is refused. */
static redisContext *log_in(redisContext *connection, struct client_problem *problem) {
    struct login login = connect_login();
    if (login.user == NULL && login.password == NULL)
        return connection;
    const char *argv[3] = {"AUTH", login.user};
    int argc = login.user == NULL ? 2 : 3;
    argv[argc - 1] = login.password == NULL ? "" : login.password;
    redisReply *reply = client_try_to_ask(connection, argc, argv, NULL, problem);
    if (reply == NULL) {
        redisFree(connection);
        return NULL;
    }
    freeReplyObject(reply);
    return connection;
}

/* hiredis tries only one family of a name's addresses. It does name the error of a lookup. */
static redisContext *connect_to_any(const char *host, int port) {
    struct timeval timeout = {.tv_sec = CONNECT_SECONDS};
    struct address_list list;
    if (address_look_up(host, port, &list) != NULL)
        return redisConnectWithTimeout(host, port, timeout);
    redisContext *connection = NULL;
    for (uint32_t i = 0; i < list.count && (connection == NULL || connection->err != 0); i++) {
        char numeric[INET6_ADDRSTRLEN];
        address_host_text(&list.items[i], numeric);
        if (connection != NULL)
            redisFree(connection);
        connection = redisConnectWithTimeout(list.count == 1 ? host : numeric, port, timeout);
    }
    return connection;
}

/* True also when this process connects in plain text. */
static bool begin_tls(redisContext *connection, const char *address, const char *host, int seconds,
                      struct client_problem *problem) {
    struct buffer cause = {0};
    const struct tls_context *context = connect_tls_context(&cause);
    if (context != NULL && client_tls_begin(connection, context, host,
                                            seconds > 0 ? seconds : HANDSHAKE_SECONDS, &cause))
        return true;
    bool is_plain = cause.size == 0;
    if (!is_plain)
        snprintf(problem->sentence, sizeof problem->sentence, "TLS with %s fails: %.*s", address,
                 (int)cause.size, (const char *)cause.data);
    buffer_deinit(&cause);
    return is_plain;
}

redisContext *client_try_to_open(const struct client_options *options,
                                 struct client_problem *problem) {
    const char *address = options->address != NULL ? options->address : CLIENT_DEFAULT_ADDRESS;
    problem->is_said_by_node = problem->has_connected = false;
    char host[ADDRESS_TEXT_SIZE];
    int port;
    if (!address_split(address, host, &port)) {
        snprintf(problem->sentence, sizeof problem->sentence,
                 "'%s' is not an address: write HOST:PORT", address);
        return NULL;
    }
    redisContext *connection = connect_to_any(host, port);
    if (connection == NULL || connection->err != 0) {
        snprintf(problem->sentence, sizeof problem->sentence,
                 "no node answers at %s (%s); is it running? --address tells where", address,
                 connection == NULL ? "out of memory" : connection->errstr);
        if (connection != NULL)
            redisFree(connection);
        return NULL;
    }
    problem->has_connected = true;
    const char *name = options->server_name != NULL ? options->server_name : host;
    if (!begin_tls(connection, address, name, options->answer_seconds, problem)) {
        redisFree(connection);
        return NULL;
    }
    if (options->answer_seconds > 0) {
        struct timeval patience = {.tv_sec = options->answer_seconds};
        (void)redisSetTimeout(connection, patience);
    }
    return log_in(connection, problem);
}

redisReply *client_try_to_ask(redisContext *connection, int argc, const char **argv,
                              const size_t *sizes, struct client_problem *problem) {
    redisReply *reply = redisCommandArgv(connection, argc, argv, sizes);
    problem->is_said_by_node = false;
    if (reply == NULL && connection->err == REDIS_ERR_IO && errno == EAGAIN) {
        snprintf(problem->sentence, sizeof problem->sentence,
                 "the node at %s:%d takes connections, but does not answer", connection->tcp.host,
                 connection->tcp.port);
        return NULL;
    }
    if (reply == NULL) {
        snprintf(problem->sentence, sizeof problem->sentence, "the node closed the connection (%s)",
                 connection->errstr);
        return NULL;
    }
    if (reply->type == REDIS_REPLY_ERROR) {
        snprintf(problem->sentence, sizeof problem->sentence, "%s", reply->str);
        problem->is_said_by_node = true;
        freeReplyObject(reply);
        return NULL;
    }
    return reply;
}

redisContext *client_open(const struct client_options *options) {
    struct client_problem problem;
    redisContext *connection = client_try_to_open(options, &problem);
    if (connection == NULL)
        fprintf(stderr, "dunlin: %s\n", problem.sentence);
    return connection;
}

redisReply *client_ask(redisContext *connection, int argc, const char **argv, const size_t *sizes) {
    struct client_problem problem;
    redisReply *reply = client_try_to_ask(connection, argc, argv, sizes, &problem);
    if (reply == NULL)
        fprintf(stderr, "dunlin: %s\n", problem.sentence);
    return reply;
}
