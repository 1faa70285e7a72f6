/* node_probe: how long messages to other members take, and a write to the log, as a node sees it.
 *
 *     DPROBE PEERS    asks as many members at once as a write would be sent to, each time the next
 *     DPROBE DISK     writes a small entry, and has the log synced
 *
 * `dunlin cluster probe` asks so again and again: what the clients' own machine sees would have its
 * way to the node in it. Several are under way at a time, as requests are: one that waited for
 * another would begin only when what had delayed that one is over, and never measure it.
 *
 *     node_probe_submit(node, &operation);
 *     node_probe_answered(node, member, &message);     // PEER_PROBE_REPLY
 *     node_probe_settle(node);                         // when woken: answers the client
 */
#ifndef DUNLIN_NODE_NODE_PROBE_H
#define DUNLIN_NODE_NODE_PROBE_H

#include "engine/cluster/peer_message.h"
#include "engine/node/coordinator/operation.h"

enum { NODE_PROBE_TIMES = NODE_REPLICAS_MAX, NODE_PROBES_MAX = 8 };

struct node_probe {
    bool is_under_way;
    struct link_id link;
    uint64_t tag;
    struct instant began;
    uint64_t sequence; /* of the write; 0: members are asked */
    uint32_t round;    /* its number, which replies repeat */
    uint32_t count, answers;
    uint32_t members[NODE_PROBE_TIMES];
    struct operation_time times[NODE_PROBE_TIMES];
};

struct node_probes {
    struct node_probe items[NODE_PROBES_MAX];
    uint32_t rounds; /* so many have begun */
    uint32_t next;   /* the member to begin with next time */
};

/* Takes OPERATION_PROBE_PEERS or OPERATION_PROBE_DISK. */
void node_probe_submit(struct node *node, const struct operation *operation);
void node_probe_answered(struct node *node, uint32_t member, const struct peer_message *message);
void node_probe_settle(struct node *node);

#endif
