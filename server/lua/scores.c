/* The scores of sorted sets (engine/redis/script_host.h). They are doubles of IEEE 754, whose
 * conversions and sums are correctly rounded, and so the same on x86-64 and arm64. */
#include "engine/redis/script_host.h"

#include <ctype.h>
#include <errno.h>
#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

static_assert(FLT_EVAL_METHOD == 0 && DBL_MANT_DIG == 53, "a sum must be rounded only once");

/* The exact digits of any double fit. */
enum { WORD_BYTES_MAX = 1100 };

/* The bits of positive doubles ascend with their values. */
static struct score score_of(double number) {
    double magnitude = fabs(number);
    int64_t bits;
    memcpy(&bits, &magnitude, sizeof bits);
    return (struct score){number < 0 ? -bits : bits};
}

static double number_of(struct score score) {
    int64_t bits = llabs(score.order);
    double magnitude;
    memcpy(&magnitude, &bits, sizeof magnitude);
    return score.order < 0 ? -magnitude : magnitude;
}

enum score_form host_score_parse(struct bytes text, struct score *score) {
    char copy[WORD_BYTES_MAX + 1], *end;
    *score = (struct score){0};
    if (text.size == 0 || text.size > WORD_BYTES_MAX)
        return text.size == 0 ? SCORE_ONLY_BOUND : SCORE_INVALID;
    memcpy(copy, text.data, text.size);
    copy[text.size] = 0;
    errno = 0;
    double number = strtod(copy, &end);
    if (end != copy + text.size || isnan(number))
        return SCORE_INVALID;
    *score = score_of(number);
    bool is_out_of_range = errno == ERANGE && (isinf(number) || number == 0);
    return is_out_of_range || isspace(text.data[0]) ? SCORE_ONLY_BOUND : SCORE_VALID;
}

bool host_score_add(struct score left, struct score right, struct score *sum) {
    double total = number_of(left) + number_of(right);
    *sum = score_of(total);
    return !isnan(total);
}

struct bytes host_score_print(struct score score, char text[SCORE_TEXT_SIZE]) {
    return bytes_of(text, (size_t)snprintf(text, SCORE_TEXT_SIZE, "%.17g", number_of(score)));
}
