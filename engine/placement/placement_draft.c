#include "engine/placement/placement_draft.h"

#include "engine/base/memory.h"

void draft_init(struct draft *draft, const struct placement_goal *goal, uint16_t *lists,
                const uint16_t *former) {
    *draft = (struct draft){
        .goal = goal,
        .lists = lists,
        .former = former,
        .slots = memory_allocate_zeroed(goal->partition_count, sizeof *draft->slots),
        .first = memory_allocate_zeroed(goal->member_count, sizeof *draft->first),
        .loads = memory_allocate_zeroed(goal->member_count, sizeof *draft->loads),
    };
}

void draft_deinit(struct draft *draft) {
    memory_release(draft->loads);
    memory_release(draft->first);
    memory_release(draft->slots);
    *draft = (struct draft){0};
}

static uint32_t position_in(const uint16_t *list, uint32_t size, uint16_t member) {
    uint32_t position = 0;
    while (position < size && list[position] != member)
        position++;
    return position;
}

/* Compares how many newcomers the list has with how many of its former owners have left. */
static void open_slot(struct draft *draft, uint32_t partition) {
    const uint16_t *former = draft_former(draft, partition);
    const uint16_t *list = draft_list(draft, partition);
    uint32_t copies = draft->goal->copies;
    uint32_t here = draft->position + 1;
    uint32_t left_here = 0, left = 0, came_here = 0, came = 0;
    for (uint32_t i = 0; i < copies; i++) {
        left_here += former[i] == NOBODY && i < here;
        left += former[i] == NOBODY;
    }
    for (uint32_t i = 0; i < draft->position; i++) {
        uint32_t before = position_in(former, copies, list[i]);
        came_here += before >= here;
        came += before == copies;
    }
    draft->slots[partition] = (struct slot){
        .urgent = goal_urgent(draft->goal, list, draft->position),
        .next = NO_PARTITION,
        .previous = NO_PARTITION,
        .newcomer_here = came_here >= left_here,
        .newcomer_last = came >= left,
    };
}

void draft_open(struct draft *draft, uint32_t position) {
    draft->position = position;
    for (uint32_t i = 0; i < draft->goal->member_count; i++)
        draft->first[i] = NO_PARTITION;
    for (uint32_t partition = 0; partition < draft->goal->partition_count; partition++) {
        open_slot(draft, partition);
        draft_list(draft, partition)[position] = NOBODY;
    }
}

uint32_t draft_cost(const struct draft *draft, uint32_t partition, uint32_t member) {
    const struct slot *slot = &draft->slots[partition];
    uint32_t copies = draft->goal->copies;
    uint32_t before = position_in(draft_former(draft, partition), copies, (uint16_t)member);
    uint32_t cost = before > draft->position ? slot->newcomer_here : 0;
    return before == copies ? cost + slot->newcomer_last : cost;
}

static void unlink_slot(struct draft *draft, uint32_t partition, uint16_t holder) {
    const struct slot *slot = &draft->slots[partition];
    if (slot->previous == NO_PARTITION)
        draft->first[holder] = slot->next;
    else
        draft->slots[slot->previous].next = slot->next;
    if (slot->next != NO_PARTITION)
        draft->slots[slot->next].previous = slot->previous;
    draft->loads[holder]--;
}

void draft_assign(struct draft *draft, uint32_t partition, uint16_t member) {
    uint16_t *holder = &draft_list(draft, partition)[draft->position];
    if (*holder != NOBODY)
        unlink_slot(draft, partition, *holder);
    *holder = member;
    struct slot *slot = &draft->slots[partition];
    slot->previous = NO_PARTITION;
    slot->next = draft->first[member];
    if (slot->next != NO_PARTITION)
        draft->slots[slot->next].previous = (uint16_t)partition;
    draft->first[member] = (uint16_t)partition;
    draft->loads[member]++;
}
