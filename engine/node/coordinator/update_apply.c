/* An update begins, for a client of this node or for another node; and its owner applies it.
 *
 * The owner reads the key as GET does, and applies the update in one step to what it stores then.
 * So updates of one key need no lock, and their reads and writes may overlap. It then replicates
 * the object as SET does, also if the update has changed nothing: the reply may show another
 * client's write, which must not be lost afterwards with this one node. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

/* --- beginning -------------------------------------------------------------------------------- */

/* False when it has answered with a refusal. */
static bool prepare(struct node *node, const struct operation *operation, struct request *plan) {
    struct update_summary summary;
    if (!update_summarize(operation->value, &summary)) {
        coordinator_fail_operation(node, operation, OPERATION_REFUSED, "the update is malformed");
        return false;
    }
    plan->needs_majority = summary.may_replace;
    return coordinator_prepare(node, operation, plan);
}

static void begin(struct node *node, struct request *request, struct bytes update,
                  struct duration timeout) {
    request->blind = true;
    buffer_append(&request->value, update);
    request_set_stage(request, STAGE_UNAPPLIED);
    request_start_timer(node, request, timeout);
    update_route(node, request);
}

void coordinator_update(struct node *node, const struct operation *operation) {
    struct request plan = {0};
    if (!prepare(node, operation, &plan) || !coordinator_put_is_welcome(node, operation))
        return;
    struct request *request = coordinator_acquire(node, &plan, REQUEST_UPDATE, operation);
    if (request != NULL)
        begin(node, request, operation->value, node->config.request_timeout);
}

static void refuse_peer(struct node *node, struct link_id link, const struct peer_message *message,
                        enum peer_status status, const char *reason) {
    struct peer_message reply = {.kind = PEER_UPDATE_REPLY,
                                 .request = message->request,
                                 .status = status,
                                 .payload = bytes_of_text(reason)};
    peer_reply(node, link, &reply);
}

void coordinator_update_for_peer(struct node *node, struct link_id link,
                                 const struct peer_message *message) {
    /* Refusals before there is a request go to a session, and no session has this link. */
    struct operation operation = {
        .kind = OPERATION_UPDATE,
        .link = {UINT64_MAX},
        .tag = message->request,
        .key = message->key,
        .value = message->payload,
        .r = QUORUM_DEFAULT,
        .w = message->quorum.w == QUORUM_EVERY ? QUORUM_EVERY : QUORUM_DEFAULT,
        .dw = QUORUM_DEFAULT,
        .pr = QUORUM_DEFAULT,
        .pw = QUORUM_DEFAULT,
        .room = message->digest < PEER_FRAME_MAX ? message->digest : PEER_FRAME_MAX,
    };
    struct request plan = {0};
    if (!prepare(node, &operation, &plan)) {
        refuse_peer(node, link, message, PEER_UNAVAILABLE, "the replica cannot take the update");
        return;
    }
    bool refuses = node->memory_is_short || standstill_concerns(node, node->now);
    struct request *request =
        refuses ? NULL : coordinator_acquire(node, &plan, REQUEST_UPDATE, &operation);
    if (request == NULL) {
        MARK(node, FORWARD_REFUSED);
        refuse_peer(node, link, message, PEER_BUSY, "the replica is overloaded, or stood still");
        return;
    }
    request->from_peer = true;
    request->link = link;
    begin(node, request, operation.value, coordinator_timeout_for_peer(node, message));
}

/* A store that is not in sync may hold a deleted value, which no update must build on. */
bool update_can_begin(struct node *node, const struct request *request, const char **reason) {
    struct bytes centre = {0};
    if (!coordinator_local_counts(node, request))
        *reason = "a replica has yet to compare what it holds with the other owners of the key";
    else if (!write_floor_allows(node, request->list, request->n))
        *reason = WRITE_FLOOR_REFUSAL;
    else if (coordinator_put_reaches_enough(node, request, &centre) &&
             coordinator_get_reaches_enough(node, request, &centre))
        return true;
    else if (request->needs_majority && centre.size == 0)
        *reason = "a conditional write needs more than half of the key's owners";
    else
        *reason = coordinator_too_few(node, centre);
    return false;
}

/* --- answering -------------------------------------------------------------------------------- */

void update_reply(struct node *node, const struct request *request, struct peer_message *reply) {
    reply->kind = PEER_UPDATE_REPLY;
    reply->request = request->tag;
    peer_reply(node, request->link, reply);
}

void update_complete(struct node *node, const struct request *request, struct bytes before) {
    if (request->from_peer) {
        update_reply(node, request, &(struct peer_message){.status = PEER_OK, .payload = before});
        return;
    }
    struct key_state state;
    bool decoded = key_state_decode(before, &state);
    CHECK(decoded);
    struct operation_result result = {.status = OPERATION_OK, .before = &state};
    node->complete(node, request->link, request->tag, &result);
}

/* --- applying --------------------------------------------------------------------------------- */

static void replicate(struct node *node, struct request *request, const struct replica_mint *mint) {
    bool has_changed = mint->dot.counter != 0;
    MARK_IF(node, has_changed, UPDATE_APPLIED, .key = mint->key);
    MARK_IF(node, !has_changed, UPDATE_CHANGES_NOTHING);
    if (request->object.size == 0) {
        node->figures.writes++;
        update_complete(node, request, buffer_bytes(&request->context));
        request_release(node, request);
        return;
    }
    request->kind = REQUEST_PUT;
    request->dot = mint->dot;
    request_set_stage(request, has_changed ? STAGE_APPLIED : STAGE_UNCHANGED);
    coordinator_put_replicate(node, request, mint->sequence);
}

static void take_outcome(struct node *node, struct request *request, enum mint_outcome outcome,
                         const struct replica_mint *mint) {
    MARK_IF(node, outcome == MINT_BUSY || outcome == MINT_NEEDS_BLOCK, UPDATE_WAITS_FOR_STORE);
    switch (outcome) {
    case MINT_DONE:
        replicate(node, request, mint);
        return;
    case MINT_BUSY:
        replica_wait_for_room(node, request->number);
        return;
    case MINT_NEEDS_BLOCK:
        return;
    case MINT_NO_SPACE:
        MARK(node, WRITE_MEETS_FULL_DISK);
        request->slots[0] = (struct request_slot){.member = (uint16_t)node->self, .is_full = true};
        request->slot_count = 1;
        update_pass_on(node, request, node->self, OPERATION_FULL,
                       coordinator_full_nodes(node, request));
        return;
    case MINT_FULL:
        coordinator_put_refuse(node, request, OPERATION_REFUSED,
                               "the key has too many siblings or is too large: SET begins it anew");
        return;
    case MINT_CORRUPT:
    case MINT_FAILED:
        update_pass_on(node, request, node->self, OPERATION_UNAVAILABLE,
                       "the store of a replica has failed");
        return;
    case MINT_BELOW_FLOOR:
        break;
    }
    CHECK_UNREACHABLE("the owner chooses an update's timestamp");
}

void update_apply(struct node *node, struct request *request) {
    CHECK(request->phase == REQUEST_APPLYING && request->stage == STAGE_UNAPPLIED);
    const char *reason = NULL;
    if (standstill_concerns(node, request->began)) {
        coordinator_put_refuse(node, request, OPERATION_BUSY,
                               "a replica stood still, and the command may be an old one");
        return;
    }
    if (!update_can_begin(node, request, &reason)) {
        update_pass_on(node, request, node->self, OPERATION_UNAVAILABLE, reason);
        return;
    }
    struct replica_update update = {
        .steps = buffer_bytes(&request->value),
        .known = request->known,
        .before = &request->context,
        .mint = {.key = buffer_bytes(&request->key),
                 .waiter = request->number,
                 .object = &request->object},
    };
    take_outcome(node, request, replica_update(node, &update), &update.mint);
}

void update_has_read(struct node *node, struct request *request) {
    MARK(node, UPDATE_HAS_READ, .key = buffer_bytes(&request->key), .number = request->number,
         .value = buffer_bytes(&request->value));
    request->kind = REQUEST_UPDATE;
    request_move(node, request, REQUEST_APPLYING);
    request_restart(node, request);
    update_apply(node, request);
}
