/* keyspace_losses: what one replica lacks in one partition (replica/loss/incomplete.h). */
#ifndef DUNLIN_NODE_KEYSPACE_LOSSES_H
#define DUNLIN_NODE_KEYSPACE_LOSSES_H

#include <stdint.h>

/* Each field has a bit for each keyspace, in the order in which the node lists them. */
struct keyspace_losses {
    uint32_t incomplete; /* It may lack acknowledged writes or promises, and does not vote. */
    uint32_t hopeless;   /* Too few other replicas are intact to give all writes back. */
    uint32_t lost;       /* The replica has all that is left, and reports the loss. */
};

#endif
