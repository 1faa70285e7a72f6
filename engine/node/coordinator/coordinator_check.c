/* What must hold between two steps. */
#include "engine/node/coordinator/coordinator_internal.h"

/* What the pool and the budget count, counted anew. */
struct counted {
    uint32_t free, under_way, tails;
    uint64_t tail_bytes, asked_bytes;
};

/* Quorums are judged by these counts, so each answer is in them once. This node's own sync has no
 * slot. */
static void check_answers(const struct request *request) {
    uint32_t answers = 0, primary = 0, durable = 0;
    for (uint32_t i = 0; i < request->slot_count; i++) {
        const struct request_slot *slot = &request->slots[i];
        if (slot->state != SLOT_ANSWERED || !request_slot_counts(request, slot))
            continue;
        answers += !slot->keeps_nothing;
        primary += i < request->n;
        durable += slot->is_durable;
    }
    CHECK(request->answers == answers && request->primary_answers == primary);
    CHECK(request->durable_answers == durable + (request->own_sync == OWN_SYNC_DONE));
}

static void check_slots(const struct request *request) {
    CHECK(request->slot_count <= REQUEST_SLOTS_MAX);
    for (uint32_t i = 0; i < request->slot_count; i++)
        CHECK(request->slots[i].stands_for == i || request->slots[i].stands_for < request->n);
    if (request->phase == REQUEST_COLLECTING || request->phase == REQUEST_QUERYING)
        check_answers(request);
}

/* An update is applied at most once, by a node that has read first and has given it to no other. */
static void check_update(const struct request *request) {
    bool is_own_phase = request->phase == REQUEST_ROUTING || request->phase == REQUEST_DELEGATED ||
                        request->phase == REQUEST_APPLYING;
    CHECK(is_own_phase == (request->kind == REQUEST_UPDATE));
    CHECK((request->kind == REQUEST_PUT) == (request->stage != STAGE_UNAPPLIED));
    CHECK(request->kind != REQUEST_GET || request->phase == REQUEST_COLLECTING);
    CHECK((request->stage == STAGE_APPLIED) == (request->dot.counter != 0));
    CHECK(request->phase != REQUEST_DELEGATED ||
          (!request->from_peer && request->slot_count == 1 && request_asked_count(request) == 1));
    CHECK(request->phase != REQUEST_APPLYING || request->self_is_reader);
    CHECK(!request->needs_majority || request->slot_count <= request->n);
}

/* A client is told that nothing was written only while no copy can exist. */
static void check_stage(const struct request *request) {
    bool is_handed = request->phase == REQUEST_HANDED || request->phase == REQUEST_AWAITING_MAP;
    CHECK(is_handed == (request->kind == REQUEST_HANDED_PUT));
    if (request->kind != REQUEST_PUT)
        return;
    CHECK((request->phase == REQUEST_QUERYING) == (request->stage == STAGE_UNORDERED));
    bool is_minted = request->phase != REQUEST_QUERYING && request->phase != REQUEST_MINTING;
    CHECK(!is_minted || (request_is_exposed(request) && request->dot.counter != 0));
    CHECK(!request->from_peer ||
          (request->stage != STAGE_ORDERED && request->stage != STAGE_FINAL));
}

/* Whatever becomes of its replicas, a request ends at its deadline at the latest. */
static void check_request(const struct request *request, struct counted *counted) {
    counted->free += request->phase == REQUEST_FREE;
    counted->asked_bytes += request->asked_bytes;
    counted->tail_bytes += request->tail_bytes;
    if (request->phase == REQUEST_FREE) {
        CHECK(request->timer.position == 0 && request->tail_next == 0);
        return;
    }
    CHECK(request->timer.position != 0 && request->timer.owner == request->number);
    counted->tails += request->phase == REQUEST_ANSWERED;
    counted->under_way += request->phase != REQUEST_ANSWERED;
    check_slots(request);
    if (request_is_update(request))
        check_update(request);
    else
        check_stage(request);
}

static const struct request *place(const struct request_pool *pool, uint32_t reference) {
    CHECK(reference <= pool->chunk_count * REQUEST_CHUNK);
    return reference == 0
               ? NULL
               : &pool->chunks[(reference - 1) / REQUEST_CHUNK][(reference - 1) % REQUEST_CHUNK];
}

/* Answered requests are linked both ways, the oldest first. */
static void check_tail(const struct request_pool *pool) {
    uint32_t count = 0, before = 0;
    const struct request *request;
    for (uint32_t at = pool->tail_first; (request = place(pool, at)) != NULL;
         at = request->tail_next) {
        CHECK(request->phase == REQUEST_ANSWERED && request->tail_previous == before);
        CHECK(++count <= pool->tails);
        before = at;
    }
    CHECK(count == pool->tails && pool->tail_last == before);
}

static void check_free(const struct request_pool *pool, uint32_t free) {
    const struct request *request;
    for (uint32_t at = pool->free_first; (request = place(pool, at)) != NULL;
         at = request->next_free) {
        CHECK(request->phase == REQUEST_FREE && free > 0);
        free--;
    }
    CHECK(free == 0);
}

void coordinator_check(const struct node *node) {
    const struct request_pool *pool = &node->coordinator->requests;
    struct counted counted = {0};
    for (uint32_t i = 0; i < pool->chunk_count * REQUEST_CHUNK; i++) {
        const struct request *request = place(pool, i + 1);
        CHECK(number_index(request->number) == i);
        check_request(request, &counted);
    }
    CHECK(counted.under_way == pool->under_way && counted.tails == pool->tails);
    CHECK(counted.tail_bytes == node->budget.tails && counted.asked_bytes == node->budget.asked);
    check_tail(pool);
    check_free(pool, counted.free);
    admission_check(node);
}
