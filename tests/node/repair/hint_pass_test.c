/* A pass over a few hints, each a letter, under every short sequence of events. */
#include "engine/node/repair/hints/hint_pass.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { HINTS = 3, WINDOW = 2, STEPS = 7 };
enum event { READ, DELIVER_FIRST, DELIVER_SECOND, REFUSE, PAUSE, LOSE_LINK, ABANDON, EVENTS };

static const struct instant NOW = {1};

struct walk {
    struct hint_pass pass;
    uint32_t delivered; /* a bit for each hint, since the pass began */
    bool is_complete;
    bool seen[HINT_PASS_PHASES][HINT_PASS_PHASES];
};

static struct bytes name_of(uint32_t hint) {
    static const uint8_t NAMES[HINTS][2] = {{'h', 'a'}, {'h', 'b'}, {'h', 'c'}};
    return bytes_of(NAMES[hint], 2);
}

static void note_change(struct walk *walk, enum hint_pass_phase before) {
    walk->seen[before][walk->pass.phase] |= before != walk->pass.phase;
    hint_pass_check(&walk->pass);
}

/* Delivered hints stay, as those for heirs do. */
static void read_next(struct walk *walk) {
    struct hint_pass *pass = &walk->pass;
    if (pass->phase == HINT_PASS_IDLE) {
        hint_pass_begin(pass, HINTS_TO_REPLICA, bytes_of_text("h"), 1);
        walk->delivered = 0;
        return;
    }
    if (pass->phase == HINT_PASS_SUSPENDED) {
        hint_pass_resume(pass);
        return;
    }
    if (!hint_pass_has_room(pass, WINDOW))
        return;
    uint32_t hint = 0;
    int least = pass->next == HINT_CURSOR_AFTER ? 1 : 0;
    while (hint < HINTS && bytes_compare(name_of(hint), buffer_bytes(&pass->cursor)) < least)
        hint++;
    if (hint == HINTS)
        hint_pass_reach_end(pass);
    else
        (void)hint_pass_take(pass, name_of(hint), bytes_of_text("value"), NOW);
}

static void answer(struct walk *walk, uint32_t place, bool is_delivered) {
    struct hint_pass *pass = &walk->pass;
    assert_null(hint_pass_answered(pass, pass->number - 1, place, NOW));
    struct hint_slot *slot = hint_pass_answered(pass, pass->number, place, NOW);
    if (slot == NULL)
        return;
    assert_null(hint_pass_answered(pass, pass->number, place, NOW));
    assert_ptr_equal(hint_pass_settling(pass, pass->number, place), slot);
    walk->delivered |= (uint32_t)is_delivered << (slot->entry.data[1] - 'a');
    if (!is_delivered)
        hint_pass_give_up(pass);
    hint_pass_release(pass, slot, is_delivered);
}

static void take(struct walk *walk, enum event event) {
    struct hint_pass *pass = &walk->pass;
    enum hint_pass_phase before = pass->phase;
    uint32_t number = pass->number, in_flight = pass->in_flight;
    if (event == READ)
        read_next(walk);
    else if (event == PAUSE && before == HINT_PASS_READING)
        hint_pass_pause(pass);
    else if (event == LOSE_LINK)
        hint_pass_lose_link(pass);
    else if (event == ABANDON)
        hint_pass_abandon(pass);
    else if (event != PAUSE)
        answer(walk, event == DELIVER_SECOND, event != REFUSE);
    note_change(walk, before);
    before = pass->phase;
    walk->is_complete = hint_pass_is_drained(pass) && hint_pass_finish(pass);
    note_change(walk, before);
    assert_true(!walk->is_complete || walk->delivered == (1U << HINTS) - 1);
    assert_true(event < LOSE_LINK || in_flight == 0 || pass->number != number);
}

/* Without more trouble it ends, and repeats no more than was under way beside a lost hint. */
static void run_to_end(struct walk *walk) {
    struct hint_pass *pass = &walk->pass;
    bool must_complete = pass->phase != HINT_PASS_IDLE && !pass->leaves_any && pass->has_progress;
    for (uint32_t i = 0; i < 4 * HINTS && pass->phase != HINT_PASS_IDLE; i++)
        take(walk, pass->in_flight == 0                     ? READ
                   : pass->slots[0].state == HINT_SLOT_SENT ? DELIVER_FIRST
                                                            : DELIVER_SECOND);
    assert_int_equal(pass->phase, HINT_PASS_IDLE);
    assert_true(walk->is_complete || !must_complete);
}

static void a_pass_is_complete_only_with_every_hint_and_takes_every_transition(void **state) {
    (void)state;
    struct walk walk = {0};
    uint32_t sequences = 1;
    for (uint32_t i = 0; i < STEPS; i++)
        sequences *= EVENTS;
    for (uint32_t sequence = 0; sequence < sequences; sequence++) {
        take(&walk, READ);
        for (uint32_t i = 0, rest = sequence; i < STEPS; i++, rest /= EVENTS)
            take(&walk, (enum event)(rest % EVENTS));
        run_to_end(&walk);
    }
    for (enum hint_pass_phase from = 0; (int)from < HINT_PASS_PHASES; from++) {
        for (enum hint_pass_phase to = 0; (int)to < HINT_PASS_PHASES; to++)
            assert_int_equal(walk.seen[from][to], from != to && hint_pass_may_become(from, to));
    }
    hint_pass_deinit(&walk.pass);
}

static void a_link_that_carries_one_hint_at_a_time_still_ends_the_pass(void **state) {
    (void)state;
    static const enum event LINK[] = {READ, READ, READ, DELIVER_FIRST, LOSE_LINK};
    struct walk walk = {0};
    uint32_t links = 0;
    for (uint32_t i = 0; !walk.is_complete; i = (i + 1) % (sizeof LINK / sizeof LINK[0])) {
        links += i == 0;
        assert_in_range(links, 1, HINTS);
        take(&walk, LINK[i]);
    }
    hint_pass_deinit(&walk.pass);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pass_is_complete_only_with_every_hint_and_takes_every_transition),
        cmocka_unit_test(a_link_that_carries_one_hint_at_a_time_still_ends_the_pass),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
