/* applications: what a run meant for the programs that use the store. It goes by the clients'
 * history, so it counts alike for drawn and written operations, and on real nodes.
 *
 *     any group    a write builds on what its client last read or wrote of the key. One that is not
 *                  kept (kept_changes.h) was discarded by last-write-wins
 *     cart         each write adds an item, which is missing in that same case, or if it was lost
 *     rate_limit   an increment that is answered with at most `limit` admits a request
 *     lock         the winner of SET NX holds it until it sends DEL, or its lease ends
 *     session      a key must be there until the deadline that was acknowledged last
 *
 *     applications_end_write(history, id, &answer, now);
 *     history->figures[FIGURE_LOCKS_HELD_TWICE]
 */
#ifndef DUNLIN_HARNESS_APPLICATIONS_H
#define DUNLIN_HARNESS_APPLICATIONS_H

#include "harness/judge/history.h"

struct applications *applications_create(uint32_t key_count);
void applications_destroy(struct applications *applications);

void applications_begin_write(struct history *history, uint32_t id);
/* For a write that was answered without an error. */
void applications_end_write(struct history *history, uint32_t id, const struct write_answer *answer,
                            struct instant now);
void applications_end_read(struct history *history, const struct read_record *read,
                           const struct id_set *ids, struct instant now);
void applications_note_pause(struct history *history, uint32_t client, bool is_paused,
                             struct instant now);
/* `live` is what the key's replicas hold at the end. Call this after counting lost writes. */
void applications_end_key(struct history *history, uint32_t key, const struct id_set *live,
                          struct instant now);

#endif
