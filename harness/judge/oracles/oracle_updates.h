/* oracle_updates: what must hold of expiry, counters, conditional writes and transactions.
 *
 *     history_updates.c   no value shows past its deadline                                 expiry
 *     lapses.c            a deadline that every copy has replaced counts no more
 *     oracle_model.c      replies equal those of one Redis server                     redis_model
 *     oracle_serial.c     increments see each other; one NX wins                   serial_updates
 *     oracle_sequence.c   conditional writes see each other, under any fault       serial_updates
 *     generations.c       a stored body is the join of its updates             updates, deadlines
 *     oracle_updates.c    each update takes effect once, whole, and lasts      updates, deadlines
 *     claims_expiry.c     nothing is removed early, and nothing expired stays              expiry
 *
 * Which generations survive is for the other oracles to say. All functions here do nothing in a
 * scenario without these commands.
 */
#ifndef DUNLIN_HARNESS_ORACLE_UPDATES_H
#define DUNLIN_HARNESS_ORACLE_UPDATES_H

#include "harness/judge/ledger/updates.h"

/* --- history_updates.c */

/* Call this before reporting what the node did in the step. */
void updates_note_step(struct history *history, uint32_t node, struct wall_time wall,
                       struct instant now);
void updates_begin_write(struct history *history, uint32_t id);
void updates_end_write(struct history *history, uint32_t id, const struct write_answer *answer,
                       struct instant now);

struct shown shown_of_number(const struct history *history, int64_t number);
/* False when no client can have made this value. */
bool shown_of_value(const struct history *history, uint32_t key, struct bytes value,
                    struct shown *shown);
/* A linearizable key holds a counter as a plain number. True if increments created this value. */
bool is_plain_counter(const struct history *history, uint32_t key, struct bytes value);
/* For each value in the reply to a read. */
void oracle_check_shown(struct history *history, const struct read_record *read,
                        const struct shown *shown, struct instant now);
/* For the reply to PTTL or one of its kin. */
void oracle_check_told(struct history *history, const struct read_record *read, int64_t told,
                       struct instant now);

/* --- oracle_model.c */

void oracle_model_begin(struct history *history, uint32_t id);
void oracle_model_write(struct history *history, uint32_t id, const struct write_answer *answer,
                        struct instant now);
void oracle_model_read(struct history *history, const struct read_record *read,
                       const struct shown *shown, struct instant now);
void oracle_model_ttl(struct history *history, const struct read_record *read, int64_t ttl,
                      struct instant now);

/* --- oracle_serial.c */

void oracle_serial_begin(struct history *history, uint32_t id);
void oracle_serial_end(struct history *history, uint32_t id, const struct write_answer *answer,
                       struct instant now);

/* --- oracle_sequence.c */

/* Of all operations in the history's log, after oracle_check_end() of each key. */
void oracle_check_sequences(struct history *history, struct instant now);

/* --- oracle_updates.c */

/* At the end of a run. The ledger says what the key's owners hold. */
void oracle_check_updates(struct history *history, const struct ledger *ledger, uint32_t key,
                          struct instant now);
/* Like oracle_check_updates(), for a key that is linearizable at some time, if clients have only
 * added to it. All its owners hold `sum`. */
void oracle_check_final_sum(struct history *history, uint32_t key, int64_t sum, struct instant now);
/* `object` is what a restore would make of the key's copies in a backup. */
void oracle_check_backed_up_updates(struct history *history, uint32_t key,
                                    const struct object *object, struct instant began,
                                    struct instant now);

#endif
