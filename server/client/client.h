/* client: a connection to one node, for all that talks to a running cluster. hiredis carries it.
 *
 *     struct client client = {0};
 *     client_open(&client, &(struct client_options){.address = "10.0.0.1:7000"});
 *     redisReply *reply = client_ask(&client, "DGET %s", key);
 *     if (reply == NULL)
 *         client_complain(&client);
 *     freeReplyObject(reply);
 *     client_close(&client);
 *
 * A client that is not connected gives no reply and keeps its problem, so one test after the last
 * question is enough. replies.h reads the fields of replies.
 */
#ifndef DUNLIN_SERVER_CLIENT_H
#define DUNLIN_SERVER_CLIENT_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"
#include "server/client/address.h"
#include "server/client/connect_options.h"
#include "server/client/replies.h"

#include <stdbool.h>

#define CLIENT_DEFAULT_ADDRESS "127.0.0.1:7000"
#define ADDRESS_HELP "a node's client port (default " CLIENT_DEFAULT_ADDRESS ")"

struct client_options {
    const char *address;     /* "host:port"; null: the default */
    int answer_seconds;      /* how long an answer is waited for; 0: as long as it takes */
    const char *server_name; /* that its certificate must have; null: the host in `address` */
};

/* How long a node may take to tell how it is. */
enum { ANSWER_SECONDS = 3 };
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
    bool has_connected;   /* after client_open(): something listens there */
};

/* The zero value is not connected. */
struct client {
    redisContext *connection; /* null: not connected */
    char address[ADDRESS_TEXT_SIZE];
    struct client_problem problem; /* why the last call has failed */
};

/* Ends an earlier connection, connects and logs in. */
bool client_open(struct client *client, const struct client_options *options);
void client_close(struct client *client);

/* The next reply; null when it is an error. When none comes, the connection is closed too. */
redisReply *client_receive(struct client *client);
/* Each sends a command and receives: in the format of redisCommand(), or as words that a null
 * pointer ends. */
redisReply *client_ask(struct client *client, const char *format, ...);
redisReply *client_ask_words(struct client *client, const char **words);
/* Leaves database 0 for another, and returns from there. For 0, neither sends anything. */
MUST_USE bool client_enter_database(struct client *client, unsigned database);
void client_leave_database(struct client *client, unsigned database);
/* Connects for one command. `problem` may be null. */
redisReply *client_ask_once(const struct client_options *options, struct client_problem *problem,
                            const char *format, ...);

/* Whether the problem is an error of the node that begins with this code, such as "NOAUTH". */
bool client_is_refused(const struct client *client, const char *code);
/* Prints the problem on standard error, and returns false. */
bool client_complain(const struct client *client);

#endif
