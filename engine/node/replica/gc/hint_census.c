/* The payload is varints: how many hints were taken; how many when the list was made; and the list,
 * of a member's id and the number of the oldest hint for it. */
#include "engine/node/replica/gc/hint_census.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

void hint_census_deinit(struct hint_census *census) {
    buffer_deinit(&census->unsynced);
    buffer_deinit(&census->synced);
}

/* --- answering -------------------------------------------------------------------------------- */

/* Such a hint has come before the question, and has no number yet. */
static bool some_hint_waits(const struct replica *replica) {
    for (uint32_t i = 0; i < replica->jobs.count; i++) {
        const struct replica_job *job = replica->jobs.items[i];
        if (job->in_use && job->is_write && job->target != 0)
            return true;
    }
    return false;
}

static void make_list(struct node *node, struct hint_census *census) {
    const struct hints *hints = &node->replica->hints;
    buffer_put_varint(&census->unsynced, hints->taken);
    for (uint32_t member = 0; hints->count > 0 && members_next(node, &member); member++) {
        if (!hints_are_kept(node, member))
            continue;
        buffer_put_varint(&census->unsynced, node->member_ids[member]);
        buffer_put_varint(&census->unsynced, hints->members[member].first);
    }
    census->sequence = hints->removed_sequence;
    if (store_durable(node->store) < census->sequence)
        store_want_durable(node->store, census->sequence);
}

static void settle(const struct node *node, struct hint_census *census) {
    if (census->unsynced.size == 0 || store_durable(node->store) < census->sequence)
        return;
    buffer_deinit(&census->synced);
    census->synced = census->unsynced;
    census->unsynced = (struct buffer){0};
}

void hint_census_take(struct node *node, struct buffer *to) {
    struct hint_census *census = &node->replica->hint_census;
    settle(node, census);
    if (census->unsynced.size == 0)
        make_list(node, census);
    settle(node, census);
    if (census->synced.size == 0 || some_hint_waits(node->replica) ||
        leftovers_may_be_last_copies(node))
        return;
    buffer_put_varint(to, node->replica->hints.taken);
    buffer_append(to, buffer_bytes(&census->synced));
}

/* --- reading an answer ------------------------------------------------------------------------ */

/* No hint for the target is kept that has a lower number than this. */
static uint64_t read_oldest(struct reader *list, uint64_t target) {
    uint64_t oldest = reader_varint(list) + 1;
    while (!list->failed && list->left > 0) {
        uint64_t member = reader_varint(list), first = reader_varint(list);
        if ((target == HINTS_FOR_ANYBODY || target == member) && first < oldest)
            oldest = first;
    }
    return oldest;
}

bool hint_census_is_valid(const struct peer_message *answer) {
    struct reader reader = reader_of(answer->payload);
    (void)reader_varint(&reader);
    (void)read_oldest(&reader, HINTS_FOR_ANYBODY);
    return !reader.failed && answer->incarnation != 0;
}

/* A member that has restarted counts its hints from the beginning. */
bool hint_census_has_delivered(struct hint_watch *watch, const struct peer_message *answer,
                               uint64_t target) {
    struct reader reader = reader_of(answer->payload);
    uint64_t taken = reader_varint(&reader);
    if (watch->incarnation != answer->incarnation)
        *watch = (struct hint_watch){answer->incarnation, taken};
    return read_oldest(&reader, target) > watch->taken;
}
