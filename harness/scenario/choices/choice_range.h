/* choice_range: one value between two, in the unit that they are written in.
 *
 *     "1" "5"               numbers, also negative ones
 *     "200ms" "2s"          durations; also negative ones, as offsets are
 *     "4KiB" "1MiB"         sizes
 *
 *     struct choice_range range;
 *     if (!choice_range_parse(&range, bytes_of_text("200ms"), bytes_of_text("2s"))) ...
 *     choice_range_draw(&range, &prng, &text);                // "1370ms"
 */
#ifndef DUNLIN_HARNESS_CHOICE_RANGE_H
#define DUNLIN_HARNESS_CHOICE_RANGE_H

#include "engine/base/bytes.h"
#include "engine/base/prng.h"

enum choice_unit { UNIT_NONE, UNIT_DURATION, UNIT_SIZE };

struct choice_range {
    enum choice_unit unit;
    int64_t low, high; /* numbers, nanoseconds or bytes; an empty range has low above high */
    int64_t step;      /* drawn values are multiples of this: 1370ms reads better than
                        * 1.370218349s */
};

/* False when the two are not of one kind. */
bool choice_range_parse(struct choice_range *range, struct bytes low, struct bytes high);
/* Appends a value as a scenario file has it. The range must not be empty. */
void choice_range_draw(const struct choice_range *range, struct prng *prng, struct buffer *to);

#endif
