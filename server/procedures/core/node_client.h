/* node_client: a procedure's connection to one node. Its driver owns the socket, or the link.
 *
 *     AWAIT(tool_connect(tool, &my->client, &(struct client_options){.address = "10.0.0.1:7000"}));
 *     AWAIT(reply = tool_ask(tool, &my->client, "DGET %s", key));
 *     if (reply == NULL)
 *         tool_say(tool, "%s", my->client.problem.sentence);
 *     client_close(&my->client);
 *
 * A client that is not connected gives no reply and keeps its problem, so one test after the last
 * question is enough. replies.h reads the fields of replies.
 */
#ifndef DUNLIN_SERVER_NODE_CLIENT_H
#define DUNLIN_SERVER_NODE_CLIENT_H

#include "engine/base/units.h"
#include "server/procedures/core/replies.h"
#include "server/procedures/core/tool.h"

#define CLIENT_DEFAULT_ADDRESS "127.0.0.1:7000"

struct client_options {
    const char *address; /* "host:port"; null: the default */
    int answer_seconds;  /* how long an answer is waited for; 0: as long as it takes */
    /* Name that the node's certificate must have; null: the host in `address`. */
    const char *server_name;
    /* On the tool's clock. Then the connection ends, whatever it waits for. 0: never. */
    uint64_t deadline;
};

/* How long a node may take to answer a status query, and to take a connection. */
enum { ANSWER_SECONDS = 3, CLIENT_CONNECT_SECONDS = 3 };
enum { CLUSTER_ADDRESSES_MAX = 16, CLIENT_ADDRESS_SIZE = 280 };

/* How a cluster is reached before any of its members is known. */
struct cluster_access {
    const char *addresses[CLUSTER_ADDRESSES_MAX]; /* "host:port"; the first that answers is taken */
    uint32_t count;
    const char *server_name; /* for these addresses, as in client_options */
};

/* What the commands for a whole cluster have in common. */
struct cluster_options {
    struct cluster_access access;
    bool json, waits;
    struct duration patience; /* time limit of --wait; 0: no limit */
};

struct client_problem {
    char sentence[512];
    bool is_said_by_node; /* the node replied with an error; false: no reply came */
    bool has_connected;   /* after connecting: something listens at the address */
};

/* The zero value is not connected. */
struct client {
    union { /* null: not connected */
        redisContext *connection;
        void *link;
    };
    void (*hang_up)(void *link);
    char address[CLIENT_ADDRESS_SIZE];
    const char *server_name;
    int answer_seconds; /* A procedure may change it between two requests. */
    int socket_seconds; /* the limit that the socket has */
    uint64_t deadline;
    struct client_problem problem; /* why the last call has failed */
};

/* These wait. */

/* Ends an earlier connection, connects and logs in. */
bool tool_connect(struct tool *tool, struct client *client, const struct client_options *options);
/* Returns the next reply, or null for an error. If no reply comes, also closes the connection. */
redisReply *tool_receive(struct tool *tool, struct client *client);
/* Sends a command, in the format of redisCommand(), and returns the next reply. */
redisReply *tool_ask(struct tool *tool, struct client *client, const char *format, ...);
/* Connects for one command without arguments. `problem` may be null. */
redisReply *tool_ask_once(struct tool *tool, const struct client_options *options,
                          struct client_problem *problem, const char *command);

/* These do not. */

/* Both add a command to those that the tool's next tool_receive() sends. */
void tool_append(struct tool *tool, const char *format, ...);
void tool_append_words(struct tool *tool, const struct bytes *words, uint32_t count);
void client_close(struct client *client);
/* Whether the problem is an error of the node that begins with this code, such as "NOAUTH". */
bool client_is_refused(const struct client *client, const char *code);

/* For drivers. */

/* Ends an earlier connection, and takes the options for the next. */
void client_prepare(struct client *client, const struct client_options *options);
/* Closes the connection, and returns false. */
[[gnu::format(printf, 2, 3)]] bool client_fail(struct client *client, const char *format, ...);
/* An error becomes the client's problem, and null. */
redisReply *client_unless_error(struct client *client, redisReply *reply);

#endif
