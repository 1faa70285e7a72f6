/* The judgement without a search against one that tries every order, and against the model. */
#include "harness/judge/oracles/register_order.h"

#include "engine/base/check.h"
#include "engine/base/prng.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

enum { OPERATIONS_MAX = 7, PLACES_MAX = 2 * OPERATIONS_MAX, CLIENTS = 4, HISTORIES = 100000 };

struct register_operation {
    uint32_t from, until;
    uint32_t value; /* 0: absent */
    bool writes;
};

/* With `searches`, a last command that demands nothing closes the fast path. */
static bool finds_order(const struct register_operation *operations, uint32_t count, bool searches,
                        struct order_conflict *conflict) {
    struct ordered_command commands[OPERATIONS_MAX + 1];
    for (uint32_t i = 0; i < count; i++) {
        const struct register_operation *operation = &operations[i];
        struct shown value = {.exists = operation->value != 0, .write = operation->value};
        commands[i] = operation->writes
                          ? (struct ordered_command){.effect = LEAVES_VALUE, .left = value}
                          : (struct ordered_command){.need = NEEDS_VALUE, .found = value};
        commands[i].deadline_effect = operation->writes ? CLEARS_DEADLINE : KEEPS_DEADLINE;
        commands[i].from = operation->from;
        commands[i].until = operation->until;
    }
    if (searches)
        commands[count++] = (struct ordered_command){.from = PLACES_MAX, .until = PLACES_MAX + 1};
    assert_int_equal(register_takes(commands, count), !searches);
    return command_order_find(commands, count, conflict) == ORDER_FOUND;
}

struct small_history {
    struct register_operation operations[OPERATIONS_MAX];
    uint32_t count;
};

/* --- every order ------------------------------------------------------------------------------ */

/* Goes from state to state: which operations have not taken effect (bits), what the register has,
 * and the last place that has passed. */
struct search {
    const struct small_history *history;
    bool seen[1 << OPERATIONS_MAX][OPERATIONS_MAX + 1][PLACES_MAX];
};

static bool has_order(struct search *search, uint32_t left, uint32_t value, uint32_t now);

/* Lets the operation take effect. */
static bool goes_on_with(struct search *search, uint32_t left, uint32_t value, uint32_t now,
                         const struct register_operation *operation) {
    uint32_t bit = (uint32_t)1 << (operation - search->history->operations);
    uint32_t next = operation->from > now ? operation->from : now;
    if (!operation->writes && operation->value != value)
        return false;
    return (left & bit) != 0 && next < operation->until &&
           has_order(search, left & ~bit, operation->value, next);
}

static bool has_order(struct search *search, uint32_t left, uint32_t value, uint32_t now) {
    const struct small_history *history = search->history;
    bool is_over = true;
    if (search->seen[left][value][now])
        return false;
    search->seen[left][value][now] = true;
    for (uint32_t i = 0; i < history->count; i++)
        is_over =
            is_over && ((left >> i & 1) == 0 || history->operations[i].until == ORDER_IN_DOUBT);
    for (uint32_t i = 0; i < history->count && !is_over; i++) {
        if (goes_on_with(search, left, value, now, &history->operations[i]))
            return true;
    }
    return is_over;
}

/* --- histories drawn at random ---------------------------------------------------------------- */

static void end_one(struct small_history *history, struct prng *prng, uint32_t *under_way,
                    uint32_t place) {
    struct register_operation *operation = &history->operations[*under_way];
    *under_way = UINT32_MAX;
    operation->until = place;
    if (operation->writes && prng_below(prng, 6) == 0)
        operation->until = ORDER_IN_DOUBT;
}

static void begin_one(struct small_history *history, struct prng *prng, uint32_t *under_way,
                      uint32_t place) {
    bool writes = prng_below(prng, 2) == 0;
    bool deletes = writes && prng_below(prng, 3) == 0;
    uint32_t value = writes ? deletes ? 0 : history->count + 1 : prng_below(prng, OPERATIONS_MAX);
    *under_way = history->count;
    history->operations[history->count++] = (struct register_operation){
        .from = place, .until = ORDER_IN_DOUBT, .value = value, .writes = writes};
}

/* Reads of values that were never written make most histories impossible, so they give nothing. */
static void settle_reads(struct small_history *history) {
    for (uint32_t i = 0; i < history->count; i++) {
        struct register_operation *read = &history->operations[i];
        if (read->writes || read->value == 0)
            continue;
        bool is_written = read->value <= history->count &&
                          history->operations[read->value - 1].writes &&
                          history->operations[read->value - 1].value == read->value;
        read->value = is_written ? read->value : 0;
    }
}

static void draw_history(struct small_history *history, struct prng *prng) {
    uint32_t under_way[CLIENTS], open = 0, wanted = 2 + prng_below(prng, OPERATIONS_MAX - 1);
    memset(under_way, 0xff, sizeof under_way);
    history->count = 0;
    for (uint32_t place = 0; history->count < wanted || open > 0;) {
        uint32_t *client = &under_way[prng_below(prng, CLIENTS)];
        if (*client != UINT32_MAX) {
            end_one(history, prng, client, place++);
            open--;
        } else if (history->count < wanted) {
            begin_one(history, prng, client, place++);
            open++;
        }
    }
    settle_reads(history);
}

static void print_history(const struct small_history *history) {
    for (uint32_t i = 0; i < history->count; i++) {
        const struct register_operation *operation = &history->operations[i];
        print_error("  %u..%d %s %u\n", operation->from, (int)operation->until,
                    operation->writes ? "writes" : "reads", operation->value);
    }
}

static void it_agrees_with_a_search_through_every_order(void **state) {
    (void)state;
    struct prng prng;
    uint32_t with_order = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < HISTORIES; i++) {
        struct small_history history;
        struct order_conflict conflict;
        draw_history(&history, &prng);
        struct search search = {.history = &history};
        bool expected = has_order(&search, ((uint32_t)1 << history.count) - 1, 0, 0);
        bool found = finds_order(history.operations, history.count, false, &conflict);
        if (found != expected || (i % 8 == 0 && finds_order(history.operations, history.count, true,
                                                            &conflict) != found)) {
            print_history(&history);
            fail_msg("history %u %s an order", i, expected ? "has" : "has not");
        }
        with_order += expected;
    }
    assert_true(with_order > HISTORIES / 10 && with_order < HISTORIES - HISTORIES / 10);
}

/* --- what it says ----------------------------------------------------------------------------- */

static void a_value_that_comes_back_after_another_is_named(void **state) {
    (void)state;
    struct order_conflict conflict;
    struct register_operation operations[] = {
        {.from = 0, .until = 3, .value = 7, .writes = true},
        {.from = 1, .until = 6, .value = 8, .writes = true},
        {.from = 2, .until = 4, .value = 7},
        {.from = 5, .until = 7, .value = 8},
        {.from = 8, .until = 9, .value = 7},
    };
    assert_true(finds_order(operations, 4, false, &conflict));
    assert_false(finds_order(operations, 5, false, &conflict));
    assert_int_equal(conflict.kind, CONFLICT_BETWEEN);
    assert_int_equal(conflict.value, 7);
    assert_int_equal(conflict.other, 8);
    assert_int_equal(conflict.known, 3);
    assert_int_equal(conflict.asked, 8);
    assert_int_equal(conflict.culprit, 4);
}

static void one_delete_explains_no_absence_before_and_after_a_write(void **state) {
    (void)state;
    struct order_conflict conflict;
    struct register_operation operations[] = {
        {.from = 0, .until = 1, .value = 7, .writes = true},
        {.from = 2, .until = 11, .value = 0, .writes = true},
        {.from = 3, .until = 4, .value = 0},
        {.from = 5, .until = 6, .value = 8, .writes = true},
        {.from = 7, .until = 8, .value = 0},
    };
    assert_false(finds_order(operations, 5, false, &conflict));
    assert_int_equal(conflict.kind, CONFLICT_ABSENT);
    assert_int_equal(conflict.value, 8);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_agrees_with_a_search_through_every_order),
        cmocka_unit_test(a_value_that_comes_back_after_another_is_named),
        cmocka_unit_test(one_delete_explains_no_absence_before_and_after_a_write),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
