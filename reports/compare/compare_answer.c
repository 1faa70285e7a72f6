/* The sentence that heads a comparison: which variants meet the objectives, or else what differs
 * most. A difference counts only if the intervals do not meet. */
#include "reports/compare/compare.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdlib.h>

enum { NAMED_MAX = 4, DIFFERENCES_MAX = 2 };

static void append_name(const struct compare *compare, const struct variant *variant,
                        struct buffer *to) {
    char *name = compare_name(compare, variant);
    text_append(to, name);
    free(name);
}

static const char *joint(uint32_t place, uint32_t count) {
    return place == 0 ? "" : place + 1 == count ? " and " : ", ";
}

/* --- objectives ------------------------------------------------------------------------------- */

static bool meets(const struct variant *variant) {
    return variant->has_objectives && variant->runs > 0 && variant->missed == 0;
}

static bool tell_rates(const struct compare *compare, struct buffer *to) {
    uint32_t axis = compare_rate_axis(compare);
    if (axis == COMPARE_NO_AXIS || compare_count_runs(compare) < compare->variants.count)
        return false;
    uint32_t rates = compare->axes.items[axis].overrides.count;
    uint32_t curves = compare->variants.count / rates;
    if (curves > NAMED_MAX)
        return false;
    append_format(to, "The highest %s that meets the objectives is ",
                  compare->axes.items[axis].key);
    for (uint32_t i = 0, told = 0; i < compare->variants.count; i++) {
        if (i / compare_stride(compare, axis) % rates != 0)
            continue;
        text_append(to, joint(told++, curves));
        compare_append_highest_rate(compare, &compare->variants.items[i], axis, to);
        text_append(to, curves > 1 ? " with " : "");
        compare_append_name(compare, &compare->variants.items[i], axis, to);
    }
    return true;
}

static bool tell_ramps(const struct compare *compare, struct buffer *to) {
    uint32_t count = compare->variants.count;
    for (uint32_t i = 0; i < count; i++) {
        if (compare->variants.items[i].ramp.highest_tried == 0 || count > 2 * NAMED_MAX)
            return false;
    }
    text_append(to, "The highest rate of the ramp on the worst seed is ");
    for (uint32_t i = 0; i < count; i++) {
        const struct ramp_result *ramp = &compare->variants.items[i].ramp;
        append_format(to, "%s%s%.0f a second with ", joint(i, count),
                      ramp_found_no_limit(ramp) ? "at least " : "", ramp->highest_met);
        append_name(compare, &compare->variants.items[i], to);
        if (ramp_found_no_limit(ramp) && compare->variants.items[i].missed > 0)
            text_append(to, " (but its run misses the objectives)");
    }
    text_append(to, ". These rates have no intervals, so a small difference may be chance");
    return true;
}

static void tell_who_meets(const struct compare *compare, uint32_t met, uint32_t missed,
                           struct buffer *to) {
    bool names_met = met <= NAMED_MAX || met <= missed;
    uint32_t count = names_met ? met : missed;
    append_format(to, "The objectives are %s by ", names_met ? "met only" : "missed only");
    for (uint32_t i = 0, told = 0; i < compare->variants.count && told < NAMED_MAX; i++) {
        const struct variant *variant = &compare->variants.items[i];
        if (names_met ? !meets(variant) : variant->missed == 0)
            continue;
        text_append(to, joint(told++, count));
        append_name(compare, variant, to);
    }
    if (count > NAMED_MAX)
        append_format(to, " and %u more", count - NAMED_MAX);
}

/* --- differences ------------------------------------------------------------------------------ */

/* The highest figure over the lowest; 0 if they may be equal, as means of one run may. */
static double ratio_of(const struct compare *compare, enum compare_column column) {
    struct extremes ends = compare_extremes(compare, column);
    if (ends.lowest == NULL ||
        (column >= COLUMN_PROCESSOR && (ends.lowest->runs < 2 || ends.highest->runs < 2)))
        return 0;
    struct interval low = ends.lowest->figures[column], high = ends.highest->figures[column];
    if (column == COLUMN_PROCESSOR && high.value < low.value + 0.01)
        return 0;
    return low.high >= high.low ? 0 : low.value > 0 ? high.value / low.value : INFINITY;
}

static void append_difference(const struct compare *compare, enum compare_column column,
                              struct buffer *to) {
    struct column_words words = compare_words(compare, column);
    struct extremes ends = compare_extremes(compare, column);
    bool is_share = column == COLUMN_ANSWERED || column == COLUMN_STALE;
    text_append(to, is_share ? "share of " : "");
    text_append(to, column == compare_throughput(compare) ? "number of " : "");
    append_format(to, "%s %s", words.heading[is_share], words.heading[!is_share]);
    for (int is_high = 0; is_high < 2; is_high++) {
        const struct variant *variant = is_high ? ends.highest : ends.lowest;
        text_append(to, is_high                                               ? " to "
                        : column >= COLUMN_PROCESSOR && column < COLUMN_COUNT ? " time goes from "
                                                                              : " goes from ");
        compare_append_figure(column, variant->figures[column].value, to);
        text_append(to, " (");
        append_name(compare, variant, to);
        text_append(to, ")");
    }
}

/* A column, and the logarithm of its ratio. With 0, nothing differs. */
struct difference {
    enum compare_column column;
    double size;
};

/* The p99.9 counts half: if most requests have slowed down about as much, it would understate how
 * many of them suffer. */
static struct difference greatest_of(const struct compare *compare, enum compare_column from,
                                     enum compare_column until) {
    struct difference greatest = {0};
    for (enum compare_column column = from; column < until; column++) {
        bool is_tail = column == COLUMN_READ_P999 || column == COLUMN_WRITE_P999;
        double size = log(fmax(1, ratio_of(compare, column))) / (is_tail ? 2 : 1);
        if (size > greatest.size)
            greatest = (struct difference){column, size};
    }
    return greatest;
}

/* The greatest of each kind, from the kind that matters most. False if nothing differs. */
static bool tell_differences(const struct compare *compare, const char *article,
                             struct buffer *to) {
    struct difference latency = greatest_of(compare, 0, COLUMN_TIMES);
    struct difference throughput =
        greatest_of(compare, compare_throughput(compare), compare_count_columns(compare));
    const struct difference kinds[] = {
        greatest_of(compare, COLUMN_COUNT, compare_throughput(compare)),
        greatest_of(compare, COLUMN_ANSWERED, COLUMN_STALE),
        greatest_of(compare, COLUMN_STALE, COLUMN_PROCESSOR),
        throughput.size > latency.size ? throughput : latency,
        throughput.size > latency.size ? latency : throughput,
        greatest_of(compare, COLUMN_PROCESSOR, COLUMN_DISK)};
    uint32_t told = 0;
    for (size_t kind = 0; kind < sizeof kinds / sizeof kinds[0] && told < DIFFERENCES_MAX; kind++) {
        if (kinds[kind].size == 0)
            continue;
        text_append(to, told++ == 0 ? article : ", and the ");
        append_difference(compare, kinds[kind].column, to);
    }
    return told > 0;
}

static void tell_losses(const struct compare *compare, struct buffer *to) {
    const struct variant *worst = compare->variants.items;
    uint32_t losing = 0;
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        const struct variant *variant = &compare->variants.items[i];
        losing += variant->metrics[FIGURE_WRITES_LOST] > 0;
        if (variant->metrics[FIGURE_WRITES_LOST] > worst->metrics[FIGURE_WRITES_LOST])
            worst = variant;
    }
    if (losing == 0)
        return;
    text_append(to, "; ");
    append_name(compare, worst, to);
    append_format(to, " loses acknowledged writes (%" PRIu64 " over all seeds)",
                  worst->metrics[FIGURE_WRITES_LOST]);
    if (losing > 1)
        append_format(to, ", like %u of the others", losing - 1);
}

static void tell_only_variant(const struct variant *variant, struct buffer *to) {
    text_append(to, variant->missed > 0 ? "The objectives are missed"
                    : meets(variant)    ? "The objectives are met"
                                        : "There is only one variant");
    if (!interval_is_known(variant->figures[COLUMN_ANSWERED]))
        return;
    text_append(to, ", with ");
    compare_append_figure(COLUMN_ANSWERED, variant->figures[COLUMN_ANSWERED].value, to);
    text_append(to, " of the requests answered");
}

static void tell_answer(const struct compare *compare, struct buffer *to) {
    uint32_t met = 0, missed = 0;
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        met += meets(&compare->variants.items[i]);
        missed += compare->variants.items[i].missed > 0;
    }
    if (tell_ramps(compare, to) || (met > 0 && tell_rates(compare, to)))
        return;
    if (met > 0 && missed > 0) {
        tell_who_meets(compare, met, missed, to);
        return;
    }
    bool has_verdict = met + missed == compare->variants.count;
    if (has_verdict)
        append_format(to, "%s variant meets the objectives; ", met > 0 ? "Every" : "No");
    if (!tell_differences(compare, has_verdict ? "the " : "The ", to))
        append_format(to, "%satency, answers and staleness differ by no more than their intervals",
                      has_verdict ? "l" : "L");
}

void compare_append_answer(const struct compare *compare, struct buffer *to) {
    uint32_t runs = compare_count_runs(compare);
    bool has_preview = false;
    for (uint32_t i = 0; i < compare->variants.count; i++)
        has_preview |= compare->variants.items[i].has_preview;
    if (compare->variants.count == 1)
        tell_only_variant(compare->variants.items, to);
    else
        tell_answer(compare, to);
    tell_losses(compare, to);
    if (!compare_is_complete(compare))
        append_format(to, ", after %u of %u runs", runs, compare->variants.count * compare->runs);
    text_append(to, has_preview ? " and only the start of others." : ".");
}
