/* A write gets its dot from this node's replica, or waits for that, or is refused. */
#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"
#include "engine/node/coordinator/admission/arrivals.h"

enum { CLOCK_BOUND_WAIT_DIVISOR = 8 }; /* of request_timeout */

static void take_minted(struct node *node, struct request *request,
                        const struct replica_mint *mint) {
    if (request->put.handed_number != 0 && delete_has_counted_here(request, mint))
        request->put.untold_counts = 0;
    request->write.dot = mint->dot;
    request->put.at = mint->at;
    request->put.latest = timestamp_later(request->put.latest, mint->latest);
    request->write.newer = mint->is_overtaken ? mint->latest : (struct timestamp){0};
    request->write.existed |= mint->existed;
    request->write.outbid |= mint->outbid;
    request->put.has_company = mint->has_company;
    request->put.lacks_found_value = request->put.deletes && request->put.has_found_value &&
                                     !timestamp_is_later(mint->found, request->put.deleted);
    put_expose(&request->put);
    write_round_begin(node, request, mint->sequence);
}

/* Another owner may have space, and asks a fallback to stand in for this one. */
static void pass_on_for_space(struct node *node, struct request *request) {
    MARK(node, WRITE_MEETS_FULL_DISK);
    if (!coordinator_hand_over(node, request))
        request_refuse(node, request, OPERATION_FULL, "");
}

/* The node that handed it over chooses a later timestamp if it still may. */
static void refuse_below_floor(struct node *node, struct request *request, struct timestamp floor) {
    if (!request->from_peer) {
        request_refuse(node, request, OPERATION_BUSY,
                       "this node stood still, and the command may be an old one");
        return;
    }
    request_reply(node, request, &(struct peer_message){.status = PEER_BELOW_FLOOR, .at = floor});
    request_release(node, request);
}

/* The first replica may only be waiting for room as well. Then its copy will need the room here,
 * and a second one would take it. A store that only slows its writers has room in a millisecond. */
static bool may_wait_for_room(struct node *node, const struct request *request) {
    return !request->put.is_hedge || store_delays_writes(node->store, node->now);
}

static void mint_here(struct node *node, struct request *request, struct bytes value,
                      const struct version_vector *context) {
    struct placement place = request_placement(node, request);
    struct replica_mint mint = {
        .key = buffer_bytes(&request->key),
        .place = &place,
        .value = value,
        .deadline = request->put.deadline,
        .context = context,
        .tombstone = request->put.deletes,
        .blind = request->put.blind,
        .may_restamp = write_order_may_restamp(node, request),
        .peer_may_restamp = request->put.peer_may_restamp,
        .waiter = request->number,
        .at = request->put.at,
        .cutoff = request->put.cutoff,
        .deleted = request->put.deleted,
        .object = &request->object,
        .context_after = &request->context,
    };
    switch (replica_mint(node, &mint)) {
    case MINT_DONE:
        take_minted(node, request, &mint);
        return;
    case MINT_SPARED:
        put_complete(node, request);
        request_release(node, request);
        return;
    case MINT_BUSY:
        if (!may_wait_for_room(node, request)) {
            request_refuse(node, request, OPERATION_BUSY, "");
            return;
        }
        replica_wait_for_room(node, request->number);
        put_keep(request, value, context);
        break;
    case MINT_NEEDS_BLOCK:
        put_keep(request, value, context);
        break;
    case MINT_BELOW_FLOOR:
        refuse_below_floor(node, request, mint.latest);
        return;
    case MINT_FULL:
        request_refuse(node, request, OPERATION_REFUSED, "the key has too many siblings");
        return;
    case MINT_NO_SPACE:
        put_keep(request, value, context);
        pass_on_for_space(node, request);
        return;
    case MINT_CORRUPT:
        request_refuse(node, request, OPERATION_FAILED, "what is held cannot be read");
        return;
    case MINT_FAILED:
        request_refuse(node, request, OPERATION_FAILED, "the store has failed");
        return;
    }
    if (request->phase != REQUEST_MINTING)
        request_move(node, request, REQUEST_MINTING);
}

void coordinator_put_wake(struct node *node, struct request *request) {
    if (linearizable_ends_put(node, request))
        return;
    struct version_vector context;
    mint_here(node, request, buffer_bytes(&request->value), put_context(request, &context));
}

/* An owner that has heard only members without the key leaves the write to another owner. */
static bool mints_here(struct node *node, const struct request *request) {
    const struct quorum *quorum = &request->round.quorum;
    if (delete_other_owner(node, request) != 0)
        return false;
    return request->from_peer || (quorum->self_is_reader && route_may_mint(node, quorum)) ||
           (quorum->self_is_owner && !coordinator_hand_finds_reader(node, request));
}

/* The put is resumed at that time, unless it is woken before. */
static void hold(struct node *node, struct request *request, struct instant until) {
    request_move(node, request, REQUEST_HELD);
    request->put.was_held = true;
    deadlines_set(&node->deadlines, &request->timer, instant_earlier(until, request->expires));
}

static void forward(struct node *node, struct request *request) {
    struct duration most = {node->config.request_timeout.nanoseconds / CLOCK_BOUND_WAIT_DIVISOR};
    if (!request->put.was_held && clock_lead_awaits_log(node, request->number))
        hold(node, request, instant_after(node->now, most));
    else
        coordinator_hand(node, request);
}

void coordinator_put_place(struct node *node, struct request *request, struct bytes value,
                           const struct version_vector *context) {
    const struct quorum *quorum = &request->round.quorum;
    if (linearizable_ends_put(node, request))
        return;
    if (!mints_here(node, request)) {
        put_keep(request, value, context);
        forward(node, request);
        return;
    }
    if (instant_before(node->now, delete_mints_from(node, request))) {
        put_keep(request, value, context);
        hold(node, request, delete_mints_from(node, request));
        return;
    }
    MARK_IF(node, !request->from_peer && !quorum->self_is_reader, NEXT_REPLICA_MINTS);
    bool has_floor = route_may_mint(node, quorum);
    if (!has_floor && instant_before(node->now, request_halfway(request)) &&
        arrivals_bring_floor(node, quorum)) {
        MARK(node, WRITE_AWAITS_FLOOR);
        put_keep(request, value, context);
        hold(node, request, arrivals_next_look(node));
        return;
    }
    MARK_IF(node, !has_floor, WRITE_REFUSED_FOR_FLOOR);
    const char *obstacle =
        has_floor ? route_write_obstacle(node, quorum, request->began) : WRITE_FLOOR_REFUSAL;
    MARK_IF(node, obstacle != NULL, WRITE_UNAVAILABLE);
    if (obstacle != NULL)
        request_refuse(node, request, OPERATION_UNAVAILABLE, obstacle);
    else
        mint_here(node, request, value, context);
}

void coordinator_put_resume(struct node *node, struct request *request) {
    struct version_vector context;
    request_move(node, request, REQUEST_MINTING);
    request_restart(node, request, ROUND_NONE);
    request->write.newer = (struct timestamp){0};
    buffer_clear(&request->object);
    coordinator_put_place(node, request, buffer_bytes(&request->value),
                          put_context(request, &context));
}
