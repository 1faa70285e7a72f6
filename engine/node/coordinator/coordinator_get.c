#include "engine/node/coordinator/coordinator_internal.h"

#include "engine/base/mark.h"

static bool must_repair_first(const struct request *request) {
    return request->keyspace->config.strict && quorums_meet(request);
}

bool coordinator_can_read(struct node *node, const struct request *request, uint32_t place) {
    uint32_t member = request->list[place];
    if ((request->left_out >> place & 1) != 0 || !quorum_asks(request, place))
        return false;
    return is_self(node, member) ? coordinator_local_counts(node, request)
                                 : peer_is_usable_since(node, member, request->began);
}

static bool send_read(struct node *node, struct request *request, struct request_slot *slot) {
    struct peer_message message = {
        .kind = PEER_READ, .request = request->number, .key = buffer_bytes(&request->key)};
    slot->any_size = request->room > OPERATION_ROOM_SMALL;
    if (slot->any_size)
        message.flags = PEER_FLAG_ANY_SIZE;
    if (!request_slot_is_primary(request, slot)) {
        message.flags |= PEER_FLAG_HINT;
        message.member = node->member_ids[request->slots[slot->stands_for].member];
    }
    admission_ask(node, request, slot->member);
    return peer_send(node, slot->member, &message);
}

void coordinator_send_read(struct node *node, struct request *request, struct request_slot *slot) {
    if (!send_read(node, request, slot))
        slot->state = SLOT_FAILED;
}

/* Asks one member. This node itself is asked last, by ask_self(): its answer may end the request.
 */
static void ask(struct node *node, struct request *request, struct request_slot *slot) {
    slot->state = SLOT_ASKED;
    if (!is_self(node, slot->member) && !send_read(node, request, slot))
        slot->state = SLOT_FAILED;
}

/* Asks this node's own replica, where that is waiting to be asked. The request may be gone
 * afterwards. */
static void ask_self(struct node *node, struct request *request) {
    struct request_slot *slot = request_asked_slot(request, node->self);
    if (slot == NULL)
        return;
    struct replica_read read = {.key = buffer_bytes(&request->key),
                                .origin = {.kind = ORIGIN_REQUEST, .number = request->number}};
    if (!request_slot_is_primary(request, slot))
        read.target = node->member_ids[request->slots[slot->stands_for].member];
    struct replica_answer answer = replica_read(node, &read);
    coordinator_answered(node, &answer);
}

/* Another of the first n that was spared so far, or else a fallback that stands in for this slot.
 * True when it is this node that must now be asked. */
static bool ask_another(struct node *node, struct request *request, uint8_t for_slot,
                        bool fallbacks_too) {
    for (uint32_t i = 0; i < request->n; i++) {
        struct request_slot *spare = &request->slots[i];
        if (spare->state != SLOT_UNASKED || !quorum_takes_instead(request, i, for_slot))
            continue;
        ask(node, request, spare);
        if (spare->state == SLOT_ASKED)
            return is_self(node, spare->member);
    }
    uint8_t primary = request->slots[for_slot].stands_for;
    if (!fallbacks_too)
        return false;
    uint32_t member = coordinator_next_fallback(node, request, primary);
    if (member == MEMBER_NONE)
        return false;
    MARK(node, READ_ASKS_FALLBACK);
    request->slots[primary].has_stand_in = true;
    struct request_slot *slot = &request->slots[request->slot_count++];
    *slot = (struct request_slot){.member = (uint16_t)member, .stands_for = primary};
    ask(node, request, slot);
    return slot->state == SLOT_ASKED && is_self(node, member);
}

static void answer(struct node *node, struct request *request) {
    MARK(node, READ_ANSWERED, .key = buffer_bytes(&request->key), .number = request->number,
         .other = (uint64_t)request->wished.pr << 8 | request->wished.r,
         .value = buffer_bytes(&request->object));
    MARK_IF(node, request->primary_answers < request->answers, READ_ANSWERED_BY_HINT);
    MARK_IF(node, node->moving.phase != MOVING_NOT, READ_ANSWERED_IN_MOVE);
    MARK_IF(node, request->keyspace->config.r_place == QUORUM_LOCAL, READ_QUORUM_LOCAL);
    MARK_IF(node, request->keyspace->config.r_place == QUORUM_EACH, READ_QUORUM_EACH);
    node->figures.reads++;
    request_move(node, request, REQUEST_ANSWERED);
    coordinator_get_complete(node, request->link, request->tag, buffer_bytes(&request->object));
}

/* All replicas have answered, or will not any more: the rest is repair. */
static void finish(struct node *node, struct request *request) {
    if (node->config.read_repair)
        read_repair_send(node, request, false);
    request_release(node, request);
}

/* Whether a client who is answered now is given a value. */
static bool has_live_value(const struct node *node, const struct request *request) {
    struct object object;
    return request->object.size > 0 && object_decode(buffer_bytes(&request->object), &object) &&
           object_exists(&object, node->wall);
}

/* A stand-in counts only when no owner is waited for, or the hedge has passed, because an owner may
 * know better. */
static bool has_quorum(const struct node *node, const struct request *request) {
    if (quorum_of_read_is_met(request, false))
        return true;
    bool waits_for_owner = false;
    for (uint32_t i = 0; i < request->n; i++)
        waits_for_owner = waits_for_owner || request->slots[i].state == SLOT_ASKED;
    return (!waits_for_owner || request_is_hedged(request)) &&
           quorum_of_read_is_met(request, true) && has_live_value(node, request);
}

static bool awaits_repairs(const struct request *request) {
    bool awaits = false;
    for (uint32_t i = 0; i < request->n; i++)
        awaits = awaits || request->slots[i].repairs_under_way > 0;
    return awaits;
}

/* Sends what a strict read owes before its answer, and answers when enough hold it. This node's own
 * store may refuse the repair at once; that is judged while it is still being sent, so afterwards
 * the client may have its answer, or the request be gone. */
static void repair(struct node *node, struct request *request) {
    uint64_t number = request->number;
    read_repair_send(node, request, true);
    if (request->number == number && request->phase == REQUEST_REPAIRING &&
        quorum_of_repair_is_met(request))
        answer(node, request);
}

/* The owner's own answer must be part of what an update has read: the merge of answers is what
 * finds a value in its store that the others have deleted and forgotten. */
static void judge_update(struct node *node, struct request *request) {
    bool has_own = false;
    for (uint32_t i = 0; i < request->n; i++)
        has_own |= is_self(node, request->list[i]) && request->slots[i].state == SLOT_ANSWERED;
    if (has_own && has_quorum(node, request))
        update_has_read(node, request);
    else if (request_asked_count(request) == 0)
        update_pass_on(node, request, node->self, OPERATION_UNAVAILABLE,
                       "too few owners of the key answered the read");
}

/* Looks at what has come in and does what follows from it. The request may be gone afterwards. */
static void judge(struct node *node, struct request *request) {
    uint64_t number = request->number;
    if (request_is_update(request)) {
        judge_update(node, request);
        return;
    }
    if (request->phase == REQUEST_COLLECTING && has_quorum(node, request)) {
        if (must_repair_first(request) && request->object.size > 0)
            request_move(node, request, REQUEST_REPAIRING);
        else
            answer(node, request);
    }
    if (request->number == number && request->phase == REQUEST_REPAIRING)
        repair(node, request);
    if (request->number != number || request_asked_count(request) > 0)
        return;
    if (request->phase == REQUEST_ANSWERED)
        finish(node, request);
    else if (!awaits_repairs(request))
        coordinator_get_fail(node, request);
}

/* An owner of those before or after, while the partition moves. */
static bool is_being_filled(const struct node *node, const struct request *request,
                            const struct request_slot *slot) {
    return node->moving.phase != MOVING_NOT && request_slot_is_primary(request, slot) &&
           moving_list_of(&node->moving, request->partition, request->keyspace->key_class) != NULL;
}

/* A former owner that has yet to hear of the joint phase still answers. Writes need not have
 * reached it, so its answer must not take the place of a next owner's. */
static bool is_no_reader(const struct request *request, const struct request_slot *slot) {
    return request_slot_is_primary(request, slot) &&
           (request->readers >> (slot - request->slots) & 1) == 0;
}

void coordinator_get_take(struct node *node, struct request *request, uint32_t member,
                          enum peer_status status, struct bytes payload, struct timestamp known) {
    struct request_slot *slot = request_asked_slot(request, member);
    if (slot == NULL)
        return;
    if (status == PEER_OTHER_MAP) {
        if (coordinator_gives_map(node, slot))
            ask(node, request, slot);
        if (slot->state == SLOT_ASKED)
            return;
    }
    if ((status == PEER_OK || status == PEER_UNWRITTEN) && is_no_reader(request, slot)) {
        MARK(node, READ_FROM_FORMER_REPLICA);
        status = PEER_NOT_HELD;
        payload = (struct bytes){0};
    }
    slot->is_unlogged = status == PEER_UNWRITTEN;
    if (slot->is_unlogged)
        status = PEER_OK;
    if (request->phase == REQUEST_COLLECTING && payload.size > request->room) {
        MARK(node, READ_NEEDS_MORE_ROOM);
        coordinator_get_postpone(node, request, payload.size);
        return;
    }
    bool counts = status == PEER_OK && read_merge(request, slot, payload, known);
    slot->state = counts ? SLOT_ANSWERED : SLOT_FAILED;
    slot->is_filling = status == PEER_NOT_HELD && is_being_filled(node, request, slot);
    bool self_next = false;
    if (counts) {
        bool is_owner = request_slot_is_primary(request, slot);
        slot->keeps_nothing = !is_owner && payload.size == 0;
        request->answers = (uint8_t)(request->answers + !slot->keeps_nothing);
        request->primary_answers = (uint8_t)(request->primary_answers + is_owner);
    } else if (request->phase == REQUEST_COLLECTING) {
        /* An owner that lost what it held has no stand-in, because there are no hints for it. */
        self_next = ask_another(node, request, slot->stands_for, status != PEER_NOT_HELD);
    }
    if (self_next)
        ask_self(node, request);
    else
        judge(node, request);
}

void coordinator_get_repaired(struct node *node, struct request *request, uint32_t member,
                              bool done) {
    for (uint32_t i = 0; i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        if (slot->member != member || slot->repairs_under_way == 0)
            continue;
        slot->repairs_under_way--;
        if (!done) {
            slot->state = SLOT_FAILED;
            slot->is_filling = false;
        }
        if (request->phase == REQUEST_REPAIRING)
            judge(node, request);
        return;
    }
}

void coordinator_get_lost(struct node *node, struct request *request, uint32_t member) {
    for (uint32_t i = 0; i < request->slot_count; i++) {
        struct request_slot *slot = &request->slots[i];
        if (slot->member != member)
            continue;
        if (slot->state == SLOT_ASKED) {
            coordinator_get_take(node, request, member, PEER_FAILED, (struct bytes){0},
                                 (struct timestamp){0});
            return;
        }
        if (slot->repairs_under_way > 0) {
            slot->repairs_under_way = 1;
            coordinator_get_repaired(node, request, member, false);
            return;
        }
    }
}

void coordinator_get_hedge(struct node *node, struct request *request) {
    if (request->phase != REQUEST_COLLECTING)
        return;
    MARK(node, READ_HEDGED);
    bool self_next = false;
    for (uint8_t i = 0; i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        if (slot->state == SLOT_ASKED && !slot->has_stand_in)
            self_next = ask_another(node, request, i, true) || self_next;
    }
    uint64_t number = request->number;
    if (self_next)
        ask_self(node, request);
    if (request->number == number)
        judge(node, request);
}

void coordinator_get_expire(struct node *node, struct request *request) {
    if (request->phase == REQUEST_ANSWERED)
        finish(node, request);
    else
        coordinator_get_fail(node, request);
}

static uint32_t usable_owners(struct node *node, const struct request *plan) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < plan->n; i++)
        places |= (uint32_t)coordinator_can_read(node, plan, i) << i;
    return places;
}

bool coordinator_get_reaches_enough(struct node *node, const struct request *plan,
                                    struct bytes *centre) {
    uint32_t owners = usable_owners(node, plan);
    uint32_t all = owners | coordinator_usable_fallbacks(node, plan);
    return quorum_of_read_is_near(node, plan, all, centre) && quorum_count(owners) >= plan->pr &&
           quorum_count(all) >= plan->r;
}

static uint32_t count_replicas(const struct request *request) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < request->n; i++)
        count += (request->left_out >> i & 1) == 0 && quorum_asks(request, i);
    return count;
}

/* With read repair, all of the first n are asked, so that each is seen and can be repaired;
 * without, only as many as are needed, unless the fastest of all are to answer. */
static uint32_t how_many_to_ask(const struct node *node, const struct request *request) {
    /* Its own answer is enough, and its write repairs the others. */
    if (request_is_update(request) && request->r == 1 && request->pr <= 1)
        return 1;
    if (node->config.read_repair || node->config.ask_all || must_repair_first(request) ||
        quorum_reads_beyond_own(request))
        return count_replicas(request);
    return request->r > request->pr ? request->r : request->pr;
}

/* Asks owners until so many are asked: first those of which each data centre wants some. */
static uint32_t ask_owners(struct node *node, struct request *request, uint32_t asked,
                           uint32_t wanted) {
    bool writes = must_repair_first(request) || request_is_update(request);
    uint32_t spared = admission_spare(node, request, usable_owners(node, request),
                                      QUORUM_OF_READ | (writes ? QUORUM_OF_WRITE : 0));
    for (uint32_t i = 0; i < 2 * (uint32_t)request->n && asked < wanted; i++) {
        uint32_t place = i % request->n;
        struct request_slot *slot = &request->slots[place];
        if (slot->state != SLOT_UNASKED || (spared >> place & 1) != 0 ||
            (i < request->n && !quorum_wants_more(request, place)))
            continue;
        ask(node, request, slot);
        asked += slot->state == SLOT_ASKED;
    }
    return asked;
}

static void begin(struct node *node, struct request *request) {
    uint32_t wanted = how_many_to_ask(node, request);
    uint32_t asked = 0;
    request->slot_count = request->n;
    for (uint8_t i = 0; i < request->n; i++) {
        request->slots[i] = (struct request_slot){.member = request->list[i], .stands_for = i};
        if (coordinator_can_read(node, request, i))
            continue;
        request->slots[i].state = SLOT_FAILED;
        request->slots[i].is_filling =
            is_self(node, request->list[i]) && is_being_filled(node, request, &request->slots[i]);
    }
    struct request_slot *own = NULL;
    for (uint32_t i = 0; i < request->n; i++) {
        if (is_self(node, request->slots[i].member) && request->slots[i].state == SLOT_UNASKED)
            own = &request->slots[i];
    }
    if (own != NULL) {
        ask(node, request, own);
        asked++;
    }
    asked = ask_owners(node, request, asked, wanted);
    for (uint8_t i = 0; i < request->n && asked < wanted; i++) {
        bool failed = request->slots[i].state == SLOT_FAILED && quorum_asks(request, i) &&
                      request_slot_counts(request, &request->slots[i]);
        if (failed && !is_self(node, request->slots[i].member)) {
            (void)ask_another(node, request, i, true);
            asked++;
        }
    }
}

void coordinator_get_begin(struct node *node, struct request *request) {
    request->kind = REQUEST_GET;
    request_move(node, request, REQUEST_COLLECTING);
    uint64_t number = request->number;
    begin(node, request);
    ask_self(node, request);
    if (request->number == number)
        judge(node, request);
}

/* One answer is enough and this node can give it: nothing need wait. */
static bool is_answered_here(struct node *node, const struct request *plan) {
    bool single = plan->r == 1 && plan->pr <= 1 && !(must_repair_first(plan) && plan->w > 1);
    return single && !node->members[node->self].only_coordinates &&
           coordinator_local_counts(node, plan);
}

void coordinator_get(struct node *node, const struct operation *operation) {
    struct request plan = {.kind = REQUEST_GET};
    if (!coordinator_prepare(node, operation, &plan))
        return;
    if (is_answered_here(node, &plan)) {
        MARK(node, READ_ANSWERED, .key = operation->key,
             .other = (uint64_t)operation->pr << 8 | operation->r);
        plan.must_hold = true;
        node->figures.reads++;
        coordinator_local_read(node, operation, &plan);
        return;
    }
    struct bytes centre = {0};
    if (!coordinator_get_reaches_enough(node, &plan, &centre)) {
        MARK(node, READ_UNAVAILABLE);
        node->figures.reads_failed++;
        coordinator_fail_operation(
            node, operation, OPERATION_UNAVAILABLE,
            coordinator_why_unavailable(node, plan.partition, coordinator_too_few(node, centre)));
        return;
    }
    struct request *request = coordinator_acquire(node, &plan, REQUEST_GET, operation);
    if (request == NULL)
        return;
    request_start_timer(node, request, node->config.request_timeout);
    coordinator_get_begin(node, request);
}

/* A stand-in counts only for what it keeps, so a key that none keeps needs the owners. A read that
 * repairs first needs as many as a write does. */
bool coordinator_get_is_possible(struct node *node, const struct request *plan) {
    uint32_t owners = usable_owners(node, plan);
    uint32_t count = quorum_count(owners);
    bool can_repair =
        plan->centres.reads_own || (quorum_of_write_has_enough(plan, owners) &&
                                    quorum_of_write_is_near(node, plan, owners, NULL));
    return is_answered_here(node, plan) || (count >= plan->r && count >= plan->pr &&
                                            quorum_of_read_is_near(node, plan, owners, NULL) &&
                                            (!must_repair_first(plan) || can_repair));
}
