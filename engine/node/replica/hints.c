#include "engine/node/replica/hints.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

void hints_init(struct node *node) {
    node->replica->hints.members =
        memory_allocate_zeroed(node->member_places, sizeof(struct hints_of_member));
}

void hints_deinit(struct hints *hints) {
    memory_release(hints->members);
    LIST_DEINIT(&hints->fresh);
}

void hints_add(struct node *node, uint32_t member) {
    struct hints *hints = &node->replica->hints;
    hints->members = memory_resize(hints->members, (member + 1) * sizeof *hints->members);
    hints->members[member] = (struct hints_of_member){0};
}

bool hints_have_room(const struct node *node, uint64_t size) {
    return node->replica->hints.bytes + size <= node->config.hint_bytes_max;
}

bool hints_are_kept(const struct node *node, uint32_t member) {
    return node->replica->hints.members[member].count > 0;
}

uint64_t hints_kept_for(const struct node *node, uint32_t member) {
    return node->replica->hints.members[member].count;
}

void hints_are_passed_on(struct node *node, uint32_t member) {
    node->replica->hints.members[member].is_passed_on = true;
}

bool hints_are_old(const struct node *node, uint32_t member) {
    return hints_are_kept(node, member) && !node->replica->hints.members[member].is_passed_on;
}

bool hints_have_backlog(const struct node *node, uint32_t member) {
    return hints_are_kept(node, member) &&
           node->replica->hints.members[member].backlog != BACKLOG_IS_DELIVERED;
}

void hints_add_to_backlog(struct node *node, uint32_t member) {
    node->replica->hints.members[member].backlog = BACKLOG_WAITS;
}

void hints_pass_begins(struct node *node, uint32_t member) {
    struct hints_of_member *kept = &node->replica->hints.members[member];
    kept->has_grown = false;
    if (kept->backlog == BACKLOG_WAITS)
        kept->backlog = BACKLOG_IS_SENT;
}

void hints_pass_is_complete(struct node *node, uint32_t member) {
    struct hints_of_member *kept = &node->replica->hints.members[member];
    if (kept->backlog == BACKLOG_IS_SENT)
        kept->backlog = BACKLOG_IS_DELIVERED;
}

void hints_note_answer(struct node *node, uint32_t member, bool is_refused) {
    node->replica->hints.members[member].is_refused = is_refused;
}

bool hints_are_refused(const struct node *node, uint32_t member) {
    return node->replica->hints.members[member].is_refused;
}

void hints_note_transfer(struct node *node, struct instant begun, bool is_all) {
    node->replica->hints.transferred_until = begun;
    node->replica->hints.are_all_transferred = is_all;
    node->replica->hints.has_transferred_as_leaver =
        member_parting(node, node->self) != MEMBER_STAYS;
}

void hints_owners_changed(struct node *node) {
    node->replica->hints.owners_changed_at = node->now;
    node->replica->hints.are_all_transferred = false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        node->replica->hints.members[member].is_passed_on = false;
        hints_add_to_backlog(node, member);
    }
}

/* A hint that reappears after damage was never counted, and one that is lost still is. So no more
 * is taken off than there is, and when a member's last hint goes, no bytes stay counted for it. */
static void take_off(struct hints *hints, uint32_t member, uint64_t count, uint64_t bytes) {
    struct hints_of_member *kept = &hints->members[member];
    count = count < kept->count ? count : kept->count;
    bytes = bytes < kept->bytes && count < kept->count ? bytes : kept->bytes;
    kept->count -= count;
    kept->bytes -= bytes;
    hints->count -= count;
    hints->bytes -= bytes;
}

void hints_note_age(struct node *node, uint32_t member, const struct object *object, bool is_new) {
    struct hints_of_member *kept = &node->replica->hints.members[member];
    uint64_t number = is_new ? ++node->replica->hints.taken : 0;
    node->replica->hints.are_all_transferred &= !is_new;
    if (!hints_are_kept(node, member))
        kept->oldest.value = kept->first = UINT64_MAX;
    kept->first = number < kept->first ? number : kept->first;
    for (uint32_t i = 0; i < object->sibling_count; i++)
        kept->oldest = timestamp_earlier(kept->oldest, object->siblings[i].at);
}

void hints_count(struct node *node, uint32_t member, uint64_t old_size, uint64_t size) {
    struct hints *hints = &node->replica->hints;
    struct hints_of_member *kept = &hints->members[member];
    bool is_another = old_size == 0 || kept->count == 0;
    take_off(hints, member, 0, old_size);
    kept->has_grown = true;
    kept->count += is_another;
    kept->bytes += size;
    hints->count += is_another;
    hints->bytes += size;
    module_wake(node, MODULE_HINTS);
}

void hints_uncount(struct node *node, uint32_t member, uint64_t size) {
    struct hints_of_member *kept = &node->replica->hints.members[member];
    bool guesses = kept->may_be_more && kept->count == 1;
    kept->is_one_guessed |= guesses;
    node->replica->hints.removed_sequence = node->replica->last_sequence;
    take_off(&node->replica->hints, member, guesses ? 0 : 1, size);
}

void hints_were_damaged(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        node->replica->hints.members[member].may_be_more = true;
}

bool hints_came_during_pass(const struct node *node, uint32_t member) {
    return node->replica->hints.members[member].has_grown;
}

uint64_t hints_uncount_all(struct node *node, uint32_t member) {
    struct hints_of_member *kept = &node->replica->hints.members[member];
    uint64_t count = kept->count - (kept->count > 0 && kept->is_one_guessed);
    kept->may_be_more = kept->is_one_guessed = false;
    take_off(&node->replica->hints, member, UINT64_MAX, UINT64_MAX);
    return count;
}

void hints_orphan(struct node *node, uint32_t member) {
    struct hints_of_member *kept = &node->replica->hints.members[member];
    struct hints_of_member *orphans = &node->replica->hints.members[node->self];
    if (kept->count == 0)
        return;
    orphans->oldest =
        orphans->count == 0 ? kept->oldest : timestamp_earlier(orphans->oldest, kept->oldest);
    orphans->first = 0;
    orphans->count += kept->count;
    orphans->bytes += kept->bytes;
    kept->count = kept->bytes = 0;
    module_wake(node, MODULE_HINTS);
}

void hints_came(struct node *node, uint32_t member) {
    struct hints *hints = &node->replica->hints;
    if (!hints->members[member].is_fresh)
        *LIST_ADD(&hints->fresh) = member;
    hints->members[member].is_fresh = true;
    module_wake(node, MODULE_HINTS);
}

bool hints_are_new_or_orphaned(const struct node *node) {
    return node->replica->hints.fresh.count > 0 || hints_are_kept(node, node->self);
}

bool hints_next_fresh(struct node *node, uint32_t *member) {
    struct hints *hints = &node->replica->hints;
    if (hints->fresh_told == hints->fresh.count) {
        hints->fresh_told = hints->fresh.count = 0;
        return false;
    }
    *member = hints->fresh.items[hints->fresh_told++];
    hints->members[*member].is_fresh = false;
    return true;
}

void hints_check(const struct node *node) {
    const struct hints *hints = &node->replica->hints;
    uint64_t count = 0, bytes = 0;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        count += hints->members[member].count;
        bytes += hints->members[member].bytes;
    }
    CHECK(count == hints->count && bytes == hints->bytes);
}
