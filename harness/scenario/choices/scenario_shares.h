/* scenario_shares: weights, chances and the bounds of figures, from what people write for them.
 *
 *     {read: 1, put: 0.5}  {read: 70%, put: 30%}      weights 2 and 1, 70 and 30
 *     loss: 1/1000         loss: 0.1%                 1,000 per million
 *     at_least: 99.9%      at_most: 5ms               999 permille, 5,000 microseconds
 *
 * Each function returns null, or what is wrong with the text and what to write instead.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_SHARES_H
#define DUNLIN_HARNESS_SCENARIO_SHARES_H

#include <stdint.h>

/* The least whole numbers in these proportions; whole numbers and whole percentages stay as they
 * are. A null text is 0. `wrong` becomes the index of the text that the answer is about. */
const char *shares_parse_weights(const char *const *texts, uint32_t count, uint32_t *weights,
                                 uint32_t *wrong);
const char *shares_parse_chance(const char *text, uint32_t *per_million);
/* Parses a bound, in the unit that the figure's name gives. */
const char *shares_parse_bound(const char *figure, const char *text, uint64_t *bound);

#endif
