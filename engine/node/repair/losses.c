#include "engine/node/repair/losses.h"

#include "engine/base/mark.h"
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

static void give_up_bad_blocks(struct node *node) {
    struct losses *losses = &node->repair->losses;
    losses->bad_blocks = 0;
    for (uint32_t i = store_unreadable_count(node->store); i-- > 0;) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        if (!block.is_bad)
            continue;
        if (losses->is_accepted || !block.has_keys ||
            loss_could_be_filled(node, leaf_range_of_entries(block.range.from, block.range.to)))
            store_give_up_unreadable(node->store, i, node->effects);
        else
            losses->bad_blocks++;
    }
}

static void tell_replicas(struct node *node) {
    struct losses *losses = &node->repair->losses;
    uint64_t changes = replica_holes(node)->changes + store_damage_changes(node->store) +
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
    const struct holes *holes = replica_holes(node);
    if (holes->reported > 0 && !losses->is_logged) {
        MARK(node, LOSS_REPORTED);
        narrate(node, NOTE_ERROR,
                "may have lost acknowledged writes, because other replicas lack the same data: "
                "bring a disk or a backup back, or run `dunlin cluster accept-loss`");
    }
    losses->is_logged = holes->count > 0 && (losses->is_logged || holes->reported > 0);
}

/* A block that is given up becomes a hole once the manifest has it. So the others are told first,
 * while it still counts as unreadable. */
void losses_look(struct node *node) {
    struct losses *losses = &node->repair->losses;
    loss_review(node);
    if (losses->is_accepted && map_doubt_needs_operator(node))
        map_doubt_set(node, false);
    if (losses->is_accepted && (loss_accept(node) || losses->bad_blocks > 0)) {
        MARK(node, LOSS_ACCEPTED);
        narrate(node, NOTE_WARNING, "goes on without its lost data, as the operator has asked");
    }
    log_report(node);
    tell_replicas(node);
    give_up_bad_blocks(node);
    CHECK(losses->bad_blocks <= store_unreadable_count(node->store));
    losses->unreadable_changes = store_unreadable_changes(node->store);
    losses->is_accepted = false;
}

void losses_accept(struct node *node) {
    node->repair->losses.is_accepted = true;
    loss_note_news(node);
}

bool losses_are_reported(const struct node *node) {
    return replica_holes(node)->reported > 0 || node->repair->losses.bad_blocks > 0 ||
           map_doubt_needs_operator(node);
}
