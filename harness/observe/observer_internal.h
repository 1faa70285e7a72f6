/* observer_internal: what the observer's files share. Each samples what one view shows. */
#ifndef DUNLIN_HARNESS_OBSERVER_INTERNAL_H
#define DUNLIN_HARNESS_OBSERVER_INTERNAL_H

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/store/read/lookup_trace.h"
#include "harness/observe/observer.h"
#include "server/text/quoting.h"

#include <inttypes.h>

/* What the observer keeps of one incarnation of a node. */
struct observed_node {
    /* As at the last look, so that what has not changed is not described again. */
    uint64_t placement, gossip, log, tables, trees, recounts, keys_synced;
    bool has_served;

    struct id_map entries; /* -> struct observed_entry */
    uint64_t bytes_held;   /* of keys and objects, without hints */
    LIST_OF(uint16_t) written_partitions;
    LIST_OF(struct observed_session) sessions; /* sessions that the node has begun */
    struct lookup_trace trace;                 /* keeps the steps of lookups that wait */
};

struct observer {
    const struct run *run;
    struct observer_names names;
    struct state_log log;
    struct observed_node *nodes;
    uint32_t node_count;
    uint32_t step_host; /* host of the step that has yet to be sampled; or UINT32_MAX */
    uint64_t step_at;
    uint64_t fault_at; /* time of a fault that has yet to be sampled; or UINT64_MAX */
    uint64_t newest_map, ring_digest;
};

/* A serving node after its step. */
struct node_look {
    const struct node *node;
    struct observed_node *seen;
    uint32_t host;
    uint64_t at;
};

static inline bool observed_change(uint64_t *last, uint64_t now) {
    bool has_changed = *last != now;
    *last = now;
    return has_changed;
}

void observe_ring(struct observer *observer, const struct node_look *look);
void observe_gossip(struct observer *observer, const struct node_look *look);
void observe_end_of_beliefs(struct observer *observer, uint32_t host, uint64_t at);
void observe_truth(struct observer *observer, uint64_t at);
void observe_storage(struct observer *observer, const struct node_look *look);
void observe_repair(struct observer *observer, const struct node_look *look);
/* The node's process has ended. */
void observe_end_of_sessions(struct observer *observer, uint32_t host, uint64_t at);
void observe_end_of_copies(struct observer *observer, uint32_t host, uint64_t at);

#endif
