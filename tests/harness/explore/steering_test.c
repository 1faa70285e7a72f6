#include "harness/explore/steering.h"

#include "harness/explore/storm_parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

enum { STORMS = 400, WORK = 10000 };

/* How the storms of one feature differ from all others, each of which has one new pair. */
struct oddity {
    uint32_t new_pairs, common_pairs, work;
};

struct tally {
    uint32_t pressed, aimed; /* storms with that feature; their aims at its own mark */
};

static struct tally search_with(struct oddity oddity) {
    struct steering *steering = calloc(1, sizeof *steering);
    struct features *reached = features_create();
    struct tally tally = {0};
    struct prng prng;
    uint32_t odd = 0, next_pair = oddity.common_pairs;
    while (STORM_FEATURES[odd].weight < 20)
        odd++;
    prng_init(&prng, 1, 1);
    for (uint32_t storm = 0; storm < STORMS; storm++) {
        struct storm_plan plan = steering_plan(steering, &prng);
        assert_in_range(__builtin_popcountll(plan.pressed), 2, 3);
        bool is_odd = storm_presses(&plan, odd);
        tally.pressed += is_odd;
        tally.aimed += is_odd && plan.aims[0] == MARK_SCRUB_ENDED;
        *reached = (struct features){.hits = {[MARK_RESTARTED] = 1, [MARK_SCRUB_ENDED] = is_odd}};
        for (uint32_t i = 0; i < oddity.common_pairs; i++)
            reached->has_pair[i] = is_odd;
        for (uint32_t left = is_odd ? oddity.new_pairs : 1; left > 0; left--)
            reached->has_pair[next_pair++] = true;
        steering_learn(steering, &plan, reached, is_odd ? oddity.work : WORK);
    }
    features_destroy(reached);
    free(steering);
    return tally;
}

static void features_are_pressed_by_their_new_pairs_for_their_work(void **state) {
    (void)state;
    uint32_t usual = search_with((struct oddity){1, 0, WORK}).pressed;
    assert_true(search_with((struct oddity){20, 0, WORK}).pressed > 2 * usual);
    assert_true(search_with((struct oddity){1, 2000, WORK}).pressed < 3 * usual / 2);
    assert_in_range(search_with((struct oddity){1, 0, 20 * WORK}).pressed, 1, usual / 2);
    assert_in_range(search_with((struct oddity){0, 0, WORK}).pressed, usual / 8, usual / 2);
}

static void faults_are_aimed_at_the_rare_marks_of_the_pressed_features(void **state) {
    (void)state;
    struct tally tally = search_with((struct oddity){1, 0, WORK});
    assert_true(tally.aimed > 2 * tally.pressed / 3);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(features_are_pressed_by_their_new_pairs_for_their_work),
        cmocka_unit_test(faults_are_aimed_at_the_rare_marks_of_the_pressed_features),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
