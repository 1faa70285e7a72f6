/* The numbers of INCRBYFLOAT (engine/redis/script_host.h). As in Redis they are long doubles, and
 * are written with up to 17 digits behind the point. */
#include "engine/redis/script_host.h"

#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

/* The largest has 4,933 digits before the point. */
enum { TEXT_BYTES = 5 << 10 };

static bool parse(struct bytes text, long double *number) {
    char copy[TEXT_BYTES], *end;
    *number = 0;
    if (text.size == 0 || text.size >= sizeof copy || isspace(text.data[0]))
        return false;
    memcpy(copy, text.data, text.size);
    copy[text.size] = 0;
    errno = 0;
    *number = strtold(copy, &end);
    bool is_out_of_range = errno == ERANGE && (isinf(*number) || *number == 0);
    return end == copy + text.size && !is_out_of_range && !isnan(*number);
}

enum fraction_kind host_fraction_kind(struct bytes text) {
    long double number;
    if (!parse(text, &number))
        return FRACTION_INVALID;
    return isinf(number) ? FRACTION_INFINITE : FRACTION_FINITE;
}

bool host_fraction_add(struct bytes left, struct bytes right, struct buffer *sum) {
    long double one, other;
    if (!parse(left, &one) || !parse(right, &other) || !isfinite(one + other))
        return false;
    char digits[TEXT_BYTES];
    struct bytes text =
        bytes_of(digits, (size_t)snprintf(digits, sizeof digits, "%.17Lf", one + other));
    while (digits[text.size - 1] == '0')
        text.size--;
    text.size -= digits[text.size - 1] == '.';
    buffer_append(sum, bytes_equal(text, bytes_of_text("-0")) ? bytes_of_text("0") : text);
    return true;
}
