/* The record "directories" (docs/formats/node_state.md). In cluster version 12 the record "disks"
 * takes its place (first_disks.h). */
#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_receipts.h"

/* A directory's first id is that of its secret, which is durable before the node meets anybody. */
void loss_load(struct node *node, struct bytes directories) {
    struct loss_state *loss = &node->replica->loss;
    struct reader reader = reader_of(directories);
    uint64_t self = node->member_ids[node->self];
    loss->doubts_log = reader_u8(&reader) != 0;
    if (reader.failed)
        directories_take_own(&loss->holes.directories, self, node->seals.own.words[0]);
    else
        holes_decode(&loss->holes, self, &reader);
}

static uint64_t draw_directory(const struct node *node) {
    return hash_mix(node->entropy, node->identity.incarnation) | 1;
}

/* A restored copy is a directory of its own, because the original may return too. */
static void begin_restored(struct node *node) {
    struct holes *holes = &node->replica->loss.holes;
    directories_take_own(&holes->directories, holes->directories.self, draw_directory(node));
    directories_renew(&holes->directories);
    holes_replicas_changed(holes);
    holes->is_restored = holes->ignores_others = holes->is_unsaved = true;
    holes->has_heard_of_others = false;
}

/* Below cluster version 13, nobody has noted which directory the node has lost last. A note with
 * all claims stands for it, so no other directory, empty or outdated, can pass for that one. */
static void note_lost_directory(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    struct directories *known = &loss->holes.directories;
    struct directory_note note = {.member = known->self, .id = hash_mix(known->own, 0) | 1};
    if (loss->first_disks.is_replacement && loss->holes.open > 0)
        loss->holes.is_unsaved |= directories_merge(known, &note);
}

void loss_begin(struct node *node, struct bytes disks) {
    struct loss_state *loss = &node->replica->loss;
    first_disks_load(node, disks);
    loss->holes.was_confirmed |= node->identity.is_valid;
    if (loss->starts_restored)
        begin_restored(node);
    else if (loss->first_disks.is_stored && cluster_allows(node, PROTOCOL_DIRECTORIES))
        note_lost_directory(node);
    if (cluster_allows(node, PROTOCOL_INTEGRITY) &&
        (loss->doubts_log || store_log_end_is_in_doubt(node->store)))
        loss_doubt_log(node);
    loss_note_news(node);
}

/* --- the first note --------------------------------------------------------------------------- */

/* Below cluster version 13, a restored copy has kept the id of its original. So each directory
 * takes a new id with that version, and an original that returns later hears of another directory.
 * No peer may hear the id before it is durable, or a power loss would look like such a return. */
void loss_begin_notes(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    note_lost_directory(node);
    if (!node->identity.is_valid || loss->starts_restored)
        return;
    loss->next_directory = draw_directory(node);
    loss->holes.is_unsaved = true;
}

/* The directory keeps its claims. */
static void rename_directory(struct directories *known, uint64_t id) {
    struct buffer unclaimed = {0};
    buffer_append(&unclaimed, buffer_bytes(&directories_own(known)->unclaimed));
    directories_take_own(known, known->self, id);
    directories_own(known)->unclaimed = unclaimed;
    directories_renew(known);
}

static void encode_renamed(struct holes *holes, uint64_t id, struct buffer *to) {
    struct directories *known = &holes->directories;
    uint64_t present = known->own;
    rename_directory(known, id);
    holes_encode(holes, to);
    directories_forget_at(known, (uint32_t)(directories_own(known) - known->notes.items));
    directories_take_own(known, known->self, present);
}

void loss_review_directory(struct node *node) {
    struct loss_state *loss = &node->replica->loss;
    if (loss->next_directory == 0)
        return;
    loss->awaits_disk = !loss_is_durable(node);
    if (loss->awaits_disk)
        return;
    rename_directory(&loss->holes.directories, loss->next_directory);
    loss->next_directory = 0;
    loss->holes.changes++;
    loss_note_own_change(node);
}

/* --- saving ----------------------------------------------------------------------------------- */

bool loss_is_unsaved(const struct node *node) {
    return node->replica->loss.holes.is_unsaved && cluster_allows(node, PROTOCOL_INTEGRITY);
}

bool loss_is_durable(const struct node *node) {
    return !node->replica->loss.holes.is_unsaved &&
           records_is_durable(&node->replica->records, NODE_RECORD_DIRECTORIES,
                              store_durable(node->store));
}

/* Until the node has heard all, a note may be of a member that only a newer map has. */
static void forget_former_members(struct node *node) {
    struct directories *known = &node->replica->loss.holes.directories;
    for (uint32_t i = write_floor_has_heard_all(node) ? known->notes.count : 0; i-- > 0;) {
        uint64_t id = known->notes.items[i].member;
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
    bool has_notes = cluster_allows(node, PROTOCOL_DIRECTORIES);
    if (has_notes) {
        forget_former_members(node);
        buffer_put_u8(&body, loss->doubts_log);
        if (loss->next_directory != 0)
            encode_renamed(&loss->holes, loss->next_directory, &body);
        else
            holes_encode(&loss->holes, &body);
    } else {
        first_disks_encode(node, &body);
    }
    if (has_notes && loss->first_disks.is_stored)
        records_stage_removal(records, NODE_RECORD_DISKS);
    loss->first_disks.is_stored = !has_notes;
    records_stage(records, has_notes ? NODE_RECORD_DIRECTORIES : NODE_RECORD_DISKS,
                  buffer_bytes(&body));
    records_want_sync(records);
    loss->holes.is_unsaved = false;
    buffer_deinit(&body);
}
