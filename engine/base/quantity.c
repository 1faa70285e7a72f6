#include "engine/base/quantity.h"

#include <stdckdint.h>

#include "engine/base/decimal.h"
#include "engine/base/text.h"

struct unit {
    const char *name; /* as it is written out; null: only read */
    uint64_t worth;
    const char *also; /* other spellings, each with a space after it */
};

/* Largest first, so that writing takes the first that divides. A worth of 0 ends a table. */
static const struct unit DURATION_UNITS[] = {
    {NULL, 86400000000000u, "d day days "},
    {"h", 3600000000000u, "hr hrs hour hours "},
    {"m", 60000000000u, "min mins minute minutes "},
    {"s", 1000000000u, "sec secs second seconds "},
    {"ms", 1000000u, "msec millisecond milliseconds "},
    {"us", 1000u, "\xc2\xb5s \xce\xbcs usec microsecond microseconds "},
    {"ns", 1u, "nanosecond nanoseconds "},
    {NULL, 0, ""},
};
/* "M" and "Mb" are left out: people mean different things by them. */
static const struct unit SIZE_UNITS[] = {
    {NULL, (uint64_t)1 << 40, "TiB Ti tib "},
    {NULL, 1000000000000u, "TB tb "},
    {"GiB", 1u << 30, "Gi gib "},
    {NULL, 1000000000u, "GB gb "},
    {"MiB", 1u << 20, "Mi mib "},
    {NULL, 1000000u, "MB mb "},
    {"KiB", 1u << 10, "Ki kiB kib "},
    {NULL, 1000u, "kB KB kb "},
    {"B", 1u, "byte bytes "},
    {NULL, 0, ""},
};

static bool is_called(const struct unit *unit, struct bytes name) {
    struct bytes also = bytes_of_text(unit->also);
    for (size_t from = 0, at = 0; at < also.size; at++) {
        if (also.data[at] != ' ')
            continue;
        if (bytes_equal(bytes_slice(also, from, at - from), name))
            return true;
        from = at + 1;
    }
    return unit->name != NULL && bytes_equal(bytes_of_text(unit->name), name);
}

/* Takes a number and its unit, which is one of those from `*units` on, off the text. Leaves `units`
 * at the next smaller one. */
static bool take_term(struct bytes *text, const struct unit **units, uint64_t *value) {
    struct fraction number;
    size_t size = 0;
    if (!decimal_take(text, &number))
        return false;
    *text = decimal_trim(*text);
    while (size < text->size && text->data[size] > '9')
        size++;
    while ((*units)->worth != 0 && !is_called(*units, bytes_slice(*text, 0, size)))
        ++*units;
    *text = decimal_trim(bytes_slice(*text, size, text->size - size));
    return (*units)->worth != 0 && fraction_scale(number, (*units)++->worth, value);
}

/* Digits and a unit, as append() writes them. The search reads thousands of these for each run. */
static bool parse_as_written(struct bytes text, const struct unit *unit, uint64_t *value) {
    enum { DIGITS_MAX = 19 };
    uint64_t number = 0;
    size_t size = 0;
    for (; size < text.size && size < DIGITS_MAX && text.data[size] - (unsigned)'0' <= 9; size++)
        number = 10 * number + (text.data[size] - (unsigned)'0');
    struct bytes name = bytes_slice(text, size, text.size - size);
    for (; size > 0 && unit->worth != 0; unit++) {
        if (unit->name != NULL && bytes_equal(bytes_of_text(unit->name), name))
            return !ckd_mul(value, number, unit->worth);
    }
    return false;
}

bool quantity_parse_duration(struct bytes text, struct duration *duration) {
    const struct unit *units = DURATION_UNITS;
    uint64_t sum = 0, term = 0;
    if (parse_as_written(text, units, &term)) {
        duration->nanoseconds = term;
        return true;
    }
    text = decimal_trim(text);
    if (decimal_parse_whole(text, &term)) {
        duration->nanoseconds = 0;
        return term == 0;
    }
    do {
        if (!take_term(&text, &units, &term) || ckd_add(&sum, sum, term))
            return false;
    } while (text.size > 0);
    duration->nanoseconds = sum;
    return true;
}

bool quantity_parse_size(struct bytes text, uint64_t *bytes) {
    const struct unit *units = SIZE_UNITS;
    text = decimal_trim(text);
    return decimal_parse_whole(text, bytes) || (take_term(&text, &units, bytes) && text.size == 0);
}

static void append(struct buffer *to, uint64_t value, const struct unit *units) {
    for (; value != 0 && units->worth != 0; units++) {
        if (units->name != NULL && value % units->worth == 0) {
            text_append_u64(to, value / units->worth);
            text_append(to, units->name);
            return;
        }
    }
    text_append(to, "0");
}

void quantity_append_duration(struct buffer *to, struct duration duration) {
    append(to, duration.nanoseconds, DURATION_UNITS);
}

void quantity_append_size(struct buffer *to, uint64_t bytes) {
    append(to, bytes, SIZE_UNITS);
}
