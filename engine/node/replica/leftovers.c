#include "engine/node/replica/leftovers.h"

#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

void leftovers_init(struct node *node) {
    node->replica->leftovers.states = memory_allocate_zeroed(node->config.partition_count, 1);
}

void leftovers_deinit(struct leftovers *leftovers) {
    memory_release(leftovers->states);
}

static enum leftover_state state_of(const struct node *node, uint16_t partition) {
    CHECK(partition < node->config.partition_count);
    return node->replica->leftovers.states[partition];
}

static void set_state(struct node *node, uint16_t partition, enum leftover_state next) {
    struct leftovers *leftovers = &node->replica->leftovers;
    enum leftover_state former = state_of(node, partition);
    leftovers->suspected -= former == LEFTOVERS_SUSPECTED;
    leftovers->suspected += next == LEFTOVERS_SUSPECTED;
    leftovers->found -= former == LEFTOVERS_FOUND;
    leftovers->found += next == LEFTOVERS_FOUND;
    leftovers->states[partition] = (uint8_t)next;
}

/* A move that the node has seen through says nothing of what an earlier one has left. */
void leftovers_note(struct node *node, uint16_t partition, bool has_taken_part) {
    enum leftover_state state = state_of(node, partition);
    if (state == LEFTOVERS_NONE || state == LEFTOVERS_RELEASED)
        set_state(node, partition, has_taken_part ? LEFTOVERS_RELEASED : LEFTOVERS_SUSPECTED);
}

bool leftovers_are_possible(const struct node *node, uint16_t partition) {
    return node->map > 1 || node->replica->loss.incomplete.doubts_map ||
           state_of(node, partition) != LEFTOVERS_NONE;
}

bool leftovers_are_released(const struct node *node, uint16_t partition) {
    return state_of(node, partition) == LEFTOVERS_RELEASED;
}

static bool trusts_map(const struct node *node) {
    return replica_may(node, DUTY_DROP, 0, NULL);
}

bool leftovers_ask_to_remove(struct node *node, uint16_t partition) {
    if (!leftovers_are_released(node, partition))
        set_state(node, partition, LEFTOVERS_FOUND);
    else if (trusts_map(node))
        return true;
    node->replica->leftovers.wait = true;
    module_wake(node, MODULE_DAMAGE);
    return false;
}

void leftovers_note_count(struct node *node, uint16_t partition) {
    if (state_of(node, partition) == LEFTOVERS_SUSPECTED)
        set_state(node, partition, LEFTOVERS_NONE);
}

bool leftovers_next(const struct node *node, uint16_t *partition) {
    if (node->replica->leftovers.found == 0 || !trusts_map(node))
        return false;
    for (*partition = 0; state_of(node, *partition) != LEFTOVERS_FOUND;)
        ++*partition;
    return true;
}

void leftovers_release(struct node *node, uint16_t partition) {
    set_state(node, partition, LEFTOVERS_RELEASED);
}

/* A node that has lost its map has lost track of its moves too, so only its recount can tell. */
bool leftovers_may_be_last_copies(const struct node *node) {
    const struct replica *replica = node->replica;
    return replica->leftovers.found + replica->leftovers.suspected > 0 ||
           (replica->loss.incomplete.doubts_map && replica->recount.left > 0);
}

/* A recount that is under way may find more. */
bool leftovers_take(struct node *node) {
    struct leftovers *leftovers = &node->replica->leftovers;
    if (!leftovers->wait || leftovers->found + leftovers->suspected > 0 || !trusts_map(node))
        return false;
    leftovers->wait = false;
    return true;
}
