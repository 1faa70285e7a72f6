#include "harness/explore/storm.h"

#include "harness/explore/draft.h"
#include "harness/explore/steering.h"
#include "harness/explore/storm_parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { STORMS = 300 };

/* Null when the loader refuses it. */
static struct scenario *draw(struct prng *prng) {
    struct buffer text = {0}, problem = {0};
    static struct steering unsteered;
    struct storm_plan plan = steering_plan(&unsteered, prng);
    storm_draw(prng, &plan, &text);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "storm", &problem);
    buffer_deinit(&text);
    buffer_deinit(&problem);
    return scenario;
}

static void add_kinds(const char *faults, uint64_t *kinds) {
    static const char KEY[] = "{kind: ";
    while (faults != NULL && (faults = strstr(faults, KEY)) != NULL) {
        faults += strlen(KEY);
        *kinds |= (uint64_t)1 << draft_kind_of_word(bytes_of(faults, strcspn(faults, ",}")));
    }
}

/* A part that the loader always refuses would be missed by nobody. */
static void most_storms_are_scenarios_and_all_parts_occur(void **state) {
    (void)state;
    struct prng prng;
    uint64_t wanted = 0, kinds = 0;
    uint32_t valid = 0, crowds = 0, strict = 0, updates = 0;
    for (uint32_t i = 0; i < STORM_GUST_COUNT; i++)
        add_kinds(STORM_GUSTS[i], &wanted);
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++)
        add_kinds(STORM_FEATURES[i].faults, &wanted);
    prng_init(&prng, 1, 1);
    /* The rarest feature may take more draws. */
    for (uint32_t i = 0; i < STORMS || ((wanted & ~kinds) != 0 && i < 10 * STORMS); i++) {
        struct scenario *storm = draw(&prng);
        if (storm == NULL)
            continue;
        for (uint32_t j = 0; j < storm->fault_count; j++)
            kinds |= (uint64_t)1 << storm->faults[j].kind;
        if (i >= STORMS) {
            scenario_destroy(storm);
            continue;
        }
        valid++;
        strict += storm->cluster.keyspaces[0].strict;
        updates += scenario_has_updates(storm);
        for (uint32_t j = 0; j < storm->group_count; j++)
            crowds += strcmp(storm->groups[j].name, "crowd") == 0;
        scenario_destroy(storm);
    }
    assert_in_range(valid, STORMS * 9 / 10, STORMS);
    assert_int_equal(wanted & ~kinds, 0);
    assert_true(crowds > 0 && strict > STORMS / 8 && updates > STORMS / 8);
}

static void a_storm_has_many_short_faults_under_a_drawn_load(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 2, 1);
    for (uint32_t i = 0; i < STORMS / 10; i++) {
        struct scenario *storm = draw(&prng);
        if (storm == NULL)
            continue;
        uint64_t timeout = storm->cluster.node.request_timeout.nanoseconds;
        uint32_t short_ones = 0;
        for (uint32_t j = 0; j < storm->fault_count; j++)
            short_ones += storm->faults[j].last.high <= 2 * timeout;
        assert_in_range(short_ones, 4, 100);
        assert_in_range(storm->duration.nanoseconds / timeout, 12, 60);
        assert_int_equal(storm->operation_count, 0);
        scenario_destroy(storm);
    }
}

static void a_storm_follows_its_plan(void **state) {
    (void)state;
    struct prng prng;
    struct storm_plan plan = {.aims = {[1] = MARK_SCRUB_ENDED}};
    uint32_t aimed = 0;
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        const char *faults = STORM_FEATURES[i].faults;
        plan.pressed |= (uint64_t)(faults != NULL && strstr(faults, "wrong_tree") != NULL) << i;
    }
    prng_init(&prng, 3, 1);
    for (uint32_t i = 0; i < STORMS / 10; i++) {
        struct buffer text = {0};
        storm_draw(&prng, &plan, &text);
        buffer_put_u8(&text, 0);
        assert_non_null(strstr((const char *)text.data, "kind: wrong_tree"));
        assert_null(strstr((const char *)text.data, "bit_rot"));
        aimed += strstr((const char *)text.data, "mark: scrub_ended") != NULL;
        buffer_deinit(&text);
    }
    assert_true(aimed > STORMS / 20);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(most_storms_are_scenarios_and_all_parts_occur),
        cmocka_unit_test(a_storm_has_many_short_faults_under_a_drawn_load),
        cmocka_unit_test(a_storm_follows_its_plan),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
