/* history_internal: what history_writes.c and history_reads.c share. */
#ifndef DUNLIN_HARNESS_HISTORY_INTERNAL_H
#define DUNLIN_HARNESS_HISTORY_INTERNAL_H

#include "harness/judge/history.h"

void history_count_attempt(struct history *history, uint32_t client);
/* Logs an operation, and fills in who began it and when. */
void history_log_begin(const struct history *history, uint32_t client, struct instant now,
                       struct logged_operation operation);
/* Logs the end of the client's operation, and counts the attempt. */
void history_log_end(struct history *history, uint32_t client, enum operation_end end,
                     const struct id_set *ids, struct instant now);
/* The slot for this client and key. Another pair may occupy it. */
struct session_record *history_session_of(const struct history *history, uint32_t client,
                                          uint32_t key);
/* Takes the slot for this client and key, and empties it if another pair had it. */
struct session_record *history_claim_session(struct history *history, uint32_t client,
                                             uint32_t key);
/* From now on a regular read must meet this write. */
void history_join_frontier(struct history *history, uint32_t id);

#endif
