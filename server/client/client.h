/* client: a connection to one node, for code that blocks while it waits. It uses hiredis.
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

#include "server/client/address.h"
#include "server/client/connect_options.h"
#include "server/procedures/core/node_client.h"

#define ADDRESS_HELP "a node's client port (default " CLIENT_DEFAULT_ADDRESS ")"

/* Ends an earlier connection, connects and logs in. */
bool client_open(struct client *client, const struct client_options *options);
/* The same for a client that client_prepare() has given its options. */
bool client_connect(struct client *client);
/* For a caller that connects by itself. The client then owns the connection. */
void client_adopt(struct client *client, redisContext *connection);
/* Beyond its limit on clients, a node runs most commands only after an admin command. This sends
 * one that changes nothing. False when the connection is lost. */
bool client_claim_reserve(struct client *client);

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

/* Prints the problem on standard error, and returns false. */
bool client_complain(const struct client *client);

#endif
