#include "engine/base/memory.h"
#include "engine/node/coordinator/coordinator_internal.h"

void coordinator_init(struct node *node) {
    struct coordinator *coordinator = node->coordinator;
    uint32_t members = node->member_places;
    coordinator->farewells = memory_allocate_zeroed(members, sizeof *coordinator->farewells);
    coordinator->repairs = memory_allocate_zeroed(members, sizeof *coordinator->repairs);
    coordinator->forwards = memory_allocate_zeroed(members, sizeof *coordinator->forwards);
    admission_init(node);
}

void coordinator_deinit(struct node *node) {
    admission_deinit(&node->coordinator->admission);
    request_pool_deinit(&node->coordinator->requests);
    memory_release(node->coordinator->farewells);
    memory_release(node->coordinator->repairs);
    memory_release(node->coordinator->forwards);
}

void coordinator_add_member(struct node *node, uint32_t member) {
    struct coordinator *coordinator = node->coordinator;
    coordinator->farewells =
        memory_resize(coordinator->farewells, (member + 1) * sizeof *coordinator->farewells);
    coordinator->repairs =
        memory_resize(coordinator->repairs, (member + 1) * sizeof *coordinator->repairs);
    coordinator->forwards =
        memory_resize(coordinator->forwards, (member + 1) * sizeof *coordinator->forwards);
    coordinator->forwards[member] = (struct forward_watch){0};
    coordinator->farewells[member] = (struct farewell){0};
    coordinator->repairs[member] = (struct repairs_under_way){0};
    admission_add_member(node, member);
}

/* --- what gets and puts share ----------------------------------------------------------------- */

void coordinator_fail_operation(struct node *node, const struct operation *operation,
                                enum operation_status status, const char *reason) {
    struct operation_result result = {.status = status, .reason = reason};
    node->complete(node, operation->link, operation->tag, &result);
}

/* A put that another node hands over was examined there: it is refused only for its siblings. */
static enum peer_status peer_status_of(enum operation_status status) {
    switch (status) {
    case OPERATION_OK:
        return PEER_OK;
    case OPERATION_REFUSED:
        return PEER_FULL;
    case OPERATION_UNAVAILABLE:
        return PEER_UNAVAILABLE;
    case OPERATION_IN_DOUBT:
        return PEER_IN_DOUBT;
    case OPERATION_BUSY:
        return PEER_BUSY;
    case OPERATION_FULL:
        return PEER_NO_SPACE;
    case OPERATION_FAILED:
    case OPERATION_LARGE:
    case OPERATION_STATUSES:
        break;
    }
    return PEER_FAILED;
}

static void count_failure(struct node *node, const struct request *request,
                          enum operation_status status) {
    bool is_put = request->kind == REQUEST_PUT || request->kind == REQUEST_HANDED_PUT ||
                  request_is_update(request);
    if (!is_put)
        node->figures.reads_failed++;
    else if (status == OPERATION_IN_DOUBT)
        node->figures.writes_in_doubt++;
    else
        node->figures.writes_failed++;
}

void coordinator_fail(struct node *node, struct request *request, enum operation_status status,
                      const char *reason) {
    if (request->stage == STAGE_UNCHANGED && status == OPERATION_IN_DOUBT)
        status = OPERATION_UNAVAILABLE;
    count_failure(node, request, status);
    if (request->from_peer && request_is_update(request)) {
        update_reply(node, request,
                     &(struct peer_message){.status = peer_status_of(status),
                                            .payload = bytes_of_text(reason)});
        return;
    }
    if (request->from_peer) {
        struct peer_message reply = {
            .kind = PEER_PUT_REPLY, .request = request->tag, .status = peer_status_of(status)};
        peer_reply(node, request->link, &reply);
        return;
    }
    struct operation_result result = {.status = status, .reason = reason};
    node->complete(node, request->link, request->tag, &result);
}

bool coordinator_plan(const struct node *node, const struct placement *place,
                      const struct wished_quorums *wished, struct request *plan) {
    plan->keyspace = place->keyspace;
    plan->partition = place->partition;
    plan->self_is_owner = place->self_is_owner;
    plan->self_is_reader = place->self_is_reader;
    plan->next_fallback = place->n;
    plan->wished = *wished;
    return quorum_plan(node, place, wished, plan);
}

bool coordinator_prepare(struct node *node, const struct operation *operation,
                         struct request *plan) {
    struct placement place = placement_of(node, operation->key);
    struct wished_quorums wished = {operation->r, operation->w, operation->dw, operation->pr,
                                    operation->pw};
    bool fits = coordinator_plan(node, &place, &wished, plan);
    const char *refusal = NULL;
    if (operation->key.size > node->config.key_bytes_max)
        refusal = "the key is too long";
    else if (operation->kind == OPERATION_PUT &&
             operation->value.size > node->config.value_bytes_max)
        refusal = "the value is too long";
    else if (!fits)
        refusal = "a quorum is greater than the number of replicas";
    else if (plan->r == 0 || plan->w == 0)
        refusal = "R and W must be at least 1";
    if (refusal != NULL)
        coordinator_fail_operation(node, operation, OPERATION_REFUSED, refusal);
    bool is_open = refusal == NULL && first_placement_is_open(node, &place);
    if (is_open)
        coordinator_fail_operation(node, operation, OPERATION_UNAVAILABLE,
                                   "this node is new, and knows the owners of this key only once "
                                   "all members have met");
    return refusal == NULL && !is_open;
}

struct request *coordinator_acquire(struct node *node, const struct request *plan,
                                    enum request_kind kind, const struct operation *operation) {
    struct request *request = request_acquire(node, kind);
    if (request == NULL) {
        coordinator_fail_operation(node, operation, OPERATION_BUSY,
                                   "too many requests are under way");
        return NULL;
    }
    request->keyspace = plan->keyspace;
    memcpy(request->list, plan->list, sizeof request->list);
    request->wished = plan->wished;
    request->partition = plan->partition;
    request->self_is_owner = plan->self_is_owner;
    request->self_is_reader = plan->self_is_reader;
    request->readers = plan->readers;
    request->list_size = plan->list_size;
    request->left_out = plan->left_out;
    request->centres = plan->centres;
    memcpy(request->sides, plan->sides, sizeof request->sides);
    request->must_hold = plan->must_hold;
    request->needs_majority = plan->needs_majority;
    request->deadline = operation->deadline;
    request->n = plan->n;
    request->r = plan->r;
    request->w = plan->w;
    request->dw = plan->dw;
    request->pr = plan->pr;
    request->pw = plan->pw;
    request->next_fallback = plan->n;
    request->room = operation->room;
    if (operation->room > OPERATION_ROOM_SMALL)
        request_count_asked(node, request, operation->room);
    request->asked = operation->kind;
    request->link = operation->link;
    request->tag = operation->tag;
    buffer_append(&request->key, operation->key);
    admission_begin(node, request);
    return request;
}

static bool fallback_is_usable(struct node *node, const struct request *request, uint32_t member) {
    if (request->needs_majority)
        return false;
    /* A read may be coordinated by a node that is itself a fallback. */
    if (is_self(node, member))
        return request->kind == REQUEST_GET;
    return peer_is_usable_since(node, member, request->began);
}

static bool stands_in(const struct request *request, uint32_t member) {
    for (uint32_t i = request->n; i < request->slot_count; i++) {
        if (request->slots[i].member == member)
            return true;
    }
    return false;
}

/* Of those in the owner's data centre. */
static uint32_t next_near_fallback(struct node *node, struct request *request, uint8_t owner) {
    for (uint32_t i = request->n; i < request->list_size; i++) {
        uint32_t member = request->list[i];
        if (quorum_lets_stand_in(request, owner, i) && !stands_in(request, member) &&
            fallback_is_usable(node, request, member))
            return member;
    }
    return MEMBER_NONE;
}

uint32_t coordinator_next_fallback(struct node *node, struct request *request, uint8_t owner) {
    if (!request->keyspace->config.sloppy || request->slot_count == REQUEST_SLOTS_MAX)
        return MEMBER_NONE;
    if (request->centres.count > 0)
        return next_near_fallback(node, request, owner);
    while (request->next_fallback < request->list_size) {
        uint32_t member = request->list[request->next_fallback++];
        if (fallback_is_usable(node, request, member))
            return member;
    }
    return MEMBER_NONE;
}

uint32_t coordinator_usable_owners(struct node *node, const struct request *plan) {
    uint32_t owners = 0;
    for (uint32_t i = 0; i < plan->n; i++) {
        bool is_usable =
            is_self(node, plan->list[i]) || peer_is_usable_since(node, plan->list[i], plan->began);
        owners |= (uint32_t)((plan->left_out >> i & 1) == 0 && is_usable) << i;
    }
    return owners;
}

uint32_t coordinator_usable_fallbacks(struct node *node, const struct request *request) {
    uint32_t places = 0;
    for (uint32_t i = request->n; i < request->list_size && request->keyspace->config.sloppy; i++)
        places |= (uint32_t)fallback_is_usable(node, request, request->list[i]) << i;
    return places;
}
