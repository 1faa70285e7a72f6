/* What the acceptor keeps on the disk, and what it notes of the writes to it. */
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/data/entry_key.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/acceptor_internal.h"

enum { CEILING_LEAD_MILLISECONDS = 2000 }; /* it is raised when half of that is left */

uint64_t acceptor_key_id(const struct node *node, struct bytes key) {
    return siphash(key, (struct siphash_key){{node->entropy, node->member_ids[node->self]}});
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

/* Under load the next ceiling is there in time. The lead counts from the clock, or restarts in
 * quick succession would drive the ballots ahead. */
bool acceptor_reaches_ballot(struct node *node, struct timestamp ballot) {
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
