/* How reads and plain writes of a linearizable key become updates, and what is refused there.
 *
 * A key is *idle* if a majority holds the same synced object, and no replica of these has an open
 * promise. That object is chosen, so the read needs no write. Any other read becomes an update
 * that changes nothing, and so stores what it has found. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

static const char TAKES_NO_CONTEXT[] =
    "the keyspace is linearizable, and a write with a context may "
    "leave siblings: use SET with IFEQ, DELIFEQ, or WATCH";

struct refusal linearizable_examine(const struct operation *operation,
                                    const struct quorum *quorum) {
    if (operation->context != NULL)
        return (struct refusal){OPERATION_REFUSED, TAKES_NO_CONTEXT};
    if (operation->r < quorum->keyspace->config.r)
        return (struct refusal){OPERATION_REFUSED,
                                "the keyspace is linearizable, so a read must ask more than half "
                                "of the replicas: leave R out"};
    return (struct refusal){OPERATION_OK, NULL};
}

void linearizable_put(struct node *node, const struct operation *operation) {
    if (coordinator_prepare(node, operation) == NULL)
        return;
    struct buffer steps = {0};
    struct operation update = operation_as_update(operation, node->wall, &steps);
    coordinator_update(node, &update);
    buffer_deinit(&steps);
}

static void put_again_as_update(struct node *node, struct request *request) {
    struct operation put = request_operation(request);
    struct duration left = duration_of_milliseconds(request_milliseconds_left(node, request));
    struct buffer key = {0}, steps = {0};
    buffer_append(&key, put.key);
    put.key = buffer_bytes(&key);
    struct operation update = operation_as_update(&put, node->wall, &steps);
    request_release(node, request);
    coordinator_update_within(node, &update, left);
    buffer_deinit(&key);
    buffer_deinit(&steps);
}

/* Its timestamp may be below the ballot of a round that has not seen it, and would replace it.
 * Under the first map only the nodes' files differ, so the sender would never learn of the mode. */
bool linearizable_ends_put(struct node *node, struct request *request) {
    if (!request->round.quorum.keyspace->config.linearizable || node->map <= 1)
        return false;
    if (request->from_peer) {
        request_reply(node, request, &(struct peer_message){.status = PEER_OTHER_MAP});
        request_release(node, request);
    } else if (!request->put.blind) {
        request_refuse(node, request, OPERATION_REFUSED, TAKES_NO_CONTEXT);
    } else if (put_is_exposed(&request->put) || !write_order_may_restamp(node, request)) {
        request_refuse(node, request, OPERATION_BUSY, WRITE_ORDER_TOO_LATE);
    } else {
        put_again_as_update(node, request);
    }
    return true;
}

/* --- reads ------------------------------------------------------------------------------------ */

bool linearizable_needs_round(const struct node *node, const struct request *request) {
    struct object object;
    if (!replica_decode(buffer_bytes(&request->object), &object))
        return true;
    uint32_t count = object_live_count(&object);
    return count > 1 || (count == 1 && !object_exists(&object, node->wall));
}

/* While the key moves, the next read may ask the other side, so both must hold the object. */
static bool is_idle(const struct request *request) {
    const struct quorum_round *round = &request->round;
    uint32_t idle = 0;
    for (uint32_t i = 0; i < round->quorum.n; i++) {
        const struct round_slot *slot = &round->slots[i];
        idle |= (uint32_t)(slot->state == SLOT_ANSWERED && !slot->read.is_unlogged &&
                           slot->read.revision == round->revision)
                << i;
    }
    idle &= ~round->quorum.left_out;
    return quorum_can_read(&round->quorum, idle, 0, NULL) &&
           (request->object.size == 0 || quorum_can_reach_w(&round->quorum, idle, NULL));
}

static void become_update(struct node *node, struct request *request) {
    MARK(node, READ_NOT_CALM);
    struct operation update = request_operation(request);
    struct duration left = duration_of_milliseconds(request_milliseconds_left(node, request));
    struct buffer key = {0}, steps = {0};
    buffer_append(&key, update.key);
    update_encode_time(node->wall, &steps);
    struct update_step step = operation_read_step(&update);
    update_encode_step(&step, &steps);
    request_release(node, request);
    update.kind = OPERATION_UPDATE;
    update.need = NEEDS_VALUE;
    update.key = buffer_bytes(&key);
    update.value = buffer_bytes(&steps);
    update.r = update.pr = QUORUM_DEFAULT;
    coordinator_update_within(node, &update, left);
    buffer_deinit(&key);
    buffer_deinit(&steps);
}

bool linearizable_read_is_final(struct node *node, struct request *request) {
    bool needs_round = linearizable_needs_round(node, request);
    if (!needs_round && is_idle(request))
        return true;
    /* One replica that has restarted or is behind should not make every read write. */
    if (needs_round || quorum_round_awaited(&request->round) == 0 || request_is_hedged(request))
        become_update(node, request);
    return false;
}
