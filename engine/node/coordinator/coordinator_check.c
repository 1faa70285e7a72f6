/* What must hold between two steps. */
#include "engine/node/coordinator/proposal_internal.h"

/* What the pool and the budget count, counted anew. */
struct counted {
    uint32_t free, under_way, tails, proposals, queued;
    uint64_t tail_bytes, asked_bytes;
};

static const enum round_kind ROUND_OF_PHASE[REQUEST_PHASES] = {
    [REQUEST_COLLECTING] = ROUND_READ,      [REQUEST_REPAIRING] = ROUND_READ,
    [REQUEST_QUERYING] = ROUND_QUERY,       [REQUEST_HANDED] = ROUND_FORWARD,
    [REQUEST_AWAITING_MAP] = ROUND_FORWARD, [REQUEST_WRITING] = ROUND_WRITE,
    [REQUEST_REPLICATING] = ROUND_WRITE,
};

static void check_round(const struct request *request) {
    enum round_kind last = request->kind == REQUEST_GET ? ROUND_READ : ROUND_WRITE;
    CHECK(request->round.kind ==
          (request->phase == REQUEST_ANSWERED ? last : ROUND_OF_PHASE[request->phase]));
    quorum_round_check(&request->round);
}

/* An update is applied at most once, by a node that has read first and has given it to no other. */
static void check_update(const struct request *request) {
    CHECK(request->phase != REQUEST_DELEGATED || !request->from_peer);
    CHECK(request->phase != REQUEST_APPLYING || request->round.quorum.self_is_reader);
    CHECK(request->phase == REQUEST_ROUTING || !request->update.awaits_owner);
}

/* A client is told that nothing was written only while no copy can exist. */
static void check_put(const struct request *request) {
    enum write_stage stage = request->put.stage;
    if (request->round.kind != ROUND_FORWARD)
        CHECK((request->phase == REQUEST_QUERYING) == (stage == STAGE_UNORDERED));
    if (request->round.kind == ROUND_WRITE)
        CHECK(put_is_exposed(&request->put) && request->write.dot.counter != 0);
    if (request->from_peer)
        CHECK(request->round.kind != ROUND_FORWARD && stage != STAGE_ORDERED &&
              stage != STAGE_FINAL);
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
    counted->proposals += request->phase == REQUEST_PROPOSING;
    counted->queued += request->phase == REQUEST_QUEUED || request->phase == REQUEST_PROPOSED;
    if (request_has_quorum(request))
        check_round(request);
    if (request->kind == REQUEST_UPDATE)
        check_update(request);
    if (request->kind == REQUEST_PUT)
        check_put(request);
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

/* Returns how many of the updates are still there. */
static uint32_t check_queue(const struct request_pool *pool, const struct proposal_state *proposal,
                            const struct update_queue *queue) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < queue->count; i++) {
        const struct request *update = place(pool, number_index(queue->items[i].number) + 1);
        if (update->number != queue->items[i].number)
            continue;
        bool is_proposed = queue == &proposal->proposer.round && queue->items[i].has_changed;
        CHECK(update->phase == (is_proposed ? REQUEST_PROPOSED : REQUEST_QUEUED));
        CHECK(bytes_equal(buffer_bytes(&update->key), proposal->entry.key.bytes));
        count++;
    }
    return count;
}

/* Each update that waits for consensus is in one queue, of its own key's proposal. */
static void check_proposals(const struct node *node, const struct counted *counted) {
    const struct coordinator *coordinator = node->coordinator;
    uint32_t queued = 0;
    struct key_map_walk walk = {0};
    const struct proposal_state *proposal;
    while ((proposal = key_map_next(&coordinator->proposals, &walk)) != NULL) {
        const struct request *request = proposal->request;
        CHECK(request->phase == REQUEST_PROPOSING && request->proposal == proposal);
        proposer_check(&proposal->proposer, &request->round.quorum);
        queued += check_queue(&coordinator->requests, proposal, &proposal->proposer.waiting) +
                  check_queue(&coordinator->requests, proposal, &proposal->proposer.round);
    }
    CHECK(coordinator->proposals.count == counted->proposals);
    CHECK(queued == counted->queued || node->phase == NODE_STOPPING);
}

void coordinator_check(const struct node *node) {
    const struct request_pool *pool = &node->coordinator->requests;
    struct counted counted = {0};
    uint64_t credit = 0;
    for (uint32_t i = 0; i < pool->chunk_count * REQUEST_CHUNK; i++) {
        const struct request *request = place(pool, i + 1);
        CHECK(number_index(request->number) == i);
        check_request(request, &counted);
        for (uint32_t j = 0; j < request->tickets.count; j++)
            credit += request->tickets.items[j].cost;
    }
    CHECK(counted.under_way == pool->under_way && counted.tails == pool->tails);
    CHECK(counted.tail_bytes == node->budget.tails && counted.asked_bytes == node->budget.asked);
    check_proposals(node, &counted);
    check_tail(pool);
    check_free(pool, counted.free);
    route_cache_check(&node->coordinator->routes, node);
    CHECK(credit == credit_held(&node->coordinator->credit));
}
