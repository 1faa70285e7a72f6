/* A write gets its dot from this node's replica, or waits for that, or is refused. */
#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

/* Keeps what a waiting put needs: the operation's bytes are borrowed. */
static void keep(struct request *request, struct bytes value,
                 const struct version_vector *context) {
    if (request->phase == REQUEST_MINTING)
        return;
    buffer_append(&request->value, value);
    request->has_context = context != NULL;
    if (context != NULL)
        vector_encode(context, &request->context);
}

static void take_minted(struct node *node, struct request *request,
                        const struct replica_mint *mint) {
    request->dot = mint->dot;
    request->at = mint->at;
    request->newer = mint->newer;
    request->existed = request->existed || mint->existed;
    request->has_company = mint->has_company;
    request->has_context = true;
    request_move(node, request, REQUEST_WRITING);
    request->awaits_own_durability = request->dw > 0 && !node->members[node->self].only_coordinates;
    if (!replica_await_written(node, request->number, mint->sequence))
        coordinator_put_written(node, request->number);
    replica_acknowledge_request(node, request->number, mint->sequence, request->dw > 0);
}

/* Another owner may have space, and asks a fallback to stand in for this one. */
static void pass_on_for_space(struct node *node, struct request *request) {
    MARK(node, WRITE_MEETS_FULL_DISK);
    if (!coordinator_hand_over(node, request))
        coordinator_put_refuse(node, request, OPERATION_FULL, "");
}

/* The second round of a write whose first one is here, and for whose later timestamp this node has
 * no space: the others take it, and a stand-in keeps it for this node. */
static void ask_others(struct node *node, struct request *request,
                       const struct replica_mint *mint) {
    request->existed = request->existed || mint->existed;
    request->has_company = mint->has_company;
    request_move(node, request, REQUEST_WRITING);
    request_move(node, request, REQUEST_COLLECTING);
    coordinator_put_ask(node, request);
    coordinator_put_self(node, request, PEER_NO_SPACE, false);
}

/* Nothing was written. The node that handed it over asks for a later timestamp if its client still
 * waits. */
static void refuse_overtaken(struct node *node, struct request *request) {
    MARK(node, WRITE_OVERTAKEN);
    if (!request->from_peer) {
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "this node stood still, and the command may be an old one");
        return;
    }
    struct peer_message reply = {.kind = PEER_PUT_REPLY,
                                 .request = request->tag,
                                 .status = PEER_OVERTAKEN,
                                 .at = request->newer};
    peer_reply(node, request->link, &reply);
    request_release(node, request);
}

void coordinator_put_mint(struct node *node, struct request *request, struct bytes value,
                          const struct version_vector *context) {
    struct replica_mint mint = {
        .key = buffer_bytes(&request->key),
        .value = value,
        .context = context,
        .tombstone = request->tombstone,
        .blind = request->blind,
        .is_second = request->is_second,
        .dot = request->dot,
        .comes_again = request->from_peer && request->tries > 0,
        .client_waits = coordinator_put_client_waits(node, request),
        .waiter = request->number,
        .at = request->at,
        .object = &request->object,
        .context_after = &request->context,
    };
    switch (replica_mint(node, &mint)) {
    case MINT_DONE:
        take_minted(node, request, &mint);
        return;
    case MINT_FOR_OTHERS:
        ask_others(node, request, &mint);
        return;
    case MINT_BUSY:
        replica_wait_for_room(node, request->number);
        keep(request, value, context);
        break;
    case MINT_NEEDS_BLOCK:
        keep(request, value, context);
        break;
    case MINT_OVERTAKEN:
        request->newer = mint.newer;
        refuse_overtaken(node, request);
        return;
    case MINT_FULL:
        coordinator_put_refuse(node, request, OPERATION_REFUSED, "the key has too many siblings");
        return;
    case MINT_NO_SPACE:
        keep(request, value, context);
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
    if (request->phase != REQUEST_MINTING)
        return;
    /* The node that forwarded it may have hedged it by now (coordinator_hand_hedge.c). */
    if (request->from_peer && request->blind && !request->is_second &&
        instant_reached(node->now,
                        instant_after(request->began, forward_watch_hedge_delay(node)))) {
        MARK(node, FORWARD_EXPIRED);
        coordinator_put_expire(node, request);
        return;
    }
    const struct version_vector *context = NULL;
    struct reader reader = reader_of(buffer_bytes(&request->context));
    struct version_vector decoded;
    if (!request->blind && !request->is_second) {
        bool valid = vector_decode(&reader, &decoded);
        CHECK(valid);
        context = &decoded;
    }
    coordinator_put_mint(node, request, buffer_bytes(&request->value), context);
}
