#include "engine/node/repair/filling.h"

#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

void filling_note(struct node *node) {
    struct filling *filling = &node->repair->filling;
    uint32_t left = trust_count_to_sync(replica_trust(node));
    if (left == 0 || left > filling->partitions)
        *filling = (struct filling){.began = node->now, .partitions = left};
}

/* The member has given its keys of the partition. Another newcomer has none to give. */
static void mark(const struct node *node, uint32_t member, uint16_t partition, bool *has_come) {
    const struct moving_list *list = moving_list_of(&node->moving, partition, KEYS_ANY);
    has_come[partition] |=
        list == NULL || owner_place(node, partition, KEYS_ANY, member) < list->readers;
}

static void mark_passed(const struct node *node, uint32_t member, bool *has_come) {
    const struct exchange *exchange = &node->repair->partners[member]->exchange;
    if (exchange->phase == EXCHANGE_IDLE || !exchange_terms_is_urgent(&exchange->terms))
        return;
    for (uint32_t i = 0; i < exchange->tree_batch || i < exchange->tree_fetched; i++)
        mark(node, member, partition_of_tree(exchange->trees.items[i]), has_come);
    if (exchange->phase != EXCHANGE_FETCHING || !exchange->is_whole)
        return;
    for (uint32_t i = 0; exchange_next_tree(exchange, i) <= exchange->place;
         i = exchange_next_tree(exchange, i))
        mark(node, member, partition_of_tree(exchange->set[i] >> 8), has_come);
}

static void mark_compared(const struct node *node, uint16_t partition, bool *has_come) {
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    for (uint32_t i = 0; i < preference.owners; i++) {
        uint32_t member = preference.list[i];
        if (!is_self(node, member) && trust_has_synced(replica_trust(node), partition, member))
            mark(node, member, partition, has_come);
    }
}

static uint32_t count_to_come(const struct node *node) {
    uint32_t count = 0;
    bool *has_come = memory_allocate_zeroed(node->config.partition_count, sizeof *has_come);
    for (uint32_t member = 0; members_next(node, &member); member++)
        mark_passed(node, member, has_come);
    for (uint16_t partition = 0; partition < node->config.partition_count; partition++) {
        if (!trust_must_sync(replica_trust(node), partition))
            continue;
        mark_compared(node, partition, has_come);
        count += !has_come[partition];
    }
    memory_release(has_come);
    return count;
}

struct filling_progress filling_progress(const struct node *node) {
    const struct filling *filling = &node->repair->filling;
    if (trust_count_to_sync(replica_trust(node)) == 0)
        return (struct filling_progress){.percent = 100};
    uint64_t left = filling->partitions == 0 ? 0 : count_to_come(node);
    if (left >= filling->partitions)
        return (struct filling_progress){.partitions_left = left};
    uint64_t done = filling->partitions - left;
    uint64_t milliseconds = duration_between(filling->began, node->now).nanoseconds / 1000000;
    return (struct filling_progress){.percent = 100 * done / filling->partitions,
                                     .partitions_left = left,
                                     .seconds_left = (milliseconds * left / done + 999) / 1000};
}
