/* shares: how much of what happened each guarantee was judged on. A share is a pair of figures, so
 * the shares of many runs follow from the sums of their figures.
 *
 *     judged: availability 84% of 312, regular_reads 61% of 90; 0.7% of 150 values were not ...
 *
 *     shares_append(figures, &line);
 */
#ifndef DUNLIN_HARNESS_SHARES_H
#define DUNLIN_HARNESS_SHARES_H

#include "engine/base/bytes.h"
#include "harness/tables/figures.h"
#include "server/text/json_values.h"

/* One line, with its end. Nothing if no guarantee had anything to judge. */
void shares_append(const uint64_t figures[FIGURE_COUNT], struct buffer *to);
/* {"availability": {"judged": 262, "of": 312}, ...} */
json_t *shares_json(const uint64_t figures[FIGURE_COUNT]);

#endif
