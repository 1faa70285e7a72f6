/* node_answer: what one node says of itself and of the others, and many nodes asked at once.
 *
 * A node that stands still, or a name server that does not answer, holds up no one: after
 * ANSWER_SECONDS it counts as silent.
 *
 *     AWAIT(ask_nodes(tool, addresses, 2, 2, answers));
 *     if (answers[0].kind == NODE_ANSWERED) ... answers[0].info.hints_pending.number
 *     node_answer_free(&answers[0]);
 */
#ifndef DUNLIN_SERVER_NODE_ANSWER_H
#define DUNLIN_SERVER_NODE_ANSWER_H

#include "engine/cluster/map/cluster_map.h"
#include "server/procedures/core/node_client.h"
#include "server/procedures/core/node_info.h"

#include <stdint.h>

enum { SAMPLES = 2 };

enum answer_kind {
    NODE_SILENT,  /* cannot be reached, or does not answer in time */
    NODE_REFUSED, /* answers that it does not: another password, too many clients */
    NODE_ANSWERED,
};

/* Partitions come in pages. */
struct pages {
    redisReply **replies;
    uint32_t count;
};

struct node_answer {
    enum answer_kind kind;
    struct client_problem problem; /* when it has not answered */
    struct node_info info;
    redisReply *members, *keyspaces;
    bool is_brief;                /* `members` lacks those that it reaches and has no hints for */
    redisReply *settings;         /* for differing_settings.h; null when none differs */
    struct pages copies[SAMPLES]; /* a moment apart: what has changed is being written */
    struct pages preferences;
    struct pages incomplete;
    struct cluster_map *map; /* with the preferences; null until the cluster is first changed */
};

/* Nodes are asked for their own copies, and those that have so many `members` answer briefly. With
 * 0, they are asked for all members, preference lists and the map. Free the answers one by one. */
void ask_nodes(struct tool *tool, const char *const *addresses, uint32_t count, uint32_t members,
               struct node_answer *answers);
void node_answer_free(struct node_answer *answer);
/* Of one element of `keyspaces`, from which it borrows. */
struct key_scope node_answer_scope(const redisReply *keyspace);

#endif
