/* copies: a picture of a cluster for tolerance.h. Where the copies of each partition lie or move,
 * which of them count, and which members fail together.
 *
 * Members go by their places in the order of ids, as in the cluster map. At first no member serves
 * and no copy lacks anything. Whoever has asked the nodes fills in the rest.
 *
 *     struct copies copies;
 *     copies_init(&copies, configs, 5, 1024, 5);
 *     copies.ring.preference[0] = ...
 *     copies.members[2].serves = true;
 *     if (!copies_follow_map(&copies, map)) ...        // once a map has replaced the settings
 *     copies_deinit(&copies);
 */
#ifndef DUNLIN_NODE_COPIES_H
#define DUNLIN_NODE_COPIES_H

#include "engine/base/list.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/keyspace_losses.h"
#include "engine/node/core/moving.h"
#include "engine/node/node.h"

enum failure_unit { FAILS_NODE, FAILS_HOST, FAILS_RACK, FAILS_DATACENTRE, FAILURE_UNITS };

struct copies_member {
    bool serves;                   /* answers requests of the others */
    bool takes_writes;             /* The member's disk has space. */
    bool takes_hints;              /* The member's hints are below limits.hints. */
    bool lacks_floor;              /* is empty or restored, and has met no valid member */
    bool has_disk;                 /* The member's process runs, whether it serves or not. */
    uint32_t units[FAILURE_UNITS]; /* the first member that fails together with this one */
};

/* What one member's copy of one partition lacks. */
enum {
    COPY_NOT_HELD = 1, /* reads do not count there */
    COPY_DIFFERS = 2,  /* The copy differs from the others, and no hints explain that. */
};

/* What a member's copy lacks in one keyspace alone, as in struct keyspace_losses. */
enum { COPY_IS_INCOMPLETE = 1, COPY_IS_HOPELESS = 2, COPY_IS_LOST = 4 };

struct keyspace_incomplete {
    struct key_scope scope; /* borrowed */
    uint8_t *lacks;         /* by partition and member */
};

struct copies {
    uint32_t member_count;
    struct member_config *configs; /* their texts are borrowed */
    struct copies_member *members;
    struct ring ring;
    uint8_t *lacks;    /* copies_lack() */
    bool *keeps_hints; /* by keeper and by the member that they are for */
    LIST_OF(struct keyspace_incomplete) incomplete; /* only of the keyspaces that have some */
    /* Borrowed; null while the nodes' settings decide. */
    const struct map_contents *map;
    enum moving_phase phase;
    struct moving_owners *moves; /* by partition; null while none moves */
};

/* The preference lists are left to the caller. */
void copies_init(struct copies *copies, const struct member_config *configs, uint32_t member_count,
                 uint32_t partition_count, uint32_t list_size);
void copies_deinit(struct copies *copies);
/* Takes the moves, and who leaves. False when the map has other members or partitions. */
MUST_USE bool copies_follow_map(struct copies *copies, const struct map_contents *map);
/* With a node's members, ring and map; borrows from it until its next step. False, with nothing to
 * release, when its map does not have its members, as after its own removal. */
MUST_USE bool copies_init_as_node(struct copies *copies, const struct node *node);
/* Fills in what a node knows of its own copies. `place` is the node's place in `copies`. */
void copies_describe_node(struct copies *copies, uint32_t place, const struct node *node);
/* Fills in the incomplete ranges that a member has told this node of. */
void copies_describe_incomplete(struct copies *copies, uint32_t place, const struct node *node,
                                uint32_t member);
/* `index` is that of the keyspace in `found`. */
void copies_add_incomplete(struct copies *copies, struct key_scope keyspace, uint32_t partition,
                           uint32_t member, struct keyspace_losses found, uint32_t index);
/* The `lacks` of the keyspace. Null when no copy is incomplete in it. */
uint8_t *copies_incomplete_of(const struct copies *copies, struct key_scope keyspace);

static inline uint8_t *copies_lack(const struct copies *copies, uint32_t partition,
                                   uint32_t member) {
    return &copies->lacks[(size_t)partition * copies->member_count + member];
}
/* Whether margins for this unit say something new: the cluster has several, and fewer than of the
 * next smaller unit. Where each data centre is one rack, they count as data centres. */
bool copies_have_unit(const struct copies *copies, enum failure_unit unit);

/* A hint is refused if it does not fit, so the last hundredth of the limit does not count. */
static inline bool copies_has_room_for_hints(uint64_t bytes, uint64_t limit) {
    return bytes < limit - limit / 100;
}

#endif
