/* client: a connection to one node, for all code that talks to a running cluster. It uses hiredis.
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

#define CLIENT_DEFAULT_ADDRESS "127.0.0.1:7000"
#define ADDRESS_HELP "a node's client port (default " CLIENT_DEFAULT_ADDRESS ")"

struct client_options {
    const char *address; /* "host:port"; null: the default */
    int answer_seconds;  /* how long an answer is waited for; 0: as long as it takes */
    /* Name that the node's certificate must have; null: the host in `address`. */
    const char *server_name;
};

/* How long a node may take to answer a status query. */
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
    bool is_said_by_node; /* the node replied with an error; false: no reply came */
    bool has_connected;   /* after client_open(): something listens at the address */
};

/* The zero value is not connected. */
struct client {
    redisContext *connection; /* null: not connected */
    char address[ADDRESS_TEXT_SIZE];
    struct client_problem problem; /* why the last call has failed */
};

/* Ends an earlier connection, connects and logs in. */
bool client_open(struct client *client, const struct client_options *options);
/* Beyond its limit on clients, a node runs most commands only after an admin command. This sends
 * one that changes nothing. False when the connection is lost. */
bool client_claim_reserve(struct client *client);
void client_close(struct client *client);

/* Adds a command on one key to a pipeline, several times as quickly as redisAppendCommand(). The
 * option may be null. */
void client_append(struct client *client, const char *command, struct bytes key,
                   const char *option);
/* Returns the next reply, or null for an error. If no reply comes, also closes the connection. */
redisReply *client_receive(struct client *client);
/* Both send a command and return its reply. The command is in the format of redisCommand(), or an
 * array of words that ends with a null pointer. */
redisReply *client_ask(struct client *client, const char *format, ...);
redisReply *client_ask_words(struct client *client, const char **words);
/* Select `database`, and select database 0 again. Neither sends anything if `database` is 0. */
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
