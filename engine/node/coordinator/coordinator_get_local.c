#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

/* DLOCAL shows what is stored, whatever the clock says. */
static void complete_read(struct node *node, struct link_id link, uint64_t tag,
                          struct bytes encoded, bool as_stored) {
    struct object object;
    struct operation_result result = {.status = OPERATION_OK, .object = &object};
    if (!replica_decode(encoded, &object))
        result = (struct operation_result){.status = OPERATION_FAILED,
                                           .reason = "what is held cannot be read"};
    object_leave_out_overtaken(&object);
    struct arena digits = {0};
    if (!as_stored)
        object_present(&object, node->wall, &digits);
    node->complete(node, link, tag, &result);
    arena_deinit(&digits);
}

void coordinator_get_complete(struct node *node, struct link_id link, uint64_t tag,
                              struct bytes encoded) {
    complete_read(node, link, tag, encoded, false);
}

/* A new cluster of which one node never came up would otherwise not say what it waits for. */
const char *coordinator_why_unavailable(const struct node *node, uint16_t partition,
                                        const char *otherwise) {
    return trust_is_out_of_sync(&node->replica->trust, partition)
               ? "this node has yet to compare what it holds with all other owners of the key"
               : otherwise;
}

void coordinator_get_fail(struct node *node, struct request *request) {
    uint64_t number = request->number;
    coordinator_fail(node, request, OPERATION_UNAVAILABLE,
                     coordinator_why_unavailable(node, request->partition,
                                                 "too few owners of the key answered the read"));
    CHECK(request->number == number);
    request_release(node, request);
}

/* One read of this node's own data; false when it waits for a block, or for the log. */
static bool answer_locally(struct node *node, const struct operation *operation,
                           const struct request *request) {
    uint64_t waiter = request->number;
    struct bytes key = operation->key;
    struct placement place = placement_of(node, key);
    bool is_strict = request->must_hold && place.keyspace->config.strict;
    if (replica_is_unwritten(node, place.leaf, waiter) ||
        (is_strict && replica_waits_to_keep(node, &place, waiter)))
        return false;
    struct bytes value = {0};
    enum store_status status = replica_find(node, &place, 0, key, waiter, &value);
    if (status == STORE_NEED_BLOCK)
        return false;
    bool known = status == STORE_OK || status == STORE_ABSENT ||
                 (status == STORE_CORRUPT && replica_has_all(node, &place));
    if (known && status != STORE_ABSENT && value.size > operation->room) {
        coordinator_postpone(node, operation, value.size);
        return true;
    }
    if (known) {
        MARK_IF(node, request->must_hold, REPLICA_ANSWERS, .key = key);
        complete_read(node, operation->link, operation->tag,
                      status == STORE_ABSENT ? (struct bytes){0} : value, !request->must_hold);
        return true;
    }
    coordinator_fail_operation(node, operation,
                               status == STORE_BUSY ? OPERATION_BUSY : OPERATION_FAILED,
                               "what is held cannot be read");
    return true;
}

/* Only an owner that holds the partition can say that a key is not there. */
bool coordinator_local_counts(const struct node *node, const struct request *plan) {
    return plan->self_is_reader &&
           trust_answers_reads(&node->replica->trust, plan->partition, plan->keyspace->key_class);
}

void coordinator_local_read(struct node *node, const struct operation *operation,
                            const struct request *plan) {
    struct request *request = coordinator_acquire(node, plan, REQUEST_LOCAL, operation);
    if (request == NULL)
        return;
    if (answer_locally(node, operation, request)) {
        request_release(node, request);
        return;
    }
    request_move(node, request, REQUEST_READING);
    request_start_timer(node, request, node->config.request_timeout);
}

void coordinator_local_wake(struct node *node, struct request *request) {
    /* What the answer was to rest on may have been lost while the block was read. */
    if (request->must_hold && !coordinator_local_counts(node, request)) {
        coordinator_get_fail(node, request);
        return;
    }
    /* Answering may begin other requests, and the key must outlive that: release it last. */
    struct operation operation = request_operation(request);
    if (answer_locally(node, &operation, request))
        request_release(node, request);
}

void coordinator_local(struct node *node, const struct operation *operation) {
    struct request plan = {0};
    if (coordinator_prepare(node, operation, &plan))
        coordinator_local_read(node, operation, &plan);
}
