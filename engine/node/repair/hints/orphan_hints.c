#include "engine/node/repair/hints/orphan_hints.h"

#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

enum { RETRY_MILLISECONDS = 100 };

void orphan_hints_init(struct node *node) {
    node->repair->orphans = (struct orphan_hints){.task.timer.kind = TASK_ORPHAN_HINTS};
}

void orphan_hints_deinit(struct orphan_hints *orphans) {
    buffer_deinit(&orphans->cursor);
    buffer_deinit(&orphans->object);
}

void orphan_hints_restart(struct orphan_hints *orphans) {
    orphan_hints_deinit(orphans);
    orphans->pass++;
    orphans->must_repeat = false;
}

static uint64_t waiter_of(const struct node *node) {
    return number_of_member(NUMBER_HANDOFF, node->repair->orphans.pass, node->self,
                            NUMBER_PLACE_NONE);
}

static bool has_work(const struct node *node) {
    return hints_are_kept(node, node->self) && node->phase == NODE_SERVING &&
           node->config.handoff_interval.nanoseconds > 0;
}

static void schedule(struct node *node, uint32_t milliseconds) {
    scheduler_wake_at(&node->scheduler, &node->repair->orphans.task, GROUP_HINTS,
                      instant_after(node->now, duration_of_milliseconds(milliseconds)));
}

void orphan_hints_look(struct node *node) {
    if (has_work(node) && !task_is_woken(&node->repair->orphans.task))
        schedule(node, 0);
}

/* Takes the hint at the cursor, or passes over all hints for a member. STORE_ABSENT at the end. */
static enum store_status find_next(struct node *node, struct orphan_hints *orphans) {
    static const uint8_t PREFIX = ENTRY_HINT;
    struct bytes prefix = bytes_of(&PREFIX, 1);
    struct bytes from = orphans->cursor.size == 0 ? prefix : buffer_bytes(&orphans->cursor);
    struct store_entry entry;
    enum store_status status =
        replica_scan(node, prefix, from, orphans->cursor.size > 0, waiter_of(node), &entry);
    if (status != STORE_OK)
        return status;
    struct entry_key key;
    bool is_hint = entry_key_decode(entry.key, &key);
    uint32_t member = is_hint ? member_of_id(node, key.target) : MEMBER_NONE;
    buffer_clear(&orphans->cursor);
    if (member != MEMBER_NONE && !is_self(node, member)) {
        entry_key_hint_prefix(key.target + 1, &orphans->cursor);
        return key.target == UINT64_MAX ? STORE_ABSENT : STORE_OK;
    }
    buffer_append(&orphans->cursor, entry.key);
    if (is_hint)
        buffer_append(&orphans->object, entry.value);
    orphans->owners_done = 0;
    return STORE_OK;
}

static enum store_status give_to(struct node *node, uint32_t owner, struct bytes key) {
    struct replica_write write = {.key = key,
                                  .object = buffer_bytes(&node->repair->orphans.object),
                                  .target = is_self(node, owner) ? 0 : node->member_ids[owner],
                                  .changes_hands = true};
    struct replica_answer answer = {0};
    enum attempt attempt = replica_try_write(node, &write, waiter_of(node), &answer);
    if (attempt == ATTEMPT_NEEDS_BLOCK)
        return STORE_NEED_BLOCK;
    if (write.target != 0)
        hints_add_to_backlog(node, owner);
    return attempt != ATTEMPT_ANSWERED || answer.status != PEER_OK ? STORE_BUSY : STORE_OK;
}

static enum store_status pass_on(struct node *node, struct orphan_hints *orphans) {
    struct bytes entry = buffer_bytes(&orphans->cursor);
    struct entry_key key;
    bool valid = entry_key_decode(entry, &key);
    CHECK(valid);
    struct placement place = placement_of(node, key.key);
    if (orphans->map != node->map)
        orphans->owners_done = 0;
    orphans->map = node->map;
    for (; orphans->owners_done < place.n; orphans->owners_done++) {
        enum store_status status = give_to(node, place.list[orphans->owners_done], key.key);
        if (status != STORE_OK)
            return status;
    }
    struct store_batch batch = {.count = 1, .entries = {{.key = entry, .removed = true}}};
    uint64_t sequence;
    enum store_status status = replica_store_write(node, &batch, &sequence);
    if (status != STORE_OK)
        return status;
    hints_uncount(node, node->self, hint_size(entry, buffer_bytes(&orphans->object)));
    buffer_clear(&orphans->object);
    return STORE_OK;
}

/* What is still counted was lost with a part of the disk. */
static void finish(struct node *node) {
    (void)hints_uncount_all(node, node->self);
    orphan_hints_restart(&node->repair->orphans);
    /* A large hand-over of leftovers takes many passes. */
    if (!replica_leftovers(node)->wait)
        narrate(node, NOTE_INFO, "has passed its orphan hints on to the present replicas");
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member))
            handoff_kick(node, member);
    }
}

/* A hint that has come may have been merged into the one at hand, which must then stay. */
static void notice_arrivals(struct node *node, struct orphan_hints *orphans) {
    if (!hints_came_during_pass(node, node->self))
        return;
    hints_pass_begins(node, node->self);
    buffer_clear(&orphans->object);
    orphans->must_repeat = true;
}

void orphan_hints_continue(struct node *node) {
    struct orphan_hints *orphans = &node->repair->orphans;
    if (!has_work(node))
        return;
    notice_arrivals(node, orphans);
    enum store_status status = STORE_OK;
    do {
        if (orphans->object.size == 0)
            status = find_next(node, orphans);
        if (orphans->object.size > 0)
            status = pass_on(node, orphans);
    } while (status == STORE_OK && scheduler_goes_on(&node->scheduler));
    if (status == STORE_ABSENT && orphans->must_repeat) {
        orphan_hints_restart(orphans);
        status = STORE_OK;
    }
    if (status == STORE_ABSENT || !hints_are_kept(node, node->self))
        finish(node);
    else
        schedule(node, status == STORE_OK ? 0 : RETRY_MILLISECONDS);
}
