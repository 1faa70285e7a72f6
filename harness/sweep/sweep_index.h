/* sweep_index: a sweep on one page, as index.html and as summary.md: its bad files, causes,
 * scenarios and objectives. Its links are relative, so the folder can be copied.
 *
 *     if (!sweep_index_write(&results, "out", (struct bytes){0})) ...      // it has said why
 */
#ifndef DUNLIN_HARNESS_SWEEP_INDEX_H
#define DUNLIN_HARNESS_SWEEP_INDEX_H

#include "harness/sweep/results.h"

/* `missing` has a line for each shard that is not complete. */
bool sweep_index_write(const struct results *results, const char *folder, struct bytes missing);

#endif
