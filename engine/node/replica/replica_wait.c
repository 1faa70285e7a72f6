#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_turns.h"

enum { QUEUE_CAPACITY_MIN = 64 };

/* --- answers that wait for a watermark -------------------------------------------------------- */

static void grow(struct acknowledgement_queue *queue) {
    size_t capacity = queue->capacity == 0 ? QUEUE_CAPACITY_MIN : queue->capacity * 2;
    struct acknowledgement *items = memory_allocate(capacity * sizeof *items);
    for (size_t i = 0; i < queue->count; i++)
        items[i] = queue->items[(queue->first + i) & (queue->capacity - 1)];
    memory_release(queue->items);
    queue->items = items;
    queue->first = 0;
    queue->capacity = capacity;
}

static void enqueue(struct node *node, bool durable, const struct acknowledgement *item) {
    struct acknowledgement_queue *queue =
        durable ? &node->replica->durable : &node->replica->written;
    if (queue->count == queue->capacity)
        grow(queue);
    size_t last = (queue->first + queue->count) & (queue->capacity - 1);
    CHECK(queue->count == 0 ||
          queue->items[(last - 1) & (queue->capacity - 1)].sequence <= item->sequence);
    queue->items[last] = *item;
    queue->count++;
    if (queue->timed == 0) {
        queue->timed = item->sequence;
        queue->timed_since = node->now;
    }
    module_wake(node, MODULE_ANSWERS);
    if (!durable)
        return;
    node->replica->rollback.last_awaited = item->sequence;
    if (node->config.store.sync != STORE_SYNC_ALWAYS)
        store_want_durable(node->store, item->sequence);
}

/* Under a policy of always, nothing is acknowledged before it is durable. */
static bool policy_is_always(const struct node *node) {
    return node->config.store.sync == STORE_SYNC_ALWAYS;
}

void replica_refuse_write(struct node *node, const struct origin *origin, enum peer_status status,
                          struct replica_answer *answer) {
    struct peer_message reply = {
        .kind = PEER_WRITE_REPLY, .request = origin->number, .status = status};
    if (origin->kind == ORIGIN_PEER)
        peer_reply(node, origin->link, &reply);
    else
        *answer = (struct replica_answer){.origin = *origin, .status = status};
}

void replica_acknowledge(struct node *node, const struct origin *origin, uint64_t sequence) {
    struct acknowledgement item = {.sequence = sequence, .origin = *origin};
    enqueue(node, origin->durable || policy_is_always(node), &item);
}

void replica_acknowledge_request(struct node *node, uint64_t number, uint64_t sequence,
                                 bool durable) {
    struct origin origin = {.kind = ORIGIN_REQUEST, .number = number};
    replica_acknowledge(node, &origin, sequence);
    struct acknowledgement item = {.sequence = sequence, .origin = origin, .durable_part = true};
    if (durable)
        enqueue(node, true, &item);
}

static void answer_peer(struct node *node, const struct acknowledgement *item) {
    const struct origin *origin = &item->origin;
    bool is_durable = store_durable(node->store) >= item->sequence;
    struct peer_message reply = {.kind = PEER_WRITE_REPLY,
                                 .request = origin->number,
                                 .status = PEER_OK,
                                 .flags = (is_durable ? (uint32_t)PEER_FLAG_DURABLE : 0) |
                                          (origin->existed ? (uint32_t)PEER_FLAG_EXISTED : 0) |
                                          (origin->is_for_all ? (uint32_t)PEER_FLAG_FOR_ALL : 0) |
                                          origin->outbid,
                                 .at = origin->newer};
    /* The coordinator would take the time of a slow sync for that of a queue. A shorter time may be
     * that of a busy processor, and a lane's base rises so far by itself. */
    uint64_t sync = store_sync_time(node->store).nanoseconds;
    if (sync > node->config.request_timeout.nanoseconds / 6 && origin->durable &&
        cluster_allows(node, PROTOCOL_DEFAULTS))
        reply.sync_time = sync;
    peer_reply(node, origin->link, &reply);
}

/* A write may wait for one sync and then for its own. Any longer wait was that of a queue. */
static void end_timing(struct node *node, struct acknowledgement_queue *queue) {
    uint64_t waited = duration_between(queue->timed_since, node->now).nanoseconds;
    uint64_t margin = node->config.request_timeout.nanoseconds / 32;
    if (waited > margin && waited - margin > 2 * store_sync_time(node->store).nanoseconds)
        bulk_rate_note_queue(&node->scheduler.bulk);
    queue->timed = 0;
}

/* Takes out the first item whose sequence number was reached. */
static bool dequeue(struct node *node, struct acknowledgement_queue *queue, uint64_t watermark,
                    struct acknowledgement *item) {
    if (queue->count == 0 || queue->items[queue->first].sequence > watermark)
        return false;
    if (queue->items[queue->first].sequence == queue->timed)
        end_timing(node, queue);
    *item = queue->items[queue->first];
    queue->first = (queue->first + 1) & (queue->capacity - 1);
    queue->count--;
    return true;
}

/* The next of those that waited for the log when that was too late. Their places stay in the
 * queue, empty. */
static bool release(struct replica *replica, struct acknowledgement *item) {
    struct acknowledgement_queue *queue = &replica->written;
    while (replica->released < replica->to_release) {
        size_t place = (queue->first + replica->released++) & (queue->capacity - 1);
        *item = queue->items[place];
        if (item->origin.kind != ORIGIN_MINTED && item->origin.kind != ORIGIN_WAITER)
            continue;
        queue->items[place].origin.kind = ORIGIN_NONE;
        return true;
    }
    return false;
}

static bool take_next(struct node *node, enum answers answers, struct acknowledgement *item) {
    struct replica *replica = node->replica;
    switch (answers) {
    case ANSWERS_RELEASED:
        return release(replica, item);
    case ANSWERS_WRITTEN:
        if (store_written(node->store) >= replica->last_sequence)
            replica->log_is_late = false;
        return dequeue(node, &replica->written, store_written(node->store), item);
    case ANSWERS_DURABLE:
        /* An answer can start a request whose data is durable already. That request must still hear
         * first that it is written. */
        return dequeue(node, &replica->written, store_written(node->store), item) ||
               dequeue(node, &replica->durable, store_durable(node->store), item);
    }
    CHECK_UNREACHABLE("answers wait for one of these");
}

bool replica_owes_answers(const struct node *node) {
    const struct replica *replica = node->replica;
    return replica->written.count > 0 || replica->durable.count > 0 || replica->log_is_late;
}

__attribute__((flatten)) bool replica_next_answer(struct node *node, enum answers answers,
                                                  struct replica_answer *answer) {
    struct acknowledgement item;
    node->replica->is_waking = false;
    while (take_next(node, answers, &item)) {
        if (item.origin.kind == ORIGIN_PEER)
            answer_peer(node, &item);
        if (item.origin.kind == ORIGIN_PEER || item.origin.kind == ORIGIN_NONE)
            continue;
        node->replica->is_waking = item.origin.kind == ORIGIN_WAITER;
        *answer = (struct replica_answer){.origin = item.origin, .durable_part = item.durable_part};
        return true;
    }
    return false;
}

/* --- what this node has minted and its log does not hold yet ---------------------------------- */

bool replica_await_written(struct node *node, uint64_t number, uint64_t sequence) {
    struct acknowledgement item = {.sequence = sequence,
                                   .origin = {.kind = ORIGIN_MINTED, .number = number}};
    if (!node->replica->log_is_late)
        enqueue(node, false, &item);
    return !node->replica->log_is_late;
}

void replica_await_log(struct node *node, uint64_t waiter) {
    struct acknowledgement item = {.sequence = node->replica->last_sequence,
                                   .origin = {.kind = ORIGIN_WAITER, .number = waiter}};
    enqueue(node, false, &item);
}

bool replica_is_unwritten(struct node *node, uint8_t leaf, uint64_t waiter) {
    struct replica *replica = node->replica;
    if (replica->minted[leaf] <= store_written(node->store) || replica->log_is_late)
        return false;
    replica_await_log(node, waiter);
    if (replica->is_waking)
        replica->awaited[leaf] = replica->last_sequence;
    return true;
}

bool replica_gives_way(struct node *node, uint8_t leaf, uint64_t waiter) {
    struct replica *replica = node->replica;
    if (replica->awaited[leaf] <= store_written(node->store) || replica->log_is_late)
        return false;
    replica_await_log(node, waiter);
    return true;
}

bool replica_defers_rewrite(struct node *node, bool step_was_long, struct bytes stored,
                            struct bytes brought, uint64_t waiter) {
    const struct replica *replica = node->replica;
    if (!step_was_long || stored.size <= brought.size + SCHEDULER_BLOCK_WORK ||
        replica->last_sequence <= store_written(node->store) || replica->log_is_late)
        return false;
    replica_await_log(node, waiter);
    return true;
}

static size_t index_of(const struct placement *place) {
    return ((size_t)place->partition * MERKLE_LEAVES + place->leaf) % REPLICA_PLACES;
}

void replica_note_change(struct node *node, const struct placement *place, uint64_t sequence) {
    node->replica->changed[index_of(place)] = sequence;
    voting_note_change(node, place, sequence);
}

bool replica_must_sync(const struct node *node, const struct keyspace_config *keyspace) {
    return keyspace->strict && (policy_is_always(node) || keyspace->dw >= keyspace->w);
}

bool replica_may_lose(const struct node *node, const struct placement *place) {
    uint64_t safe = replica_must_sync(node, &place->keyspace->config) ? store_durable(node->store)
                                                                      : store_written(node->store);
    /* The table is too large for the processor's cache, and mostly the log has everything. */
    return node->replica->last_sequence > safe && node->replica->changed[index_of(place)] > safe;
}

bool replica_waits_to_keep(struct node *node, const struct placement *place, uint64_t waiter) {
    bool waits = replica_may_lose(node, place);
    struct acknowledgement item = {.sequence = node->replica->last_sequence,
                                   .origin = {.kind = ORIGIN_WAITER, .number = waiter}};
    if (waits)
        enqueue(node, replica_must_sync(node, &place->keyspace->config), &item);
    return waits;
}

void replica_stop_awaiting_log(struct node *node) {
    struct replica *replica = node->replica;
    replica->log_is_late = true;
    module_wake(node, MODULE_ANSWERS);
    /* Those that go on may add others: these need not wait any more. */
    replica->released = 0;
    replica->to_release = replica->written.count;
}

/* --- what waits for room in the store --------------------------------------------------------- */

static void make_room(struct number_queue *queue) {
    if (queue->count == queue->capacity) {
        size_t capacity = queue->capacity == 0 ? QUEUE_CAPACITY_MIN : queue->capacity * 2;
        uint64_t *items = memory_allocate(capacity * sizeof *items);
        for (size_t i = 0; i < queue->count; i++)
            items[i] = queue->items[(queue->first + i) & (queue->capacity - 1)];
        memory_release(queue->items);
        *queue = (struct number_queue){.items = items, .count = queue->count, .capacity = capacity};
    }
}

static void queue_number(struct number_queue *queue, uint64_t number) {
    make_room(queue);
    queue->items[(queue->first + queue->count) & (queue->capacity - 1)] = number;
    queue->count++;
}

static bool next_number(struct number_queue *queue, uint64_t *number) {
    if (queue->count == 0)
        return false;
    *number = queue->items[queue->first];
    queue->first = (queue->first + 1) & (queue->capacity - 1);
    queue->count--;
    return true;
}

static void queue_number_first(struct number_queue *queue, uint64_t number) {
    make_room(queue);
    queue->first = (queue->first + queue->capacity - 1) & (queue->capacity - 1);
    queue->items[queue->first] = number;
    queue->count++;
}

void replica_wait_for_room(struct node *node, uint64_t waiter) {
    module_wake(node, MODULE_ROOM);
    queue_number(&node->replica->busy[ROOM_TO_WRITE], waiter);
}

void replica_wait_to_read(struct node *node, uint64_t waiter) {
    module_wake(node, MODULE_ROOM);
    queue_number(&node->replica->busy[ROOM_TO_READ], waiter);
}

void replica_wait_first_for_room(struct node *node, uint64_t waiter) {
    module_wake(node, MODULE_ROOM);
    queue_number_first(&node->replica->busy[ROOM_TO_WRITE], waiter);
}

bool replica_lacks_room(const struct node *node) {
    const struct number_queue *busy = node->replica->busy;
    return busy[ROOM_TO_READ].count > 0 || busy[ROOM_TO_WRITE].count > 0;
}

bool replica_next_for_room(struct node *node, enum room room, uint64_t *waiter) {
    return next_number(&node->replica->busy[room], waiter);
}

void replica_keep_place(struct node *node, enum room room, uint64_t waiter) {
    struct number_queue *queue = &node->replica->busy[room];
    CHECK(queue->count > 0);
    if (queue->items[(queue->first + queue->count - 1) & (queue->capacity - 1)] != waiter)
        return;
    queue->count--;
    queue_number_first(queue, waiter);
}

/* --- what waits for a peer's link ------------------------------------------------------------- */

void replica_wait_for_link(struct node *node, uint32_t member, uint64_t job) {
    struct replica *replica = node->replica;
    while (replica->unsent.count <= member)
        *LIST_ADD(&replica->unsent) = (struct number_queue){0};
    queue_number(&replica->unsent.items[member], job);
}

bool replica_next_for_link(struct node *node, uint32_t member, uint64_t *waiter) {
    struct replica *replica = node->replica;
    if (member >= replica->unsent.count || replica->unsent.items[member].count == 0)
        return false;
    struct number_queue *queue = &replica->unsent.items[member];
    uint64_t first = queue->items[queue->first];
    const struct replica_job *job = replica->jobs.items[number_index(first)];
    return peer_takes_large(node, job->origin.link) && next_number(queue, waiter);
}

static void check_queue(const struct acknowledgement_queue *queue) {
    uint64_t last = 0;
    for (size_t i = 0; i < queue->count; i++) {
        uint64_t sequence = queue->items[(queue->first + i) & (queue->capacity - 1)].sequence;
        CHECK(sequence >= last);
        last = sequence;
    }
}

void replica_queues_check(const struct node *node) {
    const struct replica *replica = node->replica;
    check_queue(&replica->written);
    check_queue(&replica->durable);
    CHECK(replica->released == replica->to_release && !replica->is_waking);
    CHECK(replica->last_sequence == 0 || replica->last_sequence < store_next_sequence(node->store));
}

void replica_queues_deinit(struct replica *replica) {
    memory_release(replica->written.items);
    memory_release(replica->durable.items);
    for (uint32_t room = 0; room < ROOMS; room++)
        memory_release(replica->busy[room].items);
    for (uint32_t i = 0; i < replica->unsent.count; i++)
        memory_release(replica->unsent.items[i].items);
    LIST_DEINIT(&replica->unsent);
}

bool replica_owes_durable_answers(const struct node *node) {
    return node->replica->durable.count > 0;
}

bool replica_is_idle(const struct node *node) {
    const struct replica *replica = node->replica;
    return replica->jobs_in_use == 0 && replica->written.count == 0 && replica->durable.count == 0;
}

void replica_answer_soon(struct node *node) {
    deadlines_set(&node->deadlines, &node->replica->answers_timer, node->now);
}

size_t replica_count_for_room(const struct node *node, enum room room) {
    return node->replica->busy[room].count;
}

/* Reads that are refused for lack of a job all come with the same number. */
void replica_hold(struct node *node, uint64_t waiter) {
    struct replica *replica = node->replica;
    if (replica->held.count == 0 || replica->held.items[replica->held.count - 1] != waiter)
        *LIST_ADD(&replica->held) = waiter;
}

void replica_release_held(struct node *node) {
    for (uint32_t i = 0; i < node->replica->held.count; i++)
        replica_await_log(node, node->replica->held.items[i]);
    node->replica->held.count = 0;
}
