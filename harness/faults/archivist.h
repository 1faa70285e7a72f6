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
    uint64_t map;     /* the newest version that any node went by when it was asked for */
    uint64_t own_map; /* the version that its node had then; 0: none */
    /* What the node had acknowledged of writes that were complete by then is in it. 0: that cannot
     * be said, because copies were changing hands. */
    uint64_t covers;
    struct node_set members; /* that its node knew */
};

struct archivist *archivist_create(struct injector *injector);
void archivist_destroy(struct archivist *archivist);
struct program archivist_program(struct archivist *archivist);
/* `settled`: every acknowledged copy lies with an owner, and stays there. */
void archivist_ask(struct archivist *archivist, uint32_t node, bool settled);
/* Of the whole cluster (backup_job.h); the node gives the map. */
void archivist_back_up(struct archivist *archivist, uint32_t node);
const struct kept_checkpoint *archivist_kept(const struct archivist *archivist, uint32_t node);
/* The node has been restored from it. */
void archivist_forget(struct archivist *archivist, uint32_t node);

#endif
