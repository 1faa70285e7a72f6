/* The keys that can refute a node's claim about a whole partition.
 *
 * Nodes make such claims every few seconds, so a look at all keys each time would make a run's cost
 * grow with keys times duration. A key that is in order stays so until one of its copies changes,
 * or the node's map does. So only the suspects of the last look and the keys that have changed
 * since are examined. */
#include "harness/judge/claims/claims_internal.h"

typedef bool copy_test(const struct claims *claims, const struct copy *own,
                       const struct copy *holder);

/* Nobody needs a superseded version once some node knows its time. */
static bool lacks_version(const struct claims *claims, const struct copy *own,
                          const struct copy *holder) {
    for (uint32_t i = 0; i < holder->siblings.count; i++) {
        const struct held_sibling *sibling = &holder->siblings.items[i];
        const struct version *version = sibling->version;
        if (copy_lacks(own, sibling) &&
            (ledger_is_current(claims->ledger, version) ||
             !claims_is_known(claims, version->key, timestamp_later(sibling->at, version->at))))
            return true;
    }
    return false;
}

static bool has_unheard_delete(const struct claims *claims, const struct copy *own,
                               const struct copy *holder) {
    (void)claims;
    for (uint32_t i = 0; own != NULL && i < own->siblings.count; i++) {
        const struct held_sibling *sibling = &own->siblings.items[i];
        if (sibling->version->deletes && !copy_knows(holder, sibling))
            return true;
    }
    return false;
}

/* The ledger keeps the copies of former replicas and of members that were given up. */
static bool counts(const struct claims *claims, uint32_t node, const struct copy *holder,
                   const struct roles *roles) {
    return holder->target == AS_DATA ? node_set_has(roles->owners, holder->node)
                                     : claims_relies_on(claims, node, holder->node);
}

static bool is_suspect(const struct claims *claims, uint32_t node, uint32_t key, copy_test *test) {
    const struct ledger_key *record = &claims->ledger->keys[key];
    const struct copy *own = ledger_copy(claims->ledger, key, node, AS_DATA);
    struct roles roles;
    bool has_roles = false;
    for (uint32_t i = 0; i < record->copies.count; i++) {
        const struct copy *holder = &record->copies.items[i];
        if (holder->is_doubtful || !test(claims, own, holder))
            continue;
        if (!has_roles && !claims_roles(claims, node, key, &roles))
            return true;
        has_roles = true;
        if (own == NULL && !node_set_has(roles.owners, node) && roles.standing.known.value == 0)
            return false;
        if (counts(claims, node, holder, &roles))
            return true;
    }
    return false;
}

const struct suspects *claims_suspects(struct claims *claims, uint32_t node, uint32_t partition,
                                       enum suspicion suspicion) {
    static const struct suspects NONE = {0};
    const struct ledger *ledger = claims->ledger;
    struct claimant *claimant = &claims->nodes[node];
    if (ledger->last_changed[partition] == 0)
        return &NONE;
    if (claimant->suspects == NULL)
        claimant->suspects =
            memory_allocate_zeroed(ledger->partition_count, sizeof *claimant->suspects);
    struct suspects *suspects = &claimant->suspects[partition][suspicion];
    copy_test *test = suspicion == SUSPICION_LACKS_VERSION ? lacks_version : has_unheard_delete;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < suspects->count; i++) {
        uint32_t key = suspects->items[i];
        if (ledger->keys[key].change <= suspects->change && is_suspect(claims, node, key, test))
            suspects->items[kept++] = key;
    }
    suspects->count = kept;
    for (uint32_t key = ledger->last_changed[partition];
         key != 0 && ledger->keys[key - 1].change > suspects->change;
         key = ledger->keys[key - 1].changed_before) {
        if (is_suspect(claims, node, key - 1, test))
            *LIST_ADD(suspects) = key - 1;
    }
    suspects->change = ledger->change_count;
    return suspects;
}

void claims_forget_suspects(struct claims *claims, uint32_t node) {
    struct claimant *claimant = &claims->nodes[node];
    for (uint32_t i = 0; claimant->suspects != NULL && i < claims->ledger->partition_count; i++) {
        for (uint32_t suspicion = 0; suspicion < SUSPICIONS; suspicion++)
            LIST_DEINIT(&claimant->suspects[i][suspicion]);
    }
    memory_release(claimant->suspects);
    claimant->suspects = NULL;
}
