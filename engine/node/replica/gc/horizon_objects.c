#include "engine/base/mark.h"
#include "engine/data/object/body.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* --- what is stored --------------------------------------------------------------------------- */

void horizon_want(struct node *node, struct timestamp at) {
    if (timestamp_is_later(at, node->replica->horizon.wanted))
        node->replica->horizon.wanted = at;
}

void horizon_want_nothing(struct node *node) {
    node->replica->horizon.wanted = (struct timestamp){0};
}

/* --- what is removed -------------------------------------------------------------------------- */

bool horizon_has_passed(const struct node *node, const struct object *object) {
    struct timestamp reached = node->replica->horizon.reached;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (!object_is_forgettable(sibling, reached) && !expiry_has_passed(node, sibling))
            return false;
    }
    /* Its entry in the index is rounded up, and a later cutoff may be long in coming. */
    uint64_t due = expiry_due(object);
    return due == 0 || due < node->replica->expiry.passed.wall.milliseconds;
}

bool horizon_is_closed(const struct node *node, struct timestamp at) {
    return at.value <= node->replica->horizon.promising.value;
}

bool horizon_has_many_actors(const struct node *node, const struct object *object) {
    return object->vector.count > 2 * REPLICAS_NARROW_MAX &&
           object->vector.count > 2 * key_class_sized_for(node->classes[KEYS_ANY]);
}

void horizon_fold(const struct node *node, struct object *object) {
    const struct horizon *horizon = &node->replica->horizon;
    if (!horizon_has_many_actors(node, object))
        return;
    MARK(node, VECTOR_PRUNED);
    /* What is left out is remembered by what is known here, so the store must say so already. */
    object_fold(object, node->identity.actor, timestamp_earlier(horizon->reached, horizon->saved));
}

void horizon_prepare_fold(struct node *node, const struct object *object) {
    bool has_many_actors = horizon_has_many_actors(node, object);
    bool has_many_shares = object_share_count(object) > 2 * BODY_SHARES_KEPT;
    node->replica->horizon.wants_to_fold |= has_many_actors || has_many_shares;
    if (has_many_actors)
        horizon_want(node, object_latest(object));
    if (has_many_shares)
        horizon_want(node, object_last_change(object));
}

/* Two vectors of so many fit into one. */
enum { ACTORS_MANY = VECTOR_ENTRIES_MAX / 2 };

/* The object's actors that still write: this node's, and the last that others have told. */
static void find_lasting(const struct node *node, const struct object *object,
                         struct version_vector *lasting) {
    vector_clear(lasting);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        uint64_t actor =
            is_self(node, member) ? node->identity.actor : node->peers->members[member]->actor;
        bool fits = vector_counter(&object->vector, actor) == 0 ||
                    vector_raise(lasting, (struct dot){.actor = actor, .counter = 1});
        CHECK(fits);
    }
}

void horizon_make_room(const struct node *node, struct object *object,
                       const struct object *beside) {
    if (object->vector.count <= ACTORS_MANY)
        return;
    MARK(node, VECTOR_TRUNCATED);
    struct version_vector lasting;
    find_lasting(node, object, &lasting);
    /* Half of them at once, so that replicas seldom differ in what they have left out. */
    object_leave_out_oldest(object, beside, &lasting, ACTORS_MANY / 2);
}
