#include "server/tools/client.h"

#include "engine/base/quantity.h"
#include "server/daemon/address.h"

#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>

enum { CONNECT_SECONDS = 3 };

/* Null when the password is refused. */
static redisContext *give_password(redisContext *connection, const char *password,
                                   struct client_problem *problem) {
    const char *argv[] = {"AUTH", password};
    const size_t sizes[] = {4, strlen(password)};
    redisReply *reply = client_try_to_ask(connection, 2, argv, sizes, problem);
    if (reply == NULL) {
        redisFree(connection);
        return NULL;
    }
    freeReplyObject(reply);
    return connection;
}

redisContext *client_try_to_open(const struct client_options *options,
                                 struct client_problem *problem) {
    const char *address = options->address != NULL ? options->address : CLIENT_DEFAULT_ADDRESS;
    problem->is_said_by_node = false;
    char host[ADDRESS_TEXT_SIZE];
    int port;
    if (!address_split(address, host, &port)) {
        snprintf(problem->sentence, sizeof problem->sentence,
                 "'%s' is not an address: write HOST:PORT", address);
        return NULL;
    }
    struct timeval timeout = {.tv_sec = CONNECT_SECONDS};
    redisContext *connection = redisConnectWithTimeout(host, port, timeout);
    if (connection == NULL || connection->err != 0) {
        snprintf(problem->sentence, sizeof problem->sentence,
                 "no node answers at %s (%s); is it running? --address tells where", address,
                 connection == NULL ? "out of memory" : connection->errstr);
        if (connection != NULL)
            redisFree(connection);
        return NULL;
    }
    if (options->answer_seconds > 0) {
        struct timeval patience = {.tv_sec = options->answer_seconds};
        (void)redisSetTimeout(connection, patience);
    }
    return options->password == NULL ? connection
                                     : give_password(connection, options->password, problem);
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

/* How many bytes the UTF-8 sequence at text[0] has; 0 when it is not one. */
static size_t utf8_size(const unsigned char *text, size_t left) {
    size_t size = text[0] < 0x80                      ? 1
                  : text[0] >= 0xc2 && text[0] < 0xe0 ? 2
                  : (text[0] & 0xf0) == 0xe0          ? 3
                  : text[0] >= 0xf0 && text[0] < 0xf5 ? 4
                                                      : 0;
    if (size > left)
        return 0;
    for (size_t i = 1; i < size; i++) {
        if ((text[i] & 0xc0) != 0x80)
            return 0;
    }
    return size;
}

bool client_take_patience(int argc, char **argv, struct duration *patience) {
    if (optarg != NULL)
        return quantity_parse_duration(bytes_of_text(optarg), patience);
    if (optind < argc && quantity_parse_duration(bytes_of_text(argv[optind]), patience))
        optind++;
    return true;
}

void client_print_json(const char *text, size_t size) {
    const unsigned char *bytes = (const unsigned char *)text;
    putchar('"');
    for (size_t i = 0; i < size;) {
        size_t step = utf8_size(bytes + i, size - i);
        if (bytes[i] == '"' || bytes[i] == '\\')
            printf("\\%c", bytes[i]);
        else if (step == 0 || bytes[i] < 0x20)
            printf("\\u%04x", bytes[i]);
        else
            fwrite(bytes + i, 1, step, stdout);
        i += step == 0 ? 1 : step;
    }
    putchar('"');
}

void client_print_json_figure(const char *name, bool is_known, uint64_t value) {
    if (is_known)
        printf(",\"%s\":%llu", name, (unsigned long long)value);
    else
        printf(",\"%s\":null", name);
}
