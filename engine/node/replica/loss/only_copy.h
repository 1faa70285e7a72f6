/* only_copy: keys that a damaged disk may have lost, and that no other replica can give back.
 *
 * Such a key answers with an error. Only a client's write of it ends that, or the operator's
 * `dunlin store repair --give-up`. Nothing else may, because "absent" or an older value would be a
 * guess:
 *
 *     tombstone GC, expiry, conversion    pass over the key
 *     hints, anti-entropy                 are refused for the key, and stay where they are
 *     a move to other or more replicas    stays in its streaming phase (readiness.h)
 *
 * The store's quarantine and the cluster map say which keys these are, so nothing more is stored.
 *
 *     if (status == STORE_CORRUPT && only_copy_is_here(node, &place)) ...
 */
#ifndef DUNLIN_NODE_ONLY_COPY_H
#define DUNLIN_NODE_ONLY_COPY_H

#include "engine/node/core/placement.h"
#include "engine/store/store.h"

/* Whether no other replica has all that this node has had of these keys. Next replicas count from
 * the joint phase on: until then they may lack a key, or have got an older value of it. */
bool only_copy_is_here(const struct node *node, const struct placement *place);
/* Whether next replicas are fetching such keys of the partition from this node. */
bool only_copy_is_handed_over(const struct node *node, uint16_t partition);
/* Whether a move would hand a damaged range of such keys to next replicas. */
bool only_copy_blocks_move(const struct node *node);
/* The operator accepts the loss. Repairs are taken from then on, because the quarantine ends only
 * after anti-entropy has fetched the range's other keys. */
void only_copy_give_up(struct node *node, uint64_t last_damage);
/* That damage; 0: none. */
uint64_t only_copy_last_given_up(const struct node *node);
/* Whether the node has refused a hint or a repair of such a key. */
bool only_copy_has_refused(const struct node *node);
/* Whether the operator's word covers all the damage that the store knows of. */
bool only_copy_is_given_up(const struct node *node);

/* Whether some entry that begins with the prefix may be lost; the same of a partition's keys. */
bool damage_meets_prefix(const struct store_damage *damage, struct bytes prefix);
bool damage_meets_partition(const struct store_damage *damage, uint32_t partition);
/* The same for any damage that the node's store knows of. */
bool partition_is_damaged(const struct node *node, uint32_t partition);

#endif
