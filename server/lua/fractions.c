/* The numbers of INCRBYFLOAT (engine/redis/script_host.h). As in Redis on x86-64 they have a
 * significand of 64 bits, and are written with up to 17 digits behind the point.
 *
 * A long double of arm64 has 113 bits, and would give other digits. So each result is computed
 * twice, rounded down and up, and these two bounds tell how the exact result rounds to 64 bits.
 * Rounding to nearest twice could give the wrong neighbour. */
#include "engine/redis/script_host.h"

#include <ctype.h>
#include <errno.h>
#include <fenv.h>
#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

/* The largest has 4,933 digits before the point. */
enum { TEXT_BYTES = 5 << 10 };

enum { SIGNIFICAND_BITS = 64, EXPONENT_MIN = -16381 };

/* Volatile, so that the compiler computes nothing before the rounding mode is set. */
struct operands {
    const char *text;
    char *end;
    volatile long double left, right, result;
};

static void convert(struct operands *operands) {
    operands->result = strtold(operands->text, &operands->end);
}

static void add(struct operands *operands) {
    operands->result = operands->left + operands->right;
}

static long double magnitude_in_mode(int mode, void (*operation)(struct operands *),
                                     struct operands *operands) {
    (void)fesetround(mode);
    operation(operands);
    (void)fesetround(FE_TONEAREST);
    return fabsl(operands->result);
}

/* Sets errno to ERANGE if the result is too large or too small for 64 bits. */
static long double compute(void (*operation)(struct operands *), struct operands *operands) {
    operation(operands);
    long double nearest = operands->result;
    if (LDBL_MANT_DIG <= SIGNIFICAND_BITS || !isfinite(nearest) || nearest == 0)
        return nearest;
    long double down = magnitude_in_mode(FE_DOWNWARD, operation, operands);
    long double up = magnitude_in_mode(FE_UPWARD, operation, operands);
    int exponent;
    (void)frexpl(fminl(down, up), &exponent);
    int shift = SIGNIFICAND_BITS - (exponent < EXPONENT_MIN ? EXPONENT_MIN : exponent);
    long double scaled = ldexpl(fminl(down, up), shift);
    /* An inexact result lies above its lower bound, so it is no tie. */
    long double rounded = ldexpl(down == up ? nearbyintl(scaled) : roundl(scaled), -shift);
    if (rounded == 0 || isinf(rounded))
        errno = ERANGE;
    return copysignl(rounded, nearest);
}

static bool parse(struct bytes text, long double *number) {
    char copy[TEXT_BYTES];
    struct operands operands = {.text = copy};
    *number = 0;
    if (text.size == 0 || text.size >= sizeof copy || isspace(text.data[0]))
        return false;
    memcpy(copy, text.data, text.size);
    copy[text.size] = 0;
    errno = 0;
    *number = compute(convert, &operands);
    bool is_out_of_range = errno == ERANGE && (isinf(*number) || *number == 0);
    return operands.end == copy + text.size && !is_out_of_range && !isnan(*number);
}

enum fraction_kind host_fraction_kind(struct bytes text) {
    long double number;
    if (!parse(text, &number))
        return FRACTION_INVALID;
    return isinf(number) ? FRACTION_INFINITE : FRACTION_FINITE;
}

bool host_fraction_add(struct bytes left, struct bytes right, struct buffer *sum) {
    long double one, other;
    if (!parse(left, &one) || !parse(right, &other))
        return false;
    long double total = compute(add, &(struct operands){.left = one, .right = other});
    if (!isfinite(total))
        return false;
    char digits[TEXT_BYTES];
    struct bytes text = bytes_of(digits, (size_t)snprintf(digits, sizeof digits, "%.17Lf", total));
    while (digits[text.size - 1] == '0')
        text.size--;
    text.size -= digits[text.size - 1] == '.';
    buffer_append(sum, bytes_equal(text, bytes_of_text("-0")) ? bytes_of_text("0") : text);
    return true;
}
