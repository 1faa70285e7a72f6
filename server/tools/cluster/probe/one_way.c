#include "server/tools/cluster/probe/one_way.h"

#include "engine/base/prng.h"

#include <stdlib.h>

enum { ROUNDS = 20, PAIRINGS = 8 }; /* it changes little after five rounds */

struct pair {
    double sum;
    uint32_t there, back;
};

static int compare(const void *left, const void *right) {
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

static int compare_pairs(const void *left, const void *right) {
    const struct pair *a = left, *b = right;
    if (a->sum != b->sum)
        return a->sum > b->sum ? 1 : -1;
    return (a->there > b->there) - (a->there < b->there);
}

/* Every way there meets a random way back. */
static void pair_up(const double *ways, struct prng *prng, struct pair *pairs) {
    for (uint32_t i = 0; i < ONE_WAYS; i++) {
        uint32_t place = prng_below(prng, i + 1);
        pairs[i] = (struct pair){.there = i, .back = place < i ? pairs[place].back : i};
        pairs[place].back = i;
    }
    for (uint32_t i = 0; i < ONE_WAYS; i++)
        pairs[i].sum = ways[pairs[i].there] + ways[pairs[i].back];
    qsort(pairs, ONE_WAYS, sizeof *pairs, compare_pairs);
}

static double round_trip_at(const double *round_trips, uint32_t count, uint32_t place) {
    return round_trips[(uint64_t)count * (2 * place + 1) / (2 * ONE_WAYS)];
}

/* Begins with halves. In each round, every pair is compared with the round trip of its rank, and
 * what is missing goes to its two ways, most of it to the longer one. */
void one_way_find(const double *round_trips, uint32_t count, double one_ways[ONE_WAYS]) {
    struct prng prng;
    struct pair pairs[ONE_WAYS];
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < ONE_WAYS; i++)
        one_ways[i] = round_trip_at(round_trips, count, i) / 2;
    for (uint32_t round = 0; round < ROUNDS; round++) {
        double missing[ONE_WAYS] = {0};
        for (uint32_t pairing = 0; pairing < PAIRINGS; pairing++) {
            pair_up(one_ways, &prng, pairs);
            for (uint32_t i = 0; i < ONE_WAYS; i++) {
                const struct pair *pair = &pairs[i];
                if (pair->sum <= 0)
                    continue;
                double share = round_trip_at(round_trips, count, i) / pair->sum - 1;
                missing[pair->there] += share * one_ways[pair->there];
                missing[pair->back] += share * one_ways[pair->back];
            }
        }
        for (uint32_t i = 0; i < ONE_WAYS; i++)
            one_ways[i] += missing[i] / (2 * PAIRINGS);
        qsort(one_ways, ONE_WAYS, sizeof *one_ways, compare);
    }
}

static double share_within(const double *times, uint32_t count, double limit) {
    uint32_t low = 0, high = count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (times[middle] <= limit)
            low = middle + 1;
        else
            high = middle;
    }
    return (double)low / count;
}

/* The medians tell the usual delay. Long times are rare, so a sum is short when both its parts are:
 * the share of short delays is that of short sums, divided by that of short plain times. */
void one_way_find_delay(const double *plain, uint32_t plain_count, const double *delayed,
                        uint32_t delayed_count, double delays[ONE_WAYS]) {
    double median = delayed[delayed_count / 2], usual = median - plain[plain_count / 2];
    usual = usual > 0 ? usual : 0;
    uint32_t filled = ONE_WAYS;
    for (uint32_t i = delayed_count; i-- > delayed_count / 2;) {
        double share = (double)i / delayed_count;
        double plain_share = share_within(plain, plain_count, delayed[i] - usual);
        while (filled > 0 && (filled - 0.5) / ONE_WAYS * plain_share > share)
            delays[--filled] = usual + delayed[i] - median;
    }
    while (filled > 0)
        delays[--filled] = usual;
}
