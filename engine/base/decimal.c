#include "engine/base/decimal.h"

#include <stdckdint.h>

enum { EXPONENT_MAX = 19 };

static uint64_t common_divisor(uint64_t left, uint64_t right) {
    while (right != 0) {
        uint64_t rest = left % right;
        left = right;
        right = rest;
    }
    return left;
}

static struct fraction in_lowest_terms(uint64_t part, uint64_t whole) {
    CHECK(whole != 0);
    uint64_t divisor = common_divisor(part, whole);
    return (struct fraction){part / divisor, whole / divisor};
}

static struct bytes after(struct bytes text, size_t count) {
    return bytes_slice(text, count, text.size - count);
}

struct bytes decimal_trim(struct bytes text) {
    while (text.size > 0 && text.data[0] == ' ')
        text = after(text, 1);
    while (text.size > 0 && text.data[text.size - 1] == ' ')
        text.size--;
    return text;
}

static bool take(struct bytes *text, const char *beginning) {
    if (!bytes_start_with(*text, bytes_of_text(beginning)))
        return false;
    *text = after(*text, strlen(beginning));
    return true;
}

/* Whether the byte at this place is a digit of the base. */
static bool digit_at(struct bytes text, size_t at, uint8_t base, uint8_t *digit) {
    if (at >= text.size)
        return false;
    uint8_t byte = text.data[at], letter = (uint8_t)((byte | 0x20) - 'a');
    *digit = byte >= '0' && byte <= '9' ? (uint8_t)(byte - '0') : letter < 6 ? letter + 10 : base;
    return *digit < base;
}

/* Appends digits to the number, and returns how many. 0: there are none, or it overflows. */
static int take_digits(struct bytes *text, uint8_t base, uint64_t *number) {
    int count = 0;
    for (uint8_t digit; digit_at(*text, 0, base, &digit); count++) {
        if (ckd_mul(number, *number, base) || ckd_add(number, *number, digit))
            return 0;
        bool is_grouped = digit_at(*text, 2, base, &digit) && text->data[1] == '_';
        *text = after(*text, is_grouped ? 2 : 1);
    }
    return count;
}

/* "e6" or "e-3"; nothing is 0. */
static bool take_exponent(struct bytes *text, int *exponent) {
    uint64_t size = 0;
    *exponent = 0;
    if (!take(text, "e") && !take(text, "E"))
        return true;
    bool is_negative = !take(text, "+") && take(text, "-");
    if (take_digits(text, 10, &size) == 0 || size > EXPONENT_MAX)
        return false;
    *exponent = is_negative ? -(int)size : (int)size;
    return true;
}

bool decimal_take(struct bytes *text, struct fraction *number) {
    uint64_t part = 0, whole = 1;
    int places = 0, exponent;
    (void)take(text, "+");
    if (take_digits(text, 10, &part) == 0)
        return false;
    if (take(text, ".")) {
        places = take_digits(text, 10, &part);
        if (places == 0)
            return false;
    }
    if (!take_exponent(text, &exponent))
        return false;
    for (; exponent != places; exponent += exponent < places ? 1 : -1) {
        uint64_t *grows = exponent < places ? &whole : &part;
        if (ckd_mul(grows, *grows, 10))
            return false;
    }
    *number = in_lowest_terms(part, whole);
    return true;
}

/* In much of Europe, "1.000" is a thousand. */
static bool has_thousands_point(struct bytes text) {
    return text.size > 4 && text.data[0] != '0' &&
           bytes_equal(after(text, text.size - 4), bytes_of_text(".000"));
}

bool decimal_parse_whole(struct bytes text, uint64_t *number) {
    struct fraction fraction;
    text = decimal_trim(text);
    if (take(&text, "0x") || take(&text, "0X")) {
        *number = 0;
        return take_digits(&text, 16, number) > 0 && text.size == 0;
    }
    return !has_thousands_point(text) && decimal_take(&text, &fraction) && text.size == 0 &&
           fraction_scale(fraction, 1, number);
}

bool decimal_parse_signed(struct bytes text, int64_t *number) {
    uint64_t size;
    text = decimal_trim(text);
    bool is_negative = take(&text, "-");
    if (!decimal_parse_whole(text, &size) || size > INT64_MAX)
        return false;
    *number = is_negative ? -(int64_t)size : (int64_t)size;
    return true;
}

bool fraction_parse(struct bytes text, struct fraction *fraction) {
    uint64_t divisor = 1;
    text = decimal_trim(text);
    if (!decimal_take(&text, fraction))
        return false;
    text = decimal_trim(text);
    if (text.size > 0 && (!take(&text, "/") || !decimal_parse_whole(text, &divisor)))
        return false;
    if (divisor == 0 || ckd_mul(&divisor, fraction->whole, divisor))
        return false;
    *fraction = in_lowest_terms(fraction->part, divisor);
    return true;
}

bool fraction_parse_percent(struct bytes text, struct fraction *percent) {
    text = decimal_trim(text);
    return text.size > 0 && text.data[text.size - 1] == '%' &&
           fraction_parse(bytes_slice(text, 0, text.size - 1), percent);
}

bool fraction_scale(struct fraction fraction, uint64_t factor, uint64_t *product) {
    return factor % fraction.whole == 0 &&
           !ckd_mul(product, fraction.part, factor / fraction.whole);
}

bool fraction_widen(struct fraction fraction, uint64_t *whole) {
    return !ckd_mul(whole, *whole, in_lowest_terms(*whole, fraction.whole).whole);
}
