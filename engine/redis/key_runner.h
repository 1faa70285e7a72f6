/* key_runner: runs the updates that have calls (engine/data/object/update.h). Each node has one.
 *
 *     SET k a; APPEND k b; GET k   -->   [SET a] [CALL APPEND k b] [READ]
 *     the answers                        absent  ":2\r\n"          "ab"
 *
 * A call's answer is its reply, because a script must run only once. That of any other step is the
 * key's state before it, from which the client's node makes the reply as usual. An answer that
 * would make them all too large is empty.
 *
 * Nothing else happens while an update runs, so all its calls draw on one meter of steps. When a
 * call meets that or any other limit that Redis lacks, the whole update is refused, and changes
 * nothing: its client expects the commands around that call to take effect only together with it.
 *
 * An update that writes runs on the key's owner. One that only reads runs on the client's node, on
 * what a read has found.
 *
 *     struct update_run run = {.state = state};
 *     struct runner_order order = {.update = steps, .room = room};
 *     if (key_runner_run(runner, &order, &run, &answers) == 0) ... store run's net effect
 */
#ifndef DUNLIN_REDIS_KEY_RUNNER_H
#define DUNLIN_REDIS_KEY_RUNNER_H

#include "engine/base/arena.h"
#include "engine/base/min_max.h"
#include "engine/base/prng.h"
#include "engine/data/object/update.h"
#include "engine/redis/field_list.h"
#include "engine/redis/script_pace.h"
#include "engine/redis/words.h"

/* What the node's settings and its clock say. */
struct runner_terms {
    bool runs_scripts;
    bool may_index; /* The cluster's version allows collections with an index. */
    uint64_t value_bytes_max, script_steps_max;
    struct instant now;
    struct wall_time wall;
};

/* The steps that one request may take. They are enough to fill a set with one SADD for each
 * member. */
enum { REQUEST_STEPS_MAX = 40 * 1000 * 1000 };

/* What a call's reply alone does not tell the client's node. */
struct call_notes {
    bool is_refusal;       /* The call has met a limit. */
    bool is_scripts_error; /* a script has chosen the text */
    uint32_t lacked;       /* 1 + the place of a command that a script has called in vain */
};

/* Begins as the zero value. Before each run it needs `terms`, and a `prng` that is initialised. */
struct key_runner {
    struct runner_terms terms;
    struct prng prng; /* for SPOP and its kin */
    struct script_pace pace;
    struct field_list fields;  /* of the key at hand */
    struct arena copies;       /* of the names and values that were added to those */
    struct buffer made;        /* the value that the last change has left */
    uint64_t steps, steps_max; /* the meter of the update at hand */
    uint64_t stored_bytes;     /* of the value that this update has found */
    struct call_notes notes;   /* of the call at hand */
    uint64_t scripts_stopped;  /* by a limit, so far */
    uint64_t shown_times[8];   /* microseconds: the last TIME in each recent millisecond */
};

/* What the client's node allows a call. The owner knows neither the user nor the protocol. */
enum {
    CALL_MAY_READ = 1,
    CALL_MAY_WRITE = 2,
    CALL_HAS_COLLECTIONS = 4,
    CALL_IN_RESP3 = 8,
    CALL_BY_OWN_CLOCK = 16,    /* that of the node that runs it, in place of the update's time */
    CALL_ALWAYS_SET = 32 | 64, /* The format has these two bits, and release 0.9 tests them. */
};

struct runner_order {
    struct bytes update; /* that update_summarize() has accepted */
    uint64_t room;       /* bytes that the answers may have */
    bool lacks_consensus;
    uint64_t *request_steps; /* on the client's node: what the request has used so far. Or null */
};

void key_runner_deinit(struct key_runner *runner);

/* The `value` of a call's step. So many keys share the request's steps, each on its own owner. */
void key_runner_encode_call(uint8_t allowed, uint32_t sharers, struct words words,
                            struct buffer *to);
/* Appends the answers, and returns 0. The run's value lasts until a later run changes a value. If
 * the answers need more room, it returns how much, and has appended and changed nothing. */
MUST_USE uint64_t key_runner_run(struct key_runner *runner, const struct runner_order *order,
                                 struct update_run *run, struct buffer *answers);
/* What the key's owner does with any update. One without calls appends the key's state from before
 * in place of answers. Otherwise it is as key_runner_run(). */
MUST_USE uint64_t key_runner_apply(struct key_runner *runner, const struct runner_order *order,
                                   const struct update_summary *summary, struct update_run *run,
                                   struct buffer *reply);
/* For reader_bytes(), which gives one answer at a time. Other bytes give only empty ones. */
struct reader key_runner_answers(struct bytes answers);
/* Returns the reply in a call's answer. */
struct bytes key_runner_read_answer(struct bytes answer, struct call_notes *notes);
/* The error with which the whole update was refused; empty if it was not. */
struct bytes key_runner_refusal(struct bytes answers);

/* False once the update's steps are used up. */
static inline bool key_runner_charge(struct key_runner *runner, uint64_t steps) {
    runner->steps += steps;
    return runner->steps <= runner->steps_max;
}

/* The most bytes of one reply, and of all answers to an update together. Any hash fits, with its
 * framing, also one from before the limit was lowered. */
static inline uint64_t key_runner_reply_bytes_max(const struct key_runner *runner) {
    return 2 * max_u64(runner->terms.value_bytes_max, runner->stored_bytes) + (256 << 10);
}

#endif
