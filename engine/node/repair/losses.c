#include "engine/node/repair/losses.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"

void losses_on_disk(struct node *node) {
    if (node->repair->losses.unreadable_changes != store_unreadable_changes(node->store) ||
        (replica_loss(node)->awaits_disk && loss_is_durable(node)))
        loss_note_news(node);
}

static void give_up_bad_blocks(struct node *node, const struct acceptance *acceptance) {
    struct losses *losses = &node->repair->losses;
    losses->bad_blocks = 0;
    for (uint32_t i = store_unreadable_count(node->store); i-- > 0;) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        if (!block.is_bad)
            continue;
        bool is_accepted = acceptance_has_block(acceptance, &block.range);
        MARK_IF(node, is_accepted, LOSS_ACCEPTED, .number = block.range.file.number,
                .other = block.range.offset);
        if (is_accepted || !block.has_keys ||
            loss_could_be_filled(node, leaf_range_of_entries(block.range.from, block.range.to)))
            store_give_up_unreadable(node->store, i, node->effects);
        else
            losses->bad_blocks++;
    }
}

static void tell_replicas(struct node *node) {
    struct losses *losses = &node->repair->losses;
    uint64_t changes = replica_incomplete(node)->changes + store_damage_changes(node->store) +
                       store_unreadable_changes(node->store);
    if (changes != losses->told_changes)
        loss_note_own_change(node);
    losses->told_changes = changes;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (loss_has_news_for(node, member))
            replica_tell_floor(node, member, false);
    }
}

static void log_report(struct node *node) {
    struct losses *losses = &node->repair->losses;
    const struct incomplete_ranges *incomplete = replica_incomplete(node);
    if (incomplete->reported > 0 && !losses->is_logged) {
        MARK(node, LOSS_REPORTED);
        narrate(node, NOTE_ERROR,
                "may have lost acknowledged writes, because other replicas lack the same data: "
                "bring a disk back, or run `dunlin cluster accept-loss`");
    }
    losses->is_logged = incomplete->count > 0 && (losses->is_logged || incomplete->reported > 0);
}

/* A damage that the node has yet to take has no incomplete ranges, so it waits for the next
 * acceptance. */
static void accept(struct node *node, const struct acceptance *acceptance) {
    uint64_t last_damage = min_u64(acceptance->last_damage, node->repair->healing.last_taken);
    bool ends_damage =
        last_damage > only_copy_last_given_up(node) && healing_count_beyond(node) > 0;
    if (ends_damage)
        only_copy_give_up(node, last_damage);
    if (acceptance->has_map && map_doubt_needs_operator(node))
        map_doubt_set(node, false);
    bool closes_ranges = loss_accept(node, acceptance->incomplete);
    MARK_IF(node, closes_ranges || ends_damage, LOSS_ACCEPTED);
    MARK_IF(node, acceptance->has_news, ACCEPTANCE_OUTDATED);
    if (closes_ranges || (acceptance->blocks.size > 0 && node->repair->losses.bad_blocks > 0))
        narrate(node, NOTE_WARNING, "goes on without its lost data, as the operator has asked");
}

/* A block that is given up becomes an incomplete range once the manifest has it. So the others are
 * told first, while it still counts as unreadable. */
void losses_look(struct node *node) {
    struct losses *losses = &node->repair->losses;
    struct acceptance acceptance = {0};
    loss_review(node);
    if (losses->accepted.size > 0 &&
        acceptance_read(&acceptance, node, buffer_bytes(&losses->accepted),
                        losses->accepted_keyspaces))
        accept(node, &acceptance);
    log_report(node);
    tell_replicas(node);
    give_up_bad_blocks(node, &acceptance);
    CHECK(losses->bad_blocks <= store_unreadable_count(node->store));
    losses->unreadable_changes = store_unreadable_changes(node->store);
    acceptance_deinit(&acceptance);
    buffer_clear(&losses->accepted);
}

enum accept_answer losses_accept(struct node *node, struct bytes description, uint32_t keyspaces) {
    struct losses *losses = &node->repair->losses;
    struct acceptance acceptance;
    bool is_sound = acceptance_read(&acceptance, node, description, keyspaces);
    acceptance_deinit(&acceptance);
    if (!is_sound)
        return ACCEPT_IS_MALFORMED;
    buffer_clear(&losses->accepted);
    buffer_append(&losses->accepted, description);
    losses->accepted_keyspaces = keyspaces;
    loss_note_news(node);
    return acceptance.has_news ? ACCEPT_MEETS_NEW_LOSS : ACCEPT_COVERS_ALL;
}

bool losses_are_reported(const struct node *node) {
    return replica_incomplete(node)->reported > 0 || node->repair->losses.bad_blocks > 0 ||
           map_doubt_needs_operator(node);
}
