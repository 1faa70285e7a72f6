#include "engine/node/replica/acceptor.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/data/entry_key.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

enum {
    CEILING_LEAD_MILLISECONDS = 2000, /* it is raised when half of that is left */
    PROMISES_MAX = 1 << 14,
    PROMISES_PER_REQUEST = 4,
    TURNS_PER_TIMEOUT = 8,
};

void acceptor_deinit(struct acceptor *acceptor) {
    promises_deinit(&acceptor->promises);
    memory_release(acceptor->changed);
}

uint64_t acceptor_key_id(const struct node *node, struct bytes key) {
    return siphash(key, (struct siphash_key){{node->entropy, node->member_ids[node->self]}});
}

static struct promises *promises_at(const struct node *node) {
    return &node->replica->acceptor.promises;
}

static bool concerns(const struct keyspace *keyspace) {
    return keyspace->before.linearizable || keyspace->after.linearizable;
}

/* --- the ceiling ------------------------------------------------------------------------------ */

static void stage(struct node *node) {
    struct acceptor *acceptor = &node->replica->acceptor;
    struct buffer body = {0};
    promises_encode(&acceptor->promises, &body);
    records_stage(&node->replica->records, NODE_RECORD_CEILING, buffer_bytes(&body));
    records_want_sync(&node->replica->records);
    node->identity.ceiling = acceptor->promises.ceiling;
    buffer_deinit(&body);
}

/* A node without a linearizable keyspace was never whole, and so writes nothing. */
static void doubt(struct node *node) {
    bool was_whole = promises_at(node)->is_whole;
    promises_doubt(promises_at(node));
    if (was_whole)
        stage(node);
}

void acceptor_load(struct node *node, struct bytes saved) {
    promises_load(promises_at(node), saved);
    node->identity.ceiling = promises_at(node)->ceiling;
    /* It may have lost its last records. */
    if (!node->identity.is_valid)
        doubt(node);
}

void acceptor_save(struct node *node) {
    if (promises_at(node)->is_whole || promises_at(node)->ceiling.value != 0)
        stage(node);
}

void acceptor_look(struct node *node) {
    bool is_needed = false;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        is_needed |= concerns(&node->keyspaces[i]);
    if (!is_needed || promises_at(node)->is_whole || !cluster_allows(node, PROTOCOL_NOTICES) ||
        !write_floor_has_heard_all(node))
        return;
    promises_at(node)->is_whole = true;
    stage(node);
}

void acceptor_hear(struct node *node, struct timestamp ceiling) {
    promises_hear(promises_at(node), ceiling);
    acceptor_look(node);
}

/* A promise is forgotten once its value is stored, and damage may take that value. */
void acceptor_data_lost(struct node *node, bool is_old_disk) {
    promises_at(node)->blanket = promises_at(node)->ceiling;
    if (is_old_disk)
        doubt(node);
}

static struct timestamp ahead_of(struct timestamp at, uint64_t milliseconds) {
    return (struct timestamp){at.value + (milliseconds << TIMESTAMP_LOGICAL_BITS)};
}

/* Whether a ceiling above the ballot is on the disk. Under load the next one is there in time. The
 * lead counts from the clock, or restarts in quick succession would drive the ballots ahead. */
static bool reaches_ballot(struct node *node, struct timestamp ballot) {
    struct acceptor *acceptor = &node->replica->acceptor;
    if (records_is_durable(&node->replica->records, NODE_RECORD_CEILING,
                           store_durable(node->store)))
        acceptor->durable_ceiling = node->identity.ceiling;
    struct timestamp now = timestamp_later(node->clock.last, timestamp_of(node->wall, 0));
    struct timestamp needed = timestamp_later(ballot, ahead_of(now, CEILING_LEAD_MILLISECONDS / 2));
    bool reaches = !timestamp_is_later(ballot, acceptor->durable_ceiling);
    /* A waiting prepare must not chase a ceiling that rises faster than the disk syncs. */
    bool is_rising = acceptor->durable_ceiling.value != node->identity.ceiling.value;
    if (timestamp_is_later(is_rising ? ballot : needed, node->identity.ceiling)) {
        struct timestamp next = timestamp_later(ahead_of(ballot, CEILING_LEAD_MILLISECONDS / 8),
                                                ahead_of(now, CEILING_LEAD_MILLISECONDS));
        acceptor->promises.ceiling = timestamp_later(acceptor->promises.ceiling, next);
        stage(node);
    }
    return reaches;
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
    if (!reaches_ballot(node, ballot))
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

/* --- what the store is given ------------------------------------------------------------------ */

void acceptor_note_change(struct node *node, const struct placement *place, uint64_t sequence) {
    struct acceptor *acceptor = &node->replica->acceptor;
    if (!concerns(place->keyspace))
        return;
    if (acceptor->changed == NULL)
        acceptor->changed = memory_allocate_zeroed(REPLICA_PLACES, sizeof *acceptor->changed);
    acceptor->changed[place->hash % REPLICA_PLACES] = sequence;
}

void acceptor_note_removals(struct node *node, const struct store_batch *batch) {
    struct promises *promises = promises_at(node);
    for (uint32_t i = 0; promises->ceiling.value != 0 && i < batch->count; i++) {
        struct entry_key entry;
        if (!batch->entries[i].removed || !entry_key_decode(batch->entries[i].key, &entry) ||
            entry.space != ENTRY_DATA)
            continue;
        struct placement place = placement_of(node, entry.key);
        if (concerns(place.keyspace) &&
            promises_note_removal(promises, acceptor_key_id(node, entry.key),
                                  horizon_known(node, &place))) {
            MARK(node, REMOVED_UNDER_PROMISE);
            stage(node);
        }
    }
}
