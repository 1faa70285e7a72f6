/* Which settings another one beats. */
#include "reports/tradeoff/tradeoff.h"

#include <math.h>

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
    contest->is_worse |= !interval_is_known(own) && own.requests > 0;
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

/* More is better, and no measurement outweighs it. */
static void weigh_promise(struct contest *contest, uint32_t own, uint32_t other,
                          const char *respect) {
    weigh(contest, interval_exactly(other), interval_exactly(own), 0, respect);
}

/* In what `own` is better, if it is worse in nothing; else null. A greater N buys durability with
 * disk space, and a mode changes what commands do, so rows that differ in these never beat each
 * other. */
static const char *beats(const struct tradeoff_row *own, const struct tradeoff_row *other,
                         int lead) {
    const struct tradeoff_setting *one = &own->setting, *two = &other->setting;
    if (one->n != two->n || own->mode != other->mode || (other->guarantees & ~own->guarantees) != 0)
        return NULL;
    struct contest contest = {.better_in =
                                  own->guarantees != other->guarantees ? "guarantees more" : NULL};
    weigh_promise(&contest, one->w, two->w, "has more copies of an acknowledged write");
    weigh_promise(&contest, tradeoff_setting_synced(one), tradeoff_setting_synced(two),
                  "syncs more copies of a write");
    weigh_promise(&contest, one->pr, two->pr, "reads from more replicas that are no fallbacks");
    weigh_promise(&contest, one->pw, two->pw, "writes to more replicas that are no fallbacks");
    weigh_amount(&contest, own->reads[lead], other->reads[lead], "has faster reads");
    weigh_amount(&contest, own->writes[lead], other->writes[lead], "has faster writes");
    weigh_amount(&contest, own->fresh_after, other->fresh_after, "shows a write sooner");
    weigh_amount(&contest, interval_exactly(traffic_per_request(own->traffic)),
                 interval_exactly(traffic_per_request(other->traffic)), "needs less traffic");
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        for (int kind = 0; kind < REQUEST_KINDS; kind++)
            weigh_answers(&contest, own->during[during].by_kind[kind],
                          other->during[during].by_kind[kind]);
        weigh_stale(&contest, own->during[during].stale, other->during[during].stale);
    }
    return contest.is_worse ? NULL : contest.better_in;
}

void tradeoff_compare(struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        struct tradeoff_row *row = &tradeoff->rows[i];
        row->beaten_by = NULL;
        for (uint32_t j = 0; j < tradeoff->count && row->beaten_by == NULL; j++) {
            row->beaten_in = beats(&tradeoff->rows[j], row, tradeoff->lead);
            row->beaten_by = row->beaten_in != NULL ? &tradeoff->rows[j] : NULL;
        }
    }
}
