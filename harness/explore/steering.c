#include "harness/explore/steering.h"

#include "harness/explore/storm_parts.h"

enum { PRESSED_MIN = 2, PRESSED_MAX = 3, SCALE = 1000 };

static uint32_t draw_weighted(struct prng *prng, const uint64_t *weights, uint32_t count) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < count; i++)
        sum += weights[i];
    CHECK(sum > 0);
    uint32_t drawn = 0;
    for (uint64_t lot = prng_below_u64(prng, sum); drawn + 1 < count && lot >= weights[drawn];
         drawn++)
        lot -= weights[drawn];
    return drawn;
}

/* Yield and work are counted in average storms. A feature begins as if one storm had yielded twice
 * the average, so that each is tried early. Marks do not show every bug, so none is given up. */
static uint64_t weight_of(const struct steering *steering, uint32_t feature) {
    enum { GAIN_MIN = SCALE / 2, GAIN_MAX = 3 * SCALE };
    const struct feature_yield *yield = &steering->yields[feature];
    uint64_t average_work = 1 + steering->work / (steering->storms + 1);
    uint64_t pairs = SCALE * yield->sole_pairs * steering->storms / (steering->sole_pairs + 1);
    uint64_t work = SCALE * yield->work / average_work;
    uint64_t gain = SCALE * (pairs + (uint64_t)2 * SCALE) / (work + SCALE);
    gain = gain < GAIN_MIN ? GAIN_MIN : gain > GAIN_MAX ? GAIN_MAX : gain;
    return STORM_FEATURES[feature].weight * gain * gain;
}

/* At marks that the pressed features often reach, and other storms seldom do. */
static void aim(const struct steering *steering, struct prng *prng, struct storm_plan *plan) {
    uint64_t weights[MARK_COUNT];
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++) {
        uint64_t chance = 0;
        for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
            const struct feature_yield *yield = &steering->yields[i];
            uint64_t own = SCALE * yield->mark_storms[mark] / (yield->storms + 1);
            if (storm_presses(plan, i) && own > chance)
                chance = own;
        }
        weights[mark] = 1 + chance * chance * steering->storms / (steering->mark_storms[mark] + 1);
    }
    for (uint32_t i = 0; i < STORM_AIMS; i++)
        plan->aims[i] = (enum mark)draw_weighted(prng, weights, MARK_COUNT);
}

struct storm_plan steering_plan(const struct steering *steering, struct prng *prng) {
    struct storm_plan plan = {0};
    uint64_t weights[STORM_FEATURES_MAX];
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++)
        weights[i] = weight_of(steering, i);
    for (uint64_t left = prng_between(prng, PRESSED_MIN, PRESSED_MAX); left > 0; left--) {
        uint32_t feature = draw_weighted(prng, weights, STORM_FEATURE_COUNT);
        plan.pressed |= (uint64_t)1 << feature;
        weights[feature] = 0;
    }
    aim(steering, prng, &plan);
    return plan;
}

static void count_pair(struct steering *steering, uint32_t pair, uint64_t pressed) {
    uint64_t former = steering->sole_storm[pair], sole = steering->is_reached[pair] ? 0 : pressed;
    steering->is_reached[pair] = true;
    steering->sole_storm[pair] = sole;
    if (former == sole)
        return;
    steering->sole_pairs = steering->sole_pairs + (sole != 0) - (former != 0);
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        steering->yields[i].sole_pairs += sole >> i & 1;
        steering->yields[i].sole_pairs -= former >> i & 1;
    }
}

void steering_learn(struct steering *steering, const struct storm_plan *plan,
                    const struct features *reached, uint64_t work) {
    CHECK(plan->pressed != 0 && work > 0);
    steering->storms++;
    steering->work += work;
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++)
        steering->mark_storms[mark] += reached->hits[mark] > 0;
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        struct feature_yield *yield = &steering->yields[i];
        if (!storm_presses(plan, i))
            continue;
        yield->storms++;
        yield->work += work;
        for (uint32_t mark = 0; mark < MARK_COUNT; mark++)
            yield->mark_storms[mark] += reached->hits[mark] > 0;
    }
    for (uint32_t pair = 0; pair < MARK_PAIRS; pair++) {
        if (reached->has_pair[pair])
            count_pair(steering, pair, plan->pressed);
    }
}
