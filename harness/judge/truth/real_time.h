/* real_time: the order of a key's writes by the clients' clock alone. An application knows nothing
 * of the nodes' timestamps: what began after something else had ended came after it.
 *
 *     SET #1 |----|            through a node whose clock is ahead
 *     SET #2         |----|    loses to #1, which history_came_before() allows
 *     GET                    |-- #1 --|        real_time_misses(history, 2, {#1}, now)
 */
#ifndef DUNLIN_HARNESS_REAL_TIME_H
#define DUNLIN_HARNESS_REAL_TIME_H

#include "harness/judge/history.h"

void real_time_begin_write(struct history *history, uint32_t id);
void real_time_end_write(struct history *history, uint32_t id);

/* The latest time at which a delete or a deadline may have removed the key, as far as is known
 * `now`. 0: none has; UINT64_MAX: one may still do so. */
uint64_t real_time_removed_by(const struct history *history, uint32_t key, struct instant now);
/* Whether a reply with these values shows the key as it was before the plain write `id`. */
bool real_time_misses(const struct history *history, uint32_t id, const struct id_set *ids,
                      struct instant now);

#endif
