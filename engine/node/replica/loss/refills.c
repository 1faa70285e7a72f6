#include "engine/node/replica/loss/refills.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

static struct timestamp *refilled_at(const struct node *node, uint32_t member) {
    return &loss_peer_of(&node->replica->loss, member)->refilled_at;
}

static void raise_time(struct node *node, uint32_t member, struct timestamp at) {
    if (!timestamp_is_later(at, *refilled_at(node, member)))
        return;
    *refilled_at(node, member) = at;
    node->replica->rollback.is_unsaved = true;
}

void refills_note(struct node *node, uint32_t member) {
    if (cluster_allows(node, PROTOCOL_DEFAULTS))
        raise_time(node, member, logical_clock_tick(&node->clock, node->wall));
}

bool refills_may_have_missed(const struct node *node, const struct placement *place,
                             const struct object *object) {
    struct timestamp latest = {0};
    for (uint32_t i = 0; i < place->n; i++) {
        if (!is_self(node, place->list[i]))
            latest = timestamp_later(latest, *refilled_at(node, place->list[i]));
    }
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (timestamp_is_later(latest, object->siblings[i].at))
            return true;
    }
    return false;
}

void refills_encode(const struct node *node, struct buffer *to) {
    bool has_begun = false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (refilled_at(node, member)->value == 0)
            continue;
        if (!has_begun)
            buffer_put_u64(to, 0);
        has_begun = true;
        buffer_put_u64(to, node->member_ids[member]);
        buffer_put_u64(to, refilled_at(node, member)->value);
    }
}

void refills_decode(struct node *node, struct reader *from) {
    while (from->left > 0 && !from->failed) {
        uint32_t member = member_of_id(node, reader_u64(from));
        struct timestamp at = {reader_u64(from)};
        if (!from->failed && member != MEMBER_NONE)
            raise_time(node, member, at);
    }
}
