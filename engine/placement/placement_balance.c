#include "engine/placement/placement_balance.h"

#include "engine/base/memory.h"

/* Cheap chains are worth a limited search: so many slots for each partition. */
enum { COST_MAX = 2, SLOTS_PER_PARTITION = 32 };

/* Where a chain may begin and end. A member should have `most` slots, or one less. */
enum ends { FROM_TOO_MANY_TO_TOO_FEW, FROM_MOST_TO_TOO_FEW, FROM_TOO_MANY_TO_LESS, ENDS_COUNT };

struct search {
    struct draft *draft;
    enum ends ends;
    uint32_t cost_max; /* of one step of the chain */
    uint16_t *unseen;  /* members; some of them may have been seen since */
    uint32_t unseen_count;
    uint16_t *queue; /* members that were reached */
    uint32_t queue_count;
    uint16_t *through;   /* by member: the slot by which it was reached */
    bool *seen;          /* by member */
    uint32_t slots_left; /* to look at */
};

static bool begins(const struct search *search, uint32_t member) {
    const struct draft *draft = search->draft;
    uint32_t most = goal_most(draft->goal, draft->position, member);
    return draft->loads[member] > most - (search->ends == FROM_MOST_TO_TOO_FEW);
}

static bool ends(const struct search *search, uint32_t member) {
    const struct draft *draft = search->draft;
    uint32_t most = goal_most(draft->goal, draft->position, member);
    return draft->loads[member] < most - (search->ends != FROM_TOO_MANY_TO_LESS);
}

/* True when the chain may end here. */
static bool reach(struct search *search, uint16_t member, uint16_t through) {
    search->seen[member] = true;
    search->through[member] = through;
    search->queue[search->queue_count++] = member;
    return through != NO_PARTITION && ends(search, member);
}

/* Reaches everybody who may take the slot, until a chain ends. */
static bool offer_to_all(struct search *search, uint16_t partition) {
    uint32_t kept = 0;
    bool found = false;
    for (uint32_t i = 0; i < search->unseen_count; i++) {
        uint16_t member = search->unseen[i];
        if (search->seen[member])
            continue;
        if (found || !draft_fits(search->draft, partition, member))
            search->unseen[kept++] = member;
        else
            found = reach(search, member, partition);
    }
    search->unseen_count = kept;
    return found;
}

static bool offer_to_former_owners(struct search *search, uint16_t partition) {
    const struct draft *draft = search->draft;
    const uint16_t *former = draft_former(draft, partition);
    for (uint32_t i = 0; i < draft->goal->copies; i++) {
        uint16_t member = former[i];
        bool may_take = member != NOBODY && !search->seen[member] &&
                        draft_cost(draft, partition, member) <= search->cost_max &&
                        draft_fits(draft, partition, member);
        if (may_take && reach(search, member, partition))
            return true;
    }
    return false;
}

static bool offer(struct search *search, uint16_t partition) {
    const struct slot *slot = &search->draft->slots[partition];
    bool anybody = (uint32_t)slot->newcomer_here + slot->newcomer_last <= search->cost_max;
    return anybody ? offer_to_all(search, partition) : offer_to_former_owners(search, partition);
}

/* The member reached last takes its slot, the one who gave it takes the one before, and so on. */
static void pass_on(struct search *search) {
    uint16_t taker = search->queue[search->queue_count - 1];
    while (search->through[taker] != NO_PARTITION) {
        uint16_t partition = search->through[taker];
        uint16_t giver = draft_list(search->draft, partition)[search->draft->position];
        draft_assign(search->draft, partition, taker);
        taker = giver;
    }
}

/* Finds one chain and passes its slots on. */
static bool improve(struct search *search) {
    struct draft *draft = search->draft;
    bool wanted = false;
    search->queue_count = 0;
    search->unseen_count = 0;
    for (uint32_t i = 0; i < draft->goal->member_count; i++) {
        search->seen[i] = false;
        wanted = wanted || ends(search, i);
        if (begins(search, i))
            (void)reach(search, (uint16_t)i, NO_PARTITION);
        else
            search->unseen[search->unseen_count++] = (uint16_t)i;
    }
    for (uint32_t i = 0; wanted && i < search->queue_count; i++) {
        uint16_t partition = draft->first[search->queue[i]];
        for (; partition != NO_PARTITION; partition = draft->slots[partition].next) {
            if (search->slots_left == 0)
                return false;
            search->slots_left--;
            if (offer(search, partition)) {
                pass_on(search);
                return true;
            }
        }
    }
    return false;
}

void placement_balance(struct draft *draft) {
    struct search search = {
        .draft = draft,
        .unseen = memory_allocate_zeroed(draft->goal->member_count, sizeof(uint16_t)),
        .queue = memory_allocate_zeroed(draft->goal->member_count, sizeof(uint16_t)),
        .through = memory_allocate_zeroed(draft->goal->member_count, sizeof(uint16_t)),
        .seen = memory_allocate_zeroed(draft->goal->member_count, sizeof(bool)),
    };
    for (int pair = 0; pair < ENDS_COUNT; pair++) {
        search.ends = (enum ends)pair;
        for (search.cost_max = 0; search.cost_max <= COST_MAX; search.cost_max++) {
            search.slots_left = search.cost_max == COST_MAX
                                    ? UINT32_MAX
                                    : SLOTS_PER_PARTITION * draft->goal->partition_count;
            while (improve(&search))
                continue;
        }
    }
    memory_release(search.seen);
    memory_release(search.through);
    memory_release(search.queue);
    memory_release(search.unseen);
}
