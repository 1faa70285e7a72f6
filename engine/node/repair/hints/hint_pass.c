#include "engine/node/repair/hints/hint_pass.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/node/replica/replica.h"

bool hint_pass_may_become(enum hint_pass_phase from, enum hint_pass_phase to) {
    static const bool TRANSITIONS[HINT_PASS_PHASES][HINT_PASS_PHASES] = {
        /* to: IDLE, READING, ENDING, PAUSING, SUSPENDED */
        [HINT_PASS_IDLE] = {true, true, false, false, false},
        [HINT_PASS_READING] = {true, false, true, true, true},
        [HINT_PASS_ENDING] = {true, false, true, false, true},
        [HINT_PASS_PAUSING] = {true, false, true, false, true},
        [HINT_PASS_SUSPENDED] = {true, true, false, false, false},
    };
    return TRANSITIONS[from][to];
}

static void enter(struct hint_pass *pass, enum hint_pass_phase phase) {
    CHECK(hint_pass_may_become(pass->phase, phase));
    pass->phase = phase;
}

void hint_pass_deinit(struct hint_pass *pass) {
    buffer_deinit(&pass->cursor);
    for (uint32_t i = 0; i < pass->slot_count; i++) {
        buffer_deinit(&pass->slots[i].entry);
        buffer_deinit(&pass->slots[i].value);
    }
    memory_release(pass->slots);
}

static void free_slot(struct hint_slot *slot) {
    slot->state = HINT_SLOT_FREE;
    buffer_deinit(&slot->value);
}

static void check_slot(const struct hint_pass *pass, const struct hint_slot *slot) {
    CHECK(pass->route == HINTS_TO_REPLICA || slot->state == HINT_SLOT_SETTLING);
    CHECK(pass->next != HINT_CURSOR_FIRST);
    CHECK(bytes_compare(buffer_bytes(&slot->entry), buffer_bytes(&pass->cursor)) <= 0);
}

/* Only a pass that runs reads its slots. A slot that was left taken shows in the next pass. */
void hint_pass_check(const struct hint_pass *pass) {
    uint32_t in_flight = 0;
    uint64_t bytes = 0;
    for (uint32_t i = 0; hint_pass_is_running(pass) && i < pass->slot_count; i++) {
        if (pass->slots[i].state == HINT_SLOT_FREE)
            continue;
        check_slot(pass, &pass->slots[i]);
        in_flight++;
        bytes += pass->slots[i].size;
    }
    CHECK(in_flight == pass->in_flight && bytes == pass->bytes_in_flight);
    CHECK(pass->number <= HINT_PASS_NUMBER_MASK);
    CHECK(pass->phase != HINT_PASS_SUSPENDED ||
          (pass->has_progress && pass->next != HINT_CURSOR_FIRST));
}

/* --- reading ---------------------------------------------------------------------------------- */

static void set_cursor(struct hint_pass *pass, struct bytes entry, enum hint_cursor next) {
    buffer_clear(&pass->cursor);
    buffer_append(&pass->cursor, entry);
    pass->next = next;
}

void hint_pass_begin(struct hint_pass *pass, enum hint_route route, struct bytes prefix,
                     uint64_t map) {
    CHECK(pass->phase == HINT_PASS_IDLE);
    enter(pass, HINT_PASS_READING);
    pass->window = HINT_WINDOW;
    pass->route = route;
    pass->map = map;
    pass->has_progress = pass->leaves_any = pass->was_resumed = false;
    set_cursor(pass, prefix, HINT_CURSOR_FIRST);
}

void hint_pass_resume(struct hint_pass *pass) {
    CHECK(pass->phase == HINT_PASS_SUSPENDED);
    enter(pass, HINT_PASS_READING);
    pass->window = HINT_WINDOW;
    pass->was_resumed = true;
}

bool hint_pass_has_room(const struct hint_pass *pass, uint32_t limit) {
    CHECK(limit <= HINT_WINDOW_MAX);
    return pass->phase == HINT_PASS_READING && pass->in_flight < limit &&
           pass->in_flight < pass->window && pace_has_room(&pass->pace, pass->bytes_in_flight);
}

static void add_slots(struct hint_pass *pass) {
    uint32_t count = pass->slot_count == 0 ? HINT_WINDOW : 2 * pass->slot_count;
    pass->slots = memory_resize(pass->slots, count * sizeof *pass->slots);
    while (pass->slot_count < count)
        pass->slots[pass->slot_count++] = (struct hint_slot){0};
}

struct hint_slot *hint_pass_take(struct hint_pass *pass, struct bytes entry, struct bytes value,
                                 struct instant now) {
    CHECK(hint_pass_has_room(pass, HINT_WINDOW_MAX));
    if (pass->in_flight == pass->slot_count)
        add_slots(pass);
    struct hint_slot *slot = pass->slots;
    while (slot->state != HINT_SLOT_FREE)
        slot++;
    *slot = (struct hint_slot){
        .state = pass->route == HINTS_TO_REPLICA ? HINT_SLOT_SENT : HINT_SLOT_SETTLING,
        .entry = slot->entry,
        .hash = hash64(value),
        .size = hint_size(entry, value),
        .sent_at = now,
    };
    buffer_clear(&slot->entry);
    buffer_append(&slot->entry, entry);
    pass->in_flight++;
    pass->bytes_in_flight += slot->size;
    set_cursor(pass, entry, HINT_CURSOR_AFTER);
    return slot;
}

void hint_pass_skip(struct hint_pass *pass, struct bytes entry) {
    CHECK(pass->phase == HINT_PASS_READING);
    set_cursor(pass, entry, HINT_CURSOR_AFTER);
    pass->has_progress = true;
}

void hint_pass_skip_to(struct hint_pass *pass, struct bytes entry) {
    CHECK(pass->phase == HINT_PASS_READING);
    CHECK(bytes_compare(buffer_bytes(&pass->cursor), entry) < 0);
    set_cursor(pass, entry, HINT_CURSOR_AT);
    pass->has_progress = true;
}

void hint_pass_reach_end(struct hint_pass *pass) {
    CHECK(pass->phase == HINT_PASS_READING);
    enter(pass, HINT_PASS_ENDING);
}

void hint_pass_give_up(struct hint_pass *pass) {
    enter(pass, HINT_PASS_ENDING);
    pass->leaves_any = true;
}

void hint_pass_pause(struct hint_pass *pass) {
    enter(pass, HINT_PASS_PAUSING);
}

/* --- slots ------------------------------------------------------------------------------------ */

static struct hint_slot *find_slot(struct hint_pass *pass, uint32_t number, uint32_t place,
                                   enum hint_slot_state state) {
    bool is_there = hint_pass_is_current(pass, number) && place < pass->slot_count &&
                    pass->slots[place].state == state;
    return is_there ? &pass->slots[place] : NULL;
}

/* An answer that takes a quarter longer than the quickest one has stood in a queue. */
static void resize_window(struct hint_pass *pass, struct duration took) {
    struct duration least = pass->pace.least;
    if (took.nanoseconds <= least.nanoseconds + least.nanoseconds / 4)
        pass->window += pass->window < HINT_WINDOW_MAX;
    else
        pass->window -= pass->window > HINT_WINDOW;
}

struct hint_slot *hint_pass_answered(struct hint_pass *pass, uint32_t number, uint32_t place,
                                     struct instant now) {
    struct hint_slot *slot = find_slot(pass, number, place, HINT_SLOT_SENT);
    if (slot == NULL)
        return NULL;
    pace_answered(&pass->pace, slot->size, slot->sent_at, now);
    resize_window(pass, duration_between(slot->sent_at, now));
    slot->state = HINT_SLOT_SETTLING;
    return slot;
}

struct hint_slot *hint_pass_settling(struct hint_pass *pass, uint32_t number, uint32_t place) {
    return find_slot(pass, number, place, HINT_SLOT_SETTLING);
}

void hint_pass_release(struct hint_pass *pass, struct hint_slot *slot, bool is_delivered) {
    CHECK(hint_pass_is_running(pass) && slot->state == HINT_SLOT_SETTLING);
    free_slot(slot);
    pass->in_flight--;
    pass->bytes_in_flight -= slot->size;
    pass->has_progress |= is_delivered;
    pass->leaves_any |= !is_delivered;
}

void hint_pass_withhold(struct hint_pass *pass, struct hint_slot *slot) {
    CHECK(slot->state == HINT_SLOT_SENT);
    slot->state = HINT_SLOT_SETTLING;
    hint_pass_release(pass, slot, false);
}

/* The one with the least key; null when all are free. */
static const struct hint_slot *first_slot(const struct hint_pass *pass) {
    const struct hint_slot *first = NULL;
    for (uint32_t i = 0; pass->in_flight > 0 && i < pass->slot_count; i++) {
        const struct hint_slot *slot = &pass->slots[i];
        if (slot->state != HINT_SLOT_FREE &&
            (first == NULL ||
             bytes_compare(buffer_bytes(&slot->entry), buffer_bytes(&first->entry)) < 0))
            first = slot;
    }
    return first;
}

struct bytes hint_pass_position(const struct hint_pass *pass) {
    const struct hint_slot *first = first_slot(pass);
    return buffer_bytes(first != NULL ? &first->entry : &pass->cursor);
}

/* --- ending ----------------------------------------------------------------------------------- */

static void stop(struct hint_pass *pass, bool keeps_place) {
    for (uint32_t i = 0; pass->in_flight > 0 && i < pass->slot_count; i++)
        free_slot(&pass->slots[i]);
    pass->in_flight = 0;
    pass->bytes_in_flight = 0;
    pass->number = (pass->number + hint_pass_is_running(pass)) & HINT_PASS_NUMBER_MASK;
    enter(pass, keeps_place && pass->has_progress ? HINT_PASS_SUSPENDED : HINT_PASS_IDLE);
}

bool hint_pass_is_drained(const struct hint_pass *pass) {
    return (pass->phase == HINT_PASS_ENDING || pass->phase == HINT_PASS_PAUSING) &&
           pass->in_flight == 0;
}

bool hint_pass_finish(struct hint_pass *pass) {
    CHECK(hint_pass_is_drained(pass));
    bool has_ended = pass->phase == HINT_PASS_ENDING;
    stop(pass, !has_ended);
    return has_ended && !pass->leaves_any;
}

void hint_pass_lose_link(struct hint_pass *pass) {
    pass->pace = (struct pace){0};
    if (!hint_pass_is_running(pass))
        return;
    const struct hint_slot *first = first_slot(pass);
    if (first != NULL)
        set_cursor(pass, buffer_bytes(&first->entry), HINT_CURSOR_AT);
    stop(pass, true);
}

void hint_pass_abandon(struct hint_pass *pass) {
    pass->pace = (struct pace){0};
    stop(pass, false);
}
