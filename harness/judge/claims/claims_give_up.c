/* "I do not need n3." A node that is given up counts as a lost disk, which excuses what is lost
 * with it. So the decision itself is judged: no write that had its quorum may have its last copy
 * there. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/text.h"

/* A copy in a damaged range may be intact, and its node may not know of the damage yet. */
static bool is_elsewhere(const struct claims *claims, const struct held_sibling *sibling,
                         struct node_set gone) {
    const struct ledger_key *key = &claims->ledger->keys[sibling->version->key];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        if (!node_set_has(gone, copy->node) && !copy_lacks(copy, sibling))
            return true;
    }
    return false;
}

/* The members cannot know what a node had that an earlier change has given up and removed. */
static bool must_survive(const struct claims *claims, const struct copy *holder,
                         const struct held_sibling *sibling) {
    const struct version *version = sibling->version;
    struct node_set removed =
        node_set_common(claims->ledger->given_up, claims->history->nodes_removed);
    return version->has_full_quorum && !version->is_excused &&
           ledger_is_current(claims->ledger, version) &&
           !claims_may_be_collected(claims, holder, sibling) &&
           !claims_was_lost_unnoticed(claims, version) &&
           node_set_is_empty(node_set_common(version_nodes(version, COPY_LOST), removed));
}

static void check_last_copies(struct claims *claims, uint32_t asked, const struct copy *holder,
                              struct node_set gone) {
    for (uint32_t i = 0; i < holder->siblings.count; i++) {
        const struct held_sibling *sibling = &holder->siblings.items[i];
        if (is_elsewhere(claims, sibling, gone) || !must_survive(claims, holder, sibling))
            continue;
        struct falsehood *falsehood =
            claims_refute(claims, ORACLE_LOST_WRITES, asked, sibling->version);
        if (falsehood == NULL)
            return;
        text_append(&falsehood->claim, "and the other members let a commit give up ");
        text_append(&falsehood->claim, claims_name(claims, holder->node));
        text_append(&falsehood->truth, "that node has the last copy of ");
        claims_append_version(claims, sibling->version, &falsehood->truth);
        claims_fail(claims, ORACLE_LOST_WRITES);
    }
}

void claims_unneeded(struct claims *claims, uint32_t asked, struct node_set nodes) {
    const struct ledger *ledger = claims->ledger;
    struct node_set gone = node_set_union(nodes, ledger->given_up);
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        for (uint32_t i = 0; i < ledger->keys[key].copies.count; i++) {
            const struct copy *copy = &ledger->keys[key].copies.items[i];
            if (node_set_has(nodes, copy->node) && !copy->is_doubtful)
                check_last_copies(claims, asked, copy, gone);
        }
    }
}
