#include "engine/cluster/map/cluster_map_draft.h"

#include "engine/base/memory.h"
#include "engine/cluster/map/cluster_map_codec.h"
#include "engine/cluster/map/cluster_map_keyspaces.h"

static void *copy_list(const void *items, uint32_t count, uint32_t more, size_t item_size) {
    uint8_t *copy = memory_allocate_zeroed((size_t)count + more, item_size);
    if (count > 0)
        memcpy(copy, items, count * item_size);
    return copy;
}

struct map_contents map_draft_of(const struct cluster_map *map) {
    struct map_contents draft = *cluster_map_contents(map);
    uint32_t more = draft.staged_count + 1;
    draft.members = copy_list(draft.members, draft.member_count, more, sizeof *draft.members);
    draft.partitions =
        copy_list(draft.partitions, draft.partition_count, 0, sizeof *draft.partitions);
    draft.keyspaces = copy_list(draft.keyspaces, draft.keyspace_count, MAP_KEYSPACES_MAX + 1 + more,
                                sizeof *draft.keyspaces);
    draft.next_keyspaces = copy_list(draft.next_keyspaces, draft.next_keyspace_count,
                                     MAP_KEYSPACES_MAX + 1 + more, sizeof *draft.next_keyspaces);
    draft.staged = copy_list(draft.staged, draft.staged_count, 1, sizeof *draft.staged);
    draft.banned = copy_list(draft.banned, draft.banned_count, draft.member_count + more,
                             sizeof *draft.banned);
    draft.version++;
    memmove(draft.lineage + 1, draft.lineage, sizeof draft.lineage - sizeof *draft.lineage);
    draft.lineage[0] = cluster_map_digest(map);
    return draft;
}

void map_draft_deinit(struct map_contents *draft) {
    map_contents_deinit(draft);
}

static void rename_owners(struct map_owners *owners, const uint16_t *places) {
    for (uint32_t i = 0; i < owners->count; i++)
        owners->members[i] = places[owners->members[i]];
}

/* Members lie in order but for the last few, so insertion is quick. */
static void arrange_members(struct map_contents *draft) {
    uint16_t *order = memory_allocate(draft->member_count * sizeof *order);
    uint16_t *places = memory_allocate(draft->member_count * sizeof *places);
    for (uint32_t i = 0; i < draft->member_count; i++) {
        uint32_t at = i;
        for (; at > 0 && draft->members[order[at - 1]].id > draft->members[i].id; at--)
            order[at] = order[at - 1];
        order[at] = (uint16_t)i;
    }
    struct map_member *sorted = memory_allocate(draft->member_count * sizeof *sorted);
    for (uint32_t i = 0; i < draft->member_count; i++) {
        sorted[i] = draft->members[order[i]];
        places[order[i]] = (uint16_t)i;
    }
    memcpy(draft->members, sorted, draft->member_count * sizeof *sorted);
    for (uint32_t i = 0; i < draft->partition_count; i++) {
        rename_owners(&draft->partitions[i].owners, places);
        rename_owners(&draft->partitions[i].next, places);
    }
    memory_release(sorted);
    memory_release(places);
    memory_release(order);
}

void map_draft_arrange(struct map_contents *draft) {
    arrange_members(draft);
    for (uint32_t i = 1; i < draft->keyspace_count; i++) {
        struct keyspace_config keyspace = draft->keyspaces[i];
        uint32_t at = i;
        for (; at > 0 && keyspace_compare(&draft->keyspaces[at - 1], &keyspace) > 0; at--)
            draft->keyspaces[at] = draft->keyspaces[at - 1];
        draft->keyspaces[at] = keyspace;
    }
}

enum { OWNS = 1, AWAITS = 2 };

static void ban(struct map_contents *draft, uint64_t id) {
    uint32_t at = draft->banned_count++;
    for (; at > 0 && draft->banned[at - 1] > id; at--)
        draft->banned[at] = draft->banned[at - 1];
    draft->banned[at] = id;
}

/* No partition names those who go, so the others only close ranks. */
static void drop_members(struct map_contents *draft, const uint8_t *ties, bool moves_end) {
    uint16_t *places = memory_allocate(draft->member_count * sizeof *places);
    uint32_t left = 0;
    for (uint32_t i = 0; i < draft->member_count; i++) {
        places[i] = (uint16_t)left;
        enum member_standing standing = draft->members[i].standing;
        bool keeps_no_hints =
            standing == STANDING_LOST || (standing == STANDING_LEAVING && moves_end);
        if (keeps_no_hints && ties[i] == 0)
            ban(draft, draft->members[i].id);
        else
            draft->members[left++] = draft->members[i];
    }
    draft->member_count = left;
    for (uint32_t i = 0; i < draft->partition_count; i++) {
        rename_owners(&draft->partitions[i].owners, places);
        rename_owners(&draft->partitions[i].next, places);
    }
    memory_release(places);
}

void map_draft_settle(struct map_contents *draft, bool moves_end) {
    uint32_t moving = 0, unfinished = 0;
    uint8_t *ties = memory_allocate_zeroed(draft->member_count, sizeof *ties);
    for (uint32_t i = 0; i < draft->partition_count; i++) {
        const struct map_partition *partition = &draft->partitions[i];
        for (uint32_t j = 0; j < partition->owners.count; j++)
            ties[partition->owners.members[j]] |= OWNS;
        for (uint32_t j = 0; j < partition->next.count; j++)
            ties[partition->next.members[j]] |= AWAITS;
        moving += map_partition_moves(draft, partition);
        unfinished += partition->next.count > 0;
    }
    draft->is_joint = draft->is_joint && moving > 0;
    /* A partition that waits for a newcomer has not been compared for the next keyspaces yet. */
    if (unfinished == 0)
        map_draft_take_next_keyspaces(draft);
    for (uint32_t i = 0; i < draft->member_count; i++) {
        struct map_member *member = &draft->members[i];
        if (member->standing == STANDING_JOINING && member->life != 0 && (ties[i] & AWAITS) == 0)
            member->standing = STANDING_SERVING;
    }
    drop_members(draft, ties, moves_end);
    memory_release(ties);
}
