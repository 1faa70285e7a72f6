#include "harness/scenario/choices/scenario_shares.h"

#include <stdckdint.h>

#include "engine/base/decimal.h"
#include "engine/base/quantity.h"

enum { WEIGHT_MAX = 1000000, MILLION = 1000000 };

static bool parse_weight(const char *text, struct fraction *weight, bool *is_percent) {
    struct bytes bytes = bytes_of_text(text != NULL ? text : "0");
    *weight = (struct fraction){0, 1};
    *is_percent = fraction_parse_percent(bytes, weight);
    return *is_percent || fraction_parse(bytes, weight) ||
           decimal_parse_whole(bytes, &weight->part);
}

const char *shares_parse_weights(const char *const *texts, uint32_t count, uint32_t *weights,
                                 uint32_t *wrong) {
    struct fraction weight;
    uint64_t whole = 1, scaled = 0;
    bool is_percent, has_percent = false, has_plain = false;
    for (*wrong = 0; *wrong < count; ++*wrong) {
        if (!parse_weight(texts[*wrong], &weight, &is_percent) || !fraction_widen(weight, &whole))
            return "is not a weight: write for instance 3, 0.5, 1/3 or 25%";
        has_percent |= is_percent;
        has_plain |= !is_percent && weight.part > 0;
        if (has_percent && has_plain)
            return "mixes percentages with plain weights: write all of them in one way";
    }
    for (*wrong = 0; *wrong < count; ++*wrong) {
        if (!parse_weight(texts[*wrong], &weight, &is_percent) ||
            !fraction_scale(weight, whole, &scaled) || scaled > WEIGHT_MAX)
            return "is more than 1000000 times the finest step among the weights: write fewer "
                   "digits";
        weights[*wrong] = (uint32_t)scaled;
    }
    return NULL;
}

const char *shares_parse_chance(const char *text, uint32_t *per_million) {
    static const char NO_CHANCE[] =
        "is not a chance from 0 to 1: write for instance 1/1000, 0.1%, or 500 (per million)";
    struct bytes bytes = bytes_of_text(text);
    struct fraction chance = {0, 1};
    uint64_t unit = 1, most = 0, scaled = 0;
    /* A plain number counts per million, so a decimal point there could mean two things. */
    if (fraction_parse_percent(bytes, &chance))
        unit = 100;
    else if (strchr(text, '.') == NULL && decimal_parse_whole(bytes, &chance.part))
        unit = MILLION;
    else if (strchr(text, '/') == NULL || !fraction_parse(bytes, &chance))
        return NO_CHANCE;
    if (ckd_mul(&most, chance.whole, unit) || chance.part > most ||
        ckd_mul(&scaled, chance.part, MILLION))
        return NO_CHANCE;
    *per_million = (uint32_t)(scaled / most);
    return chance.part > 0 && *per_million == 0 ? "is too small: the least chance is 1/1000000"
                                                : NULL;
}

static const char *parse_time(struct bytes text, uint64_t unit, uint64_t *bound) {
    struct duration time;
    if (!quantity_parse_duration(text, &time) || time.nanoseconds % unit != 0)
        return "is not a whole number of this metric's unit: write for instance 20 or 20ms";
    *bound = time.nanoseconds / unit;
    return NULL;
}

const char *shares_parse_bound(const char *figure, const char *text, uint64_t *bound) {
    struct bytes bytes = bytes_of_text(text);
    struct fraction percent;
    if (strstr(figure, "permille") != NULL) {
        bool is_share = fraction_parse_percent(bytes, &percent)
                            ? fraction_scale(percent, 10, bound)
                            : strchr(text, '.') == NULL && decimal_parse_whole(bytes, bound);
        return is_share ? NULL : "is not a whole number of permille: write 999 or 99.9%";
    }
    if (decimal_parse_whole(bytes, bound))
        return NULL;
    if (strstr(figure, "microseconds") != NULL)
        return parse_time(bytes, duration_of_microseconds(1).nanoseconds, bound);
    if (strstr(figure, "milliseconds") != NULL)
        return parse_time(bytes, duration_of_milliseconds(1).nanoseconds, bound);
    if (strstr(figure, "bytes") != NULL && quantity_parse_size(bytes, bound))
        return NULL;
    return "is not a whole number, and this metric is a count: write for instance 15 or 15_000";
}
