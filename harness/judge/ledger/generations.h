/* generations: every generation of every key, and the updates that owners have applied to it.
 *
 *     k3   #7, SET PX 900 ---- n1: +12 ---- n1: +15, deadline 4.2 s      steps of one actor
 *                         \--- n3: +14
 *
 * This module learns all this from the objects that nodes store. An actor's share of a body
 * (body.h) that no store has had before is a new step, and its difference from the actor's last
 * step is what was added. The new steps of one stored object are the effect of one command. Which
 * command that was is for oracle_updates.c to find.
 *
 * Every stored body must be the join of the steps that it names. Its base names the steps that its
 * owner held when it folded them. That is checked here.
 *
 *     generations_store(history, ledger, &stored, &object, now);
 */
#ifndef DUNLIN_HARNESS_GENERATIONS_H
#define DUNLIN_HARNESS_GENERATIONS_H

#include "engine/base/deadlines.h"
#include "engine/data/object/body.h"
#include "harness/judge/ledger.h"

/* A deadline in milliseconds, and the update that set it. */
struct dating {
    uint64_t deadline;     /* 0: none */
    struct timestamp at;   /* 0: the deadline came with the value */
    uint64_t setter_clock; /* the highest reading of the owner's wall clock by then */
};

struct step {
    struct generation *generation;
    struct step *beside; /* a step of the same effect, on another generation */
    uint64_t actor;
    struct timestamp at;
    struct timestamp until; /* with the actor, it names the share */
    uint64_t sum;           /* of this share's steps so far */
    struct dating dating;   /* the latest deadline of those steps */
};

struct step_list {
    const struct step **items;
    uint32_t count, capacity;
};

/* The steps in a base. */
struct fold {
    struct body_base base;
    const struct fold *before; /* the earlier fold, which has the remaining steps */
    struct step_list tips;
    struct dating dating; /* the latest deadline of all the steps */
};

/* What a node stored last of a generation. The ledger says whether the node still has it. */
struct holding {
    uint32_t node, target;
    bool is_shown; /* no newer write hides the generation */
    struct dating dating;
    struct step_list tips;   /* the last step of each share */
    const struct fold *fold; /* null: the body has no base */
};

struct generation {
    uint32_t key;
    uint32_t number;           /* among those of its key */
    uint32_t write;            /* 0: an increment has created the generation */
    struct generation *repeat; /* an earlier generation of the same write */
    struct timestamp at;
    uint64_t born;
    uint64_t written_deadline;
    uint64_t latest_deadline; /* over the generation's life; UINT64_MAX: it once had none */
    uint64_t shed_by; /* the slowest clock when a node last dropped its value; 0: none has */
    bool has_had_deadline;
    bool has_expired;    /* some node's clock has reached one of its deadlines */
    bool is_below_floor; /* as in its write_record */
    struct step_list tips;
    LIST_OF(struct fold *) folds;
    LIST_OF(struct holding) holdings;
};

struct effect_record {
    uint64_t at;
    uint32_t node;
    int64_t amount;
    uint64_t deadline;
    bool sets_deadline;
    bool meets_text; /* one of the effect's generations cannot be incremented */
    struct step *steps;
};

struct key_generations {
    LIST_OF(struct generation *) all;
    LIST_OF(struct effect_record) effects; /* in the order of time */
    LIST_OF(uint64_t) deadlines;           /* all deadlines that the key has had */
    uint64_t expired_at;                   /* when a clock last reached a deadline; 0: never */
    bool is_stirred;
};

struct pending_deadline {
    struct deadline entry; /* comes first; it is due in milliseconds of the wall clock */
    struct generation *generation;
};

/* What a backup has of one key. */
struct backed_up {
    struct backed_up_generation {
        const struct generation *generation;
        struct holding holding;
    } *items;
    uint32_t count, capacity;
};

struct generations {
    struct key_generations *keys;
    struct id_map by_write; /* the latest generation of each write */
    struct id_map steps;
    struct deadlines pending;  /* deadlines that no clock has reached */
    LIST_OF(uint32_t) stirred; /* keys that lapses.c has yet to look at */
    struct arena memory;
};

void generations_init(struct generations *generations, uint32_t key_count);
void generations_deinit(struct generations *generations, uint32_t key_count);
/* After ledger_store(). */
void generations_store(struct history *history, struct ledger *ledger, const struct stored *stored,
                       const struct object *object, struct instant now);
/* Reads what a restore would make of a key's copies, and checks its bodies as those of a store. */
void generations_read_backup(struct history *history, uint32_t key, const struct object *object,
                             struct backed_up *backup, struct instant now);
void backed_up_deinit(struct backed_up *backup);
/* Null when the backup does not show the generation. */
const struct holding *backed_up_holding(const struct backed_up *backup,
                                        const struct generation *generation);
/* A copy of the key has changed, or one of its deadlines has passed. */
void generations_stir(struct generations *generations, uint32_t key);
/* Some node's clock shows this time. */
void generations_note_clock(struct history *history, uint64_t milliseconds, struct instant now);

/* A value that has expired by some node's clock counts as a delete. */
static inline bool version_has_ended(const struct version *version) {
    return version->deletes || (version->generation != NULL && version->generation->has_expired);
}
/* Null when the copy does not show the generation. */
const struct holding *generation_held_by(const struct generation *generation,
                                         const struct copy *copy);
/* The write whose value a node has shed under this dot; 0 when no store has had the value. */
uint32_t generations_shed_write(const struct history *history, uint32_t key, struct dot dot);
/* The step of this share in the list; null when there is none. */
const struct step **step_list_find(const struct step_list *tips, uint64_t actor,
                                   struct timestamp until);
bool holding_includes(const struct holding *holding, const struct step *step);
/* By timestamp, and then by deadline. No deadline is the latest. */
bool dating_is_later(struct dating left, struct dating right);
/* "#12 of k3", or "the counter that was founded at 1.500000 s under k3" */
void generation_append(const struct history *history, const struct generation *generation,
                       struct buffer *to);
/* In seconds of the nodes' clocks since the run began: "deadline 12.345", or "no deadline". */
void deadline_append(const struct history *history, uint64_t deadline, struct buffer *to);

#endif
