/* archivist: a client that has nodes make checkpoints and keeps the last one of each, as the backup
 * job of an operator does; and puts them back.
 *
 *     asked --> connects --> SAVE --> OK --> copies the checkpoint off the node's disk
 *                   '--- the node is down, refuses, or restarts: the former copy stays
 *
 *     archivist_ask(archivist, node);
 *     const struct kept_checkpoint *kept = archivist_kept(archivist, node);
 */
#ifndef DUNLIN_HARNESS_ARCHIVIST_H
#define DUNLIN_HARNESS_ARCHIVIST_H

#include "harness/judge/record/node_set.h"
#include "sim/world.h"

struct archivist;
struct injector;

struct kept_checkpoint {
    bool exists;
    uint64_t map;     /* the newest map version of any node when the checkpoint was requested */
    uint64_t own_map; /* the map version of the checkpoint's node then; 0: none */
    /* The checkpoint has every write that was complete by this time and that the node had
     * acknowledged. 0: unknown, because copies were moving between nodes. */
    uint64_t covers;
    struct node_set members; /* the members that the node knew */
};

struct archivist *archivist_create(struct injector *injector);
void archivist_destroy(struct archivist *archivist);
struct program archivist_program(struct archivist *archivist);
/* `settled`: every acknowledged copy lies with an owner, and stays there. */
void archivist_ask(struct archivist *archivist, uint32_t node, bool settled);
/* Backs up the whole cluster (backup_job.h). `node` gives the map. */
void archivist_back_up(struct archivist *archivist, uint32_t node);
const struct kept_checkpoint *archivist_kept(const struct archivist *archivist, uint32_t node);
/* Call this when the node has been restored from its checkpoint. */
void archivist_forget(struct archivist *archivist, uint32_t node);

#endif
