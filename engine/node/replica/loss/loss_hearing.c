/* What the node learns from the statements (incomplete.h) of its peers. */
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

static void miss_other_directory(struct node *node) {
    MARK(node, EARLIER_DISK_HEARD_OF);
    narrate(node, NOTE_INFO, "hears that it had another disk before, and refills from the others");
    replica_note_loss(node, LOSS_OTHER_DIRECTORY, TRUST_ALL_PARTITIONS);
    divergence_note_old_disk(node);
}

static uint32_t keyspaces_by_consensus(const struct node *node) {
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (node->keyspaces[i].before.linearizable && node->keyspaces[i].after.linearizable)
            keyspaces |= 1U << i;
    }
    return keyspaces;
}

bool loss_hear(struct node *node, uint32_t member, const struct peer_message *message,
               struct kept_statement *kept) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    kept_statement_deinit(kept);
    buffer_append(&kept->leaves, message->incomplete);
    if (node->identity.is_marked)
        buffer_append(&kept->bytes, message->statement);
    kept->told.member = node->member_ids[member];
    kept->told.leaves = buffer_bytes(&kept->leaves);
    if (kept->bytes.size == 0)
        return true;
    if (!statement_decode(buffer_bytes(&kept->bytes), &kept->told)) {
        kept_statement_deinit(kept);
        return false;
    }
    if (incomplete_hear(incomplete, &kept->told, keyspaces_by_consensus(node)))
        miss_other_directory(node);
    statement_weigh(&kept->told, &incomplete->directories);
    if (kept->told.keyspaces.size > 0)
        refills_note(node, member);
    loss_peer_of(&node->replica->loss, member)->is_due |=
        !kept->told.is_aware || kept->told.keyspaces.size > 0;
    loss_note_news(node);
    return true;
}

/* Release 0.9 sends no statement before it knows the cluster's version. */
static void note_first_directory(struct node *node, uint32_t member) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    struct directory_record record = {.member = node->member_ids[member],
                                      .id = node->peers->members[member]->directory};
    uint32_t count;
    if (record.id != 0 && directories_of(&incomplete->directories, record.member, &count) == NULL)
        incomplete->is_unsaved |= directories_merge(&incomplete->directories, &record);
}

/* The floor that only announces a confirmation (gate.h) leaves the last statement in force. */
bool loss_hear_floor(struct node *node, uint32_t member, const struct peer_message *message) {
    struct loss_peer *peer = loss_peer_of(&node->replica->loss, member);
    loss_note_news(node);
    if ((message->statement.size > 0 || peer->latest.told.directory == 0) &&
        !loss_hear(node, member, message, &peer->latest))
        return false;
    if (node->identity.is_marked)
        note_first_directory(node, member);
    if (peer->latest.told.directory != 0)
        rollback_note_directory(node, member, peer->latest.told.directory);
    statement_weigh(&peer->latest.told, &node->replica->loss.incomplete.directories);
    return true;
}
