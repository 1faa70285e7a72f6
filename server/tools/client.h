/* client: a connection to one node for the commands that talk to a running cluster (hiredis
 * underneath). */
#ifndef DUNLIN_SERVER_CLIENT_H
#define DUNLIN_SERVER_CLIENT_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"
#include "server/tools/connect_options.h"

#include <hiredis/hiredis.h>
#include <stdbool.h>

#define CLIENT_DEFAULT_ADDRESS "127.0.0.1:7000"
#define ADDRESS_HELP "a node's client port (default " CLIENT_DEFAULT_ADDRESS ")"

struct client_options {
    const char *address;     /* "host:port"; null: the default */
    int answer_seconds;      /* how long an answer is waited for; 0: as long as it takes */
    const char *server_name; /* that its certificate must have; null: the host in `address` */
};

enum { CLUSTER_ADDRESSES_MAX = 16 };

/* How a cluster is reached before any of its members is known. */
struct cluster_access {
    const char *addresses[CLUSTER_ADDRESSES_MAX]; /* "host:port"; the first that answers is taken */
    uint32_t count;
    const char *server_name; /* for these addresses, as in client_options */
};

struct client_problem {
    char sentence[512];
    bool is_said_by_node; /* it answers that it does not do it; else there is no answer */
    bool has_connected;   /* after client_try_to_open(): something listens there */
};

/* Null when it cannot be reached or the password is wrong; then a sentence went to standard error.
 */
redisContext *client_open(const struct client_options *options);
/* Sends one command; null or an error reply ends in a sentence on standard error and null. */
redisReply *client_ask(redisContext *connection, int argc, const char **argv, const size_t *sizes);
/* The same two, with the sentence in `problem`. */
redisContext *client_try_to_open(const struct client_options *options,
                                 struct client_problem *problem);
redisReply *client_try_to_ask(redisContext *connection, int argc, const char **argv,
                              const size_t *sizes, struct client_problem *problem);

#endif
