/* oracle_updates: what must hold of expiry, counters, conditional writes and transactions.
 *
 *     history_updates.c   what these oracles remember; no value shows past its deadline    expiry
 *     lapses.c            a deadline that every copy has replaced counts no more
 *     oracle_model.c      replies equal those of one Redis server                     redis_model
 *     oracle_serial.c     increments see each other; one NX wins                   serial_updates
 *     generations.c       a stored body is the join of its updates             updates, deadlines
 *     oracle_updates.c    each update takes effect once, whole, and lasts      updates, deadlines
 *     claims_expiry.c     nothing is removed early, and nothing expired stays              expiry
 *
 * Which generations survive is for the other oracles to say. All functions here do nothing in a
 * scenario without these commands.
 */
#ifndef DUNLIN_HARNESS_ORACLE_UPDATES_H
#define DUNLIN_HARNESS_ORACLE_UPDATES_H

#include "harness/judge/ledger/generations.h"
#include "harness/judge/ledger/wall_clocks.h"

/* What one Redis server would hold under a key. The zero value is an absent key. */
struct key_model {
    struct shown value;
    struct wall_range deadline; /* it lies between these; 0: none */
    bool is_unknown;            /* until the next SET or DEL */
    bool has_gap;               /* a quorum may not know the key's greatest timestamp */
    bool is_given_up;           /* an update of the key may take effect at any time */
    uint32_t first_stray;       /* write in doubt or causal, that no SET or DEL has come after */
    uint32_t base;              /* the last SET or DEL, on which all since has built; 0: none */
    uint32_t under_way;         /* writes */
    uint64_t last_end;          /* of any of them */
};

enum { SERIAL_RECENT = 32 };

/* Since the last write that may have removed the key or lowered its counter. */
struct key_series {
    uint32_t breaks_under_way;
    uint64_t broken_from, broken_until; /* by those that no later one certainly hides */
    uint32_t last_grant;                /* of NX */
    uint32_t count; /* of increments; the latest are kept, each with the value that it met */
    struct {
        uint32_t id;
        struct shown met;
    } * recent;
};

struct updates {
    const struct ledger *ledger; /* borrowed */
    struct wall_clocks clocks;
    struct generations generations;
    struct key_model *models;
    struct key_series *series;
    LIST_OF(uint32_t) dated; /* writes that name a time of day, and that their node may yet read */
    LIST_OF(struct version *) redated; /* lapses.c: those that an update may have extended */
    uint64_t next_look;                /* at them */
};

/* --- history_updates.c */

struct updates *updates_create(const struct history *history);
void updates_destroy(struct history *history);
/* Before what the node did in the step is told. */
void updates_note_step(struct history *history, uint32_t node, struct wall_time wall,
                       struct instant now);
void updates_begin_write(struct history *history, uint32_t id);
void updates_end_write(struct history *history, uint32_t id, const struct write_answer *answer,
                       struct instant now);
/* The deadline that the write names, or those that the clock of the write's node can have made of
 * its ttl until then. */
struct wall_range updates_deadline_of(const struct history *history,
                                      const struct write_record *write, uint64_t until);
bool updates_deadline_fits(const struct history *history, const struct write_record *write,
                           uint64_t deadline, uint64_t until);
struct keyspace_config updates_keyspace_of(const struct history *history, uint32_t key);
/* From now on the value counts as a delete, too. */
void history_note_expired(struct history *history, uint32_t id);

struct shown shown_of_number(int64_t number);
/* False when no client can have made this value. */
bool shown_of_value(const struct history *history, uint32_t key, struct bytes value,
                    struct shown *shown);
/* For each value in the reply to a read. */
void oracle_check_shown(struct history *history, const struct read_record *read,
                        const struct shown *shown, struct instant now);
/* What PTTL or one of its kin can answer until now, for a deadline in this range. */
struct wall_range updates_told_of(const struct history *history, const struct read_record *read,
                                  struct wall_range deadline, struct instant now);
/* For its reply. */
void oracle_check_told(struct history *history, const struct read_record *read, int64_t told,
                       struct instant now);

/* --- lapses.c */

/* After generations_store(); in each step of a node. */
void lapses_note_store(struct history *history, const struct ledger *ledger, uint32_t key,
                       uint64_t now);
void lapses_note_time(struct history *history, uint64_t now);

/* --- oracle_model.c */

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

/* --- oracle_updates.c */

/* At the end of a run. The ledger says what the key's owners hold. */
void oracle_check_updates(struct history *history, const struct ledger *ledger, uint32_t key,
                          struct instant now);
/* `object` is what a restore would make of the key's copies in a backup. */
void oracle_check_backed_up_updates(struct history *history, uint32_t key,
                                    const struct object *object, struct instant began,
                                    struct instant now);

#endif
