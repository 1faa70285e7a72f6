/* lifecycle: from the first event to the last: node_start.h, then opening.h, then serving until the
 * node is told to stop. */
#ifndef DUNLIN_NODE_LIFECYCLE_H
#define DUNLIN_NODE_LIFECYCLE_H

#include "engine/base/deadlines.h"
#include "engine/base/list.h"
#include "engine/node/node_start.h"

/* A member that node_members.h is to let go. */
struct leaver {
    uint32_t member;
    struct instant until; /* then it goes in any case */
};

struct lifecycle {
    struct node_start start;
    struct deadline opening_timer; /* when clients are taken in any case */
    struct deadline stop_timer;    /* when requests have had their time to finish */
    LIST_OF(struct leaver) leavers;
    bool is_removed; /* by the map: the node ends */
    /* Until then, a new client waits behind those that came before the node took any. */
    bool has_taken_early_clients;
    bool has_dismissed_clients, has_said_farewell;
};

#endif
