#include "engine/node/client/session/reply_queue.h"

#include "engine/base/memory.h"
#include "engine/node/client/session/gather.h"
#include "engine/node/client/session/transaction.h"

enum { COUNTERS_PER_SLOT = 8 };

void reply_queue_init(struct reply_queue *queue, uint32_t slots_max) {
    CHECK(slots_max > 0);
    queue->slots_max = slots_max < REPLY_SLOTS_MAX ? slots_max : REPLY_SLOTS_MAX;
}

void reply_queue_deinit(struct reply_queue *queue) {
    for (uint32_t i = 0; i < queue->capacity; i++) {
        buffer_deinit(&queue->slots[i].reply);
        buffer_deinit(&queue->slots[i].key);
        buffer_deinit(&queue->slots[i].excerpt);
        held_write_destroy(queue->slots[i].chain.held);
        gather_destroy(queue->slots[i].gather);
        transaction_destroy(queue->slots[i].transaction);
    }
    memory_release(queue->slots);
    memory_release(queue->keys_running);
    *queue = (struct reply_queue){0};
}

void reply_queue_rest(struct reply_queue *queue) {
    CHECK(queue->head == queue->tail);
    struct reply_queue rested = {
        .slots_max = queue->slots_max, .head = queue->head, .tail = queue->tail};
    reply_queue_deinit(queue);
    *queue = rested;
}

uint64_t reply_queue_slack(const struct reply_queue *queue) {
    bool is_little = queue->capacity <= REPLY_SLOTS_KEPT;
    return is_little ? 0 : (uint64_t)queue->capacity * (sizeof *queue->slots + REPLY_BUFFER_KEPT);
}

static uint32_t *counter_of(const struct reply_queue *queue, uint64_t hash) {
    return &queue->keys_running[hash & (queue->capacity * COUNTERS_PER_SLOT - 1)];
}

static void count_keys(struct reply_queue *queue, const struct footprint *footprint) {
    for (uint32_t i = 0; i < footprint->count; i++)
        *counter_of(queue, footprint->hashes[i]) += 1;
}

/* Doubles the ring; every slot keeps its sequence number. */
static void grow(struct reply_queue *queue) {
    uint32_t capacity = queue->capacity == 0 ? REPLY_SLOTS_MIN : 2 * queue->capacity;
    struct reply_slot *slots = memory_allocate_zeroed(capacity, sizeof *slots);
    /* The ring is full, so its slots are exactly the numbers from head to tail. */
    for (uint64_t i = queue->head; i < queue->tail; i++)
        slots[i & (capacity - 1)] = queue->slots[i & (queue->capacity - 1)];
    memory_release(queue->slots);
    queue->slots = slots;
    queue->capacity = capacity;
    memory_release(queue->keys_running);
    queue->keys_running =
        memory_allocate_zeroed((size_t)capacity * COUNTERS_PER_SLOT, sizeof *queue->keys_running);
    for (uint64_t i = queue->head; i < queue->tail; i++) {
        if (!reply_queue_slot(queue, i)->is_done)
            count_keys(queue, &reply_queue_slot(queue, i)->footprint);
    }
}

static bool share_a_key(const struct footprint *left, const struct footprint *right) {
    if (left->every_key || right->every_key)
        return (left->every_key || left->count > 0) && (right->every_key || right->count > 0);
    for (uint32_t i = 0; i < left->count; i++) {
        for (uint32_t j = 0; j < right->count; j++) {
            if (left->hashes[i] == right->hashes[j])
                return true;
        }
    }
    return false;
}

static bool may_share_a_key(const struct reply_queue *queue, const struct footprint *footprint) {
    if (queue->head == queue->tail)
        return false;
    for (uint32_t i = 0; i < footprint->count; i++) {
        if (*counter_of(queue, footprint->hashes[i]) > 0)
            return true;
    }
    return footprint->every_key || queue->wide_running > 0;
}

bool reply_queue_find_conflict(const struct reply_queue *queue, const struct footprint *footprint,
                               uint64_t *sequence) {
    if ((!footprint->writes && queue->writes_running == 0) || !may_share_a_key(queue, footprint))
        return false;
    for (uint64_t i = queue->tail; i > queue->head; i--) {
        const struct reply_slot *slot = reply_queue_slot(queue, i - 1);
        if (!slot->is_done && (footprint->writes || slot->footprint.writes) &&
            share_a_key(footprint, &slot->footprint)) {
            *sequence = i - 1;
            return true;
        }
    }
    return false;
}

/* Reads that are in no chain run side by side, so the newest need not end last. */
bool reply_queue_find_last(const struct reply_queue *queue, const struct footprint *footprint,
                           uint64_t *sequence) {
    struct footprint write = {.writes = true, .count = 1, .hashes = {footprint->hashes[0]}};
    if (!reply_queue_find_conflict(queue, &write, sequence))
        return false;
    const struct reply_slot *last = reply_queue_slot(queue, *sequence);
    bool is_alone = *counter_of(queue, write.hashes[0]) == 1 && queue->wide_running == 0;
    return footprint_has_one_key(&last->footprint) &&
           (last->footprint.writes || last->chain.behind != 0 || is_alone);
}

struct reply_slot *reply_queue_open(struct reply_queue *queue, const struct command *command,
                                    const struct footprint *footprint, uint64_t *sequence) {
    CHECK(!reply_queue_is_full(queue));
    if (reply_queue_count(queue) == queue->capacity)
        grow(queue);
    *sequence = queue->tail++;
    struct reply_slot *slot = reply_queue_slot(queue, *sequence);
    slot->is_done = false;
    slot->is_silent = false;
    slot->command = command;
    slot->detail = 0;
    slot->is_scripts_error = false;
    slot->claim.bytes = 0;
    slot->chain = (struct chain_link){0};
    slot->reads_large = false;
    slot->footprint.writes = footprint->writes;
    slot->footprint.every_key = footprint->every_key;
    slot->footprint.count = footprint->count;
    for (uint32_t i = 0; i < footprint->count; i++) {
        slot->footprint.hashes[i] = footprint->hashes[i];
        *counter_of(queue, footprint->hashes[i]) += 1;
    }
    queue->wide_running += footprint->every_key;
    queue->writes_running += footprint->writes;
    return slot;
}

void reply_queue_done(struct reply_queue *queue, struct reply_slot *slot) {
    CHECK(!slot->is_done);
    slot->is_done = true;
    for (uint32_t i = 0; i < slot->footprint.count; i++)
        *counter_of(queue, slot->footprint.hashes[i]) -= 1;
    queue->wide_running -= slot->footprint.every_key;
    queue->writes_running -= slot->footprint.writes;
}

static void empty_buffer(struct buffer *buffer) {
    if (buffer->capacity > REPLY_BUFFER_KEPT)
        buffer_deinit(buffer);
    else
        buffer_clear(buffer);
}

void reply_queue_pop(struct reply_queue *queue) {
    struct reply_slot *slot = reply_queue_head(queue);
    CHECK(slot != NULL && slot->is_done);
    empty_buffer(&slot->reply);
    empty_buffer(&slot->key);
    if (slot->gather != NULL)
        gather_reset(slot->gather);
    queue->head += 1;
}
