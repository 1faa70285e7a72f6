/* A read whose answer is large.
 *
 *     coordinator --READ--> replica          PEER_LARGE, 1 MiB: the object stays where it is
 *     session <--OPERATION_LARGE-- coordinator
 *        | waits until there is room for 1 MiB
 *     session --get, with room--> coordinator --READ, any size--> replica --object-->
 *
 * So no more large objects are under way than this node has room for, whatever its clients ask for.
 * Small ones, nearly all in most stores, come at once. An update that meets a large object goes the
 * same way, through the node of its client.
 */
#include "engine/node/coordinator/coordinator_internal.h"

_Static_assert((int)PEER_SMALL_OBJECT_MAX == (int)OPERATION_ROOM_SMALL,
               "what a peer sends unasked fits into the room of a read");

void coordinator_postpone(struct node *node, const struct operation *again, uint64_t bytes) {
    struct operation_result result = {.status = OPERATION_LARGE, .again = again, .bytes = bytes};
    node->complete(node, again->link, again->tag, &result);
}

void coordinator_get_postpone(struct node *node, struct request *request, uint64_t bytes) {
    struct operation again = request_operation(request);
    uint64_t number = request->number;
    if (request->from_peer)
        update_reply(node, request, &(struct peer_message){.status = PEER_LARGE, .digest = bytes});
    else
        coordinator_postpone(node, &again, bytes);
    CHECK(request->number == number);
    request_release(node, request);
}

void coordinator_get_large(struct node *node, struct request *request, uint32_t member,
                           uint64_t bytes) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    /* No member of good faith says so. */
    if (slot->any_size || bytes <= PEER_SMALL_OBJECT_MAX || bytes > PEER_FRAME_MAX) {
        coordinator_get_take(node, request, member, PEER_FAILED, (struct bytes){0},
                             (struct timestamp){0});
        return;
    }
    if (request->phase == REQUEST_COLLECTING && bytes > request->room) {
        coordinator_get_postpone(node, request, bytes);
        return;
    }
    /* The client has its answer, or has room for this one: the object is wanted for what
     * follows. */
    if (request->room < bytes)
        request->room = bytes;
    coordinator_send_read(node, request, slot);
    if (slot->state == SLOT_FAILED)
        coordinator_get_lost(node, request, member);
}
