#include "engine/node/shape/cluster_id_protocol.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"

void cluster_id_load(struct node *node, struct bytes saved) {
    struct cluster_id_record record = cluster_id_record_decode(saved);
    struct cluster_id id = record.id;
    /* A node that was started without its members by mistake has founded a cluster of its own.
     * Beside a changed map, the file's members do not count: some may have been removed. */
    bool has_more_members = node->map_durable <= 1 && members_count(node) > record.member_count;
    if (has_more_members && trees_are_empty(node))
        id = (struct cluster_id){0};
    if (id.value != record.id.value)
        cluster_version_forget(node);
    id.is_restored |= store_was_rolled_back(node->store) && !store_was_repaired(node->store);
    node->shape->cluster_id.written = record;
    node->cluster_id = node->cluster_id_durable = id;
}

static bool is_staged(const struct node *node) {
    const struct cluster_id_protocol *protocol = &node->shape->cluster_id;
    bool has_count =
        node->cluster_id.value == 0 || members_count(node) == protocol->written.member_count;
    return cluster_id_equal(&node->cluster_id, &protocol->written.id) && has_count &&
           !protocol->is_lost;
}

void cluster_id_stage(struct node *node) {
    struct cluster_id_protocol *protocol = &node->shape->cluster_id;
    struct cluster_id_record record = {.id = node->cluster_id, .member_count = members_count(node)};
    if (is_staged(node))
        return;
    struct buffer body = {0};
    cluster_id_record_encode(&record, &body);
    replica_stage_record(node, NODE_RECORD_CLUSTER, buffer_bytes(&body));
    buffer_deinit(&body);
    protocol->written = record;
    protocol->is_lost = false;
}

/* --- agreeing --------------------------------------------------------------------------------- */

/* Null unless the member is linked. */
static const struct cluster_id *said_by(const struct node *node, uint32_t member) {
    const struct peer *peer = node->peers->members[member];
    return peer->phase == PEER_READY ? &peer->acquaintance.cluster : NULL;
}

static uint64_t draw(const struct node *node) {
    uint64_t time = hash_mix(node->wall.milliseconds, node->now.nanoseconds);
    uint64_t drawn = hash_mix(hash_mix(node->entropy, time), node->cluster_id.proposed);
    return drawn == 0 ? 1 : drawn;
}

/* Whether all members are linked, of which some are empty and the rest restored with their id. */
static bool is_restored_in_part(const struct node *node) {
    bool has_empty = false, has_id = false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct cluster_id *id =
            is_self(node, member) ? &node->cluster_id : said_by(node, member);
        if (id == NULL || cluster_id_is_settled(id))
            return false;
        has_empty |= !id->is_restored;
        has_id |= id->value != 0;
    }
    return has_empty && has_id;
}

static void lead(struct node *node) {
    struct cluster_id_protocol *protocol = &node->shape->cluster_id;
    struct cluster_id *own = &node->cluster_id;
    bool all_agree = true, all_are_restored = own->is_restored;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_self(node, member))
            continue;
        const struct cluster_id *said = said_by(node, member);
        if (said == NULL || cluster_id_is_settled(said)) {
            protocol->proposes = false;
            return;
        }
        all_agree &= protocol->proposes && said->proposed == own->proposed;
        all_are_restored &= said->is_restored;
    }
    if (!protocol->proposes)
        own->proposed = draw(node);
    protocol->proposes = !all_agree;
    if (all_agree)
        *own = (struct cluster_id){.value = own->proposed, .follows_restore = all_are_restored};
}

static void agree(struct node *node) {
    struct cluster_id *own = &node->cluster_id;
    /* This runs in every step until the founders have all met, which may take long. */
    bool may_join = node->peers->has_heard_identity;
    for (uint32_t member = 0; may_join && members_next(node, &member); member++) {
        const struct cluster_id *said = said_by(node, member);
        if (said != NULL)
            *own = cluster_id_after_meeting(own, said);
    }
    uint32_t first = members_at(node, 0);
    /* A new identity would refuse the members that have joined since a backup. */
    if (cluster_id_is_settled(own) || newer_members_are_awaited(node))
        return;
    /* The disk of an empty member may yet return, and a new identity would refuse it. */
    if (is_restored_in_part(node))
        *own = (struct cluster_id){.value = own->value, .follows_restore = own->follows_restore};
    else if (is_self(node, first))
        lead(node);
    else if (said_by(node, first) != NULL && said_by(node, first)->proposed != 0)
        own->proposed = said_by(node, first)->proposed;
}

static void log_change(struct node *node, uint64_t before, uint64_t now) {
    struct buffer line = {0};
    text_append(&line, "belongs to cluster ");
    text_append_hex64(&line, now);
    if (before != 0) {
        text_append(&line, ", since all members were restored. Checkpoints of cluster ");
        text_append_hex64(&line, before);
        text_append(&line, " no longer restore a single node: make a new backup");
    }
    buffer_put_u8(&line, 0);
    narrate(node, before == 0 ? NOTE_INFO : NOTE_WARNING, (const char *)line.data);
    buffer_deinit(&line);
}

static void announce(struct node *node, const struct cluster_id *durable) {
    const struct peers *peers = node->peers;
    if (durable->value != node->cluster_id_durable.value && durable->value != 0)
        log_change(node, node->cluster_id_durable.value, durable->value);
    node->cluster_id_durable = *durable;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (peers->members[member]->accepted != NULL)
            introduction_send(node, peers->members[member]->accepted);
    }
}

bool cluster_id_is_pending(const struct node *node) {
    return !cluster_id_is_settled(&node->cluster_id) || !is_staged(node) ||
           !cluster_id_equal(&node->cluster_id, &node->cluster_id_durable);
}

void cluster_id_settle(struct node *node) {
    const struct cluster_id_protocol *protocol = &node->shape->cluster_id;
    if (!cluster_id_is_settled(&node->cluster_id) && node->identity.is_marked)
        agree(node);
    cluster_id_stage(node);
    if (!cluster_id_equal(&protocol->written.id, &node->cluster_id_durable) &&
        replica_record_is_durable(node, NODE_RECORD_CLUSTER))
        announce(node, &protocol->written.id);
}
