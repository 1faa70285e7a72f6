/* updates: what the oracles of expiry, counters and conditional writes (oracle_updates.h) remember
 * of a run, and which deadlines a write can have set.
 *
 *     if (!updates_deadline_fits(history, write, deadline, now.nanoseconds))
 *         history_fail(...);
 */
#ifndef DUNLIN_HARNESS_UPDATES_H
#define DUNLIN_HARNESS_UPDATES_H

#include "harness/judge/ledger/generations.h"
#include "harness/judge/ledger/wall_clocks.h"

/* The writes of a key since none was under way. */
struct delete_race {
    bool is_judged; /* The model knew the key before, and all were acknowledged DELs. */
    bool was_disturbed;
    bool was_more_than_paused;
    bool had_value;
    uint64_t deadline; /* the earliest that this value can have had; 0: none */
    uint32_t found;    /* the sum of their counts */
};

/* What one Redis server would hold under a key. The zero value is an absent key. */
struct key_model {
    struct shown value;
    struct wall_range deadline; /* bounds of the deadline; 0: none */
    bool is_unknown;            /* until the next SET or DEL */
    bool has_gap;               /* a quorum may not know the key's greatest timestamp */
    bool is_given_up;           /* an update of the key may take effect at any time */
    uint32_t first_stray; /* the first causal or in-doubt write that no SET or DEL has followed */
    uint32_t base;        /* the last SET or DEL, on which all since has built; 0: none */
    uint32_t under_way;   /* number of writes under way */
    uint64_t last_end;    /* when the last write ended */
    struct delete_race race;
};

enum { SERIAL_RECENT = 32 };

/* A key's updates since the last write that may have removed the key or lowered its counter. */
struct key_series {
    uint32_t breaks_under_way;
    uint64_t broken_from, broken_until; /* span of such writes that no later one certainly hides */
    uint32_t last_grant;                /* the last write that won SET NX */
    uint32_t count; /* of increments; the latest are kept, each with the value that it met */
    struct {
        uint32_t id;
        struct shown met;
    } *recent;
};

/* What the clocks of a linearizable key's owners showed when they ran its updates, in order. */
struct owner_readings {
    struct wall_reading *items;
    uint32_t count, capacity;
};

struct updates {
    struct wall_clocks clocks;
    struct generations generations;
    struct key_model *models;
    struct key_series *series;
    struct owner_readings *owner_readings; /* by key */
    LIST_OF(uint32_t) dated; /* writes that name a time of day, and that their node may yet read */
    uint64_t next_look;      /* of lapses.c */
};

struct updates *updates_create(const struct history *history);
void updates_destroy(struct history *history);

/* The node stores a proposal for the key in this step. */
void updates_note_owner(struct history *history, uint32_t key, uint32_t node, uint64_t now);
/* The deadline that the write names, or the range that its ttl can have given by `until`: by the
 * clock of a linearizable key's owner, and of the write's node where that may count. */
struct wall_range updates_deadline_of(const struct history *history,
                                      const struct write_record *write, uint64_t until);
bool updates_deadline_fits(const struct history *history, const struct write_record *write,
                           uint64_t deadline, uint64_t until);
/* From now on the value counts as a delete, too. */
void history_note_expired(struct history *history, uint32_t id, uint64_t now);
/* What PTTL or one of its kin can answer until now, for a deadline in this range. */
struct wall_range updates_told_of(const struct history *history, const struct read_record *read,
                                  struct wall_range deadline, struct instant now);

/* --- lapses.c */

/* Call the first after generations_store(), and the second in each step of a node. */
void lapses_note_store(struct history *history, const struct ledger *ledger, uint32_t key,
                       uint64_t now);
void lapses_note_time(struct history *history, uint64_t now);

#endif
