#include "engine/placement/placement.h"

#include "engine/base/memory.h"
#include "engine/placement/placement_adjust.h"
#include "engine/placement/placement_balance.h"
#include "engine/placement/placement_carry.h"
#include "engine/placement/placement_draft.h"
#include "engine/placement/placement_queue.h"
#include "engine/placement/placement_trade.h"

#include <string.h>

/* Each trade opens the way for new chains. */
enum { TRADES_MAX = 8 };

/* Keeps the former owner, if the list so far has the same owners as before. */
static bool keep(struct draft *draft, uint32_t partition) {
    const uint16_t *former = draft_former(draft, partition);
    const uint16_t *list = draft_list(draft, partition);
    uint16_t member = former[draft->position];
    if (member == NOBODY || !draft_fits(draft, partition, member))
        return false;
    for (uint32_t i = 0; i < draft->position; i++) {
        bool found = false;
        for (uint32_t j = 0; j < draft->position; j++)
            found = found || list[i] == former[j];
        if (!found)
            return false;
    }
    draft_assign(draft, partition, member);
    return true;
}

/* The former owner whose choice moves least. One that has enough comes after all others. */
static uint16_t find_former_owner(const struct draft *draft, uint32_t partition) {
    const uint16_t *former = draft_former(draft, partition);
    uint32_t least = UINT32_MAX;
    uint16_t found = NOBODY;
    for (uint32_t i = 0; i < draft->goal->copies; i++) {
        uint16_t member = former[i];
        if (member == NOBODY || !draft_fits(draft, partition, member))
            continue;
        bool enough = draft->loads[member] >= goal_most(draft->goal, draft->position, member);
        uint32_t cost = draft_cost(draft, partition, member) + (enough ? 4 : 0);
        if (cost < least) {
            least = cost;
            found = member;
        }
    }
    return found;
}

static void choose(struct draft *draft, struct placement_queue *queue, uint32_t partition) {
    uint16_t member = find_former_owner(draft, partition);
    if (member == NOBODY)
        member = placement_queue_find(queue, partition);
    if (member == NOBODY) {
        /* The places that are urgent are taken: some place will miss this list. */
        draft->slots[partition].urgent = 0;
        member = placement_queue_find(queue, partition);
    }
    CHECK(member != NOBODY);
    draft_assign(draft, partition, member);
}

static void fill_position(struct draft *draft, uint32_t position) {
    uint32_t partition_count = draft->goal->partition_count;
    draft_open(draft, position);
    for (uint32_t partition = 0; partition < partition_count; partition++)
        (void)keep(draft, partition);
    struct placement_queue queue;
    placement_queue_init(&queue, draft);
    for (uint32_t partition = 0; partition < partition_count; partition++) {
        if (draft_list(draft, partition)[position] == NOBODY)
            choose(draft, &queue, partition);
    }
    placement_queue_deinit(&queue);
    placement_balance(draft);
    for (uint32_t i = 0; i < TRADES_MAX && placement_trade(draft); i++)
        placement_balance(draft);
}

/* Takes the former lists, and writes the new ones in their place. */
static void fill_lists(const struct placement_goal *goal, uint16_t *lists) {
    placement_adjust(goal, lists);
    size_t size = (size_t)goal->partition_count * goal->copies * sizeof *lists;
    uint16_t *former = memory_allocate(size);
    memcpy(former, lists, size);
    struct draft draft;
    draft_init(&draft, goal, lists, former);
    for (uint32_t position = 0; position < goal->copies; position++)
        fill_position(&draft, position);
    draft_deinit(&draft);
    memory_release(former);
}

void placement_decide(struct owners *owners, const struct ring_member *members,
                      uint32_t member_count, uint32_t partition_count, uint32_t copies,
                      const struct owners *former) {
    CHECK(partition_count >= 1 && partition_count <= PLACEMENT_PARTITIONS_MAX);
    CHECK(member_count <= RING_MEMBERS_MAX && copies >= 1 && copies <= PLACEMENT_COPIES_MAX);
    CHECK(former == NULL || former->partition_count == partition_count);
    struct placement_goal goal;
    placement_goal_init(&goal, members, member_count, partition_count, copies);
    size_t size = (size_t)partition_count * goal.copies;
    uint16_t *lists = memory_allocate_zeroed(size, sizeof *lists);
    if (!placement_carry(&goal, former, lists))
        fill_lists(&goal, lists);
    *owners = (struct owners){
        .members = members,
        .member_count = member_count,
        .partition_count = partition_count,
        .copies = goal.copies,
        .lists = lists,
    };
    placement_goal_deinit(&goal);
}

void placement_deinit(struct owners *owners) {
    memory_release(owners->lists);
    *owners = (struct owners){0};
}
