/* How a put begins: asked for by a client of this node, or handed over by another node. */
#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

/* A fallback is of no use in a data centre that lacks no owner. */
static uint32_t stand_ins(const struct request *plan, uint32_t owners, uint32_t fallbacks) {
    if (plan->centres.count == 0)
        return fallbacks;
    uint32_t taken = 0;
    for (uint32_t owner = 0; owner < plan->n; owner++) {
        bool is_covered = (owners >> owner & 1) != 0;
        for (uint32_t place = plan->n; !is_covered && place < plan->list_size; place++) {
            is_covered = ((fallbacks & ~taken) >> place & 1) != 0 &&
                         quorum_lets_stand_in(plan, owner, place);
            taken |= (uint32_t)is_covered << place;
        }
    }
    return taken;
}

bool coordinator_put_has_enough(const struct node *node, const struct request *plan,
                                uint32_t owners, uint32_t fallbacks, struct bytes *centre) {
    uint32_t all = owners | stand_ins(plan, owners, fallbacks);
    return quorum_of_write_is_near(node, plan, all, centre) && quorum_count(owners) >= plan->pw &&
           quorum_of_write_has_enough(plan, all) && quorum_count(all) >= plan->dw;
}

bool coordinator_put_reaches_enough(struct node *node, const struct request *plan,
                                    struct bytes *centre) {
    return coordinator_put_has_enough(node, plan, coordinator_usable_owners(node, plan),
                                      coordinator_usable_fallbacks(node, plan), centre);
}

static void refuse(struct node *node, struct request *request, const char *reason) {
    MARK(node, WRITE_UNAVAILABLE);
    coordinator_put_refuse(node, request, OPERATION_UNAVAILABLE, reason);
}

static bool mints_here(struct node *node, const struct request *request) {
    return request->from_peer || request->self_is_reader ||
           (request->self_is_owner && !coordinator_hand_finds_reader(node, request, 0));
}

static void mint_or_hand(struct node *node, struct request *request, struct bytes value,
                         const struct version_vector *context) {
    struct bytes centre = {0};
    if (!mints_here(node, request)) {
        coordinator_put_keep(request, value, context);
        coordinator_hand(node, request);
        return;
    }
    MARK_IF(node, !request->from_peer && !request->self_is_reader, NEXT_REPLICA_MINTS);
    if (!write_floor_allows(node, request->list, request->n)) {
        MARK(node, WRITE_REFUSED_FOR_FLOOR);
        refuse(node, request, WRITE_FLOOR_REFUSAL);
    } else if (coordinator_put_reaches_enough(node, request, &centre)) {
        coordinator_put_mint(node, request, value, context);
    } else {
        refuse(node, request, coordinator_too_few(node, centre));
    }
}

void coordinator_put_resume(struct node *node, struct request *request) {
    struct version_vector context;
    request->kind = REQUEST_PUT;
    request_move(node, request, REQUEST_MINTING);
    request_restart(node, request);
    request->newer = (struct timestamp){0};
    buffer_clear(&request->object);
    mint_or_hand(node, request, buffer_bytes(&request->value),
                 coordinator_put_context(request, &context));
}

/* Null, or why no write may begin for this client now. */
static const char *reason_to_come_back(const struct node *node, const struct operation *operation) {
    const struct node_link *link = link_find(node, operation->link);
    if (standstill_concerns(node, operation->heard))
        return "this node stood still, and the command may be an old one";
    if (link != NULL && link->may_be_gone)
        return "the client closed its sending side while it waited, and may have given up";
    return node->memory_is_short ? "this node is short of memory" : NULL;
}

bool coordinator_put_is_welcome(struct node *node, const struct operation *operation) {
    const char *reason = reason_to_come_back(node, operation);
    if (reason != NULL) {
        MARK(node, WRITE_TURNED_AWAY);
        coordinator_fail_operation(node, operation, OPERATION_BUSY, reason);
    }
    return reason == NULL;
}

void coordinator_put(struct node *node, const struct operation *operation) {
    struct request plan = {0};
    if (!coordinator_prepare(node, operation, &plan) ||
        !coordinator_put_is_welcome(node, operation))
        return;
    struct request *request = coordinator_acquire(node, &plan, REQUEST_PUT, operation);
    if (request == NULL)
        return;
    const struct version_vector *context = operation->context;
    request->blind = context == NULL;
    if (context != NULL)
        request->latest = timestamp_later(context->latest, context->reach);
    request->at = logical_clock_tick_behind(&node->clock, request->latest, node->wall);
    request_start_timer(node, request, node->config.request_timeout);
    if (!write_query_is_needed(request)) {
        mint_or_hand(node, request, operation->value, context);
        return;
    }
    coordinator_put_keep(request, operation->value, context);
    write_query_begin(node, request);
}

static void refuse_peer(struct node *node, struct link_id link, const struct peer_message *message,
                        enum peer_status status) {
    struct peer_message reply = {
        .kind = PEER_PUT_REPLY, .request = message->request, .status = status};
    peer_reply(node, link, &reply);
}

/* False when the message cannot be carried out here. */
static bool operation_of_message(const struct peer_message *message, struct operation *operation,
                                 struct version_vector *context) {
    bool deletes = (message->flags & PEER_FLAG_TOMBSTONE) != 0;
    *operation = (struct operation){
        .kind = deletes ? OPERATION_DELETE : OPERATION_PUT,
        .link = {UINT64_MAX},
        .tag = message->request,
        .key = message->key,
        .value = deletes ? (struct bytes){0} : message->payload,
        .deadline = deletes ? 0 : message->deadline,
        .r = QUORUM_DEFAULT,
        .w = message->quorum.w,
        .dw = message->quorum.dw,
        .pr = QUORUM_DEFAULT,
        .pw = message->quorum.pw,
    };
    if ((message->flags & PEER_FLAG_BLIND) != 0)
        return true;
    vector_clear(context);
    struct reader reader = reader_of(message->context_bytes);
    if (message->context_bytes.size > 0 &&
        (!vector_decode(&reader, context) || !reader_finished(&reader)))
        return false;
    operation->context = context;
    return true;
}

struct duration coordinator_timeout_for_peer(const struct node *node,
                                             const struct peer_message *message) {
    struct duration left = duration_of_milliseconds(message->quorum.timeout_milliseconds);
    struct duration own = node->config.request_timeout;
    return left.nanoseconds == 0 || left.nanoseconds > own.nanoseconds ? own : left;
}

void coordinator_put_for_peer(struct node *node, struct link_id link,
                              const struct peer_message *message) {
    struct operation operation;
    struct version_vector context;
    struct request plan = {0};
    /* Refusals before there is a request go to a session, and no session has this link. */
    bool valid = operation_of_message(message, &operation, &context) &&
                 coordinator_prepare(node, &operation, &plan) && plan.self_is_owner;
    if (!valid) {
        MARK(node, FORWARD_MISDIRECTED);
        /* By the map that the other node knows, the quorum may fit, or this node own the key. */
        refuse_peer(node, link, message, message->map > node->map ? PEER_OTHER_MAP : PEER_REFUSED);
        return;
    }
    bool refuses = node->memory_is_short || standstill_concerns(node, node->now);
    struct request *request =
        refuses ? NULL : coordinator_acquire(node, &plan, REQUEST_PUT, &operation);
    if (request == NULL) {
        MARK(node, FORWARD_REFUSED);
        refuse_peer(node, link, message, PEER_BUSY);
        return;
    }
    request->from_peer = true;
    request->at = message->at;
    request->blind = operation.context == NULL;
    request->link = link;
    request_start_timer(node, request, coordinator_timeout_for_peer(node, message));
    if ((message->flags & PEER_FLAG_TIMESTAMP) != 0)
        write_query_begin(node, request);
    else
        mint_or_hand(node, request, operation.value, operation.context);
}

bool coordinator_put_is_possible(struct node *node, const struct request *plan) {
    if (!write_floor_allows(node, plan->list, plan->n))
        return false;
    if (plan->self_is_owner)
        return coordinator_put_reaches_enough(node, plan, NULL);
    uint32_t owners = 0;
    for (uint32_t i = 0; i < plan->n; i++)
        owners |= (uint32_t)peer_is_usable(node, plan->list[i]) << i;
    uint32_t all = owners | coordinator_usable_fallbacks(node, plan);
    /* An owner mints. To it, this node is one more that may stand in for another. */
    for (uint32_t i = plan->n; i < plan->list_size && plan->keyspace->config.sloppy; i++)
        all |= (uint32_t)is_self(node, plan->list[i]) << i;
    return owners > 0 && quorum_count(owners) >= plan->pw &&
           quorum_of_write_has_enough(plan, all) && quorum_count(all) >= plan->dw &&
           quorum_of_write_is_near(node, plan, all, NULL);
}
