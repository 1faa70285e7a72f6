#include "engine/placement/placement_queue.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"

static struct turn turn_of(const struct draft *draft, uint16_t member) {
    const struct placement_goal *goal = draft->goal;
    uint32_t load = draft->loads[member];
    uint64_t share = goal->shares[(size_t)draft->position * goal->member_count + member];
    return (struct turn){
        /* Both below 2^64: a load is at most 2^14. */
        .part = (((uint64_t)load * 2 + 1) << 48) / share,
        .chance = hash_mix(goal->members[member].id, (uint64_t)draft->position << 32 | load),
        .load = load,
        .member = member,
    };
}

static bool comes_before(const struct turn *left, const struct turn *right) {
    if (left->part != right->part)
        return left->part < right->part;
    return left->chance != right->chance ? left->chance < right->chance
                                         : left->member < right->member;
}

static void sift_down(struct placement_queue *queue, uint32_t index) {
    struct turn *heap = queue->heap;
    struct turn sinking = heap[index];
    for (uint32_t child = 2 * index + 1; child < queue->count; child = 2 * index + 1) {
        if (child + 1 < queue->count && comes_before(&heap[child + 1], &heap[child]))
            child++;
        if (!comes_before(&heap[child], &sinking))
            break;
        heap[index] = heap[child];
        index = child;
    }
    heap[index] = sinking;
}

static void push(struct placement_queue *queue, struct turn turn) {
    uint32_t index = queue->count++;
    while (index > 0 && comes_before(&turn, &queue->heap[(index - 1) / 2])) {
        queue->heap[index] = queue->heap[(index - 1) / 2];
        index = (index - 1) / 2;
    }
    queue->heap[index] = turn;
}

void placement_queue_init(struct placement_queue *queue, const struct draft *draft) {
    uint32_t count = draft->goal->member_count;
    *queue = (struct placement_queue){
        .draft = draft,
        .heap = memory_allocate_zeroed(count, sizeof *queue->heap),
        .passed = memory_allocate_zeroed(count, sizeof *queue->passed),
    };
    for (uint32_t i = 0; i < count; i++)
        push(queue, turn_of(draft, (uint16_t)i));
}

void placement_queue_deinit(struct placement_queue *queue) {
    memory_release(queue->passed);
    memory_release(queue->heap);
    *queue = (struct placement_queue){0};
}

uint16_t placement_queue_find(struct placement_queue *queue, uint32_t partition) {
    const struct draft *draft = queue->draft;
    uint32_t passed = 0;
    uint16_t found = NOBODY;
    while (queue->count > 0 && found == NOBODY) {
        struct turn *top = &queue->heap[0];
        if (top->load != draft->loads[top->member]) {
            *top = turn_of(draft, top->member);
            sift_down(queue, 0);
        } else if (draft_fits(draft, partition, top->member)) {
            found = top->member;
        } else {
            queue->passed[passed++] = *top;
            *top = queue->heap[--queue->count];
            sift_down(queue, 0);
        }
    }
    while (passed > 0)
        push(queue, queue->passed[--passed]);
    return found;
}
