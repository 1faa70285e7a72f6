/* change_client: reads the map of a running cluster, and has it changed, through whichever of its
 * nodes answers.
 *
 *     struct cluster_access access = {.addresses = {"10.0.0.1:7000"}, .count = 1};
 *     struct change_client client = {.access = &access};
 *     AWAIT(has_map = change_client_read(tool, &client));                   // client.map
 *     AWAIT(is_done = change_client_edit(tool, &client, stage, &change));   // the map after it
 *     if (!is_done) puts(client.node.problem.sentence);
 *     change_client_close(&client);
 *
 * Another operator, or the cluster itself, may change the map at the same moment. Then the edit is
 * made anew from the newer map: so an edit is a function.
 */
#ifndef DUNLIN_SERVER_CHANGE_CLIENT_H
#define DUNLIN_SERVER_CHANGE_CLIENT_H

#include "engine/cluster/map/cluster_map.h"
#include "server/procedures/core/node_client.h"
#include "server/procedures/core/node_info.h"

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
/* The same for an edit that asks the nodes, and so may wait. */
typedef struct cluster_map *change_waiting_edit(struct tool *tool, const struct cluster_map *map,
                                                const void *wanted, struct buffer *problem);

/* False when no node gives its map, or only older ones than before. */
bool change_client_read(struct tool *tool, struct change_client *client);
/* True when the members have agreed on the edit, or there was nothing to do. */
bool change_client_edit(struct tool *tool, struct change_client *client, change_edit *edit,
                        const void *wanted);
bool change_client_edit_waiting(struct tool *tool, struct change_client *client,
                                change_waiting_edit *edit, const void *wanted);
void change_client_close(struct change_client *client);

/* What this member answers to a command without arguments; null when it does not answer. */
redisReply *change_member_ask(struct tool *tool, const struct map_member *member,
                              const char *command);
/* The same of many at once, so that those that hang cost their time only once. A member that is
 * null is not asked. The caller frees the replies. */
void change_members_ask(struct tool *tool, const struct map_member *const *members, uint32_t count,
                        const char *command, redisReply **replies);
/* The same for INFO. change_infos_free() frees the `count` results. */
struct node_info *change_members_ask_info(struct tool *tool,
                                          const struct map_member *const *members, uint32_t count);
void change_infos_free(struct node_info *infos, uint32_t count);
/* Whether a node of the member's name has given this INFO. */
bool change_member_has_said(const struct map_member *member, const struct node_info *info);
/* Whether a node of the member's name answers at its address for clients. */
bool change_member_answers(struct tool *tool, const struct map_member *member);

#endif
