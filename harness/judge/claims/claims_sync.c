/* "I have compared with n2" and "I am in sync". Both say that the node has what others had before.
 *
 *     n2   ----- #7 ---------------------- #9 ------->      n1 must know #7, and need not know #9
 *     n1   ------------- begins ------------- claims
 */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/text.h"
#include "engine/node/replica/trees.h"
#include "server/text/quoting.h"

/* Whether the holder has had the sibling since before `moment`, and `own` has not heard of it. */
static bool lacks(const struct claims *claims, const struct copy *own, const struct copy *holder,
                  const struct held_sibling *sibling, uint64_t moment) {
    return sibling->since < moment && copy_lacks(own, sibling) &&
           !claims_may_be_collected(claims, holder, sibling);
}

/* --- a session -------------------------------------------------------------------------------- */

void claims_session_begun(struct claims *claims, uint32_t node, uint64_t peer_id) {
    uint32_t peer = claims_node_of(claims, peer_id);
    if (peer < SCENARIO_NODES_MAX)
        claims->nodes[node].sessions_begun[peer] = claims_now(claims);
}

static void report_session(struct claims *claims, uint32_t node, const struct copy *holder,
                           const struct held_sibling *sibling, const struct roles *roles) {
    struct falsehood *falsehood = claims_refute(claims, ORACLE_COMPARED, node, sibling->version);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "has compared partition %u",
                  claims->ledger.keys[sibling->version->key].partition);
    claims_append_move(claims, roles, &falsehood->claim);
    append_format(&falsehood->claim, " with %s in a session that began at %.6f s",
                  claims_name(claims, holder->node),
                  (double)claims->nodes[node].sessions_begun[holder->node] / 1e9);
    claims_append_lack(claims, holder, sibling, &falsehood->truth);
    claims_fail(claims, ORACLE_COMPARED);
}

static void check_compared(struct claims *claims, uint32_t node, uint32_t peer, uint32_t key,
                           uint32_t tree) {
    const struct copy *own = ledger_copy(&claims->ledger, key, node, AS_DATA);
    const struct copy *theirs = ledger_copy(&claims->ledger, key, peer, AS_DATA);
    for (uint32_t i = 0; theirs != NULL && !theirs->is_doubtful && i < theirs->siblings.count;
         i++) {
        const struct held_sibling *sibling = &theirs->siblings.items[i];
        struct roles roles;
        if (lacks(claims, own, theirs, sibling, claims->nodes[node].sessions_begun[peer]) &&
            claims_roles(claims, node, key, &roles) && roles.standing.tree == tree &&
            node_set_has(roles.owners, node) && node_set_has(roles.owners, peer))
            report_session(claims, node, theirs, sibling, &roles);
    }
}

void claims_session_complete(struct claims *claims, uint32_t node, uint64_t peer_id,
                             struct bytes trees) {
    const struct ledger *ledger = &claims->ledger;
    uint32_t peer = claims_node_of(claims, peer_id), tree;
    if (peer == SCENARIO_NODES_MAX)
        return;
    for (size_t at = 0; at < trees.size; at += sizeof tree) {
        memcpy(&tree, trees.data + at, sizeof tree);
        uint32_t partition = partition_of_tree(tree);
        if (partition >= ledger->partition_count ||
            ledger->nodes[node].sums[partition] == ledger->nodes[peer].sums[partition])
            continue;
        const struct suspects *keys =
            claims_suspects(claims, node, partition, SUSPICION_LACKS_VERSION);
        for (uint32_t i = 0; i < keys->count; i++)
            check_compared(claims, node, peer, keys->items[i], tree);
    }
}

/* --- in sync ---------------------------------------------------------------------------------- */

/* Since when writes of the key have been sent to this process. */
static uint64_t owner_since(const struct claims *claims, uint32_t node, const struct roles *roles) {
    const struct claimant *claimant = &claims->nodes[node];
    bool is_new = roles->standing.phase == MOVING_FILLING && !node_set_has(roles->was, node);
    for (uint32_t i = 0; is_new && i < claimant->adoptions.count; i++) {
        if (claimant->adoptions.items[i].version >= roles->standing.placed_by)
            return claimant->adoptions.items[i].at;
    }
    return claimant->started_at;
}

static void report_in_sync(struct claims *claims, uint32_t node, const struct copy *holder,
                           const struct held_sibling *sibling, const struct roles *roles) {
    struct falsehood *falsehood = claims_refute(claims, ORACLE_IN_SYNC, node, sibling->version);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "is in sync for partition %u",
                  claims->ledger.keys[sibling->version->key].partition);
    claims_append_move(claims, roles, &falsehood->claim);
    claims_append_lack(claims, holder, sibling, &falsehood->truth);
    claims_fail(claims, ORACLE_IN_SYNC);
}

static void check_against(struct claims *claims, uint32_t node, uint32_t key,
                          const struct copy *holder) {
    const struct copy *own = ledger_copy(&claims->ledger, key, node, AS_DATA);
    for (uint32_t i = 0; i < holder->siblings.count; i++) {
        const struct held_sibling *sibling = &holder->siblings.items[i];
        struct roles roles;
        if (!copy_lacks(own, sibling) || !claims_roles(claims, node, key, &roles) ||
            !roles.standing.is_in_sync || !node_set_has(roles.was, holder->node) ||
            !claims_relies_on(claims, node, holder->node))
            continue;
        if (lacks(claims, own, holder, sibling, owner_since(claims, node, &roles)))
            report_in_sync(claims, node, holder, sibling, &roles);
    }
}

void claims_in_sync(struct claims *claims, uint32_t node, uint32_t partition) {
    const struct ledger *ledger = &claims->ledger;
    for (uint32_t key = ledger->first_keys[partition]; key != 0; key = ledger->keys[key - 1].next) {
        for (uint32_t i = 0; i < ledger->keys[key - 1].copies.count; i++) {
            const struct copy *holder = &ledger->keys[key - 1].copies.items[i];
            if (holder->node != node && holder->target == AS_DATA && !holder->is_doubtful)
                check_against(claims, node, key - 1, holder);
        }
    }
}
