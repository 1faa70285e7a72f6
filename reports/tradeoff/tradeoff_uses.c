/* What to begin with for three common uses: the cheapest setting that meets the need. */
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <math.h>

/* Of requests during the faults. */
static const double SHARE_NEEDED = 0.99;
/* Traffic that is greater by so little costs the same. */
static const double TRAFFIC_ALIKE = 1.1;

enum promise { PROMISE_NONE, PROMISE_OVERLAP, PROMISE_LINEARIZABLE };

struct use {
    const char *name, *mark, *need;
    const char *keyspace; /* its settings before N, R and W */
    enum promise promise;
    bool must_answer[REQUEST_KINDS]; /* during the faults */
    bool reads_first;                /* a change is a read and then a write */
};

static const struct use USES[TRADEOFF_USES] = {
    [USE_CART] = {.name = "A shopping cart",
                  .mark = "cart",
                  .need = "99 % of changes succeed during a fault. Each is a DGET and then a DSET, "
                          "which keep concurrent changes.",
                  .keyspace = "name: carts, prefix: \"cart:\"",
                  .promise = PROMISE_OVERLAP,
                  .must_answer = {[A_READ] = true, [A_WRITE] = true},
                  .reads_first = true},
    [USE_SESSIONS] = {.name = "Sessions",
                      .mark = "sessions",
                      .need = "99 % of reads and writes are answered during a fault, and quickly. "
                              "A session that is stale for a moment does no harm.",
                      .keyspace = "name: sessions, prefix: \"session:\"",
                      .must_answer = {[A_READ] = true, [A_WRITE] = true}},
    [USE_ORDERS] = {.name = "An order book",
                    .mark = "orders",
                    .need = "No read misses an order, even after a power loss: rather an error "
                            "than a stale answer. Keys without a deadline are linearizable.",
                    .keyspace = "name: orders, prefix: \"order:\"",
                    .promise = PROMISE_LINEARIZABLE},
};

static bool is_linearizable(const struct use *use) {
    return use->promise == PROMISE_LINEARIZABLE;
}

/* --- choosing --------------------------------------------------------------------------------- */

/* Every use must outlast one lost disk, and go on with one replica down. */
static bool suits(const struct use *use, const struct tradeoff_setting *setting) {
    if (setting->w < 2 || setting->w == setting->n || setting->r == setting->n)
        return false;
    return is_linearizable(use)
               ? tradeoff_setting_can_be_linearizable(setting)
               : use->promise == PROMISE_NONE || tradeoff_setting_overlaps(setting);
}

static struct interval answered(const struct use *use, const struct tradeoff_row *row, int kind) {
    return row->in_faults[is_linearizable(use) ? STRICT : SLOPPY].by_kind[kind];
}

/* The smaller of the shares of these kinds of requests; all, without any. */
static struct interval least_answered(const struct use *use, const struct tradeoff_row *row,
                                      const bool *kinds) {
    struct interval least = {.value = 1, .low = 1, .high = 1};
    for (int kind = 0; kind < REQUEST_KINDS; kind++) {
        if (kinds[kind] && answered(use, row, kind).value < least.value)
            least = answered(use, row, kind);
    }
    return least;
}

static struct traffic traffic_of(const struct use *use, const struct tradeoff_row *row) {
    return is_linearizable(use) ? row->linearizable_traffic : row->traffic;
}

static double time_of(const struct use *use, const struct tradeoff_row *row, int kind) {
    const struct interval *usual = kind == A_READ ? row->reads : row->writes;
    return (is_linearizable(use) ? row->linearizable[kind] : usual)[row->lead].value;
}

/* No advice rests on a figure that is unknown. */
static bool is_candidate(const struct tradeoff *tradeoff, const struct use *use,
                         const struct tradeoff_row *row) {
    bool is_known = interval_is_known(tradeoff_time_of(row, is_linearizable(use)));
    for (int kind = 0; kind < REQUEST_KINDS; kind++)
        is_known &=
            tradeoff->scenario->fault_count == 0 || interval_is_known(answered(use, row, kind));
    return is_known && suits(use, &row->setting);
}

static bool is_cheaper(const struct use *use, const struct tradeoff_row *row,
                       const struct tradeoff_row *other) {
    double traffic = traffic_per_request(traffic_of(use, row));
    double others = traffic_per_request(traffic_of(use, other));
    if (row->setting.n != other->setting.n)
        return row->setting.n < other->setting.n;
    if (fmax(traffic, others) > TRAFFIC_ALIKE * fmin(traffic, others))
        return traffic < others;
    return tradeoff_prefers(row, other, is_linearizable(use));
}

/* Of the settings that suit, and may answer so many of these kinds of requests. A setting is passed
 * over only if its interval shows that it answers fewer: chance must not advise more disks. */
static const struct tradeoff_row *cheapest(const struct tradeoff *tradeoff, const struct use *use,
                                           const bool *kinds, double share) {
    const struct tradeoff_row *best = NULL;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        if (is_candidate(tradeoff, use, row) && least_answered(use, row, kinds).high >= share &&
            (best == NULL || is_cheaper(use, row, best)))
            best = row;
    }
    return best;
}

/* If no setting answers enough, it is the cheapest of those that come closest. */
static const struct tradeoff_row *closest(const struct tradeoff *tradeoff, const struct use *use) {
    double most = 0;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        if (is_candidate(tradeoff, use, &tradeoff->rows[i]))
            most = fmax(most, least_answered(use, &tradeoff->rows[i], use->must_answer).value);
    }
    return cheapest(tradeoff, use, use->must_answer, fmin(most, SHARE_NEEDED));
}

/* Quorums that overlap only show a change sooner. So they give way if they miss the need, and
 * others clearly answer more. */
const struct tradeoff_row *tradeoff_choose(const struct tradeoff *tradeoff, uint32_t use) {
    struct use modest = USES[use];
    const struct tradeoff_row *row = closest(tradeoff, &USES[use]);
    if (row == NULL || modest.promise != PROMISE_OVERLAP)
        return row;
    modest.promise = PROMISE_NONE;
    const struct tradeoff_row *other = closest(tradeoff, &modest);
    double reached = least_answered(&modest, row, modest.must_answer).high;
    bool is_better = other != NULL && reached < SHARE_NEEDED &&
                     least_answered(&modest, other, modest.must_answer).low > reached;
    return is_better ? other : row;
}

/* --- telling ---------------------------------------------------------------------------------- */

static void append_setting(const struct use *use, const struct tradeoff_row *row,
                           struct buffer *to) {
    append_format(to, "N=%u ", row->setting.n);
    tradeoff_setting_append(&row->setting, "=", " ", to);
    if (is_linearizable(use))
        text_append(to, ", strict: true");
}

static void append_answered(const struct use *use, const struct tradeoff_row *row,
                            struct buffer *to) {
    tradeoff_append_share(to, answered(use, row, A_READ).value);
    text_append(to, " of reads and ");
    tradeoff_append_share(to, answered(use, row, A_WRITE).value);
    text_append(to, " of writes");
}

static void tell_measured(const struct tradeoff *tradeoff, const struct use *use,
                          const struct tradeoff_row *row, struct buffer *to) {
    append_format(to, "%g %% of reads take at most ", tradeoff_lead_percent(row));
    tradeoff_append_time(to, time_of(use, row, A_READ));
    text_append(to, ", of writes ");
    tradeoff_append_time(to, time_of(use, row, A_WRITE));
    if (use->reads_first) {
        text_append(to, ", so allow ");
        tradeoff_append_time(to, time_of(use, row, A_READ) + time_of(use, row, A_WRITE));
        text_append(to, " for a change");
    }
    text_append(to, ".");
    if (row->fresh_after.value > 0 && !is_linearizable(use)) {
        text_append(to, " Reads are fresh ");
        tradeoff_append_time(to, row->fresh_after.value);
        text_append(to, " after a write.");
    }
    if (tradeoff->scenario->fault_count == 0)
        return;
    append_format(to, " While %s, ", tradeoff_faults_mean(tradeoff));
    append_answered(use, row, to);
    text_append(to, " are answered.");
    if (use->reads_first)
        text_append(to, " A change needs both.");
    if (least_answered(use, row, use->must_answer).value < SHARE_NEEDED)
        text_append(to, " That is below the need. No other setting was shown to meet it, unless a "
                        "write has only one copy or a request needs every replica.");
    if (use->promise == PROMISE_OVERLAP && !tradeoff_setting_overlaps(&row->setting))
        text_append(to, " Quorums that overlap answer fewer requests, or need every replica. With "
                        "this setting a read can "
                        "miss a recent change, but the change is not lost.");
}

/* What it would cost to answer the requests that the chosen setting leaves unanswered. */
static void tell_alternative(const struct tradeoff *tradeoff, const struct use *use,
                             const struct tradeoff_row *chosen, struct advice *advice) {
    static const bool ALL[REQUEST_KINDS] = {true, true};
    const struct tradeoff_row *row = cheapest(tradeoff, use, ALL, SHARE_NEEDED);
    if (row == NULL || least_answered(use, chosen, ALL).high >= SHARE_NEEDED ||
        least_answered(use, row, ALL).value < SHARE_NEEDED)
        return;
    struct buffer *to = advice_add(advice, "For more");
    append_format(to, "N=%u ", row->setting.n);
    tradeoff_setting_append(&row->setting, "=", " ", to);
    text_append(to, " answers ");
    append_answered(use, row, to);
    text_append(to, ", for ");
    tradeoff_append_cost(to, row->setting.n, traffic_of(use, row));
    text_append(to, ".");
}

void tradeoff_advise_on_use(const struct tradeoff *tradeoff, uint32_t use, struct advice *advice) {
    const struct tradeoff_row *row = tradeoff_choose(tradeoff, use);
    struct buffer *setting = advice_add(advice, "Setting");
    text_append(&advice->subject, USES[use].name);
    text_append(advice_add(advice, "Need"), USES[use].need);
    for (uint32_t i = 0; row == NULL && i < tradeoff->count; i++) {
        if (!suits(&USES[use], &tradeoff->rows[i].setting))
            continue;
        text_append(setting, "unknown");
        text_append(advice_add(advice, "Advice"), TRADEOFF_TOO_FEW);
        return;
    }
    if (row == NULL) {
        text_append(setting, "none of those measured");
        text_append(advice_add(advice, "Advice"),
                    "Measure N=3 R=2 W=2 too: a write needs two copies, and one replica may be "
                    "down. That takes three machines.");
        return;
    }
    append_setting(&USES[use], row, setting);
    tell_measured(tradeoff, &USES[use], row, advice_add(advice, "Measured"));
    struct buffer *cost = advice_add(advice, "Cost");
    tradeoff_append_cost(cost, row->setting.n, traffic_of(&USES[use], row));
    text_append(cost, ".");
    tell_alternative(tradeoff, &USES[use], row, advice);
}

void tradeoff_append_uses_of(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                             enum keyspace_kind kind, struct buffer *to) {
    for (uint32_t use = 0, count = 0; use < TRADEOFF_USES; use++) {
        if (is_linearizable(&USES[use]) == (kind == KEYSPACE_STRICT) &&
            tradeoff_choose(tradeoff, use) == row)
            append_format(to, "%s%s", count++ > 0 ? " + " : "", USES[use].mark);
    }
}

void tradeoff_append_keyspaces(const struct tradeoff *tradeoff, struct buffer *to) {
    text_append(to, "keyspaces:\n  - {name: default, prefix: \"\"}\n");
    for (uint32_t i = 0; i < TRADEOFF_USES; i++) {
        const struct tradeoff_row *row = tradeoff_choose(tradeoff, i);
        if (row == NULL)
            continue;
        append_format(to, "  - {%s, n: %u, r: %u, w: %u", USES[i].keyspace, row->setting.n,
                      row->setting.r, row->setting.w);
        if (is_linearizable(&USES[i]))
            text_append(to, ", strict: true");
        else if (!row->setting.dw_is_w)
            append_format(to, ", dw: %u", row->setting.dw);
        text_append(to, "}\n");
    }
}
