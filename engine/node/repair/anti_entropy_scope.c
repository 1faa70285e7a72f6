/* Which trees an anti-entropy session covers, and what the replica may conclude about them when it
 * completes. */
#include "engine/base/mark.h"
#include "engine/node/repair/anti_entropy.h"
#include "engine/node/repair/first_copy.h"
#include "engine/node/replica/replica.h"

enum { PARTITIONS_IN_ORDER = 16 };

/* With every other member an exchange begins at the other end. So a node that has lost its disk
 * gets most keys from one peer only: what one exchange has brought, the next one finds there. */
static bool begins_at_the_end(const struct node *node, uint32_t member) {
    return (member + node->member_places - node->self) % node->member_places % 2 == 0;
}

static void collect_partition(struct node *node, uint32_t member, uint16_t partition) {
    struct exchange *exchange = exchange_at(node, member);
    const struct trust *trust = replica_trust(node);
    if (recount_is_due(node, partition) || first_copy_comes_before(node, partition, member)) {
        exchange_terms_leave_out_trees(&exchange->terms);
        return;
    }
    bool done = !trust_must_sync(trust, partition) || trust_has_synced(trust, partition, member) ||
                trust_has_given(trust, partition, member);
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++) {
        uint32_t tree = key_class << TREE_PARTITION_BITS | partition;
        bool exists = node->classes[key_class].before > 0;
        if (exists && tree_has_owner(node, tree, node->self) &&
            tree_has_owner(node, tree, member) &&
            !(exchange_terms_is_urgent(&exchange->terms) && done))
            *LIST_ADD(&exchange->trees) = tree;
    }
}

/* Where the group of own partitions begins that ends before this place. */
static uint32_t group_before(const struct trust *trust, uint32_t end) {
    uint32_t group = trust->own.items[end - 1] / PARTITIONS_IN_ORDER;
    while (end > 0 && trust->own.items[end - 1] / PARTITIONS_IN_ORDER == group)
        end--;
    return end;
}

/* From the end, partitions come in groups that ascend: the peer reads ahead only that way. */
static void collect_trees(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    struct trust *trust = replica_trust_to_change(node);
    bool is_reversed = begins_at_the_end(node, member);
    exchange->trees.count = exchange->known.count = 0;
    kept_statement_deinit(&exchange->peer);
    exchange->can_close_ranges = loss_can_close_ranges(node);
    if (replica_recount(node)->left > 0)
        exchange_terms_leave_out_trees(&exchange->terms);
    for (uint32_t end = trust->own.count; end > 0;) {
        uint32_t first = is_reversed ? group_before(trust, end) : 0;
        for (uint32_t i = first; i < end; i++)
            collect_partition(node, member, trust->own.items[i]);
        end = first;
    }
    bool covers_all = exchange_terms_covers_all(&exchange->terms);
    partition_horizon_session_begins(node, member, covers_all);
    trust_session_begins(trust, member,
                         covers_all ? horizon_least_promise(node) : (struct timestamp){0});
}

static bool should_only_give(const struct node *node, const struct exchange *exchange) {
    bool gives = exchange_terms_is_urgent(&exchange->terms) && replica_lacks_space(node);
    for (uint32_t i = 0; gives && i < exchange->trees.count; i++)
        gives =
            trust_may_only_give(replica_trust(node), partition_of_tree(exchange->trees.items[i]));
    return gives;
}

void exchange_choose_trees(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    collect_trees(node, member);
    if (should_only_give(node, exchange))
        exchange_terms_give_only(&exchange->terms);
}

static void note_given(struct node *node, uint32_t member) {
    const struct exchange *exchange = exchange_at(node, member);
    MARK(node, SESSION_ONLY_GAVE, .member = member, .number = node->member_ids[member],
         .value = bytes_of(exchange->trees.items, exchange->trees.count * sizeof(uint32_t)));
    for (uint32_t i = 0; i < exchange->trees.count; i++)
        trust_note_given(replica_trust_to_change(node), partition_of_tree(exchange->trees.items[i]),
                         member);
}

/* All that a session proves follows from here. */
static void take_proof(struct node *node, uint32_t member) {
    const struct exchange *exchange = exchange_at(node, member);
    struct trust *trust = replica_trust_to_change(node);
    CHECK(exchange_terms_stores(&exchange->terms));
    MARK(node, SESSION_COMPLETE, .member = member, .number = node->member_ids[member],
         .value = bytes_of(exchange->trees.items, exchange->trees.count * sizeof(uint32_t)));
    for (uint32_t i = 0; i < exchange->trees.count && i < exchange->known.count; i++)
        horizon_adopt(node, exchange->trees.items[i], exchange->known.items[i]);
    /* What a peer lacks in an incomplete range may return, and must not count as deleted then. */
    if (exchange->peer.leaves.size > 0)
        trust_session_is_partial(trust, member);
    else
        partition_horizon_session_ends(node, member);
    if (exchange->can_close_ranges)
        loss_note_session(node, member, &exchange_at(node, member)->peer.told,
                          exchange->trees.items, exchange->trees.count);
    bool any = false;
    for (uint32_t i = 0; i < exchange->trees.count; i++) {
        uint16_t partition = partition_of_tree(exchange->trees.items[i]);
        any |= trust_note_synced(trust, partition, member);
    }
    if (any)
        replica_partitions_synced(node);
    if (trust_session_ends(trust, member,
                           exchange_terms_covers_all(&exchange->terms) &&
                               exchange->trees.count > 0)) {
        MARK_IF(node, horizon_least_promise(node).value > trust->peers[member].synced_promise.value,
                SESSION_OUTLASTED_PROMISE);
        horizon_learn(node);
    }
}

void exchange_credit_trees(struct node *node, uint32_t member) {
    const struct exchange *exchange = exchange_at(node, member);
    if (!trust_session_counts(replica_trust(node), member))
        MARK(node, SESSION_VOIDED);
    else if (!exchange_terms_stores(&exchange->terms))
        note_given(node, member);
    else
        take_proof(node, member);
}
