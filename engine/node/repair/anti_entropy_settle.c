/* Differences that pass by themselves are not worth reading a leaf: writes in flight, dead keys
 * that one side is still removing, and what another session is repairing. A periodic session pauses
 * for these, and asks about the same roots again. Urgent sessions do not. */
#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

enum {
    PAUSES_IN_TIMEOUT = 8,
    INTERVALS_WAITED_MAX = 16, /* Otherwise busy peers could starve a session. */
};

static void pause_and_ask_again(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    uint64_t timeout = node->config.request_timeout.nanoseconds;
    uint64_t pause =
        min_u64((timeout + exchange->paused.nanoseconds) / PAUSES_IN_TIMEOUT + 1, timeout);
    exchange->paused.nanoseconds += pause;
    exchange_yield_for(node, member, (struct duration){pause});
}

/* --- removals, and other sessions ------------------------------------------------------------- */

static bool overlap(const uint32_t *left, uint32_t left_count, const uint32_t *right,
                    uint32_t right_count) {
    for (uint32_t i = 0; i < left_count; i++) {
        for (uint32_t j = 0; j < right_count; j++) {
            if (left[i] == right[j])
                return true;
        }
    }
    return false;
}

/* A session that reads leaves waits for no other, so waits form no cycle. */
static bool are_being_repaired(struct node *node, const uint32_t *trees, uint32_t count) {
    for (uint32_t peer = 0; members_next(node, &peer); peer++) {
        const struct exchange *own = exchange_at(node, peer);
        const struct tree_reply *reply = tree_reply_at(node, peer);
        if (exchange_has_set(own) && peer_is_usable(node, peer) &&
            overlap(trees, count, own->differing, own->differing_count))
            return true;
        if (tree_reply_has_set(node, peer) &&
            overlap(trees, count, reply->trees.items, reply->trees.count))
            return true;
    }
    return false;
}

bool exchange_trees_are_changing(struct node *node, const uint32_t *trees, uint32_t count,
                                 struct bytes front) {
    return count > 0 && (removal_front_follow(node, front) ||
                         (trees_are_large(node) && are_being_repaired(node, trees, count)));
}

/* A backlog can take many intervals, and asking again would load the line that it needs. So the
 * session ends, and the next one comes at its usual time. */
static bool gives_way_to_backlog(struct node *node, uint32_t member,
                                 const struct peer_message *sums) {
    struct exchange *exchange = exchange_at(node, member);
    bool has_backlog = hint_relay_backlog_arrives(node) || (sums->flags & PEER_FLAG_BACKLOG) != 0;
    if (!has_backlog || member_is_near(node, member) ||
        exchange->left_to_hints == EXCHANGE_POSTPONED_MAX)
        return false;
    MARK(node, SESSION_LEFT_TO_HINTS, .member = member);
    exchange->left_to_hints++;
    exchange_fail(node, member);
    return true;
}

bool exchange_awaits_changes(struct node *node, uint32_t member, const struct peer_message *sums) {
    struct exchange *exchange = exchange_at(node, member);
    if (exchange->differing_count == 0)
        exchange->paused = (struct duration){0};
    if (exchange->differing_count == 0 || exchange_terms_is_urgent(&exchange->terms))
        return false;
    if (gives_way_to_backlog(node, member, sums))
        return true;
    bool change = exchange_trees_are_changing(node, exchange->differing, exchange->differing_count,
                                              sums->removed) ||
                  (sums->flags & PEER_FLAG_CHANGING) != 0;
    if (!change || exchange->paused.nanoseconds >=
                       INTERVALS_WAITED_MAX * node->config.anti_entropy_interval.nanoseconds)
        return false;
    MARK(node, SESSION_AWAITS_CHANGES, .member = member);
    pause_and_ask_again(node, member);
    return true;
}

/* --- writes in flight ------------------------------------------------------------------------- */

/* A session proves that this node has what the peer had at its beginning. A leaf that was equal at
 * any look since then has given that proof, whatever was written to it afterwards. */
static void keep_suspects(struct exchange *exchange) {
    CHECK(exchange->tree_next <= exchange->suspects_end);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < exchange->leaves.count; i++) {
        if (id_map_get(&exchange->suspects, exchange_leaf_at(exchange, i)) != NULL)
            exchange->leaves.items[kept++] = exchange->leaves.items[i];
    }
    exchange->leaves.count = kept;
}

/* Each further look must halve the leaves, which bounds their number. */
bool exchange_looks_again(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    if (exchange->tree_batch < exchange->suspects_end) {
        uint32_t differing = exchange->leaves.count;
        keep_suspects(exchange);
        MARK_IF(node, exchange->leaves.count < differing, SESSION_SPARES_LEAF);
        if (exchange->leaves.count > exchange->suspects.count / 2)
            return false;
    }
    if (exchange->leaves.count == 0 || exchange_terms_is_urgent(&exchange->terms) ||
        !trees_are_large(node))
        return false;
    id_map_deinit(&exchange->suspects);
    for (uint32_t i = 0; i < exchange->leaves.count; i++)
        id_map_put(&exchange->suspects, exchange_leaf_at(exchange, i), exchange);
    exchange->suspects_end = exchange->tree_next;
    pause_and_ask_again(node, member);
    return true;
}
