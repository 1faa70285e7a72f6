/* corrections: what the author of a refused scenario probably meant.
 *
 *     if (!correct_common_guess(&mistake) && !correct_value(&mistake))
 *         mistake_remove(&mistake);
 *
 * Each function changes the file and returns true, or does not apply. The result need not load yet:
 * the loader names what is still wrong, and that is corrected next.
 */
#ifndef DUNLIN_HARNESS_CORRECTIONS_H
#define DUNLIN_HARNESS_CORRECTIONS_H

#include "harness/scenario/corrected_file.h"

/* `disk_full`, `p99`: terms from other systems, by a table. */
bool correct_common_guess(struct mistake *mistake);
/* `racks: 3`, `jitter: 2ms`: the correction depends on other values in the file. */
bool correct_by_computing(struct mistake *mistake);
/* Misspelt, or in the wrong mapping. */
bool correct_unknown_key(struct mistake *mistake);
/* Given under its name and under its alias. */
bool correct_repeated_key(struct mistake *mistake);
bool correct_missing_key(struct mistake *mistake);
/* Misspelt, without a unit, out of range, or of the wrong shape. */
bool correct_value(struct mistake *mistake);

#endif
