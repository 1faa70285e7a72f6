#include "engine/node/replica/gc/index_walk.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

/* A waiter has the index, the place of a visit and the number of the walk. */
enum { WAITER_SPACE_AT = 48, WAITER_PLACE_AT = 40, PLACE_OF_SCAN = INDEX_VISITS_MAX };
enum { RETRY_MILLISECONDS = 100 };

static uint64_t waiter_of(const struct index_walk *walk, uint64_t place) {
    return (uint64_t)NUMBER_INDEX_WALK << 56 | (uint64_t)walk->rules.space << WAITER_SPACE_AT |
           place << WAITER_PLACE_AT | walk->number;
}

void index_walk_init(struct index_walk *walk, struct index_rules rules, uint32_t timer_kind) {
    *walk = (struct index_walk){.rules = rules, .task.timer.kind = timer_kind};
}

void index_walk_deinit(struct index_walk *walk) {
    buffer_deinit(&walk->cursor);
    for (uint32_t i = 0; i < INDEX_VISITS_MAX; i++)
        buffer_deinit(&walk->visits[i].name);
}

void index_walk_rewind(struct index_walk *walk, uint64_t from) {
    walk->number++;
    walk->scan_waits = walk->scan_has_ended = false;
    walk->reached = from;
    for (uint32_t i = 0; i < INDEX_VISITS_MAX; i++)
        walk->visits[i].state = VISIT_FREE;
    buffer_clear(&walk->cursor);
    struct entry_key before = {.space = walk->rules.space, .at = from - 1, .partition = UINT16_MAX};
    if (from > 0)
        entry_key_encode(&before, &walk->cursor);
}

void index_walk_resume(struct node *node, struct index_walk *walk) {
    walk->is_running = true;
    walk->scan_has_ended = false;
    scheduler_wake(&node->scheduler, &walk->task, walk->rules.group);
}

/* Gives the next entry to a free visit. STORE_ABSENT when none is due. */
static enum store_status scan(struct node *node, struct index_walk *walk,
                              struct index_visit *visit) {
    uint8_t space = (uint8_t)walk->rules.space;
    struct bytes prefix = bytes_of(&space, 1), cursor = buffer_bytes(&walk->cursor);
    struct store_entry stored;
    enum store_status status =
        replica_scan(node, prefix, cursor.size == 0 ? prefix : cursor, cursor.size > 0,
                     waiter_of(walk, PLACE_OF_SCAN), &stored);
    walk->scan_waits = status == STORE_NEED_BLOCK;
    walk->scan_has_ended = status == STORE_ABSENT;
    walk->ended_at = UINT64_MAX;
    if (status != STORE_OK)
        return status;
    struct entry_key entry;
    bool is_sound = entry_key_decode(stored.key, &entry);
    if (is_sound && !walk->rules.is_due(node, entry.at)) {
        walk->scan_has_ended = true;
        walk->ended_at = entry.at;
        return STORE_ABSENT;
    }
    visit->state = VISIT_READY;
    visit->at = walk->reached = is_sound ? entry.at : walk->reached;
    buffer_clear(&visit->name);
    buffer_append(&visit->name, stored.key);
    buffer_clear(&walk->cursor);
    buffer_append(&walk->cursor, stored.key);
    return STORE_OK;
}

/* False when it has failed, and is to be tried again later. */
static bool try_visit(struct node *node, struct index_walk *walk, uint32_t place) {
    struct index_visit *visit = &walk->visits[place];
    uint64_t waiter = waiter_of(walk, place);
    bool lacks_space = store_must_free_first(node->store);
    enum store_status status =
        lacks_space ? STORE_FULL : walk->rules.visit(node, buffer_bytes(&visit->name), waiter);
    if (status == STORE_BUSY)
        replica_wait_first_for_room(node, waiter);
    if (status == STORE_OK)
        scheduler_note_removed(&node->scheduler, walk->rules.group);
    bool waits = status == STORE_NEED_BLOCK || status == STORE_BUSY;
    visit->state = status == STORE_OK ? VISIT_FREE : waits ? VISIT_WAITS : VISIT_READY;
    return visit->state != VISIT_READY;
}

static uint32_t count_visits(const struct index_walk *walk, uint32_t state) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < INDEX_VISITS_MAX; i++)
        count += walk->visits[i].state == state;
    return count;
}

/* Returns STORE_OK when the slice is used up, STORE_NEED_BLOCK when all that is left waits, and
 * STORE_ABSENT when nothing is left. */
static enum store_status advance(struct node *node, struct index_walk *walk) {
    enum store_status scanned = walk->scan_has_ended ? STORE_ABSENT
                                : walk->scan_waits   ? STORE_NEED_BLOCK
                                                     : STORE_OK;
    for (uint32_t place = 0; place < INDEX_VISITS_MAX;) {
        struct index_visit *visit = &walk->visits[place];
        if (visit->state == VISIT_FREE && scanned == STORE_OK)
            scanned = scan(node, walk, visit);
        if (visit->state != VISIT_READY)
            place++;
        else if (!try_visit(node, walk, place))
            return STORE_FAILED;
        else if (!scheduler_goes_on(&node->scheduler))
            return STORE_OK;
    }
    bool may_end = scanned == STORE_OK || scanned == STORE_ABSENT;
    return may_end && count_visits(walk, VISIT_WAITS) > 0 ? STORE_NEED_BLOCK : scanned;
}

bool index_walk_slice(struct node *node, struct index_walk *walk) {
    if (!walk->is_running)
        return false;
    enum task_group group = walk->rules.group;
    enum store_status status = node->phase == NODE_SERVING ? advance(node, walk) : STORE_BUSY;
    walk->is_running = status != STORE_ABSENT;
    scheduler_note_disk_wait(&node->scheduler, group, status == STORE_NEED_BLOCK);
    if (status == STORE_OK)
        scheduler_wake(&node->scheduler, &walk->task, group);
    else if (status != STORE_NEED_BLOCK && status != STORE_ABSENT)
        scheduler_wake_at(&node->scheduler, &walk->task, group,
                          instant_after(node->now, duration_of_milliseconds(RETRY_MILLISECONDS)));
    return !walk->is_running;
}

static bool is_waiting(const struct index_walk *walk, uint32_t place) {
    return place == PLACE_OF_SCAN ? walk->scan_waits : walk->visits[place].state == VISIT_WAITS;
}

static void use_block(struct node *node, struct index_walk *walk, uint32_t place) {
    if (place < INDEX_VISITS_MAX) {
        (void)try_visit(node, walk, place);
        return;
    }
    /* The scan began for a free visit, and has taken none since. */
    for (place = 0; walk->visits[place].state != VISIT_FREE; place++)
        CHECK(place + 1 < INDEX_VISITS_MAX);
    (void)scan(node, walk, &walk->visits[place]);
}

/* What waited goes on at once, while its block is at hand. Only a slice begins more. */
void index_walk_wake(struct node *node, struct index_walk *walk, uint64_t waiter) {
    uint32_t place = (uint8_t)(waiter >> WAITER_PLACE_AT);
    if (place > PLACE_OF_SCAN || waiter != waiter_of(walk, place) || !is_waiting(walk, place))
        return;
    if (place == PLACE_OF_SCAN)
        walk->scan_waits = false;
    else
        walk->visits[place].state = VISIT_READY;
    scheduler_enter(&node->scheduler, walk->rules.group);
    if (node->phase == NODE_SERVING)
        use_block(node, walk, place);
    scheduler_leave(&node->scheduler);
    if (!is_waiting(walk, place))
        scheduler_wake(&node->scheduler, &walk->task, walk->rules.group);
}

/* While the scan waits for a block it may have passed removed entries, and does not look back. */
bool index_walk_has_passed(const struct node *node, const struct index_walk *walk,
                           struct bytes name) {
    struct bytes position = store_scan_position(node->store, waiter_of(walk, PLACE_OF_SCAN));
    return bytes_compare(name, buffer_bytes(&walk->cursor)) <= 0 ||
           bytes_compare(name, position) < 0;
}

uint64_t index_walk_earliest(const struct index_walk *walk) {
    uint64_t earliest = walk->is_running ? walk->reached : walk->ended_at;
    for (uint32_t i = 0; i < INDEX_VISITS_MAX; i++) {
        if (walk->visits[i].state != VISIT_FREE && walk->visits[i].at < earliest)
            earliest = walk->visits[i].at;
    }
    return earliest;
}

/* A walk that nothing will wake would hold its entries for ever. */
void index_walk_check(const struct index_walk *walk) {
    bool waits = walk->scan_waits || count_visits(walk, VISIT_WAITS) > 0;
    if (walk->is_running)
        CHECK(waits || task_is_woken(&walk->task));
    else
        CHECK(!waits && count_visits(walk, VISIT_READY) == 0);
}
