#include "engine/node/replica/acceptor.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/acceptor_internal.h"

enum {
    PROMISES_MAX = 1 << 14,
    PROMISES_PER_REQUEST = 4,
    TURNS_PER_TIMEOUT = 8,
};

void acceptor_deinit(struct acceptor *acceptor) {
    promises_deinit(&acceptor->promises);
    memory_release(acceptor->changed);
}

/* --- who votes -------------------------------------------------------------------------------- */

static bool remembers(const struct node *node, const struct placement *place) {
    for (uint32_t i = 0; !promises_at(node)->is_whole && i < place->n; i++) {
        if (write_floor_is_awaited(node, place->list[i]))
            return false;
    }
    return true;
}

static bool is_in_sync(const struct node *node, const struct placement *place) {
    return trust_answers_reads(&node->replica->trust, place->partition, place->keyspace->key_class);
}

/* A next replica need not be filled: the replicas before vote too, and have the values. */
static bool votes(const struct node *node, const struct placement *place) {
    uint32_t own = owner_place(node, place->partition, place->keyspace->key_class, node->self);
    return place->self_is_owner && remembers(node, place) &&
           (is_in_sync(node, place) || (place->was >> own & 1) == 0);
}

bool acceptor_is_outdated(const struct node *node, struct bytes key, const struct bid *bid) {
    return bid->ballot.value != 0 && node->history != NULL &&
           bid->map < node->history[partition_of_key(node, key)].since;
}

struct timestamp acceptor_bound(const struct node *node, const struct placement *place,
                                const struct object *object) {
    return timestamp_later(object_last_change(object),
                           timestamp_later(horizon_known(node, place), node->clock.floor));
}

/* --- prepare ---------------------------------------------------------------------------------- */

static enum attempt answer_with(struct replica_answer *answer, enum peer_status status) {
    answer->status = status;
    return ATTEMPT_ANSWERED;
}

static bool is_turn_of_another(struct node *node, uint64_t key, uint32_t member) {
    const struct promise *turn = promises_turn(promises_at(node), key, node->now);
    return turn != NULL && turn->member != member &&
           (is_self(node, turn->member) ||
            (is_member(node, turn->member) && peer_is_usable(node, turn->member)));
}

static bool has_room(struct node *node) {
    struct promises *promises = promises_at(node);
    size_t count = promises->by_key.count,
           most = (size_t)node->config.requests_max * PROMISES_PER_REQUEST;
    bool has = promises_make_room(promises, most < PROMISES_MAX ? most : PROMISES_MAX, node->now);
    MARK_IF(node, promises->by_key.count < count, PROMISES_FOLDED);
    return has;
}

static enum attempt await_ceiling(struct node *node, uint64_t waiter,
                                  struct replica_answer *answer) {
    MARK(node, BALLOT_AWAITS_CEILING);
    enum store_status status = replica_save_records(node);
    if (status == STORE_BUSY)
        return ATTEMPT_NEEDS_ROOM;
    if (status != STORE_OK)
        return answer_with(answer, status == STORE_FULL ? PEER_NO_SPACE : PEER_FAILED);
    struct origin origin = {.kind = ORIGIN_WAITER, .number = waiter, .durable = true};
    replica_acknowledge(node, &origin, node->replica->last_sequence);
    return ATTEMPT_NEEDS_BLOCK;
}

static void tell_object(const struct replica_read *read, const struct placement *place,
                        const struct object *object, struct bytes stored,
                        struct replica_answer *answer) {
    answer->held = object_digest_hashed(object, place->hash);
    answer->object = answer->held != read->bid.held ? stored : (struct bytes){0};
}

static enum attempt promise(struct node *node, const struct replica_read *read,
                            const struct placement *place, struct bytes stored, uint64_t waiter,
                            struct replica_answer *answer) {
    struct object object;
    if (!replica_decode(stored, &object))
        return answer_with(answer, PEER_FAILED);
    uint64_t key = acceptor_key_id(node, read->key);
    struct timestamp ballot = read->bid.ballot;
    if (is_turn_of_another(node, key, read->bid.member) || !has_room(node)) {
        MARK(node, BALLOT_DEFERRED);
        return answer_with(answer, PEER_BUSY);
    }
    answer->known =
        timestamp_later(promises_of(promises_at(node), key), acceptor_bound(node, place, &object));
    if (!timestamp_is_later(ballot, answer->known))
        return answer_with(answer, PEER_OVERTAKEN);
    if (!acceptor_reaches_ballot(node, ballot))
        return await_ceiling(node, waiter, answer);
    struct duration turn = {node->config.request_timeout.nanoseconds / TURNS_PER_TIMEOUT};
    promises_give(promises_at(node), key,
                  &(struct promise){ballot, read->bid.member, instant_after(node->now, turn)});
    MARK(node, BALLOT_PROMISED, .key = read->key, .number = ballot.value,
         .other = answer->known.value);
    answer->ballot = ballot;
    answer->known = horizon_known(node, place);
    if (!place->self_is_reader || !is_in_sync(node, place))
        return answer_with(answer, PEER_NOT_HELD);
    tell_object(read, place, &object, stored, answer);
    return answer_with(answer, PEER_OK);
}

enum attempt acceptor_prepare(struct node *node, const struct replica_read *read, uint64_t waiter,
                              struct replica_answer *answer) {
    struct placement place = placement_unless_known(node, read->key, read->place);
    *answer = (struct replica_answer){.origin = read->origin, .is_read = true};
    if (acceptor_is_outdated(node, read->key, &read->bid))
        return answer_with(answer, PEER_OTHER_MAP);
    /* Under the first map, this node's file differs from the owner's. */
    if (!place.keyspace->config.linearizable || !cluster_allows(node, PROTOCOL_NOTICES))
        return answer_with(answer, read->bid.map > node->map ? PEER_OTHER_MAP : PEER_REFUSED);
    MARK_IF(node, !votes(node, &place), BALLOT_WITHOUT_VOTE);
    if (!votes(node, &place))
        return answer_with(answer, PEER_NOT_HELD);
    if (replica_is_unwritten(node, place.leaf, waiter))
        return ATTEMPT_NEEDS_BLOCK;
    struct bytes stored = {0};
    enum store_status status = replica_find(node, &place, 0, read->key, waiter, &stored);
    if (status == STORE_NEED_BLOCK || status == STORE_BUSY)
        return status == STORE_BUSY ? ATTEMPT_NEEDS_ROOM : ATTEMPT_NEEDS_BLOCK;
    if (status == STORE_ABSENT)
        stored = (struct bytes){0};
    else if (status != STORE_OK && !(status == STORE_CORRUPT && replica_has_all(node, &place)))
        return answer_with(answer, PEER_FAILED);
    return promise(node, read, &place, stored, waiter, answer);
}

void acceptor_end_turn(struct node *node, struct bytes key, struct timestamp ballot) {
    promises_end_turn(promises_at(node), acceptor_key_id(node, key), ballot);
}

/* --- accept ----------------------------------------------------------------------------------- */

bool acceptor_may_vote(const struct node *node, const struct placement *place, struct bytes key,
                       struct timestamp ballot) {
    struct timestamp promised = promises_of(promises_at(node), acceptor_key_id(node, key));
    return votes(node, place) && !timestamp_is_later(promised, ballot) &&
           timestamp_is_later(ballot, horizon_known(node, place));
}

/* An increment from before the keyspace became linearizable may still be on its way. A round that
 * has not seen it would replace it. Its dot has its timestamp. */
struct timestamp acceptor_ballot_of(const struct placement *place,
                                    const struct replica_write *write, const struct object *sent) {
    bool amends = place->keyspace->config.linearizable && write->dot.counter != 0 &&
                  object_sibling(sent, write->dot) == NULL;
    return amends ? (struct timestamp){write->dot.counter} : write->bid.ballot;
}

bool acceptor_accept(struct node *node, const struct placement *place, struct bytes key,
                     struct timestamp ballot, struct timestamp latest) {
    bool is_vote =
        !timestamp_is_later(latest, ballot) && acceptor_may_vote(node, place, key, ballot);
    promises_fulfil(promises_at(node), acceptor_key_id(node, key), latest);
    MARK_IF(node, is_vote, BALLOT_ACCEPTED, .key = key, .number = ballot.value);
    MARK_IF(node, !is_vote, BALLOT_REJECTED);
    return is_vote;
}

/* --- reads ------------------------------------------------------------------------------------ */

static bool is_synced(const struct node *node, const struct placement *place) {
    const uint64_t *changed = node->replica->acceptor.changed;
    return changed == NULL || changed[place->hash % REPLICA_PLACES] <= store_durable(node->store);
}

bool acceptor_is_calm(struct node *node, const struct placement *place, struct bytes key,
                      struct bytes stored) {
    const struct promises *promises = promises_at(node);
    if (!remembers(node, place) || (stored.size > 0 && !is_synced(node, place)))
        return false;
    struct timestamp promised = stored.size == 0
                                    ? promises->blanket_of_absent
                                    : promises_of(promises, acceptor_key_id(node, key));
    struct object object;
    if (!replica_decode(stored, &object))
        return false;
    struct timestamp closed = timestamp_later(object_latest(&object), horizon_known(node, place));
    /* The watermark closes a blanket for all keys at once, but rises only when it is wanted. */
    if (timestamp_is_later(promised, closed)) {
        horizon_want(node, promises->blanket);
        return false;
    }
    MARK_IF(node, stored.size > 0, REPLICA_IS_CALM, .key = key, .number = closed.value);
    return true;
}
