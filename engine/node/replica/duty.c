#include "engine/node/replica/duty.h"

#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

__attribute__((noinline)) static enum replica_obstacle after_start(const struct node *node,
                                                                   uint16_t partition) {
    if (rollback_awaits_replica(node, partition))
        return OBSTACLE_UNHEARD_REPLICAS;
    return loss_lacks_unsynced_in(node, partition) ? OBSTACLE_END_OF_LOG : OBSTACLE_NONE;
}

static enum replica_obstacle to_read(const struct node *node, uint16_t partition,
                                     const struct keyspace *keyspace) {
    const struct replica *replica = node->replica;
    if (!trust_answers_reads(&replica->trust, partition, keyspace->key_class))
        return OBSTACLE_OUT_OF_SYNC;
    bool is_settled = replica->loss.has_heard_all && !replica->loss.lacks_unsynced;
    return is_settled ? OBSTACLE_NONE : after_start(node, partition);
}

/* A replica that has lost its ceiling must hear those of all other replicas. */
static enum replica_obstacle to_promise(const struct node *node, uint16_t partition,
                                        const struct keyspace *keyspace) {
    if (node->replica->voting.acceptor.promises.is_whole)
        return OBSTACLE_NONE;
    struct placement place = placement_in(node, keyspace, partition);
    for (uint32_t i = 0; i < place.n; i++) {
        if (write_floor_is_awaited(node, place.list[i]))
            return OBSTACLE_UNKNOWN_PROMISES;
    }
    return OBSTACLE_NONE;
}

/* The damaged range comes last, because it spares the keys outside it. */
static enum replica_obstacle to_vote(const struct node *node, uint16_t partition,
                                     const struct keyspace *keyspace) {
    const struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    uint32_t index = (uint32_t)(keyspace - node->keyspaces);
    enum replica_obstacle obstacle = to_read(node, partition, keyspace);
    if (obstacle == OBSTACLE_NONE)
        obstacle = to_promise(node, partition, keyspace);
    if (obstacle != OBSTACLE_NONE)
        return obstacle;
    if (loss_doubts_log_in(node, partition))
        return OBSTACLE_END_OF_LOG;
    if (loss_may_be_outdated(node, partition, keyspace))
        return OBSTACLE_UNHEARD_REPLICAS;
    if ((incomplete_in(incomplete, partition) >> index & 1) == 0)
        return OBSTACLE_NONE;
    return incomplete_is_any_key(&incomplete->of[partition], index) ? OBSTACLE_INCOMPLETE
                                                                    : OBSTACLE_DAMAGED_RANGE;
}

static enum replica_obstacle to_raise_watermark(const struct node *node, uint16_t partition) {
    if (trust_obstacle(&node->replica->trust, TRUST_WATERMARK, partition).reason != TRUST_OK)
        return OBSTACLE_OUT_OF_SYNC;
    if (incomplete_in(&node->replica->loss.incomplete, partition) != 0)
        return OBSTACLE_INCOMPLETE;
    if (newer_members_are_awaited(node))
        return OBSTACLE_UNHEARD_REPLICAS;
    return recount_is_wanted(&node->replica->recount, partition) ? OBSTACLE_WRONG_TREE
                                                                 : OBSTACLE_NONE;
}

/* Nobody waits until a leaving node is refilled. But it must not take a loss along unreported, nor
 * an only copy that a returning disk has brought. */
static enum replica_obstacle to_hand_on(const struct node *node, uint16_t partition) {
    const struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    if (incomplete->of[partition].reported != 0)
        return OBSTACLE_REPORTED_LOSS;
    if (member_parting(node, node->self) == MEMBER_STAYS)
        return incomplete_in(incomplete, partition) != 0 ? OBSTACLE_INCOMPLETE : OBSTACLE_NONE;
    if (incomplete->of[partition].hopeless != 0)
        return OBSTACLE_INCOMPLETE;
    return trust_is_out_of_sync(&node->replica->trust, partition) &&
                   only_copy_is_handed_over(node, partition)
               ? OBSTACLE_OUT_OF_SYNC
               : OBSTACLE_NONE;
}

static enum replica_obstacle to_drop(const struct node *node) {
    return node->identity.is_valid && !node->replica->loss.incomplete.doubts_map
               ? OBSTACLE_NONE
               : OBSTACLE_DOUBTED_MAP;
}

enum replica_obstacle replica_obstacle(const struct node *node, enum replica_duty duty,
                                       uint16_t partition, const struct keyspace *keyspace) {
    switch (duty) {
    case DUTY_READ:
        return to_read(node, partition, keyspace);
    case DUTY_PROMISE:
        return to_promise(node, partition, keyspace);
    case DUTY_VOTE:
        return to_vote(node, partition, keyspace);
    case DUTY_WATERMARK:
        return to_raise_watermark(node, partition);
    case DUTY_HAND_ON:
        return to_hand_on(node, partition);
    case DUTY_DROP:
        return to_drop(node);
    }
    CHECK_UNREACHABLE("each duty has its rule");
}

bool replica_copy_is_ready(const struct node *node, uint16_t partition) {
    return trust_is_in_sync(&node->replica->trust, partition) &&
           !loss_checks_log_in(node, partition);
}

bool replica_may_vote(const struct node *node, const struct placement *place, struct bytes key) {
    enum replica_obstacle obstacle = to_vote(node, place->partition, place->keyspace);
    return obstacle == OBSTACLE_NONE ||
           (obstacle == OBSTACLE_DAMAGED_RANGE && !loss_is_quarantined(node, place, key));
}
