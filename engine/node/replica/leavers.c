#include "engine/node/replica/leavers.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

/* --- who vouches ------------------------------------------------------------------------------ */

void leavers_note_compared(struct node *node, uint32_t member) {
    node->replica->horizon.partners[member].is_caught_up = true;
}

bool leavers_may_have_more(const struct node *node, uint32_t member) {
    return !is_self(node, member) && node->config.store.sync != STORE_SYNC_ALWAYS &&
           !store_was_born(node->store) && !node->replica->horizon.partners[member].is_caught_up;
}

bool leavers_may_have_more_of(const struct node *node, uint16_t partition) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    for (uint32_t i = 0; i < preference.owners; i++) {
        if (member_parting(node, preference.list[i]) == MEMBER_LEAVES &&
            leavers_may_have_more(node, preference.list[i]))
            return true;
    }
    return false;
}

/* A node that only gets the partition now has acknowledged nothing of it. */
static bool was_owner(const struct node *node, uint16_t partition) {
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    return member_owns(node, partition, KEYS_ANY, node->self) &&
           (list == NULL ||
            (list->was >> owner_place(node, partition, KEYS_ANY, node->self) & 1) != 0);
}

static bool vouches_for(const struct node *node, uint16_t partition, uint32_t member) {
    return !was_owner(node, partition) ||
           (!held_misses(node, partition) && !leavers_may_have_more(node, member));
}

/* --- hints ------------------------------------------------------------------------------------ */

static bool any_keyspace_is_sloppy(const struct node *node) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (node->keyspaces[i].before.sloppy)
            return true;
    }
    return false;
}

bool leavers_may_take_hints_along(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (member_parting(node, member) == MEMBER_LEAVES)
            return any_keyspace_is_sloppy(node);
    }
    return false;
}

void leavers_note_loss(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        node->replica->horizon.partners[member].was_seen = false;
}

/* This node may have had its copy as an owner, or as a hint. A newcomer has had neither. */
bool leavers_may_keep_more(const struct node *node, uint32_t member) {
    return !is_self(node, member) && !node->replica->horizon.partners[member].was_seen &&
           !node->is_newcomer && any_keyspace_is_sloppy(node);
}

uint32_t leavers_count_unseen(const struct node *node) {
    uint32_t count = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        count +=
            member_parting(node, member) == MEMBER_LEAVES && leavers_may_keep_more(node, member);
    return count;
}

/* --- who is passed over ----------------------------------------------------------------------- */

/* So many owners may be missed by a comparison, and one that has each write is among the others.
 * With w = 1, or with one owner, a write may be on the missing one alone, and none is spared. */
static uint32_t copies_to_spare(const struct node *node, uint16_t partition) {
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    uint32_t least = list != NULL ? list->before : preference_of(node, partition, KEYS_ANY).owners;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        uint32_t w = node->keyspaces[i].before.w;
        least = w < least ? w : least;
    }
    return least - 1;
}

uint32_t leavers_to_compare_with(const struct node *node, uint16_t partition) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    uint32_t all = 0, spared = 0, gone = 0;
    for (uint32_t i = 0; i < preference.owners; i++) {
        uint32_t member = preference.list[i];
        enum member_parting parting = member_parting(node, member);
        gone += parting == MEMBER_IS_LOST;
        if (is_self(node, member) || parting == MEMBER_IS_LOST ||
            !trees_are_shared(node, partition, member))
            continue;
        bool is_dead =
            parting == MEMBER_LEAVES && membership_status(node->membership, member) == MEMBER_DEAD;
        all |= 1u << i;
        spared |= is_dead && vouches_for(node, partition, member) ? 1u << i : 0;
        gone += is_dead;
    }
    MARK_IF(node, spared != 0 && gone <= copies_to_spare(node, partition), LEAVER_PASSED_OVER);
    MARK_IF(node, spared != 0 && gone > copies_to_spare(node, partition), LEAVER_NOT_SPARED);
    return gone > copies_to_spare(node, partition) ? all : all & ~spared;
}

bool leavers_share(const struct node *node, uint16_t partition, uint32_t but) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    for (uint32_t i = 0; i < preference.owners; i++) {
        if (preference.list[i] != but && !is_self(node, preference.list[i]) &&
            member_parting(node, preference.list[i]) == MEMBER_LEAVES)
            return true;
    }
    return false;
}

bool leavers_are_awaited(const struct node *node, uint16_t partition) {
    if (!held_must_compare(node, partition))
        return false;
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    for (uint32_t i = 0; i < preference.owners; i++) {
        uint32_t member = preference.list[i];
        if (!is_self(node, member) && member_parting(node, member) == MEMBER_LEAVES &&
            trees_are_shared(node, partition, member) && !vouches_for(node, partition, member) &&
            !held_is_compared(node, partition, member))
            return true;
    }
    return false;
}
