/* transaction: the commands between MULTI and EXEC, and then the operations that carry them out.
 *
 *     MULTI --> queued by the session --> EXEC: one plan for each key --> replies, in order
 *
 * The session owns it until EXEC, and counts its bytes in the budget. From then on EXEC's slot owns
 * it, and has claimed room for it. So a connection can have several under way.
 *
 *     struct transaction *transaction = transaction_create();
 *     transaction_queue(transaction, call, &footprint);
 *     struct transaction_walk walk = transaction_walk(transaction);
 *     for (struct call queued; transaction_next(&walk, &queued);) ...
 *     transaction_destroy(transaction);
 */
#ifndef DUNLIN_NODE_TRANSACTION_H
#define DUNLIN_NODE_TRANSACTION_H

#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "engine/node/client/session/key_plan.h"
#include "engine/node/client/session/reply_queue.h"

struct transaction_key {
    struct key_plan plan;
    bool goes_by_owner_clock; /* The key's steps that read the clock were sent as calls. */
    bool siblings_are_errors;
    enum operation_status status;
    bool is_cut;           /* The key's value was larger than the node keeps for a client. */
    size_t from, size;     /* among the gathered values: its encoded state, answers, or error */
    struct reader answers; /* The answers that the replies have yet to take. */
    struct update_run run;
};

/* What WATCH has found. The zero value watches nothing. */
struct watch {
    bool is_set;
    struct buffer key;
    uint64_t sequence; /* of the command */
    struct timestamp revision;
};

struct transaction {
    uint64_t steps; /* The steps that the transaction has used on this node (key_runner.h). */
    uint32_t keys_with_calls;
    struct buffer first_key; /* The first key of the queued commands, once key_words is above 0. */
    bool has_other_keys;
    bool is_aborted;             /* a command was refused: nothing is kept, and EXEC does nothing */
    bool follows_watch;          /* which was refused */
    bool selects;                /* SELECT is among its commands */
    uint8_t database;            /* The database of the last queued command. */
    struct buffer queued;        /* of each command: its row, how many words, and the words */
    const struct command *table; /* The table that has the rows of the queued commands. */
    uint32_t command_count, word_count;
    uint32_t arrivals_at_multi; /* the session's */
    uint32_t key_words;         /* keys that the commands name, with repetitions */
    struct footprint footprint;
    LIST_OF(struct bytes) words; /* of the command that a walk is at */

    /* From EXEC on. */
    struct wall_time now;
    struct watch watch; /* its key is the first */
    struct transaction_key *keys;
    uint32_t key_count;
    struct id_map keys_by_hash;
};

struct transaction_walk {
    struct transaction *transaction;
    struct reader reader;
};

struct transaction *transaction_create(void);
/* Null is fine. */
void transaction_destroy(struct transaction *transaction);
void transaction_abort(struct transaction *transaction);
void transaction_queue(struct transaction *transaction, const struct call *call,
                       const struct footprint *footprint);
/* Bytes that the transaction needs from EXEC on, until its reply is known. */
uint64_t transaction_room(const struct transaction *transaction);

struct transaction_walk transaction_walk(struct transaction *transaction);
/* Sets the command and its words, which are valid until the next call. */
MUST_USE bool transaction_next(struct transaction_walk *walk, struct call *call);
/* Adds the key when it is new. It must be a word of a queued command. */
struct transaction_key *transaction_key(struct transaction *transaction, struct bytes key);
/* Before each step of a key that is not a call: gives its run the state from before that step.
 * False when the answers lack it. */
MUST_USE bool transaction_key_advance(struct transaction_key *key);

#endif
