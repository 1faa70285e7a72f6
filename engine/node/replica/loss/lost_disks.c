#include "engine/node/replica/loss/lost_disks.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/loss/only_copy.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_receipts.h"

enum { IS_REPLACEMENT = 1, DOUBTS_LOG = 2, HAS_MET_ALL = 4, HAS_SWAPS = 8 };

uint64_t lost_disks_first_of(const struct node *node, uint32_t member) {
    const struct lost_disks *disks = &node->replica->lost_disks;
    for (uint32_t i = 0; i < disks->firsts.count; i++) {
        if (disks->firsts.items[i].member_id == node->member_ids[member])
            return disks->firsts.items[i].directory;
    }
    return 0;
}

static bool has_met_each_member(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && lost_disks_first_of(node, member) == 0)
            return false;
    }
    return true;
}

void lost_disks_note_recovery(struct node *node) {
    node->replica->lost_disks.began_with_keys = !trees_are_empty(node);
}

/* A directory that was empty at the start is no volume that returns, whatever the clock said. */
bool lost_disks_hear(struct node *node, uint32_t member, uint64_t directory, uint64_t own_first) {
    struct lost_disks *disks = &node->replica->lost_disks;
    uint64_t own = node->seals.own.words[0];
    CHECK(!is_self(node, member));
    if (directory != 0 && lost_disks_first_of(node, member) == 0) {
        *LIST_ADD(&disks->firsts) = (struct first_disk){node->member_ids[member], directory};
        disks->has_met_all = disks->has_met_all || has_met_each_member(node);
        disks->is_unsaved = true;
    }
    holes_note_news(node);
    if (own_first == 0 || own_first == own || disks->is_replacement ||
        (own_first > own && disks->began_with_keys))
        return false;
    disks->is_replacement = disks->is_unsaved = true;
    return true;
}

bool lost_disks_is_unsure(struct node *node) {
    struct lost_disks *disks = &node->replica->lost_disks;
    if (disks->is_replacement || disks->has_heard_all)
        return false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        /* A dead member that this disk has never met may be the only one that knew an earlier. */
        bool may_know_more = !disks->has_met_all && lost_disks_first_of(node, member) == 0;
        bool has_had_its_say = node->replica->trust.peers[member].is_dead && !may_know_more;
        if (write_floor_is_awaited(node, member) && !has_had_its_say)
            return true;
    }
    disks->has_heard_all = true;
    return false;
}

/* --- a directory that returns ----------------------------------------------------------------- */

static bool has_single_copies(const struct node *node) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (placement_in(node, &node->keyspaces[i], 0).before == 1)
            return true;
    }
    return false;
}

/* A note that exists is kept up to date, or an old swap would look new when `n` is lowered. */
bool lost_disks_note_swap(struct node *node, uint32_t member) {
    struct lost_disks *disks = &node->replica->lost_disks;
    const struct peer *peer = node->peers->members[member];
    uint64_t id = node->member_ids[member];
    if (peer->directory == 0 ||
        (!has_single_copies(node) && !disk_swaps_knows(&disks->swaps, id)) ||
        !disk_swaps_meet(&disks->swaps, id, peer->directory, peer->incarnation))
        return false;
    disks->is_unsaved = true;
    return disk_swaps_former_of(&disks->swaps, id) != 0 && cluster_allows(node, PROTOCOL_INTEGRITY);
}

/* Partitions may have moved to the other directory, so this waits for the member's cluster map.
 * Where keys have more replicas, the directory that returns counts as intact. */
void lost_disks_hear_of_swap(struct node *node, uint32_t member) {
    struct lost_disks *disks = &node->replica->lost_disks;
    uint64_t told = node->peers->members[member]->swapped_out;
    if (!write_floor_is_heard(node, member) ||
        !disk_swaps_hear(&disks->swaps, told, node->identity.incarnation))
        return;
    disks->is_unsaved = true;
    bool has_only_copies = false;
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (!only_copy_is_in(node, (uint16_t)i))
            continue;
        holes_open(node, (uint16_t)i, HOLE_WHOLE);
        has_only_copies = true;
    }
    if (has_only_copies)
        narrate(node, NOTE_WARNING,
                "hears that it has run on another directory, which may have the only copy of keys");
}

/* --- a log that ends in a broken record ------------------------------------------------------- */

/* Only consensus is harmed by one lost copy: the next round would replace all others. Such a record
 * was most likely never acknowledged, so this is no hole, and needs no intact replica. */
static void doubt_log(struct node *node) {
    struct trust *trust = &node->replica->trust;
    bool has_votes = false;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        has_votes |= node->keyspaces[i].config.linearizable;
    for (uint32_t i = 0; has_votes && i < trust->own.count; i++) {
        if (!trust_must_sync(trust, trust->own.items[i]))
            trust_require_sync(trust, trust->own.items[i], TRUST_BROKEN_LOG);
    }
    if (!has_votes || trust_count_to_sync(trust) == 0)
        return;
    MARK(node, LOG_END_DOUBTED);
    narrate(node, NOTE_WARNING,
            "its log ends in a broken record: it votes once it has compared with the others");
    node->replica->lost_disks.doubts_log = node->replica->lost_disks.is_unsaved = true;
}

bool lost_disks_bars_votes(const struct node *node, uint16_t partition) {
    return node->replica->lost_disks.doubts_log &&
           trust_must_sync(&node->replica->trust, partition);
}

void lost_disks_note_compared(struct node *node) {
    struct lost_disks *disks = &node->replica->lost_disks;
    if (disks->doubts_log && trust_count_to_sync(&node->replica->trust) == 0) {
        disks->doubts_log = false;
        disks->is_unsaved = true;
    }
}

/* --- the record ------------------------------------------------------------------------------- */

void lost_disks_load(struct node *node, struct bytes saved) {
    struct lost_disks *disks = &node->replica->lost_disks;
    struct reader reader = reader_of(saved);
    CHECK(disks->firsts.count == 0);
    uint8_t flags = reader_u8(&reader);
    disks->is_replacement = (flags & IS_REPLACEMENT) != 0;
    disks->has_met_all = (flags & HAS_MET_ALL) != 0;
    if ((flags & DOUBTS_LOG) != 0 || store_log_end_is_in_doubt(node->store))
        doubt_log(node);
    struct bytes whole = reader_bytes(&reader);
    if ((flags & HAS_SWAPS) != 0)
        disk_swaps_decode(&disks->swaps, reader_bytes(&reader));
    while (reader.left >= sizeof(struct first_disk) && !reader.failed) {
        uint64_t id = reader_u64(&reader);
        *LIST_ADD(&disks->firsts) = (struct first_disk){id, reader_u64(&reader)};
    }
    for (uint32_t i = 0; i < node->config.partition_count && i / 8 < whole.size; i++) {
        if ((whole.data[i / 8] >> i % 8 & 1) != 0)
            holes_open(node, (uint16_t)i, HOLE_WHOLE);
    }
}

bool lost_disks_is_unsaved(const struct node *node) {
    return (node->replica->lost_disks.is_unsaved || node->replica->holes.is_unsaved) &&
           cluster_allows(node, PROTOCOL_INTEGRITY);
}

static void put_whole_holes(const struct node *node, struct buffer *to) {
    const struct holes *holes = &node->replica->holes;
    uint32_t count = holes->count == 0 ? 0 : node->config.partition_count;
    buffer_put_varint(to, (count + 7) / 8);
    for (uint32_t first = 0; first < count; first += 8) {
        uint32_t bits = 0;
        for (uint32_t i = first; i < first + 8 && i < count; i++)
            bits |= (uint32_t)(holes->of[i].extent == HOLE_WHOLE) << i % 8;
        buffer_put_u8(to, (uint8_t)bits);
    }
}

static void put_swaps_of_members(struct node *node, struct buffer *to) {
    struct disk_swaps *swaps = &node->replica->lost_disks.swaps;
    for (uint32_t i = swaps->seen.count; i-- > 0;) {
        if (member_of_id(node, swaps->seen.items[i].member_id) == MEMBER_NONE)
            disk_swaps_forget_at(swaps, i);
    }
    disk_swaps_encode(swaps, to);
}

void lost_disks_stage(struct node *node) {
    struct lost_disks *disks = &node->replica->lost_disks;
    if (!lost_disks_is_unsaved(node))
        return;
    struct buffer body = {0}, swaps = {0};
    put_swaps_of_members(node, &swaps);
    buffer_put_u8(&body, (uint8_t)((disks->is_replacement ? IS_REPLACEMENT : 0) |
                                   (disks->doubts_log ? DOUBTS_LOG : 0) |
                                   (disks->has_met_all ? HAS_MET_ALL : 0) |
                                   (swaps.size > 0 ? HAS_SWAPS : 0)));
    put_whole_holes(node, &body);
    if (swaps.size > 0)
        buffer_put_bytes(&body, buffer_bytes(&swaps));
    for (uint32_t i = 0; i < disks->firsts.count; i++) {
        if (member_of_id(node, disks->firsts.items[i].member_id) == MEMBER_NONE)
            continue;
        buffer_put_u64(&body, disks->firsts.items[i].member_id);
        buffer_put_u64(&body, disks->firsts.items[i].directory);
    }
    records_stage(&node->replica->records, NODE_RECORD_DISKS, buffer_bytes(&body));
    records_want_sync(&node->replica->records);
    disks->is_unsaved = node->replica->holes.is_unsaved = false;
    buffer_deinit(&body);
    buffer_deinit(&swaps);
}
