/* Many little worlds in which nodes agree on maps while everything goes wrong. map_flock.h
 * says what is checked after every event.
 *
 *     SEED=7 build/debug/bin/agreement_chaos_test           again, what failed with seed 7
 *     SEEDS=100000 build/release/bin/agreement_chaos_test   a long run
 */
#include "tests/cluster/support/map_flock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>

enum { SEEDS = 2000, STEPS = 200, STEP_MAX = 40, LONG_ENOUGH = 3000 };

/* Null when the change that was drawn makes no sense. */
static struct cluster_map *draw_change(struct flock *flock, uint32_t node) {
    const struct cluster_map *map = flock_map(flock, node);
    if (map == NULL)
        return NULL;
    if (agreement_is_outlived(flock->nodes[node].agreement))
        return flock_renew(flock, node);
    uint32_t old = prng_below(&flock->prng, FLOCK_NODES);
    uint32_t new = prng_below(&flock->prng, FLOCK_NODES);
    switch (prng_below(&flock->prng, 8)) {
    case 0:
        return flock_new_name(flock, map);
    case 1:
        return flock_stage(map, MAP_ADD, old, new);
    case 2:
        return flock_stage(map, MAP_REMOVE, old, new);
    case 3:
        return flock_stage(map, MAP_REPLACE, old, new);
    case 4:
    case 5:
        return flock_commit(map);
    default:
        return flock_finish(map, prng_u32(&flock->prng));
    }
}

/* An operator who has named a node names it again: those who have accepted that shut it out. */
static uint32_t victim_of(const struct flock *flock) {
    return 1u << flock->seed % 7;
}

/* Gives up one of three or more voters, though it runs: every majority has another member. */
static struct cluster_map *draw_force(struct flock *flock, uint32_t node) {
    const struct cluster_map *map = flock_map(flock, node);
    uint16_t voters[MAP_VOTERS_MAX];
    if (map == NULL || cluster_map_voters(map, voters) < 3)
        return NULL;
    return flock_force(flock, map, victim_of(flock));
}

/* --- faults ----------------------------------------------------------------------------------- */

/* A voter whose disk is lost counts as dead until the others have agreed on its new life. So one
 * disk is lost at a time, and only when all members have the newest map. */
static bool may_wipe(const struct flock *flock) {
    const struct map_contents *newest = cluster_map_contents(flock->newest);
    uint16_t voters[MAP_VOTERS_MAX];
    if (cluster_map_voters(flock->newest, voters) < 2)
        return false;
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        if (flock_place(flock->newest, i) == MAP_MEMBER_NONE)
            continue;
        const struct cluster_map *known = flock_map(flock, i);
        if (known == NULL || cluster_map_contents(known)->version != newest->version ||
            agreement_is_outlived(flock->nodes[i].agreement))
            return false;
    }
    return true;
}

/* False after two faults at once: some voters have left, and another has lost its disk. Half of
 * them can let one in again whose disk was lost. */
static bool enough_are_left(const struct flock *flock) {
    uint16_t voters[MAP_VOTERS_MAX];
    uint32_t count = cluster_map_voters(flock->newest, voters);
    uint32_t left = 0;
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        uint16_t place = flock_place(flock->newest, i);
        for (uint32_t j = 0; j < count; j++)
            left += voters[j] == place && !agreement_is_outlived(flock->nodes[i].agreement);
    }
    return left * 2 >= count;
}

static void disturb(struct flock *flock) {
    uint32_t node = prng_below(&flock->prng, FLOCK_NODES);
    switch (prng_below(&flock->prng, 10)) {
    case 0:
    case 1:
        flock_crash(flock, node);
        break;
    case 5: /* a loss of power */
        for (uint32_t i = 0; i < FLOCK_NODES; i++)
            flock_crash(flock, i);
        for (uint32_t i = 0; i < FLOCK_NODES; i++)
            flock_start(flock, i);
        break;
    case 2:
        flock->side = prng_u32(&flock->prng);
        break;
    case 3:
        flock->side = 0;
        break;
    case 4:
        if (may_wipe(flock))
            flock_wipe(flock, node);
        break;
    default:
        flock_start(flock, node);
        break;
    }
}

static void calm_down(struct flock *flock) {
    flock->side = 0;
    flock->loss_percent = 0;
    for (uint32_t i = 0; i < FLOCK_NODES; i++)
        flock_start(flock, i);
    flock_run(flock, LONG_ENOUGH);
    /* Each time an earlier change may have to be completed first. */
    for (uint32_t step = 0; step < 3 * FLOCK_NODES; step++) {
        uint32_t i = step % FLOCK_NODES;
        bool is_lost =
            flock_map(flock, i) != NULL && agreement_is_outlived(flock->nodes[i].agreement);
        (void)flock_propose(flock, i, is_lost ? flock_renew(flock, i) : NULL);
        flock_run(flock, LONG_ENOUGH);
    }
}

/* Some node of the newest map changes a name. It may have to try more than once, where an earlier
 * change was left in doubt. */
static bool can_change(struct flock *flock) {
    for (uint32_t attempt = 0; attempt < 5; attempt++) {
        uint32_t node = 0;
        while (flock_place(flock->newest, node) == MAP_MEMBER_NONE ||
               (flock->lost >> node & 1) != 0)
            node++;
        const struct cluster_map *map = flock_map(flock, node);
        struct cluster_map *next = map == NULL ? NULL : flock_new_name(flock, map);
        if (map != NULL && next == NULL)
            next = flock_cancel(map); /* a plan that has become impossible */
        bool proposed = flock_propose(flock, node, next);
        flock_run(flock, LONG_ENOUGH);
        if (proposed && flock->nodes[node].outcome == AGREEMENT_CHOSEN)
            return true;
    }
    return false;
}

static uint64_t first_seed(void) {
    return getenv("SEED") == NULL ? 1 : strtoull(getenv("SEED"), NULL, 10);
}

static uint64_t seed_count(uint64_t usual) {
    return getenv("SEEDS") != NULL  ? strtoull(getenv("SEEDS"), NULL, 10)
           : getenv("SEED") != NULL ? 1
                                    : usual;
}

static struct flock *live_through(uint64_t seed, uint32_t steps, bool forces) {
    struct flock *flock = flock_create(seed, 1 + (uint32_t)seed % 5);
    flock->loss_percent = prng_below(&flock->prng, 30);
    flock->twice_percent = prng_below(&flock->prng, 30);
    flock->delay_max = 1 + prng_below(&flock->prng, 50);
    for (uint32_t step = 0; step < steps; step++) {
        uint32_t node = prng_below(&flock->prng, FLOCK_NODES);
        bool is_forced = forces && prng_chance(&flock->prng, 1, 8);
        (void)flock_propose(flock, node,
                            is_forced ? draw_force(flock, node) : draw_change(flock, node));
        if (prng_chance(&flock->prng, 1, 4))
            disturb(flock);
        flock_run(flock, prng_below(&flock->prng, STEP_MAX));
    }
    return flock;
}

static void no_version_has_two_maps_whatever_happens(void **state) {
    (void)state;
    uint64_t first = first_seed(), seeds = seed_count(SEEDS);
    uint64_t versions = 0;
    uint64_t stuck = 0;
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        struct flock *flock = live_through(seed, STEPS, false);
        calm_down(flock);
        if (enough_are_left(flock))
            CLAIM(flock, can_change(flock));
        else
            stuck++;
        versions += cluster_map_contents(flock->newest)->version;
        flock_destroy(flock);
    }
    /* The test would prove little if the nodes agreed on few maps, or could often agree no more. */
    assert_true(versions >= 5 * seeds && stuck <= seeds / 100);
}

/* An operator asks a member with the newest map, and again until all agree: an old map may lack
 * some that stay. False when no serving member is left. */
static bool force(struct flock *flock) {
    for (uint32_t attempt = 0; attempt < 20; attempt++) {
        uint32_t node = 0;
        while (node < FLOCK_NODES &&
               ((flock->lost >> node & 1) != 0 ||
                flock->nodes[node].version != cluster_map_contents(flock->newest)->version ||
                flock_place(flock->newest, node) == MAP_MEMBER_NONE))
            node++;
        struct cluster_map *forced =
            node == FLOCK_NODES ? NULL : flock_force(flock, flock_map(flock, node), flock->lost);
        bool proposed = flock_propose(flock, node % FLOCK_NODES, forced);
        flock_run(flock, LONG_ENOUGH);
        if (proposed && flock->nodes[node].outcome == AGREEMENT_CHOSEN)
            return true;
    }
    const struct map_contents *newest = cluster_map_contents(flock->newest);
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        uint16_t place = flock_place(flock->newest, i);
        CLAIM(flock, (flock->lost >> i & 1) != 0 || place == MAP_MEMBER_NONE ||
                         newest->members[place].standing != STANDING_SERVING);
    }
    return false;
}

static uint32_t strangers(const struct flock *flock) {
    uint32_t nodes = 0;
    for (uint32_t i = 0; i < FLOCK_NODES; i++)
        nodes |= (uint32_t)(flock_place(flock->newest, i) == MAP_MEMBER_NONE) << i;
    return nodes;
}

/* In the midst of changes, forced ones among them, any members die or lose their disks. The dead
 * come back after the operator has given them up, and propose what they like. */
static void those_who_stay_go_on_with_one_map_whoever_is_lost(void **state) {
    (void)state;
    uint64_t first = first_seed(), seeds = seed_count(SEEDS / 4), forced = 0;
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        struct flock *flock = live_through(seed, (uint32_t)seed % STEPS, true);
        uint32_t dead = prng_u32(&flock->prng) | victim_of(flock), wiped = prng_u32(&flock->prng);
        flock_lose(flock, dead | strangers(flock), wiped & prng_u32(&flock->prng));
        flock->side = 0;
        if (flock->newest != NULL && force(flock)) {
            forced++;
            flock->lost |= strangers(flock); /* newcomers of whom only the lost knew */
            for (uint32_t step = 0; step < STEPS; step++) {
                uint32_t node = prng_below(&flock->prng, FLOCK_NODES);
                flock_start(flock, node);
                if ((flock->lost >> node & 1) != 0)
                    (void)flock_propose(flock, node, draw_change(flock, node));
                flock_run(flock, prng_below(&flock->prng, STEP_MAX));
            }
            calm_down(flock);
            CLAIM(flock, can_change(flock));
        }
        flock_destroy(flock);
    }
    assert_true(forced >= seeds / 3);
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_version_has_two_maps_whatever_happens),
        cmocka_unit_test(those_who_stay_go_on_with_one_map_whoever_is_lost),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
