/* caveats: what a verdict alone does not say: what was lost and why that is excused, what failed,
 * and what the run did not try.
 *
 *     1572 of 1772 acknowledged writes lost (excused: faults destroyed the disks that held them);
 *     4 of 1776 requests failed (0.2%)
 *
 * The figures are those of one run, or the sums over a sweep.
 */
#ifndef DUNLIN_HARNESS_CAVEATS_H
#define DUNLIN_HARNESS_CAVEATS_H

#include "engine/base/bytes.h"
#include "harness/tables/figures.h"

uint64_t caveats_failed_requests(const uint64_t figures[FIGURE_COUNT]);
/* False when nothing was lost, failed, excused or left undone. */
bool caveats_exist(const uint64_t figures[FIGURE_COUNT]);
/* Without the end of the line. `fault` names a fault without effect, or is empty. */
void caveats_append(const uint64_t figures[FIGURE_COUNT], const char *fault, struct buffer *to);
/* Whether most reads found no value. */
bool caveats_find_nothing(const uint64_t figures[FIGURE_COUNT]);
#define CAVEATS_STORE_KEYS                                                                         \
    "Those cost neither disk nor bandwidth. To begin with data, give the clients `stored: true`."
bool caveats_name_overload(const uint64_t figures[FIGURE_COUNT]);
/* "a host's disk was saturated for 900 ms", or nothing. */
void caveats_append_overload(const uint64_t figures[FIGURE_COUNT], struct buffer *to);
/* Whether some group has sent clearly less than its rate. */
bool caveats_miss_rate(const uint64_t figures[FIGURE_COUNT]);
/* Advice on a missed rate: the sentences after CAVEATS_RATE_MISSED, with the line's end. */
#define CAVEATS_RATE_MISSED "Some clients fell behind their rate"
void caveats_append_rate_advice(const uint64_t figures[FIGURE_COUNT], struct buffer *to);

#endif
