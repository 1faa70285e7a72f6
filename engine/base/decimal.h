/* decimal: numbers as people write them, read exactly or not at all.
 *
 *     "15000" "15_000" "15e3" "0x3a98" "+15000"       whole numbers; "017" is seventeen
 *     "0.5" "1/2" "5e-1"                              fractions
 *
 *     struct fraction half;
 *     uint64_t permille;
 *     if (fraction_parse(bytes_of_text("0.5"), &half) && fraction_scale(half, 1000, &permille)) ...
 *
 * Spaces around a number are ignored.
 */
#ifndef DUNLIN_BASE_DECIMAL_H
#define DUNLIN_BASE_DECIMAL_H

#include "engine/base/bytes.h"

struct fraction {
    uint64_t part, whole; /* in lowest terms; the whole is never 0 */
};

/* Takes a decimal number off the front of the text. False when there is none, or it overflows. */
MUST_USE bool decimal_take(struct bytes *text, struct fraction *number);
MUST_USE bool decimal_parse_whole(struct bytes text, uint64_t *number);
/* Like the function above, but the number may have a minus sign. */
MUST_USE bool decimal_parse_signed(struct bytes text, int64_t *number);

MUST_USE bool fraction_parse(struct bytes text, struct fraction *fraction);
/* "99.9%" or "99.9 %" gives 999/10. False without the sign. */
MUST_USE bool fraction_parse_percent(struct bytes text, struct fraction *percent);
/* False when the product is not whole, or overflows. */
MUST_USE bool fraction_scale(struct fraction fraction, uint64_t factor, uint64_t *product);
/* Raises `whole` to the least multiple of it that also makes this fraction whole. */
MUST_USE bool fraction_widen(struct fraction fraction, uint64_t *whole);

struct bytes decimal_trim(struct bytes text);

#endif
