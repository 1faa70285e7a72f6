#include "server/client/client.h"

#include "engine/redis/resp.h"
#include "server/client/client_tls.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { HANDSHAKE_SECONDS = 30 };

static void hang_up(void *connection) {
    redisFree(connection);
}

void client_adopt(struct client *client, redisContext *connection) {
    client->connection = connection;
    client->hang_up = hang_up;
}

bool client_complain(const struct client *client) {
    (void)fprintf(stderr, "dunlin: %s\n", client->problem.sentence);
    return false;
}

/* --- connecting ------------------------------------------------------------------------------- */

static bool log_in(struct client *client) {
    struct login login = connect_login();
    if (login.user == NULL && login.password == NULL)
        return true;
    const char *password = login.password == NULL ? "" : login.password;
    redisReply *reply = login.user == NULL ? client_ask(client, "AUTH %s", password)
                                           : client_ask(client, "AUTH %s %s", login.user, password);
    if (reply == NULL)
        client_close(client);
    freeReplyObject(reply);
    return client->connection != NULL;
}

/* hiredis tries only one family of a name's addresses. It does name the error of a lookup. */
static redisContext *connect_to_any(const char *host, int port) {
    struct timeval timeout = {.tv_sec = CLIENT_CONNECT_SECONDS};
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
static bool begin_tls(struct client *client, const char *host, int seconds) {
    struct buffer cause = {0};
    const struct tls_context *context = connect_tls_context(&cause);
    if (context != NULL && client_tls_begin(client->connection, context, host,
                                            seconds > 0 ? seconds : HANDSHAKE_SECONDS, &cause))
        return true;
    bool is_plain =
        cause.size == 0 || client_fail(client, "TLS with %s fails: %.*s", client->address,
                                       (int)cause.size, (const char *)cause.data);
    buffer_deinit(&cause);
    return is_plain;
}

bool client_open(struct client *client, const struct client_options *options) {
    client_prepare(client, options);
    return client_connect(client);
}

static void set_timeout(struct client *client) {
    if (client->answer_seconds != client->socket_seconds)
        (void)redisSetTimeout(client->connection,
                              (struct timeval){.tv_sec = client->answer_seconds});
    client->socket_seconds = client->answer_seconds;
}

bool client_connect(struct client *client) {
    const char *address = client->address;
    char host[ADDRESS_TEXT_SIZE];
    int port;
    if (!address_split(address, host, &port))
        return client_fail(client, "'%s' is not an address: write HOST:PORT", address);
    client_adopt(client, connect_to_any(host, port));
    if (client->connection == NULL || client->connection->err != 0)
        return client_fail(
            client, "no node answers at %s (%s); is it running? --address tells where", address,
            client->connection == NULL ? "out of memory" : client->connection->errstr);
    client->problem.has_connected = true;
    const char *name = client->server_name != NULL ? client->server_name : host;
    if (!begin_tls(client, name, client->answer_seconds))
        return false;
    set_timeout(client);
    return log_in(client);
}

bool client_claim_reserve(struct client *client) {
    freeReplyObject(client_ask(client, "DADDRESS"));
    return client->connection != NULL;
}

/* --- asking ----------------------------------------------------------------------------------- */

void client_append(struct client *client, const char *command, struct bytes key,
                   const char *option) {
    struct buffer text = {0};
    resp_put_array(&text, option != NULL ? 3 : 2);
    resp_put_text(&text, command);
    resp_put_bulk(&text, key);
    if (option != NULL)
        resp_put_text(&text, option);
    (void)redisAppendFormattedCommand(client->connection, (const char *)text.data, text.size);
    buffer_deinit(&text);
}

redisReply *client_receive(struct client *client) {
    void *received = NULL;
    if (client->connection == NULL)
        return NULL;
    set_timeout(client);
    if (redisGetReply(client->connection, &received) != REDIS_OK) {
        if (client->connection->err == REDIS_ERR_IO && errno == EAGAIN)
            client_fail(client, "the node at %s takes connections, but does not answer",
                        client->address);
        else
            client_fail(client, "the node at %s closed the connection (%s)", client->address,
                        client->connection->errstr);
        return NULL;
    }
    return client_unless_error(client, received);
}

static redisReply *ask(struct client *client, const char *format, va_list arguments) {
    if (client->connection != NULL)
        CHECK(redisvAppendCommand(client->connection, format, arguments) == REDIS_OK);
    return client_receive(client);
}

redisReply *client_ask(struct client *client, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    redisReply *reply = ask(client, format, arguments);
    va_end(arguments);
    return reply;
}

redisReply *client_ask_words(struct client *client, const char **words) {
    int count = 0;
    while (words[count] != NULL)
        count++;
    if (client->connection != NULL)
        CHECK(redisAppendCommandArgv(client->connection, count, words, NULL) == REDIS_OK);
    return client_receive(client);
}

redisReply *client_ask_once(const struct client_options *options, struct client_problem *problem,
                            const char *format, ...) {
    struct client client = {0};
    client_open(&client, options);
    va_list arguments;
    va_start(arguments, format);
    redisReply *reply = ask(&client, format, arguments);
    va_end(arguments);
    client_close(&client);
    if (problem != NULL)
        *problem = client.problem;
    return reply;
}

bool client_enter_database(struct client *client, unsigned database) {
    redisReply *reply = database == 0 ? NULL : client_ask(client, "SELECT %u", database);
    bool has_entered = database == 0 || reply != NULL;
    freeReplyObject(reply);
    return has_entered;
}

/* The problem stays that of the last command. */
void client_leave_database(struct client *client, unsigned database) {
    if (database == 0)
        return;
    struct client_problem problem = client->problem;
    redisReply *reply = client_ask(client, "SELECT 0");
    if (reply == NULL)
        client_close(client);
    freeReplyObject(reply);
    client->problem = problem;
}
