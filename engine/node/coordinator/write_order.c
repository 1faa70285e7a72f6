/* Which timestamp a write gets, so that it comes after every write that was acknowledged before.
 *
 * The node that holds the client's session chooses the timestamp, and no other node changes it. So
 * a copy that is minted late does not pass the client's later writes. Clocks may disagree, so one
 * of the first W replicas may hold something newer. Then the write is repeated once: a new dot,
 * that timestamp plus one, on any owner. With 2 W > N those W replicas include one that has each
 * acknowledged write, so whatever the repeat meets is concurrent with it.
 *
 * Readers may see both copies, with another value in between. A strict write and a client's DEL
 * avoid that by asking first (write_query.c). */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

/* This write must not come after one that its client has sent since. The delete of a flush
 * does not, because of its cutoff. */
bool write_order_client_waits(const struct node *node, const struct request *request) {
    if (request->from_peer || standstill_concerns(node, request->began))
        return false;
    if (request->put.cutoff.value != 0)
        return true;
    const struct node_link *link = link_find(node, request->link);
    return link != NULL && !link->may_be_gone;
}

/* All copies of a strict write must have one timestamp. */
bool write_order_may_restamp(const struct node *node, const struct request *request) {
    return request->put.stage != STAGE_FINAL && write_order_client_waits(node, request);
}

/* Right after it, and not at this moment, so that the write passes as few others as it can. */
bool write_order_pass(struct node *node, struct request *request, struct timestamp newer) {
    CHECK(request->put.stage != STAGE_FINAL);
    if (!write_order_client_waits(node, request))
        return false;
    request->put.at =
        logical_clock_follow(&node->clock, timestamp_later(newer, request->put.at), node->wall);
    return true;
}

bool write_order_end_query(struct node *node, struct request *request) {
    request->put.has_found_value = timestamp_is_later(request->put.latest, request->put.deleted);
    request->put.has_seen_live &= request->put.has_found_value && request->put.deletes;
    if (request->from_peer) {
        struct peer_message reply = {.at = request->put.latest,
                                     .flags = request->put.has_seen_live ? PEER_FLAG_LIVE : 0};
        request_reply(node, request, &reply);
        request_release(node, request);
        return false;
    }
    bool is_behind =
        request->put.cutoff.value == 0 && !timestamp_is_later(request->put.at, request->put.latest);
    MARK_IF(node, is_behind, QUERY_RAISES_TIMESTAMP);
    if (is_behind && !write_order_pass(node, request, request->put.latest)) {
        request_refuse(node, request, OPERATION_BUSY, WRITE_ORDER_TOO_LATE);
        return false;
    }
    put_set_stage(&request->put, STAGE_ORDERED);
    return true;
}

/* Of a forwarded write, the node that forwarded it decides. What is newer than an outbid DEL may be
 * the next holder's lock. */
bool write_order_needs_repeat(const struct request *request) {
    CHECK(put_is_exposed(&request->put));
    if (request->put.cutoff.value != 0)
        return false;
    return request->write.newer.value != 0 && request->put.stage == STAGE_EXPOSED &&
           !request->from_peer && !(request->put.is_client_delete && request->write.outbid != 0);
}

bool write_order_repeat(struct node *node, struct request *request) {
    CHECK(write_order_needs_repeat(request));
    if (!write_order_pass(node, request,
                          timestamp_later(request->write.newer, request->put.latest))) {
        MARK(node, REPEAT_ABANDONED);
        return false;
    }
    MARK(node, WRITE_REPEATED, .value = buffer_bytes(&request->value));
    put_set_stage(&request->put, STAGE_FINAL);
    return true;
}
