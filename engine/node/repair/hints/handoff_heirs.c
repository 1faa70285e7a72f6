/* The driver of a pass for a member that leaves: each hint becomes a hint for its heirs, in this
 * node's own store. */
#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/handoff.h"
#include "engine/node/replica/replica.h"

/* What has been passed on stays here until the heirs take over: others may take their place. */
static bool has_work(const struct node *node, uint32_t member) {
    return hints_are_old(node, member) ||
           (hints_are_kept(node, member) && node->moving.phase == MOVING_JOINT);
}

static bool is_open(struct node *node, uint32_t member) {
    (void)node, (void)member;
    return true;
}

/* --- partitions whose heirs have the hints ---------------------------------------------------- */

static void note_partitions_before(struct node *node, uint32_t member, uint32_t end) {
    struct handoff *handoff = handoff_at(node, member);
    if (handoff->inherited_maps == NULL)
        handoff->inherited_maps =
            memory_allocate_zeroed(node->config.partition_count, sizeof *handoff->inherited_maps);
    for (uint32_t i = 0; i < end && i < node->config.partition_count; i++)
        handoff->inherited_maps[i] = handoff->pass.map;
}

void handoff_note_inherited(struct node *node, uint32_t member) {
    const struct hint_pass *pass = &handoff_at(node, member)->pass;
    struct entry_key reached;
    if (pass->phase != HINT_PASS_IDLE && !pass->leaves_any &&
        entry_key_decode(hint_pass_position(pass), &reached))
        note_partitions_before(node, member, reached.partition);
}

static void note_passed_on(struct node *node, uint32_t member) {
    note_partitions_before(node, member, node->config.partition_count);
    hints_are_passed_on(node, member);
}

/* A new map matters only where it has changed the owners. In the joint phase every hint is looked
 * at, to be removed. */
static bool may_skip(const struct node *node, uint32_t member, uint16_t partition) {
    const uint64_t *maps = handoff_at(node, member)->inherited_maps;
    return maps != NULL && node->moving.phase != MOVING_JOINT &&
           partition < node->config.partition_count &&
           maps[partition] >= node->history[partition].since;
}

/* --- hints ------------------------------------------------------------------------------------ */

static void skip_partition(struct hint_pass *pass, const struct entry_key *key) {
    struct buffer next = {0};
    entry_key_encode(&(struct entry_key){.space = ENTRY_HINT,
                                         .target = key->target,
                                         .partition = (uint16_t)(key->partition + 1)},
                     &next);
    hint_pass_skip_to(pass, buffer_bytes(&next));
    buffer_deinit(&next);
}

/* It is settled in the next slice, because that writes to the store that is being read. */
static void take_hint(struct node *node, uint32_t member, const struct store_entry *entry,
                      const struct entry_key *key) {
    struct hint_pass *pass = &handoff_at(node, member)->pass;
    if (may_skip(node, member, key->partition)) {
        MARK(node, HINTS_ALREADY_INHERITED, .partition = key->partition, .member = member);
        skip_partition(pass, key);
        return;
    }
    MARK_IF(node, node->moving.phase == MOVING_JOINT, HINT_SENT_IN_JOINT_PHASE);
    (void)hint_pass_take(pass, entry->key, entry->value, node->now);
    handoff_go_on_later(node, member);
}

bool handoff_has_space_for_heirs(const struct node *node) {
    return !replica_lacks_space(node) ||
           (member_parting(node, node->self) != MEMBER_STAYS && replica_may_use_reserve(node));
}

/* What must wait stays in its slot, and is tried again soon. */
void handoff_serve_heirs(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    for (uint32_t i = 0; i < handoff->pass.slot_count && scheduler_goes_on(&node->scheduler); i++) {
        struct hint_slot *slot = hint_pass_settling(&handoff->pass, handoff->pass.number, i);
        if (slot != NULL)
            handoff_settle(node, member, slot);
    }
    bool is_stuck = !handoff_has_space_for_heirs(node);
    if (handoff->pass.in_flight > 0)
        scheduler_wake_at(&node->scheduler, &handoff->task, GROUP_HINTS,
                          instant_after(node->now, duration_of_milliseconds(is_stuck ? 100 : 1)));
}

const struct handoff_driver HANDOFF_TO_HEIRS = {
    .has_work = has_work,
    .is_open = is_open,
    .take = take_hint,
    .complete = note_passed_on,
};
