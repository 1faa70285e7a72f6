#include "engine/node/holdings.h"

#include "engine/base/bits.h"
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

struct holding {
    uint8_t classes; /* a bit for each one that this node owns */
    uint32_t moved;  /* how often the partition had got other owners */
};

struct holdings {
    struct holding *list; /* by partition */
};

static uint8_t classes_owned(const struct node *node, uint16_t partition) {
    uint32_t classes = 0;
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        bool owns = node->classes[i].before > 0 && member_owns(node, partition, i, node->self);
        classes |= (uint32_t)owns << i;
    }
    return (uint8_t)classes;
}

struct holdings *holdings_of(const struct node *node) {
    uint32_t count = node->config.partition_count;
    struct holdings *holdings = memory_allocate_zeroed(1, sizeof *holdings);
    holdings->list = memory_allocate_zeroed(count, sizeof *holdings->list);
    for (uint32_t i = 0; i < count; i++)
        holdings->list[i] =
            (struct holding){.classes = classes_owned(node, (uint16_t)i),
                             .moved = node->history == NULL ? 0 : node->history[i].moved};
    return holdings;
}

void holdings_release(struct holdings *holdings) {
    memory_release(holdings->list);
    memory_release(holdings);
}

/* --- owners ----------------------------------------------------------------------------------- */

static bool is_among(const struct node *node, const struct map_contents *map,
                     const struct map_owners *owners) {
    for (uint32_t i = 0; i < owners->count; i++) {
        if (map->members[owners->members[i]].id == node->member_ids[node->self])
            return true;
    }
    return false;
}

/* Whether this node has been an owner of the partition all the time. It may have missed maps. When
 * the hand-over begins, a next owner keeps what it got: reads go to it now. */
static bool stayed_owner(const struct node *node, const struct map_contents *map,
                         const struct map_partition *partition, uint64_t former,
                         uint32_t moved_before) {
    bool hands_over = map->is_joint && map->version == former + 1;
    return partition->moved - moved_before <= 1 &&
           (is_among(node, map, &partition->owners) ||
            (hands_over && is_among(node, map, &partition->next)));
}

/* --- keys ------------------------------------------------------------------------------------- */

/* Whether some keys of the partition will be this node's that were not. */
static bool gains_keys(const struct node *node, uint16_t partition) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        const struct moving_list *list = moving_list_of(&node->moving, partition, i);
        uint32_t place = list == NULL ? 0 : owner_place(node, partition, i, node->self);
        if (list != NULL && place >= list->before && place < list->owners)
            return true;
    }
    return false;
}

/* Whether owners that go may be the only ones that have acknowledged a write; or may be so in the
 * next change, because nobody takes their place and their copy. */
static bool may_miss_writes(const struct node *node, uint16_t partition) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        const struct moving_list *list =
            moving_list_of(&node->moving, partition, keyspace->key_class);
        uint32_t gone = list == NULL ? 0 : bits_count(list->was & ~(uint32_t)list->will);
        if (gone > 0 && (gone >= keyspace->before.w || list->after < list->before))
            return true;
    }
    return false;
}

/* What an owner holds of a partition says nothing of keys that it did not own, and of writes that
 * did not need it. */
static void owe(struct node *node, const struct map_contents *map, uint16_t partition) {
    if (node->moving.phase != MOVING_FILLING ||
        !member_owns(node, partition, KEYS_ANY, node->self) ||
        moving_list_of(&node->moving, partition, KEYS_ANY) == NULL)
        return;
    if (gains_keys(node, partition) || map->next_keyspace_count > 0 ||
        may_miss_writes(node, partition) || leavers_may_have_more_of(node, partition))
        held_owe(node, partition);
}

/* Also of partitions that stay where they are. */
static void owe_for_hints(struct node *node) {
    if (node->moving.phase != MOVING_FILLING || !leavers_may_take_hints_along(node))
        return;
    MARK(node, COMPARISON_OWED_FOR_HINTS);
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (member_owns(node, (uint16_t)i, KEYS_ANY, node->self))
            held_owe_to_former(node, (uint16_t)i);
    }
}

bool holdings_follow(struct node *node, const struct holdings *before,
                     const struct map_contents *map, uint64_t former) {
    bool forgets_dots = false;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct holding *was = &before->list[i];
        uint16_t partition = (uint16_t)i;
        if (map->partitions[i].since <= former)
            continue;
        bool owned = was->classes != 0;
        bool stayed = owned && stayed_owner(node, map, &map->partitions[i], former, was->moved);
        MARK_IF(node, owned && !stayed, OWNERSHIP_INTERRUPTED);
        held_owners_changed(node, partition, owned, stayed);
        uint8_t classes = classes_owned(node, partition);
        bool loses_keys = (was->classes & ~classes) != 0;
        forgets_dots |= loses_keys;
        if (classes != 0 && loses_keys)
            recount_want(node, partition);
        owe(node, map, partition);
    }
    owe_for_hints(node);
    MARK_IF(node, map->filed > former, KEYS_REFILED);
    if (map->filed > former)
        healing_recount_all(node);
    held_count(node);
    horizon_owners_changed(node);
    return forgets_dots;
}

void holdings_begin(struct node *node, const struct map_contents *map) {
    for (uint32_t i = 0; i < map->partition_count; i++)
        owe(node, map, (uint16_t)i);
    owe_for_hints(node);
}
