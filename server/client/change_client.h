/* change_client: reads the map of a running cluster, and has it changed, through whichever of its
 * nodes answers.
 *
 *     struct cluster_access access = {.addresses = {"10.0.0.1:7000"}, .count = 1};
 *     struct change_client client = {.access = &access};
 *     if (change_client_read(&client)) ...                       // client.map
 *     if (change_client_edit(&client, stage, &change)) ...       // client.map is the one after it
 *     else puts(client.node.problem.sentence);
 *     change_client_close(&client);
 *
 * Another operator, or the cluster itself, may change the map at the same moment. Then the edit is
 * made anew from the newer map: so an edit is a function.
 */
#ifndef DUNLIN_SERVER_CHANGE_CLIENT_H
#define DUNLIN_SERVER_CHANGE_CLIENT_H

#include "engine/cluster/map/cluster_map.h"
#include "server/client/client.h"

struct change_client {
    const struct cluster_access *access;
    struct client node;      /* that gave the map; its problem is that of any call here */
    struct cluster_map *map; /* the newest that a node gave; null: none yet */
    bool is_outdated;        /* the cluster needs a newer program: asking again does not help */
};

/* Makes the next map from the one that it gets. Null: there is nothing to do, or it cannot be done
 * and a sentence that is appended says why. */
typedef struct cluster_map *change_edit(const struct cluster_map *map, const void *wanted,
                                        struct buffer *problem);

/* False when no node gives its map, or only older ones than before. */
bool change_client_read(struct change_client *client);
/* True when the members have agreed on the edit, or there was nothing to do. */
bool change_client_edit(struct change_client *client, change_edit *edit, const void *wanted);
void change_client_close(struct change_client *client);
/* What this member answers to a command without arguments; null when it does not answer. */
redisReply *change_member_ask(const struct map_member *member, const char *command);
/* The same of many at once, so that those that hang cost their time only once. A member that is
 * null is not asked. The caller frees the replies. */
void change_members_ask(const struct map_member *const *members, uint32_t count,
                        const char *command, redisReply **replies);
/* Whether this answer to INFO, or null, comes from a node of the member's name. */
bool change_member_has_said(const struct map_member *member, const redisReply *info);
/* Whether a node of the member's name answers at its address for clients. */
bool change_member_answers(const struct map_member *member);
/* On a clock that never steps. */
uint64_t change_milliseconds_now(void);

#endif
