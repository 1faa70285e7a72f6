#include "harness/scenario/choices/choice_range.h"

#include "engine/base/decimal.h"
#include "engine/base/quantity.h"
#include "engine/base/text.h"

enum { MICROSECOND = 1000, MILLISECOND = 1000000 };

static bool parse_duration(struct bytes text, int64_t *nanoseconds) {
    bool negative = text.size > 0 && text.data[0] == '-';
    struct duration size;
    if (!quantity_parse_duration(negative ? bytes_slice(text, 1, text.size - 1) : text, &size) ||
        size.nanoseconds > INT64_MAX / 2)
        return false;
    *nanoseconds = negative ? -(int64_t)size.nanoseconds : (int64_t)size.nanoseconds;
    return true;
}

static bool parse_size(struct bytes text, int64_t *bytes) {
    uint64_t size;
    if (!quantity_parse_size(text, &size) || size > INT64_MAX / 2)
        return false;
    *bytes = (int64_t)size;
    return true;
}

static bool parse_number(struct bytes text, int64_t *number) {
    return decimal_parse_signed(text, number) && *number > INT64_MIN / 2 && *number < INT64_MAX / 2;
}

bool choice_range_parse(struct choice_range *range, struct bytes low, struct bytes high) {
    static const struct {
        enum choice_unit unit;
        bool (*parse)(struct bytes text, int64_t *value);
    } KINDS[] = {
        {UNIT_NONE, parse_number}, {UNIT_DURATION, parse_duration}, {UNIT_SIZE, parse_size}};
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++) {
        range->unit = KINDS[i].unit;
        range->step = 1;
        if (!KINDS[i].parse(low, &range->low) || !KINDS[i].parse(high, &range->high))
            continue;
        for (int64_t step = MILLISECOND; range->unit == UNIT_DURATION && step >= MICROSECOND;
             step /= MILLISECOND / MICROSECOND) {
            if (range->low % step == 0 && range->high % step == 0 && range->step == 1)
                range->step = step;
        }
        return true;
    }
    return false;
}

void choice_range_draw(const struct choice_range *range, struct prng *prng, struct buffer *to) {
    CHECK(range->low <= range->high);
    uint64_t steps = (uint64_t)((range->high - range->low) / range->step);
    int64_t value = range->low + (int64_t)prng_below_u64(prng, steps + 1) * range->step;
    if (range->unit == UNIT_NONE) {
        text_append_i64(to, value);
        return;
    }
    if (value < 0)
        text_append(to, "-");
    uint64_t size = (uint64_t)(value < 0 ? -value : value);
    if (range->unit == UNIT_DURATION)
        quantity_append_duration(to, (struct duration){size});
    else
        quantity_append_size(to, size);
}
