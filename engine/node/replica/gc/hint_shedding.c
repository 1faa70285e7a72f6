#include "engine/node/replica/gc/hint_shedding.h"

#include "engine/base/mark.h"
#include "engine/data/object/object_shed.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

enum { SWEEP_AT_ONE_IN = 4 };

/* --- the estimate ----------------------------------------------------------------------------- */

static void count_value(struct hint_shedding *shedding, uint64_t deadline, uint64_t bytes) {
    uint64_t origin = shedding->origin.milliseconds;
    uint64_t distance = deadline > origin ? deadline - origin : 1;
    struct hint_span *span = &shedding->spans[HINT_SPANS - 1 - __builtin_clzll(distance)];
    if (span->bytes == 0 || deadline < span->earliest)
        span->earliest = deadline;
    span->bytes += bytes;
}

static void count_values(struct node *node, const struct object *hint, struct wall_time shed_by) {
    struct hint_shedding *shedding = &node->replica->hint_shedding;
    for (uint32_t i = 0; i < hint->sibling_count; i++) {
        const struct sibling *sibling = &hint->siblings[i];
        if (sibling->value.size < SHED_VALUE_MIN || sibling_deadline(sibling) == DEADLINE_NONE ||
            sibling_has_expired(sibling, shed_by))
            continue;
        if (shedding->origin.milliseconds == 0)
            shedding->origin = node->wall;
        count_value(shedding, sibling_deadline(sibling), sibling->value.size);
    }
}

void gc_on_hint(struct node *node, const struct object *hint) {
    count_values(node, hint, (struct wall_time){0});
}

static void forget_counts(struct hint_shedding *shedding) {
    shedding->origin = (struct wall_time){0};
    memset(shedding->spans, 0, sizeof shedding->spans);
}

static uint64_t bytes_expired(const struct hint_shedding *shedding, struct wall_time passed) {
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < HINT_SPANS; i++)
        bytes += shedding->spans[i].earliest < passed.milliseconds ? shedding->spans[i].bytes : 0;
    return bytes;
}

/* --- the sweep -------------------------------------------------------------------------------- */

static enum store_status store_shed(struct node *node, uint32_t member, struct bytes name,
                                    struct bytes whole, struct bytes shed) {
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = name, .value = shed};
    uint64_t sequence;
    enum store_status status = replica_store_collect(node, &batch, &sequence);
    if (status == STORE_OK) {
        hints_count(node, member, hint_size(name, whole), hint_size(name, shed));
        store_note_deleted(node->store, hint_size(name, whole));
    }
    return status;
}

/* What is in quarantine may be an older hint. Those for removed members are about to go. */
static enum store_status visit_hint(struct node *node, struct bytes name, uint64_t waiter) {
    struct entry_key entry;
    uint32_t member =
        entry_key_decode(name, &entry) ? member_of_id(node, entry.target) : MEMBER_NONE;
    if (member == MEMBER_NONE || !hints_are_kept(node, member))
        return STORE_OK;
    struct bytes found = {0};
    enum store_status status = replica_find_entry(node, name, false, waiter, &found);
    if (status != STORE_OK)
        return status == STORE_ABSENT || status == STORE_CORRUPT ? STORE_OK : status;
    struct object hint;
    if (!object_decode(found, &hint))
        return STORE_OK;
    struct wall_time passed = gc_sheds_until(node);
    struct buffer shed = {0};
    count_values(node, &hint, passed);
    if (object_encode_shed(&hint, passed, &shed)) {
        status = store_shed(node, member, name, found, buffer_bytes(&shed));
        MARK_IF(node, status == STORE_OK, HINTED_VALUE_SHED, .key = entry.key, .member = member);
    }
    buffer_deinit(&shed);
    return status;
}

static bool is_due(struct node *node, uint64_t at) {
    (void)at;
    return node->replica->hints.count > 0;
}

void hint_shedding_init(struct hint_shedding *shedding) {
    struct index_rules rules = {
        .space = ENTRY_HINT, .group = GROUP_HINTS, .is_due = is_due, .visit = visit_hint};
    index_walk_init(&shedding->walk, rules, TASK_HINT_SHEDDING);
}

void hint_shedding_deinit(struct hint_shedding *shedding) {
    index_walk_deinit(&shedding->walk);
}

void hint_shedding_on_timer(struct node *node) {
    struct hint_shedding *shedding = &node->replica->hint_shedding;
    if (shedding->origin.milliseconds == 0 || shedding->walk.is_running)
        return;
    if (node->replica->hints.count == 0)
        forget_counts(shedding);
    uint64_t expired = bytes_expired(shedding, gc_sheds_until(node));
    if (expired == 0 || expired < node->replica->hints.bytes / SWEEP_AT_ONE_IN)
        return;
    forget_counts(shedding);
    index_walk_rewind(&shedding->walk, 0);
    index_walk_resume(node, &shedding->walk);
}

void hint_shedding_continue(struct node *node) {
    bool has_ended = index_walk_slice(node, &node->replica->hint_shedding.walk);
    (void)has_ended; /* it has counted what is left */
}
