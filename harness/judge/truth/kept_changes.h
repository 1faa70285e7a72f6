/* kept_changes: which changes of a key were kept for as long as their clients wanted them.
 *
 *     #1 --- #2 --- #4 --- DEL --- #6     #6 is there, and #4 was removed on purpose. Each holds
 *        \-- #3                           the changes that it builds on. #3 was discarded
 *
 * A delete or an expiry accounts only for the values that can have been there at its time. So it
 * does not hide a change that was discarded or destroyed before.
 *
 *     kept_changes_mark(history, key, &live);
 *     if (write_is_change(history, write) && write->mark != history->mark) ...    // it is missing
 */
#ifndef DUNLIN_HARNESS_KEPT_CHANGES_H
#define DUNLIN_HARNESS_KEPT_CHANGES_H

#include "harness/judge/history.h"

/* Whether the write is meant to build on what its client has seen, instead of discarding it. */
bool write_is_change(const struct history *history, const struct write_record *write);
/* Gives a new `history->mark` to the kept writes. `live` is what the replicas hold at the end. */
void kept_changes_mark(struct history *history, uint32_t key, const struct id_set *live);

#endif
