/* write_floor: the timestamp above which this node must write, and whether it can know it.
 *
 * Owners discard a value at or below their watermark as one that was deleted (horizon.h).
 * No watermark exceeds the promise of any member. So a write is safe above the *floor*: the
 * greatest promise that this node has made or heard of. Its clock follows the floor, whatever the
 * time of day is.
 *
 * The floor of a confirmed node (gate.h) is *valid*: the node has kept its own promises, or has a
 * floor from one that has.
 *
 * While a member is away, a partition's watermark is bounded only by the promises of its replicas.
 * So a replica that is not in sync must also have heard one that is, or all of them.
 *
 * A member counts as heard only once this node has that member's cluster map. A move may have ended
 * because this node knew of it, and by an older map it would acknowledge writes that it then drops.
 *
 * The message that carries the floor also carries the secrets that seal contexts (core/seals.h).
 * So a confirmed node knows the secret of every founder, met or not.
 *
 *     write_floor_tell(node, member, &news);                // the member is linked
 *     if (!write_floor_hear(node, member, message)) ...     // may confirm this node
 */
#ifndef DUNLIN_NODE_WRITE_FLOOR_H
#define DUNLIN_NODE_WRITE_FLOOR_H

#include "engine/cluster/peer_message.h"

struct node;

#define WRITE_FLOOR_REFUSAL                                                                        \
    "this node is new or was restored, and must first meet a member that has kept its data and "   \
    "stores the key, or all replicas of the key"

/* The floor is the first message on a link, so it also carries these. */
struct floor_news {
    bool may_keep_last_copies; /* replica/readiness.h */
    /* Varints: a count, and this node's partitions that are not in sync. Empty: any may be such. */
    struct bytes gaps;
    struct bytes positions;             /* replica/loss/rollback.h */
    struct bytes incomplete, statement; /* replica/loss/loss.h */
};

void write_floor_tell(struct node *node, uint32_t member, const struct floor_news *news);
/* False when the message makes no sense. */
MUST_USE bool write_floor_hear(struct node *node, uint32_t member,
                               const struct peer_message *message);
/* At the start and with every heartbeat: members promise more, and some are awaited no longer. */
void write_floor_look(struct node *node);
/* Whether the partition can have a watermark of its own, of which some member knows nothing. */
bool write_floor_may_be_local(const struct node *node, uint16_t partition);
/* For a replica that is not in sync: whether its floor is above the partition's own watermark. */
bool write_floor_covers_partition(const struct node *node, uint16_t partition, uint32_t key_class);
/* Whether the member has told its floor to this process, and this node has that member's map. */
bool write_floor_is_heard(const struct node *node, uint32_t member);
/* The opposite, but neither for this node nor for a member that was given up. */
bool write_floor_is_awaited(const struct node *node, uint32_t member);
/* No member counts as heard until it tells its floor again. */
void write_floor_forget_all(struct node *node);
/* Whether some member has told its floor by a map that this node has yet to get. */
bool write_floor_awaits_map(const struct node *node);

#endif
