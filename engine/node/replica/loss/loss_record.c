/* The record "directories" (docs/formats/node_state.md). */
#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_receipts.h"

/* A directory's first id is that of its secret, which is durable before the node meets anybody. */
void loss_load(struct node *node, struct bytes directories) {
    struct loss_state *loss = &node->replica->loss;
    struct reader reader = reader_of(directories);
    uint64_t self = node->member_ids[node->self];
    loss->doubts_log = reader_u8(&reader) != 0;
    if (reader.failed)
        directories_take_own(&loss->incomplete.directories, self, node->seals.own.words[0]);
    else
        incomplete_decode(&loss->incomplete, self, &reader);
}

uint64_t loss_draw_directory(const struct node *node) {
    uint64_t of_life = hash_mix(node->entropy, node->identity.incarnation);
    return hash_mix(of_life, node->replica->loss.incomplete.directories.own) | 1;
}

void loss_begin(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    loss->incomplete.was_confirmed |= node->identity.is_valid;
    if (loss->starts_restored)
        incomplete_begin_restored(&loss->incomplete, loss_draw_directory(node));
    divergence_resume(node);
    if (loss->doubts_log || store_log_end_is_in_doubt(node->store))
        loss_doubt_log(node, "its log ends in a broken record: it votes once it has compared with "
                             "the others");
    loss_note_news(node);
}

void loss_rename_directory(struct node *node) {
    struct incomplete_ranges *incomplete = &node->replica->loss.incomplete;
    incomplete->is_unsaved = true;
    if (!node->identity.is_valid || node->replica->loss.starts_restored)
        return;
    struct directories *known = &incomplete->directories;
    struct buffer unlisted = {0};
    buffer_append(&unlisted, buffer_bytes(&directories_own(known)->unlisted));
    directories_take_own(known, known->self, loss_draw_directory(node));
    directories_own(known)->unlisted = unlisted;
    directories_renew(known);
    incomplete->changes++;
}

/* --- saving ----------------------------------------------------------------------------------- */

bool loss_is_unsaved(const struct node *node) {
    return node->replica->loss.incomplete.is_unsaved;
}

bool loss_is_durable(const struct node *node) {
    return !node->replica->loss.incomplete.is_unsaved &&
           records_is_durable(&node->replica->records, NODE_RECORD_DIRECTORIES,
                              store_durable(node->store));
}

/* Until the node has heard all, a record may be of a member that only a newer map has. */
static void forget_former_members(struct node *node) {
    struct directories *known = &node->replica->loss.incomplete.directories;
    for (uint32_t i = write_floor_has_heard_all(node) ? known->records.count : 0; i-- > 0;) {
        uint64_t id = known->records.items[i].member;
        if (id != known->self && member_of_id(node, id) == MEMBER_NONE)
            directories_forget_at(known, i);
    }
}

void loss_stage(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    struct records *records = &node->replica->records;
    struct buffer body = {0};
    if (!loss_is_unsaved(node))
        return;
    forget_former_members(node);
    buffer_put_u8(&body, loss->doubts_log);
    incomplete_encode(&loss->incomplete, &body);
    records_stage(records, NODE_RECORD_DIRECTORIES, buffer_bytes(&body));
    if (loss->replaces_disks)
        records_stage_removal(records, NODE_RECORD_DISKS);
    loss->replaces_disks = false;
    records_want_sync(records);
    loss->incomplete.is_unsaved = false;
    buffer_deinit(&body);
}
