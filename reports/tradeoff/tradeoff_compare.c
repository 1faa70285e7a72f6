/* Which settings another one beats. */
#include "reports/tradeoff/tradeoff.h"

#include <math.h>

/* Differences that nobody would choose by: a part of an amount, and points of a share. */
static const double ALIKE_PART = 0.05, ALIKE_POINTS = 0.01;

struct contest {
    bool is_worse;
    const char *better_in;
};

/* Less is better. To be better takes intervals that do not meet. To be worse takes only the
 * measured value: wide intervals must not pass a setting off as no worse. */
static void weigh(struct contest *contest, struct interval own, struct interval other, double alike,
                  const char *respect) {
    contest->is_worse |=
        own.value > other.value + alike || interval_is_known(own) != interval_is_known(other);
    if (contest->better_in == NULL && own.high < other.low && own.value < other.value - alike)
        contest->better_in = respect;
}

static void weigh_amount(struct contest *contest, struct interval own, struct interval other,
                         const char *respect) {
    contest->is_worse |= !interval_is_known(own);
    weigh(contest, own, other, ALIKE_PART * fmin(own.value, other.value), respect);
}

static void weigh_answers(struct contest *contest, struct interval own, struct interval other) {
    /* More is better, so the two change places. */
    weigh(contest, other, own, ALIKE_POINTS, "answers more requests in a fault");
}

/* A setting that answers hardly any read has lost by its answers already. */
static void weigh_stale(struct contest *contest, struct interval own, struct interval other) {
    if (own.requests >= SHARE_REQUESTS_MIN && other.requests >= SHARE_REQUESTS_MIN)
        weigh(contest, own, other, ALIKE_POINTS, "has fewer stale reads in a fault");
}

static struct interval exactly(double value) {
    return (struct interval){.value = value, .low = value, .high = value};
}

/* More is better, and no measurement outweighs it. */
static void weigh_promise(struct contest *contest, uint32_t own, uint32_t other,
                          const char *respect) {
    weigh(contest, exactly(other), exactly(own), 0, respect);
}

/* In what `own` is better, if it is worse in nothing; else null. A greater N buys durability with
 * disk space, so settings that differ in N never beat each other. */
static const char *beats(const struct tradeoff_row *own, const struct tradeoff_row *other) {
    const struct tradeoff_setting *one = &own->setting, *two = &other->setting;
    struct contest contest = {.is_worse = one->n != two->n};
    weigh_promise(&contest, tradeoff_setting_overlaps(one), tradeoff_setting_overlaps(two),
                  "can guarantee fresh reads");
    weigh_promise(&contest, tradeoff_setting_can_be_linearizable(one),
                  tradeoff_setting_can_be_linearizable(two), "can be linearizable");
    weigh_promise(&contest, one->w, two->w, "has more copies of an acknowledged write");
    weigh_promise(&contest, tradeoff_setting_synced(one), tradeoff_setting_synced(two),
                  "syncs more copies of a write");
    weigh_promise(&contest, one->pr, two->pr, "reads from more replicas that are no fallbacks");
    weigh_promise(&contest, one->pw, two->pw, "writes to more replicas that are no fallbacks");
    weigh_amount(&contest, own->reads[own->lead], other->reads[own->lead], "has faster reads");
    weigh_amount(&contest, own->writes[own->lead], other->writes[own->lead], "has faster writes");
    weigh_amount(&contest, own->fresh_after, other->fresh_after, "shows a write sooner");
    weigh_amount(&contest, exactly(traffic_per_request(own->traffic)),
                 exactly(traffic_per_request(other->traffic)), "needs less traffic");
    for (int i = 0; i < QUORUMS; i++) {
        for (int kind = 0; kind < REQUEST_KINDS; kind++)
            weigh_answers(&contest, own->in_faults[i].by_kind[kind],
                          other->in_faults[i].by_kind[kind]);
        weigh_answers(&contest, own->in_split[i].answered, other->in_split[i].answered);
        weigh_stale(&contest, own->in_faults[i].stale, other->in_faults[i].stale);
        weigh_stale(&contest, own->in_split[i].stale, other->in_split[i].stale);
    }
    return contest.is_worse ? NULL : contest.better_in;
}

void tradeoff_compare(struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        struct tradeoff_row *row = &tradeoff->rows[i];
        row->beaten_by = NULL;
        for (uint32_t j = 0; j < tradeoff->count && row->beaten_by == NULL; j++) {
            row->beaten_in = beats(&tradeoff->rows[j], row);
            row->beaten_by = row->beaten_in != NULL ? &tradeoff->rows[j] : NULL;
        }
    }
}
