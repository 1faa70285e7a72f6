#include "engine/node/repair/hints/leftover_hints.h"

#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

enum { RETRY_MILLISECONDS = 100 };

void leftover_hints_init(struct node *node) {
    node->repair->leftover_hints = (struct leftover_hints){.task.timer.kind = TASK_LEFTOVER_HINTS};
}

void leftover_hints_deinit(struct leftover_hints *walk) {
    buffer_deinit(&walk->cursor);
    buffer_deinit(&walk->object);
}

static uint64_t waiter_of(const struct node *node) {
    return number_of_member(NUMBER_HANDOFF, 0, node->self, LEFTOVER_HINTS_PLACE);
}

/* Nobody would get the hints of a removed node, so its keys stay. */
static bool has_work(const struct node *node, uint16_t *partition) {
    return node->phase == NODE_SERVING && !node->is_absent && leftovers_next(node, partition);
}

static void schedule(struct node *node, uint32_t milliseconds) {
    scheduler_wake_at(&node->scheduler, &node->repair->leftover_hints.task, GROUP_HINTS,
                      instant_after(node->now, duration_of_milliseconds(milliseconds)));
}

void leftover_hints_look(struct node *node) {
    uint16_t partition;
    if (!task_is_woken(&node->repair->leftover_hints.task) && has_work(node, &partition))
        schedule(node, 0);
}

/* STORE_ABSENT at the end of the partition. */
static enum store_status find_next(struct node *node, struct leftover_hints *walk) {
    struct buffer prefix = {0};
    struct store_entry entry;
    struct entry_key key;
    entry_key_partition_prefix(walk->partition, &prefix);
    bool has_begun = walk->cursor.size > 0;
    enum store_status status =
        replica_scan(node, buffer_bytes(&prefix), buffer_bytes(has_begun ? &walk->cursor : &prefix),
                     has_begun, waiter_of(node), &entry);
    buffer_deinit(&prefix);
    if (status != STORE_OK)
        return status;
    buffer_clear(&walk->cursor);
    buffer_append(&walk->cursor, entry.key);
    if (entry_key_decode(entry.key, &key) && !placement_of(node, key.key).self_is_owner)
        buffer_append(&walk->object, entry.value);
    return STORE_OK;
}

/* Each hint is about to become one for each replica. An object that cannot be decoded is refused,
 * and is of use to nobody. */
static enum store_status make_hint(struct node *node, struct bytes key, struct bytes object) {
    uint64_t waiting = replica_hints(node)->members[node->self].bytes + object.size;
    if (replica_hints(node)->count > 0 &&
        !hints_have_room(node, waiting * node->classes[KEYS_ANY].before))
        return STORE_BUSY;
    struct replica_write write = {.key = key,
                                  .object = object,
                                  .target = node->member_ids[node->self],
                                  .changes_hands = true};
    struct replica_answer answer = {0};
    enum attempt attempt = replica_try_write(node, &write, waiter_of(node), &answer);
    if (attempt == ATTEMPT_NEEDS_BLOCK)
        return STORE_NEED_BLOCK;
    if (attempt != ATTEMPT_ANSWERED || (answer.status != PEER_OK && answer.status != PEER_REFUSED))
        return STORE_BUSY;
    MARK(node, LEFTOVER_HANDED_OVER, .key = key);
    return STORE_OK;
}

static enum store_status pass_on(struct node *node, struct leftover_hints *walk) {
    struct entry_key key;
    bool is_valid = entry_key_decode(buffer_bytes(&walk->cursor), &key);
    CHECK(is_valid);
    enum store_status status = node->config.handoff_interval.nanoseconds > 0
                                   ? make_hint(node, key.key, buffer_bytes(&walk->object))
                                   : set_aside_leftover(node, key.key, buffer_bytes(&walk->object));
    if (status == STORE_OK)
        buffer_clear(&walk->object);
    return status;
}

/* By another map, keys before the cursor may be left over too. */
static void begin(struct node *node, struct leftover_hints *walk, uint16_t partition) {
    walk->map = node->map;
    walk->partition = partition;
    buffer_clear(&walk->cursor);
    buffer_clear(&walk->object);
}

void leftover_hints_continue(struct node *node) {
    struct leftover_hints *walk = &node->repair->leftover_hints;
    uint16_t partition;
    if (!has_work(node, &partition))
        return;
    if (walk->map != node->map)
        begin(node, walk, partition);
    enum store_status status;
    do
        status = walk->object.size == 0 ? find_next(node, walk) : pass_on(node, walk);
    while (status == STORE_OK && scheduler_goes_on(&node->scheduler));
    if (status == STORE_ABSENT) {
        leftovers_release(node, walk->partition);
        walk->map = 0;
        module_wake(node, MODULE_DAMAGE);
    }
    if (has_work(node, &partition))
        schedule(node, status == STORE_OK || status == STORE_ABSENT ? 0 : RETRY_MILLISECONDS);
    else if (replica_leftovers(node)->suspected == 0)
        narrate(node, NOTE_INFO, "hands over keys that have moved without this directory");
}
