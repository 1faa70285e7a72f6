/* The figures of an earlier comparison, and which of today's are worse.
 *
 *     {"cluster.nodes=3": {"missed": 0, "read_p50_ms": [1.2, 1.1, 1.3], "stale": null, ...,
 *                          "seeds": {"1": {"read_p50_ms": 1.21, ...}, ...}}, ...}
 */
#include "harness/base/output.h"
#include "reports/compare/compare.h"
#include "reports/series.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>

static const char FILE_NAME[] = "baseline.json";
/* Smaller differences are none that anybody would act on. */
static const double ALIKE_PART = 0.05, ALIKE_BUSY = 0.01, ROUNDING = 1e-9;

struct seed_name {
    char text[24];
};

static struct seed_name name_seed(const struct compare *compare, uint32_t run) {
    struct seed_name name;
    (void)snprintf(name.text, sizeof name.text, "%" PRIu64, compare->first_seed + run);
    return name;
}

static json_t *json_of_seeds(const struct compare *compare, const struct variant *variant) {
    json_t *seeds = json_object();
    for (uint32_t run = 0; run < compare->runs; run++) {
        json_t *figures = json_object();
        for (enum compare_column column = 0; column < COLUMN_COUNT; column++) {
            double value = variant->of_seed[run][column] / compare_unit(column);
            if (!isnan(value))
                json_set(figures, compare_words(compare, column).name, json_real(value));
        }
        json_set(seeds, name_seed(compare, run).text, figures);
    }
    return seeds;
}

bool compare_write_baseline(const struct compare *compare, const char *directory) {
    json_t *all = json_object();
    struct buffer text = {0};
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        const struct variant *variant = &compare->variants.items[i];
        json_t *row = JSON_OBJECT_OF({"missed", json_of_count(variant->missed)});
        char *name = compare_name(compare, variant);
        for (enum compare_column column = 0; column < COLUMN_COUNT; column++) {
            struct interval figure = variant->figures[column];
            double unit = compare_unit(column);
            json_set(row, compare_words(compare, column).name,
                     interval_is_known(figure) ? json_pack("[fff]", figure.value / unit,
                                                           figure.low / unit, figure.high / unit)
                                               : json_null());
        }
        json_set(row, "seeds", json_of_seeds(compare, variant));
        json_set(all, name, row);
        free(name);
    }
    json_append_line(&text, all);
    bool is_written = output_file_write(directory, FILE_NAME, &text);
    buffer_deinit(&text);
    return is_written;
}

static bool read_figure(const struct compare *compare, const json_t *row,
                        enum compare_column column, struct interval *to) {
    json_t *figure = json_object_get(row, compare_words(compare, column).name);
    double unit = compare_unit(column), value = NAN, low = NAN, high = NAN;
    bool is_read = json_is_null(figure) || json_unpack(figure, "[FFF!]", &value, &low, &high) == 0;
    *to = (struct interval){.value = value * unit, .low = low * unit, .high = high * unit};
    return is_read;
}

static bool is_whole(const struct compare *compare, const json_t *row) {
    struct interval unused;
    bool is = json_is_integer(json_object_get(row, "missed"));
    for (enum compare_column column = 0; column < COLUMN_COUNT; column++)
        is &= read_figure(compare, row, column, &unused);
    return is;
}

/* Null: nothing is. */
static const char *what_is_wrong(const struct compare *compare, const json_t *baseline) {
    const char *wrong = "it has none of these variants: give the same files and --vary";
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        char *name = compare_name(compare, &compare->variants.items[i]);
        const json_t *row = json_object_get(baseline, name);
        free(name);
        if (row != NULL && !is_whole(compare, row))
            return "a variant lacks some of its figures";
        wrong = row != NULL ? NULL : wrong;
    }
    return wrong;
}

json_t *compare_read_baseline(const struct compare *compare, const char *directory,
                              struct buffer *problem) {
    char path[PATH_MAX];
    json_error_t error;
    (void)snprintf(path, sizeof path, "%s/%s", directory, FILE_NAME);
    json_t *baseline = json_load_file(path, JSON_REJECT_DUPLICATES, &error);
    const char *wrong = baseline == NULL ? error.text : what_is_wrong(compare, baseline);
    if (wrong == NULL)
        return baseline;
    append_format(problem, "dunlin-sim: %s is no baseline: %s", path, wrong);
    json_decref(baseline);
    return NULL;
}

/* A fault may reach a percentile on some seeds only, and then the mean of all seeds hides it. */
static bool has_doubled(const double *log_ratios, uint32_t count) {
    uint32_t doubled = 0, halved = 0;
    for (uint32_t i = 0; i < count; i++) {
        doubled += log_ratios[i] >= M_LN2;
        halved += log_ratios[i] <= -M_LN2;
    }
    return doubled >= 2 && halved == 0;
}

/* Equal seeds have the same requests and faults, so their differences vary far less than the seeds
 * do. Times are compared by their ratios. */
static bool is_worse_in_pairs(const struct compare *compare, const struct variant *variant,
                              const json_t *row, enum compare_column column) {
    enum { PAIRS_MIN = 3 };
    double losses[RUNS_MAX];
    for (uint32_t run = 0; run < compare->runs; run++) {
        const json_t *seed =
            json_object_get(json_object_get(row, "seeds"), name_seed(compare, run).text);
        const json_t *figure = json_object_get(seed, compare_words(compare, column).name);
        double before = json_is_number(figure) ? json_number_value(figure) : NAN;
        double now = variant->of_seed[run][column] / compare_unit(column);
        losses[run] = column < COLUMN_TIMES       ? log(now / before)
                      : column == COLUMN_ANSWERED ? before - now
                                                  : now - before;
    }
    if (column < COLUMN_TIMES && has_doubled(losses, compare->runs))
        return true;
    struct interval loss = interval_of_mean(losses, compare->runs);
    return loss.requests >= PAIRS_MIN && loss.low > ROUNDING;
}

/* Nothing is worse than a figure that is unknown, nor is that worse than any. */
static bool is_worse(enum compare_column column, struct interval now, struct interval before,
                     bool in_pairs) {
    if (column == COLUMN_ANSWERED)
        return in_pairs || now.high < before.low;
    double alike = fmax(ALIKE_PART * before.value, column >= COLUMN_PROCESSOR ? ALIKE_BUSY : 0);
    return (in_pairs || now.low > before.high) && now.value > before.value + alike;
}

static uint32_t check_variant(const struct compare *compare, const struct variant *variant,
                              const char *name, const json_t *row, struct buffer *to) {
    uint32_t count = 0;
    for (enum compare_column column = 0; column < COLUMN_COUNT; column++) {
        struct column_words words = compare_words(compare, column);
        struct interval before;
        if (!read_figure(compare, row, column, &before) ||
            !is_worse(column, variant->figures[column], before,
                      is_worse_in_pairs(compare, variant, row, column)))
            continue;
        append_format(to, "  WORSE  %s: %s %s ", name, words.heading[0], words.heading[1]);
        compare_append_figure(column, variant->figures[column].value, to);
        append_format(to, ", was ");
        compare_append_figure(column, before.value, to);
        append_format(to, "\n");
        count++;
    }
    /* An objective that is barely met is missed on a seed now and then. */
    if (json_integer_value(json_object_get(row, "missed")) > 0 ||
        2 * variant->missed <= compare->runs)
        return count;
    append_format(to, "  WORSE  %s: objectives missed on %u of %u seeds, and on none before\n",
                  name, variant->missed, compare->runs);
    return count + 1;
}

uint32_t compare_find_regressions(const struct compare *compare, const json_t *baseline,
                                  struct buffer *to) {
    uint32_t count = 0;
    append_format(to, "\nAgainst the baseline:\n");
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        char *name = compare_name(compare, &compare->variants.items[i]);
        const json_t *row = json_object_get(baseline, name);
        if (row == NULL)
            append_format(to, "  new    %s\n", name);
        else
            count += check_variant(compare, &compare->variants.items[i], name, row, to);
        free(name);
    }
    if (count == 0)
        append_format(to, "  nothing is worse beyond the noise\n");
    return count;
}
