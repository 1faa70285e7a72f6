#include "reports/visibility.h"

#include "engine/base/check.h"

#include <math.h>
#include <stdlib.h>

/* Reads are fitted in batches, in the order of their times: so many to one stale read at the
 * moment. */
enum { BATCHES_OF_RARE = 16 };

/* Twice the logarithm of the ratio stays below this in 95 of 100 cases, whatever the curve is like.
 * Known only by simulation: 2.27 is from 100,000 samples. */
#define RATIO_USUAL 2.27

/* Neighbouring batches that the fit gives the same share of stale reads, and the logarithms of how
 * likely all reads up to here are: by the fit, and when its shares must keep to one side of the
 * wanted one. */
struct block {
    double reads, stale;
    double fitted, bounded;
};

enum side { ABOVE, BELOW };

static double likelihood_of(const struct block *block, double share) {
    double fresh = block->reads - block->stale;
    return (block->stale > 0 ? block->stale * log(share) : 0) +
           (fresh > 0 ? fresh * log1p(-share) : 0);
}

static bool is_out_of_order(const struct block *before, const struct block *after, enum side side) {
    double left = before->stale * after->reads, right = after->stale * before->reads;
    return side == ABOVE ? left <= right : left >= right;
}

/* Adds a batch after the others, and joins blocks until shares only fall, or with BELOW only rise
 * (the pool of adjacent violators). Returns the new number of blocks. */
static uint32_t add_batch(struct block *blocks, uint32_t count, struct block added, enum side side,
                          double wanted) {
    for (; count > 0 && is_out_of_order(&blocks[count - 1], &added, side); count--) {
        added.reads += blocks[count - 1].reads;
        added.stale += blocks[count - 1].stale;
    }
    double share = added.stale / added.reads;
    double bounded = side == ABOVE ? fmax(share, wanted) : fmin(share, wanted);
    added.fitted = likelihood_of(&added, share);
    added.bounded = likelihood_of(&added, bounded);
    if (count > 0) {
        added.fitted += blocks[count - 1].fitted;
        added.bounded += blocks[count - 1].bounded;
    }
    blocks[count] = added;
    return count + 1;
}

struct curve {
    const uint64_t *reads; /* sorted */
    uint32_t count, batch, batches;
    double wanted;
    double *ratios; /* for the moments before, between and after the batches */
};

static uint32_t batch_end(const struct curve *curve, uint32_t batch) {
    uint64_t end = (uint64_t)curve->batch * (batch + 1);
    return end < curve->count ? (uint32_t)end : curve->count;
}

static struct block batch_at(const struct curve *curve, uint32_t batch) {
    uint32_t begin = curve->batch * batch, end = batch_end(curve, batch);
    struct block made = {.reads = end - begin};
    for (uint32_t i = begin; i < end; i++)
        made.stale += visibility_is_stale(curve->reads[i]);
    return made;
}

static void compare_moments(struct curve *curve) {
    struct block *blocks = calloc(curve->batches, sizeof *blocks);
    CHECK(blocks != NULL);
    uint32_t count = 0;
    curve->ratios[0] = 0;
    for (uint32_t i = 0; i < curve->batches; i++) {
        count = add_batch(blocks, count, batch_at(curve, i), ABOVE, curve->wanted);
        curve->ratios[i + 1] = -2 * blocks[count - 1].bounded;
    }
    double best = blocks[count - 1].fitted;
    count = 0;
    for (uint32_t i = curve->batches; i > 0; i--) {
        curve->ratios[i] += 2 * best - (count > 0 ? 2 * blocks[count - 1].bounded : 0);
        count = add_batch(blocks, count, batch_at(curve, i - 1), BELOW, curve->wanted);
    }
    curve->ratios[0] += 2 * best - 2 * blocks[count - 1].bounded;
    free(blocks);
}

/* The moments that are at most so much less likely than the best, and the next one on each side,
 * because any moment within a batch may be the one. */
static struct interval moments_within(const struct curve *curve, double ratio) {
    uint32_t first = 0, last = curve->batches;
    while (first < curve->batches && curve->ratios[first] > ratio)
        first++;
    while (last > first && curve->ratios[last] > ratio)
        last--;
    last = last < curve->batches ? last + 1 : last;
    uint64_t low = first < 2 ? 0 : curve->reads[batch_end(curve, first - 2) - 1];
    uint64_t high = last == 0 ? 0 : curve->reads[batch_end(curve, last - 1) - 1];
    return (struct interval){.low = (double)visibility_since(low),
                             .high = (double)visibility_since(high)};
}

/* Where the sum of +1 for each fresh read and 1 - rare for each stale one is least. Up to there
 * stale reads are too many, and from there on rare, wherever one looks: it is where the fit crosses
 * the wanted share. */
static double best_moment(const struct curve *curve, uint32_t rare) {
    int64_t sum = 0, least = 0;
    uint64_t moment = 0;
    for (uint32_t i = 0; i < curve->count; i++) {
        sum += visibility_is_stale(curve->reads[i]) ? 1 - (int64_t)rare : 1;
        if (sum >= least)
            continue;
        least = sum;
        moment = visibility_since(curve->reads[i]);
    }
    return (double)moment;
}

/* How much more the runs differ within the interval than chance would make them. */
static double runs_differ(const struct series *reads, struct interval within) {
    struct tally runs[RUNS_MAX];
    for (uint32_t i = 0, at = 0; i < reads->ends.count; i++) {
        runs[i] = (struct tally){0};
        for (; at < reads->ends.items[i]; at++) {
            double since = (double)visibility_since(reads->values.items[at]);
            if (since < within.low || since > within.high)
                continue;
            runs[i].all++;
            runs[i].hits += visibility_is_stale(reads->values.items[at]);
        }
    }
    return interval_design_effect(runs, reads->ends.count);
}

struct interval visibility_moment(const struct series *reads, uint32_t rare) {
    struct curve curve = {.reads = reads->sorted,
                          .count = reads->values.count,
                          .batch = rare / BATCHES_OF_RARE + 1,
                          .wanted = 1.0 / rare};
    if (curve.count == 0)
        return (struct interval){0};
    curve.batches = (curve.count - 1) / curve.batch + 1;
    curve.ratios = calloc(curve.batches + (size_t)1, sizeof *curve.ratios);
    CHECK(curve.ratios != NULL);
    compare_moments(&curve);
    double reach = interval_reach(reads->ends.count) / interval_reach(UINT32_MAX);
    double ratio = RATIO_USUAL * reach * reach;
    struct interval moment = moments_within(&curve, ratio);
    moment = moments_within(&curve, ratio * runs_differ(reads, moment));
    moment.value = best_moment(&curve, rare);
    moment.requests = curve.count;
    moment.low = fmin(moment.low, moment.value);
    moment.high = fmax(moment.high, moment.value);
    free(curve.ratios);
    return moment;
}

struct interval visibility_if_known(const struct series *reads, uint32_t rare,
                                    struct interval moment) {
    uint32_t count = reads->values.count;
    return interval_if(count >= rare &&
                           (double)visibility_since(reads->sorted[count - rare]) >= moment.value,
                       moment);
}
