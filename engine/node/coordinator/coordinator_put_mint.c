/* A write gets its dot from this node's replica, or waits for that, or is refused. */
#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

void coordinator_put_keep(struct request *request, struct bytes value,
                          const struct version_vector *context) {
    if (request->phase != REQUEST_FREE)
        return;
    buffer_append(&request->value, value);
    if (context != NULL)
        vector_encode(context, &request->context);
}

const struct version_vector *coordinator_put_context(const struct request *request,
                                                     struct version_vector *room) {
    if (request->blind)
        return NULL;
    struct reader reader = reader_of(buffer_bytes(&request->context));
    bool decoded = vector_decode(&reader, room);
    CHECK(decoded);
    return room;
}

static enum own_sync own_sync_for(const struct node *node, const struct request *request) {
    bool counts = request->dw > 0 && !node->members[node->self].only_coordinates;
    return counts ? OWN_SYNC_AWAITED : OWN_SYNC_NONE;
}

/* Replicas that were not asked to sync never say that they have, so their answers are void. */
void coordinator_put_demand_syncs(struct node *node, struct request *request) {
    if (request->phase != REQUEST_WRITING && request->phase != REQUEST_COLLECTING)
        return;
    if (request->phase == REQUEST_COLLECTING)
        request_restart(node, request);
    request->own_sync = own_sync_for(node, request);
    replica_acknowledge_request(node, request->number, node->replica->last_sequence, true);
}

void coordinator_put_replicate(struct node *node, struct request *request, uint64_t sequence) {
    request_move(node, request, REQUEST_WRITING);
    request->own_sync = own_sync_for(node, request);
    if (!replica_await_written(node, request->number, sequence))
        coordinator_put_written(node, request->number);
    replica_acknowledge_request(node, request->number, sequence, request->dw > 0);
}

static void take_minted(struct node *node, struct request *request,
                        const struct replica_mint *mint) {
    request->dot = mint->dot;
    request->at = mint->at;
    request->latest = timestamp_later(request->latest, mint->latest);
    request->newer = mint->is_overtaken ? mint->latest : (struct timestamp){0};
    request->existed = request->existed || mint->existed;
    request->has_company = mint->has_company;
    request_expose(request);
    coordinator_put_replicate(node, request, mint->sequence);
}

/* Another owner may have space, and asks a fallback to stand in for this one. */
static void pass_on_for_space(struct node *node, struct request *request) {
    MARK(node, WRITE_MEETS_FULL_DISK);
    if (!coordinator_hand_over(node, request))
        coordinator_put_refuse(node, request, OPERATION_FULL, "");
}

/* The node that handed it over chooses a later timestamp if it still may. */
static void refuse_below_floor(struct node *node, struct request *request, struct timestamp floor) {
    if (!request->from_peer) {
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "this node stood still, and the command may be an old one");
        return;
    }
    struct peer_message reply = {
        .kind = PEER_PUT_REPLY, .request = request->tag, .status = PEER_BELOW_FLOOR, .at = floor};
    peer_reply(node, request->link, &reply);
    request_release(node, request);
}

void coordinator_put_mint(struct node *node, struct request *request, struct bytes value,
                          const struct version_vector *context) {
    struct replica_mint mint = {
        .key = buffer_bytes(&request->key),
        .value = value,
        .deadline = request->deadline,
        .context = context,
        .tombstone = request->asked == OPERATION_DELETE,
        .blind = request->blind,
        .may_restamp = write_order_may_restamp(node, request),
        .waiter = request->number,
        .at = request->at,
        .object = &request->object,
        .context_after = &request->context,
    };
    switch (replica_mint(node, &mint)) {
    case MINT_DONE:
        take_minted(node, request, &mint);
        return;
    case MINT_BUSY:
        replica_wait_for_room(node, request->number);
        coordinator_put_keep(request, value, context);
        break;
    case MINT_NEEDS_BLOCK:
        coordinator_put_keep(request, value, context);
        break;
    case MINT_BELOW_FLOOR:
        refuse_below_floor(node, request, mint.latest);
        return;
    case MINT_FULL:
        coordinator_put_refuse(node, request, OPERATION_REFUSED, "the key has too many siblings");
        return;
    case MINT_NO_SPACE:
        coordinator_put_keep(request, value, context);
        pass_on_for_space(node, request);
        return;
    case MINT_CORRUPT:
        coordinator_put_refuse(node, request, OPERATION_FAILED, "what is held cannot be read");
        return;
    case MINT_FAILED:
        coordinator_put_refuse(node, request, OPERATION_FAILED, "the store has failed");
        return;
    }
    if (request->phase != REQUEST_MINTING)
        request_move(node, request, REQUEST_MINTING);
}

void coordinator_put_wake(struct node *node, struct request *request) {
    struct version_vector context;
    if (request->phase == REQUEST_MINTING)
        coordinator_put_mint(node, request, buffer_bytes(&request->value),
                             coordinator_put_context(request, &context));
}
