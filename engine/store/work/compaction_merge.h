/* compaction_merge: reads the input tables of a compaction, and writes what is kept of them.
 * compaction.c says when that begins, and installs the result.
 *
 *     compaction_merge_begin(store);
 *     compaction_merge_slice(store, bytes, effects);    // until its output is done
 *     compaction_merge_end(compaction);
 */
#ifndef DUNLIN_STORE_COMPACTION_MERGE_H
#define DUNLIN_STORE_COMPACTION_MERGE_H

#include "engine/store/work/compaction.h"

void compaction_merge_begin(struct store *store);
/* An input that cannot be read leaves the compaction in COMPACTION_ABANDONING. */
void compaction_merge_slice(struct store *store, uint64_t slice, struct effects *effects);
bool compaction_merge_is_reading(const struct compaction *compaction);
/* A job does not begin before they are back. */
bool compaction_merge_awaits_reads(const struct compaction *compaction);
/* May be called even if the merge has not begun. */
void compaction_merge_end(struct compaction *compaction);

#endif
