/* keepers: which members may still keep the hints that this node has sent, for each partition.
 *
 * Only a replica sends hints, so together the replicas know all members that matter to a partition.
 * It collects no tombstone that such a hint may not know of, and needs no other member.
 *
 * Times are the periods of clearance.h, which asks the keepers at the beginning of each.
 *
 *     keepers_note(node, partition, fallback, replica);
 *     if (keepers_have_delivered(node, partition, period)) ...
 */
#ifndef DUNLIN_NODE_KEEPERS_H
#define DUNLIN_NODE_KEEPERS_H

#include "engine/base/list.h"
#include "engine/node/replica/gc/hint_census.h"

/* A member, with the hints that it was sent for one replica. */
struct keeper {
    uint32_t member, target;
    uint64_t from, until; /* the periods of those that it is asked about */
    uint64_t next_from;   /* the first period of later ones; 0: there are none */
    struct hint_watch watch;
};

struct keeper_list {
    LIST_OF(struct keeper) all;
};

struct keepers {
    struct keeper_list *partitions; /* null: there are no keepers */
    uint32_t partition_count, count;
};

void keepers_deinit(struct keepers *keepers);
/* The member, which may be this node, is sent a hint for `target`. */
void keepers_note(struct node *node, uint16_t partition, uint32_t member, uint32_t target);
/* Marks the members to ask in `is_asked`. Forgets the hints that the clearance after a move looks
 * for. */
void keepers_choose(struct node *node, bool *is_asked);
void keepers_hear(struct node *node, uint32_t member, const struct peer_message *answer);

/* Whether no hint is left that was sent in this period or before. */
bool keepers_have_delivered(const struct node *node, uint16_t partition, uint64_t period);
/* Whether a keeper was removed from the cluster before it was seen to deliver its hints. */
bool keepers_include_removed(const struct node *node);
/* Returns a keeper that is dead, or MEMBER_NONE. */
uint32_t keepers_find_dead(const struct node *node, uint16_t partition);

#endif
