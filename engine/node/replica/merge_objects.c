#include "engine/node/replica/merge_objects.h"

#include "engine/base/mark.h"
#include "engine/data/object/body.h"
#include "engine/data/object/revision.h"
#include "engine/node/peers/peers.h"
#include "engine/store/store_summary.h"

/* Whether a delete meets a value here that its sender did not know. Then the key did exist. */
static bool meets_unknown_value(const struct object *received, const struct object *local,
                                struct wall_time now) {
    if (object_live_count(received) > 0)
        return false;
    for (uint32_t i = 0; i < local->sibling_count; i++) {
        const struct sibling *sibling = &local->siblings[i];
        if (sibling_lives(sibling, now) && !vector_covers(&received->vector, sibling->dot))
            return true;
    }
    return false;
}

/* Whether all that is held here was written with knowledge of this dot. One sibling that is left
 * has superseded every other write, so it was minted after this one. Nor is it the late copy of an
 * earlier write, which would stand beside the first copy. */
static bool has_only_successor(const struct object *local, struct dot dot) {
    return local->sibling_count == 1 && vector_covers(&local->vector, dot) &&
           object_sibling(local, dot) == NULL;
}

/* A client's write that comes after one with a greater timestamp: the client that waits for it must
 * know, unless that one has seen it. */
static struct timestamp find_newer(const struct object *received, const struct object *local,
                                   struct dot dot) {
    const struct sibling *written = dot.counter == 0 ? NULL : object_sibling(received, dot);
    if (written == NULL || has_only_successor(local, dot))
        return (struct timestamp){0};
    struct object_write write = {.value = written->value,
                                 .at = written->at,
                                 .deadline = written->expires_at_milliseconds,
                                 .tombstone = (written->flags & SIBLING_TOMBSTONE) != 0,
                                 .blind = (written->flags & SIBLING_BLIND) != 0};
    return object_newer_than(local, &write);
}

/* This node has told others that it takes nothing so old from clients any more. */
static bool is_too_late(const struct node *node, const struct object *received, struct dot dot) {
    struct timestamp at;
    return dot.counter != 0 && object_time_of(received, dot, &at) && horizon_is_closed(node, at);
}

/* What this node has never heard of, and takes for superseded only because it is so old. */
static void mark_discarded(struct node *node, const struct merge *merge,
                           const struct object *local) {
    struct timestamp known = horizon_known(node, &merge->place);
    if (node->marks == NULL || object_was_lost(merge->received, local, known))
        return;
    for (uint32_t i = 0; i < merge->received->sibling_count; i++) {
        const struct sibling *sibling = &merge->received->siblings[i];
        MARK_IF(node,
                !timestamp_is_later(sibling->at, known) &&
                    !vector_covers(&local->vector, sibling->dot),
                VALUE_DISCARDED_AS_DELETED, .key = merge->write->key, .number = sibling->dot.actor,
                .other = sibling->dot.counter);
    }
}

static bool has_updated_twins(const struct object *object) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        const struct sibling *twin = object_twin(object, sibling);
        if (sibling->body.size > 0 && twin != NULL && twin != sibling)
            return true;
    }
    return false;
}

static bool has_own_share(const struct node *node, const struct object *object,
                          struct timestamp known) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct body body = body_of(object->siblings[i].body);
        if (timestamp_is_later(body_share_of(&body, node->identity.actor).at, known))
            return true;
    }
    return false;
}

/* This process has written the key, but does not find it. Unless tombstone GC has removed the key,
 * it is lost. */
static bool lacks_own_write(const struct node *node, const struct merge *merge) {
    return !merge->found && vector_counter(&merge->received->vector, node->identity.actor) != 0 &&
           timestamp_is_later(object_latest(merge->received), horizon_known(node, &merge->place));
}

/* The sender would drop the value too, so this node must be sure that it has not lost it. Nor may
 * it go on from a copy of its own increments or writes that it lacks. That copy need not have the
 * last ones, and the node's next write would supersede them unseen. */
static bool awaits_scrub(struct node *node, const struct merge *merge, const struct object *local) {
    const struct placement *place = &merge->place;
    struct timestamp known = horizon_known(node, place);
    return merge->write->target == 0 &&
           (expiry_would_drop_live(node, merge->received, local, known) ||
            (!merge->found && has_own_share(node, merge->received, known)) ||
            lacks_own_write(node, merge)) &&
           scrub_awaits_leaf(node, place->partition, place->leaf, merge->waiter);
}

static bool delivers_hint(const struct replica_write *write) {
    return write->target == 0 &&
           (write->changes_hands || (write->origin.kind == ORIGIN_PEER &&
                                     number_kind(write->origin.number) == NUMBER_HANDOFF));
}

static enum merge_wait find_wait(struct node *node, const struct merge *merge,
                                 const struct object *local) {
    if (awaits_scrub(node, merge, local))
        return MERGE_AWAITS_SCRUB;
    bool sets_aside =
        delivers_hint(merge->write) &&
        set_aside_hint(node, &merge->place, merge->write->key, merge->received, local);
    return sets_aside ? MERGE_AWAITS_SET_ASIDE : MERGE_GOES_ON;
}

/* The general case. Where the new object supersedes the old one, the bytes that came are kept. */
static enum peer_status join_objects(struct node *node, struct merge *merge, struct object *local) {
    struct object *received = merge->received;
    uint64_t old_digest = merge->old_digest;
    int64_t old_live = object_live_count(local) > 0;
    merge->existed = old_live && meets_unknown_value(received, local, node->wall);
    MARK_IF(node, merge->existed, DELETE_MEETS_UNKNOWN_VALUE);
    uint64_t received_digest = object_digest_hashed(received, merge->place.hash);
    uint32_t received_tombstones = object_tombstone_count(received);
    merge->newer = find_newer(received, local, merge->write->dot);
    MARK_IF(node, is_too_late(node, received, merge->write->dot), WRITE_BELOW_PROMISE);
    if (is_too_late(node, received, merge->write->dot))
        return PEER_BUSY;
    MARK_IF(node, merge->newer.value != 0, WRITE_MEETS_NEWER);
    if (merge->write->target == 0) {
        mark_discarded(node, merge, local);
        if (!delivers_hint(merge->write))
            set_aside_if_overruled(node, merge->write->key, received, local,
                                   horizon_known(node, &merge->place));
        object_drop_superseded(received, local, horizon_known(node, &merge->place));
        horizon_fold(node, local);
    }
    if (merge->found && old_digest != received_digest) {
        horizon_make_room(node, local, received);
        horizon_make_room(node, received, local);
        arena_clear(&node->replica->bodies);
        if (object_merge(received, local, &node->replica->bodies) != OBJECT_OK)
            return PEER_FULL;
    }
    object_settle(received);
    /* A delete does not count a value that it leaves. */
    merge->existed = merge->existed && !object_exists(received, node->wall);
    if (merge->write->target == 0)
        horizon_prepare_fold(node, received);
    uint64_t digest = object_digest_hashed(received, merge->place.hash);
    uint32_t tombstones = object_tombstone_count(received);
    merge->changed = digest != old_digest || tombstones > object_tombstone_count(local);
    merge->is_gone = received->sibling_count == 0;
    MARK_IF(node, merge->changed && received->sibling_count > 1, SIBLINGS_MERGED);
    MARK_IF(node, merge->changed && digest != received_digest && node->replica->bodies.used > 0,
            BODIES_JOINED);
    MARK_IF(node, merge->changed && has_updated_twins(received), UPDATES_REACH_TWIN);
    merge->value = merge->old;
    if (!merge->changed && !merge->is_gone)
        return PEER_OK;
    merge->tally = (struct tally_change){
        .digest = old_digest ^ digest,
        .count = (object_live_count(received) > 0) - old_live,
    };
    merge->value = merge->write->object;
    if (digest != received_digest || tombstones != received_tombstones || merge->is_gone ||
        object_format(merge->value) != OBJECT_VERSION) {
        struct buffer *merged = &node->replica->merged;
        buffer_clear(merged);
        object_encode(received, merged);
        merge->value = buffer_bytes(merged);
    }
    /* It may borrow from the old value, which the write overwrites, and is read after that. */
    if (merge->found && !merge->is_gone && !object_decode(merge->value, received))
        return PEER_FAILED;
    return merge->value.size <= STORE_VALUE_MAX ? PEER_OK : PEER_FULL;
}

/* Whether a round of consensus has stored a value again, perhaps without this node's disk. On any
 * other replica, a newer value that loses is of a write that was never acknowledged. */
static bool may_outvote(const struct node *node, const struct merge *merge) {
    bool is_restated = false;
    for (uint32_t i = 0; i < merge->received->sibling_count; i++)
        is_restated |= sibling_has_revision(&merge->received->siblings[i]);
    return is_restated && merge->write->target == 0 &&
           keyspace_is_ever_linearizable(merge->place.keyspace) &&
           (trust_is_out_of_sync(&node->replica->trust, merge->place.partition) ||
            loss_is_incomplete(node, &merge->place, node->self));
}

/* Whether join_objects() would only find that the bytes that came are to be stored. */
static bool is_replacement(const struct node *node, const struct merge *merge,
                           const struct object *local) {
    const struct object *received = merge->received;
    return object_replaces(received, local) && !horizon_has_many_actors(node, received) &&
           timestamp_is_later(received->siblings[0].at, horizon_known(node, &merge->place)) &&
           !horizon_is_closed(node, received->siblings[0].at) &&
           object_format(merge->write->object) == OBJECT_VERSION &&
           merge->write->object.size <= STORE_VALUE_MAX;
}

struct arrival {
    const struct node *node;
    const struct merge *merge;
};

/* A delete needs the size of what it frees. */
static bool replaces_summary(const void *context, struct bytes summary) {
    const struct arrival *arrival = context;
    const struct merge *merge = arrival->merge;
    struct object local;
    return merge->write->object.size > 0 && object_decode(merge->write->object, merge->received) &&
           object_live_count(merge->received) > 0 && !may_outvote(arrival->node, merge) &&
           object_decode(summary, &local) && is_replacement(arrival->node, merge, &local);
}

enum store_status merge_find_old(struct node *node, struct merge *merge) {
    bool is_for_client = number_kind(merge->write->origin.number) == NUMBER_REQUEST;
    struct arrival arrival = {node, merge};
    store_accept_summaries(node->store, &(struct summary_test){replaces_summary, &arrival});
    enum store_status status =
        replica_find_entry(node, merge->entry, is_for_client, merge->waiter, &merge->old);
    store_accept_summaries(node->store, NULL);
    return status;
}

enum peer_status merge_objects(struct node *node, struct merge *merge) {
    struct object local;
    object_clear(&local);
    if (merge->found && !object_decode(merge->old, &local))
        return PEER_FAILED;
    merge->indexed = gc_entries_of(&local);
    if (merge->indexed.due != 0)
        merge->old_latest = object_latest(&local);
    merge->old_digest = object_digest_hashed(&local, merge->place.hash);
    if (may_outvote(node, merge))
        set_aside_if_outvoted(node, merge->write->key, &local, merge->received);
    if (!is_replacement(node, merge, &local) || lacks_own_write(node, merge)) {
        merge->wait = (uint8_t)find_wait(node, merge, &local);
        return merge->wait != MERGE_GOES_ON ? PEER_BUSY : join_objects(node, merge, &local);
    }
    merge->changed = true;
    merge->value = merge->write->object;
    merge->tally = (struct tally_change){
        .digest = merge->old_digest ^ object_digest_hashed(merge->received, merge->place.hash),
        .count = (object_live_count(merge->received) > 0) - (object_live_count(&local) > 0)};
    return PEER_OK;
}
