#include "engine/node/replica/gc/keepers.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

void keepers_deinit(struct keepers *keepers) {
    for (uint32_t i = 0; i < keepers->partition_count; i++)
        LIST_DEINIT(&keepers->partitions[i].all);
    memory_release(keepers->partitions);
    *keepers = (struct keepers){0};
}

static const struct keeper_list *list_of(const struct node *node, uint16_t partition) {
    static const struct keeper_list NONE;
    CHECK(partition < node->config.partition_count);
    const struct keeper_list *partitions = node->replica->keepers.partitions;
    return partitions == NULL ? &NONE : &partitions[partition];
}

/* Hints from before the first period are left to the first clearance. */
void keepers_note(struct node *node, uint16_t partition, uint32_t member, uint32_t target) {
    struct keepers *keepers = &node->replica->keepers;
    uint64_t period = node->replica->clearance.period;
    if (period == 0)
        return;
    if (keepers->partitions == NULL) {
        keepers->partition_count = node->config.partition_count;
        keepers->partitions =
            memory_allocate_zeroed(keepers->partition_count, sizeof *keepers->partitions);
    }
    struct keeper_list *list = &keepers->partitions[partition];
    for (uint32_t i = 0; i < list->all.count; i++) {
        struct keeper *keeper = &list->all.items[i];
        if (keeper->member != member || keeper->target != target)
            continue;
        if (keeper->next_from == 0 && period > keeper->until)
            keeper->next_from = period;
        return;
    }
    *LIST_ADD(&list->all) = (struct keeper){member, target, .from = period, .until = period};
    keepers->count++;
}

static void remove_keeper(struct keepers *keepers, struct keeper_list *list, uint32_t place) {
    list->all.items[place] = list->all.items[--list->all.count];
    keepers->count--;
}

/* Nothing is delivered to a dead replica, and its partitions wait for it anyway. */
void keepers_choose(struct node *node, bool *is_asked) {
    struct keepers *keepers = &node->replica->keepers;
    const struct trust *trust = &node->replica->trust;
    for (uint32_t partition = 0; partition < keepers->partition_count; partition++) {
        struct keeper_list *list = &keepers->partitions[partition];
        for (uint32_t place = list->all.count; place-- > 0;) {
            const struct keeper *keeper = &list->all.items[place];
            const struct replica_set *set = trust_replicas(trust, (uint16_t)partition);
            if (!is_member(node, keeper->member) || set->self == 0 ||
                replica_set_place_bit(set, keeper->target) == 0)
                remove_keeper(keepers, list, place);
            else if (!trust->peers[keeper->target].is_dead)
                is_asked[keeper->member] = true;
        }
    }
    if (keepers->count == 0)
        keepers_deinit(keepers);
}

/* A link keeps its order, so a question of a later period has come after the hints. */
static bool is_answered(const struct node *node, struct keeper *keeper, uint32_t member,
                        const struct peer_message *answer) {
    return keeper->member == member && answer->request > keeper->until &&
           hint_census_has_delivered(&keeper->watch, answer, node->member_ids[keeper->target]);
}

void keepers_hear(struct node *node, uint32_t member, const struct peer_message *answer) {
    struct keepers *keepers = &node->replica->keepers;
    for (uint32_t partition = 0; partition < keepers->partition_count; partition++) {
        struct keeper_list *list = &keepers->partitions[partition];
        for (uint32_t place = list->all.count; place-- > 0;) {
            struct keeper *keeper = &list->all.items[place];
            if (!is_answered(node, keeper, member, answer))
                continue;
            MARK(node, KEEPER_HAS_DELIVERED, .partition = partition, .member = member);
            *keeper = (struct keeper){member, keeper->target, .from = keeper->next_from,
                                      .until = node->replica->clearance.period};
            if (keeper->from == 0)
                remove_keeper(keepers, list, place);
        }
    }
}

bool keepers_have_delivered(const struct node *node, uint16_t partition, uint64_t period) {
    const struct keeper_list *list = list_of(node, partition);
    for (uint32_t i = 0; i < list->all.count; i++) {
        if (list->all.items[i].from <= period)
            return false;
    }
    return true;
}

bool keepers_include_removed(const struct node *node) {
    const struct keepers *keepers = &node->replica->keepers;
    for (uint32_t partition = 0; partition < keepers->partition_count; partition++) {
        const struct keeper_list *list = &keepers->partitions[partition];
        for (uint32_t i = 0; i < list->all.count; i++) {
            if (!is_member(node, list->all.items[i].member))
                return true;
        }
    }
    return false;
}

uint32_t keepers_find_dead(const struct node *node, uint16_t partition) {
    const struct keeper_list *list = list_of(node, partition);
    for (uint32_t i = 0; i < list->all.count; i++) {
        uint32_t member = list->all.items[i].member;
        if (is_member(node, member) && node->replica->trust.peers[member].is_dead)
            return member;
    }
    return MEMBER_NONE;
}
