/* Requests whose partition has got other owners while they were under way. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/shape/shape.h"

/* One retry normally finds both nodes with the same map; allow eight. */
enum { RETRIES_MAX = 8 };

bool coordinator_awaits_map(const struct request_slot *slot) {
    return slot->refusals > RETRIES_MAX;
}

bool coordinator_gives_map(struct node *node, struct request_slot *slot) {
    if (slot->refusals == 0 && node->map > 1)
        shape_tell(node, slot->member);
    if (!coordinator_awaits_map(slot))
        slot->refusals++;
    MARK_IF(node, coordinator_awaits_map(slot), MAP_REFUSALS_EXHAUSTED);
    return !coordinator_awaits_map(slot);
}

/* A read begins from the start: its client still waits, and learns nothing of it. */
static void read_anew(struct node *node, struct request *request) {
    MARK(node, READ_REPLANNED);
    struct operation operation = request_operation(request);
    struct buffer key = {0};
    buffer_append(&key, operation.key);
    operation.key = buffer_bytes(&key);
    request_release(node, request);
    coordinator_get(node, &operation);
    buffer_deinit(&key);
}

static void replan(struct node *node, struct request *request) {
    struct placement place = placement_of(node, buffer_bytes(&request->key));
    struct wished_quorums wished = request->wished;
    if (coordinator_plan(node, &place, &wished, request))
        return;
    MARK(node, QUORUM_SHRUNK);
    /* The client has asked for more replicas than there are now, and gets all of them. */
    request->w = request->n;
    request->dw = request->dw > 0 ? request->n : 0;
    request->pw = request->pw > 0 ? request->n : 0;
}

void coordinator_owners_changed(struct node *node, uint64_t former) {
    uint32_t capacity = request_capacity(node);
    for (uint32_t i = 0; i < capacity; i++) {
        struct request *request = request_at(node, i);
        if (request != NULL && request->keyspace != NULL)
            request->keyspace = keyspace_of(node, buffer_bytes(&request->key));
        bool has_owners = request != NULL && request->kind != REQUEST_LOCAL &&
                          request->kind != REQUEST_SCAN && request->kind != REQUEST_LISTING &&
                          request->phase != REQUEST_ANSWERED;
        if (!has_owners || node->history[request->partition].since <= former)
            continue;
        if (request->kind == REQUEST_GET && !request_is_update(request)) {
            read_anew(node, request);
            continue;
        }
        bool was_durable = request->dw > 0;
        replan(node, request);
        if (request->stage == STAGE_UNAPPLIED) {
            update_anew(node, request);
            continue;
        }
        if (!was_durable && request->dw > 0)
            coordinator_put_demand_syncs(node, request);
        if (request->kind == REQUEST_PUT)
            coordinator_put_anew(node, request);
        else
            coordinator_hand_anew(node, request);
    }
}
