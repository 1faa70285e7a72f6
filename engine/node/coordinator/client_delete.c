/* A client's DEL of an ordinary key. It is a put, with hedges and fallbacks, and three additions:
 *
 *     1. It asks for the key's timestamp first, and so is written once. A repeat could remove the
 *        lock of the next holder.
 *     2. The key's owner mints it, even a slow one, so only one of two DELs finds the value. It
 *        counts no value that the query has found deleted. If a value has come that is newer than
 *        the DEL, the owner writes nothing, and the DEL gets a later timestamp.
 *     3. A replica may have promised a later ballot, whose SET XX or HSET has read the value, and
 *        would bring it back. Then the DEL ends with a ballot of its own, which deletes the key
 *        unless its value was born after the DEL (revision.h).
 *
 * A ballot that has not seen the tombstone was promised by a majority before that came, so one of
 * the W replicas tells of it.
 *
 * The query is also the read behind a count of 0. If it has heard fewer replicas than a read needs,
 * the DEL is stored all the same, and answers that its count is not known. */
#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/coordinator/quorum/owner_order.h"

/* Two replicas that mint DELs at the same time both find the value. So an owner that is only slow
 * or paused keeps its keys until this time. */
struct instant delete_patient_until(const struct node *node, const struct request *request,
                                    uint32_t member) {
    const struct put_state *put = &request->put;
    if (!put->is_client_delete || put->ignores_count || put->has_tried_owner)
        return request->began;
    return instant_earlier(request_halfway(request), forward_watch_lost_from(node, member));
}

static bool is_passed_over(struct node *node, const struct request *request, uint32_t member) {
    if (slow_members_has(node, member) &&
        (request->put.ignores_count || member_health(node, member) != HEALTH_SLOW))
        return true;
    return forward_watch_is_silent(node, member) &&
           instant_reached(node->now, delete_patient_until(node, request, member));
}

uint32_t delete_other_owner(struct node *node, const struct request *request) {
    if (!request->put.is_client_delete || request->put.has_tried_owner)
        return 0;
    const struct quorum *quorum = &request->round.quorum;
    struct owner_order order = owner_order_of(node, quorum->keyspace, quorum->partition);
    uint32_t candidates = route_owners(node, quorum, request->began) & quorum->readers &
                          quorum_to_forward(quorum) & ~quorum->left_out;
    if (request->round.kind == ROUND_FORWARD)
        candidates &= quorum_round_untried(&request->round) | quorum_places_of(quorum, node->self);
    for (uint32_t i = 0; i < order.count; i++) {
        uint32_t member = order.members[i], place = quorum_places_of(quorum, member) & candidates;
        if (place != 0 && !is_passed_over(node, request, member))
            return is_self(node, member) ? 0 : place;
    }
    return 0;
}

/* Called before `handed_at` is renewed, so the last return tells how long a round trip takes. One
 * more takes one, the write takes two, and one is to spare. */
static bool has_time_for_return(const struct node *node, const struct request *request) {
    enum { TRIPS_NEEDED = 4 };
    uint64_t trip = duration_between(request->put.handed_at, node->now).nanoseconds;
    struct instant done = instant_after(node->now, (struct duration){TRIPS_NEEDED * trip});
    return request->put.tries == 0 || instant_before(done, request->expires);
}

/* Only a few times, and while time is left, because on a busy key another SET may pass each new
 * timestamp. */
bool delete_may_be_sent_back(const struct node *node, const struct request *request) {
    enum { RETURNS_MAX = 8 };
    return request->put.is_client_delete && request->put.stage != STAGE_UNORDERED &&
           !put_is_exposed(&request->put) && request->put.tries < RETURNS_MAX &&
           has_time_for_return(node, request) && write_order_may_restamp(node, request);
}

/* The latest timestamp of the key on this node. False if that is not known at once. */
static bool find_own_timestamp(struct node *node, const struct request *request,
                               struct timestamp *known) {
    if (!request->put.is_client_delete || !request->round.quorum.self_is_reader)
        return false;
    struct replica_read read = {.key = buffer_bytes(&request->key),
                                .timestamp_only = true,
                                .origin = {.kind = ORIGIN_REQUEST, .number = request->number}};
    struct replica_answer answer = replica_read(node, &read);
    *known = answer.known;
    return answer.origin.kind == ORIGIN_REQUEST && answer.status == PEER_OK;
}

/* The owner is then only waiting for a disk, and it alone knows the count. */
bool delete_has_come_back(struct node *node, const struct request *request) {
    struct timestamp known;
    return find_own_timestamp(node, request, &known) && !timestamp_is_later(request->put.at, known);
}

/* This node had all that the query has found, and the first copy had not come. Only the mint can
 * tell, because the first copy may arrive while the second waits for the store. */
bool delete_has_counted_here(const struct request *request, const struct replica_mint *mint) {
    return timestamp_is_later(request->put.at, mint->found) &&
           !timestamp_is_later(request->put.latest, mint->found);
}

/* The replica that has shown the value may have failed since. The minter has no tombstone that is
 * later than the value, so it would have counted the value if it had held a copy. */
bool delete_counts_by_query(const struct request *request) {
    const struct quorum_round *round = &request->round;
    return request->put.lacks_found_value && request->put.has_seen_live &&
           (quorum_to_read(&round->quorum) & ~quorum_round_slots(round, SLOT_ANSWERED)) != 0;
}

/* A second copy may have found the tombstone of the first. Only the replica that has minted the
 * first knows whether it, or another client's DEL, has removed the value. */
static bool is_count_unknown(const struct request *request) {
    return request->put.is_client_delete && request->put.has_found_value &&
           !request->write.existed && request->put.untold_counts > 0;
}

bool delete_lacks_count(const struct request *request) {
    return is_count_unknown(request) && quorum_round_awaited(&request->round) > 0;
}

/* --- asking first ----------------------------------------------------------------------------- */

static bool meets_earlier_writes(const struct quorum_round *round) {
    const struct quorum *quorum = &round->quorum;
    uint32_t answered = quorum_round_slots(round, SLOT_ANSWERED) & ~quorum->left_out;
    return quorum_can_reach_w(quorum, answered, NULL) ||
           (quorum_reads_meet_writes(quorum) && quorum_can_read(quorum, answered, 0, NULL));
}

/* No fallback can say that a key is absent. */
static bool has_read_quorum(const struct quorum_round *round) {
    return quorum_can_read(&round->quorum, quorum_round_slots(round, SLOT_ANSWERED), 0, NULL);
}

static bool may_miss_value(const struct request *request) {
    return !request->put.ignores_count && !has_read_quorum(&request->round);
}

static bool has_heard_quorums(const struct request *request) {
    return meets_earlier_writes(&request->round) && !may_miss_value(request);
}

/* With a small W, only the owner is sure to know the last ballot. */
bool delete_has_heard_enough(struct node *node, const struct request *request) {
    const struct quorum_round *round = &request->round;
    return has_heard_quorums(request) &&
           (quorum_round_slots(round, SLOT_ASKED) & delete_other_owner(node, request)) == 0;
}

/* A DEL that is forwarded to a frozen owner may lose its count. So it waits here instead. */
static bool awaits_owner(struct node *node, struct request *request) {
    const struct quorum_round *round = &request->round;
    uint32_t place = delete_other_owner(node, request) & quorum_round_slots(round, SLOT_ASKED);
    if (place == 0)
        return false;
    uint32_t owner = round->quorum.list[__builtin_ctz(place)];
    struct instant due = forward_watch_due(node, owner, request->began);
    if (instant_reached(node->now, due)) {
        forward_watch_give_up(node, owner);
        due = INSTANT_NEVER;
    }
    struct instant until = delete_patient_until(node, request, owner);
    if (instant_reached(node->now, until))
        return false;
    if (forward_watch_is_silent(node, owner))
        admission_release(node, request); /* or its credit would hold up other writes */
    due = instant_earlier(due, until);
    if (instant_before(due, request->timer.due))
        deadlines_set(&node->deadlines, &request->timer, due);
    return true;
}

/* The replicas that are needed are awaited for half of the time. */
static bool has_waited_enough(const struct node *node, const struct request *request) {
    bool is_hedged = node->config.hedge_after.nanoseconds != 0 && request_is_hedged(request);
    return instant_reached(node->now, request_halfway(request)) ||
           (is_hedged && has_heard_quorums(request));
}

/* A DEL that has heard too few may be older than an acknowledged SET. So it may be repeated like
 * one, but not above a ballot. */
bool delete_end_query(struct node *node, struct request *request) {
    if (awaits_owner(node, request))
        return false;
    if (quorum_round_awaited(&request->round) > 0 && !delete_has_heard_enough(node, request) &&
        !has_waited_enough(node, request)) {
        request_hedge_halfway(node, request);
        return false;
    }
    bool is_ordered = meets_earlier_writes(&request->round);
    MARK_IF(node, !is_ordered, DELETE_HEARS_TOO_FEW);
    request->put.may_miss_value = may_miss_value(request);
    MARK_IF(node, has_read_quorum(&request->round), DELETE_HAS_READ,
            .key = buffer_bytes(&request->key), .number = request->number);
    if (!write_order_end_query(node, request))
        return false;
    request->put.has_heard_too_few = !is_ordered;
    if (!is_ordered)
        put_set_stage(&request->put, STAGE_TENTATIVE);
    return true;
}

/* --- the ballot ------------------------------------------------------------------------------- */

/* A SET whose deadline has passed leaves a tombstone even on an absent key. That one also hides a
 * change which is in doubt, and which the prepare has not found. */
static void encode_steps(const struct node *node, struct timestamp at, struct buffer *steps) {
    update_encode_time(node->wall, steps);
    update_encode_step(
        &(struct update_step){.verb = STEP_GUARD, .flags = STEP_BY_BIRTH, .revision = at}, steps);
    update_encode_step(&(struct update_step){.verb = STEP_SET, .deadline = 1}, steps);
}

static void end_in_doubt(struct node *node, const struct request *request, const char *reason) {
    struct operation operation = request_operation(request);
    operation_fail(node, &operation, OPERATION_IN_DOUBT, reason);
}

static bool shares_counting(const struct request *request) {
    const struct put_state *put = &request->put;
    bool counts = request->from_peer ? put->deletes && put->has_found_value
                                     : put->is_client_delete && !put->ignores_count;
    return counts && request->round.quorum.n > 1;
}

/* While this node was paused, the next owner may have counted the value. Its tombstone then lies in
 * a socket here, or is on its way. */
struct instant delete_mints_from(const struct node *node, const struct request *request) {
    struct instant woke_at = node->coordinator->woke_at;
    if (woke_at.nanoseconds == 0 || !shares_counting(request))
        return request->began;
    return instant_after(woke_at, (struct duration){node->config.request_timeout.nanoseconds / 16});
}

/* It may have been minted before the pause, and have reached no other replica. */
bool delete_may_count_twice(const struct node *node, const struct request *request) {
    return shares_counting(request) && request->write.existed &&
           (instant_before(request->began, node->coordinator->woke_at) ||
            standstill_concerns(node, request->began));
}

/* For a DEL that is stored, and takes no ballot. False if it knows its count. */
static bool ends_uncounted(struct node *node, const struct request *request) {
    if (!request->put.may_miss_value || request->write.existed)
        return false;
    end_in_doubt(node, request, DELETE_UNCOUNTED);
    return true;
}

/* For two seconds after a restart, a replica's blanket outbids every DEL. Such a one stays a sloppy
 * write if its ballot fails. It begins none that must fail, whose promise would leave the key's
 * next DEL in doubt. */
bool delete_goes_on(struct node *node, const struct request *request) {
    const struct write_state *write = &request->write;
    if (is_count_unknown(request)) {
        MARK(node, DELETE_LOSES_COUNT);
        end_in_doubt(node, request, "the replica that knows whether the key existed was lost");
        return true;
    }
    if (!request->put.is_client_delete || write->outbid == 0)
        return ends_uncounted(node, request);
    bool is_contested = (write->outbid & PEER_FLAG_CONTESTED) != 0 || write->newer.value != 0;
    struct placement place = placement_of(node, buffer_bytes(&request->key));
    if (!is_contested && loss_stops_key(node, &place))
        return ends_uncounted(node, request);
    MARK(node, DELETE_TAKES_BALLOT, .key = buffer_bytes(&request->key));
    struct buffer steps = {0};
    encode_steps(node, request->put.at, &steps);
    struct operation update = request_operation(request);
    update.kind = OPERATION_UPDATE;
    update.value = buffer_bytes(&steps);
    update.r = update.w = update.dw = update.pr = update.pw = QUORUM_DEFAULT;
    update.ending = (struct delete_ending){.is_set = true,
                                           .is_contested = is_contested,
                                           .may_be_too_old = request->put.has_heard_too_few,
                                           .has_deleted = write->existed,
                                           .may_miss_value = request->put.may_miss_value};
    if (write_order_client_waits(node, request))
        coordinator_update_within(
            node, &update, duration_of_milliseconds(request_milliseconds_left(node, request)));
    else
        operation_fail(node, &update, OPERATION_IN_DOUBT, WRITE_ORDER_TOO_LATE);
    buffer_deinit(&steps);
    return true;
}
