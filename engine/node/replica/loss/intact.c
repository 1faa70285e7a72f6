#include "engine/node/replica/loss/intact.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

enum { LOOK_EVERY_SECONDS = 10 };
enum { SYNCS_ALWAYS = 1, MAY_HAVE_LOST_WRITES = 2 };  /* flags of the life */
enum { WAS_MET = 1, WAS_SEEN = 2, WAS_COMPARED = 4 }; /* of a peer */
enum { PEER_BYTES = sizeof(uint64_t) + 1 };

static bool syncs_always(const struct node *node) {
    return node->config.store.sync == STORE_SYNC_ALWAYS;
}

static void load_peers(struct node *node, struct reader *reader) {
    while (reader->left > 0) {
        uint32_t member = member_of_id(node, reader_u64(reader));
        uint8_t flags = reader_u8(reader);
        if (member == MEMBER_NONE || is_self(node, member))
            continue;
        struct trust_peer *peer = &node->replica->trust.peers[member];
        peer->was_met = (flags & WAS_MET) != 0;
        peer->was_seen = (flags & WAS_SEEN) != 0;
        peer->was_compared = (flags & WAS_COMPARED) != 0;
    }
}

void intact_load(struct node *node, struct bytes saved, uint64_t last_incarnation) {
    struct reader reader = reader_of(saved);
    uint64_t incarnation = reader_u64(&reader);
    uint8_t flags = reader_u8(&reader);
    struct timestamp loss_until = {reader_u64(&reader)};
    if (reader.failed || reader.left % PEER_BYTES != 0 || incarnation != last_incarnation)
        return;
    if ((flags & SYNCS_ALWAYS) == 0 && !store_was_closed_cleanly(node->store))
        return;
    node->replica->trust.may_have_lost_writes = (flags & MAY_HAVE_LOST_WRITES) != 0;
    load_peers(node, &reader);
    hint_doubts_resume(node, loss_until);
}

static void encode(const struct node *node, struct buffer *to) {
    const struct trust *trust = &node->replica->trust;
    buffer_put_u64(to, node->identity.incarnation);
    buffer_put_u8(to, (uint8_t)((syncs_always(node) ? SYNCS_ALWAYS : 0) |
                                (trust->may_have_lost_writes ? MAY_HAVE_LOST_WRITES : 0)));
    buffer_put_u64(to, hint_doubts_of_loss(node).value);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct trust_peer *peer = &trust->peers[member];
        uint8_t flags = (uint8_t)((peer->was_met ? WAS_MET : 0) | (peer->was_seen ? WAS_SEEN : 0) |
                                  (peer->was_compared ? WAS_COMPARED : 0));
        if (flags == 0)
            continue;
        buffer_put_u64(to, node->member_ids[member]);
        buffer_put_u8(to, flags);
    }
}

static void stage(struct node *node, bool only_if_changed) {
    struct intact *intact = &node->replica->intact;
    struct buffer body = {0};
    encode(node, &body);
    uint64_t digest = hash64(buffer_bytes(&body));
    if (!only_if_changed || digest != intact->digest)
        records_stage(&node->replica->records, NODE_RECORD_INTACT, buffer_bytes(&body));
    *intact = (struct intact){.digest = digest, .looked_at = node->now};
    buffer_deinit(&body);
}

void intact_renew(struct node *node) {
    if (syncs_always(node))
        stage(node, false);
}

void intact_on_heartbeat(struct node *node) {
    struct instant due =
        instant_after(node->replica->intact.looked_at, duration_of_seconds(LOOK_EVERY_SECONDS));
    if (syncs_always(node) && instant_reached(node->now, due))
        stage(node, true);
}

/* If the store has no room for it, the next life doubts more than it has to. */
void intact_note_stop(struct node *node) {
    stage(node, false);
}
