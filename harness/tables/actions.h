/* actions: what a simulated client can do to a key, a row each.
 *
 * The word is the key of a `mix` and of an entry of `operations` (docs/simulation/scenarios.md).
 *
 *     if (action_is(ACTION_SETNX, ACTION_CONDITIONAL)) ...
 */
#ifndef DUNLIN_HARNESS_ACTIONS_H
#define DUNLIN_HARNESS_ACTIONS_H

#include <stdint.h>

enum client_action_trait {
    ACTION_TEXT = 1,          /* it writes a value of `size` bytes */
    ACTION_NUMBER = 2,        /* it writes a value that can be incremented */
    ACTION_DELETES = 4,       /* it writes a tombstone */
    ACTION_BLIND = 8,         /* what it writes hides all that is older */
    ACTION_ADDS = 16,         /* it takes `by` */
    ACTION_DATES = 32,        /* it sets or removes the deadline of what is there */
    ACTION_TTL = 64,          /* it takes `ttl` */
    ACTION_CONDITIONAL = 128, /* what it writes or replies depends on what is there */
    ACTION_WALKS = 256,       /* it is about all keys, whichever one it names */
    ACTION_SHOWS = 512,       /* it writes, and its reply is the value from before */
    ACTION_ASKS_TTL = 1024,   /* its reply is a time */
    ACTION_EXPIRE_IF = 2048,  /* it takes `expire_if` */
    ACTION_COMPARES = 4096,   /* it reads first, and writes if the key is still as it was */

    ACTION_VALUE = ACTION_TEXT | ACTION_NUMBER,
    ACTION_MINTS = ACTION_VALUE | ACTION_DELETES,
    ACTION_WRITES = ACTION_MINTS | ACTION_ADDS | ACTION_DATES,
    ACTION_SETS_IF = ACTION_TEXT | ACTION_BLIND | ACTION_TTL | ACTION_CONDITIONAL,
    ACTION_EXPIRES = ACTION_DATES | ACTION_TTL | ACTION_EXPIRE_IF,
    ACTION_TTL_FORM = ACTION_TTL | ACTION_ASKS_TTL, /* it takes `ttl_form` */
};

/* X(enumerator, word, the command as stories name it, traits). Clients draw by this order, so rows
 * keep their order. */
#define CLIENT_ACTIONS(X)                                                                          \
    X(GET, get, "GET", 0)                                                                          \
    X(READ, read, "DGET", 0)                                                                       \
    X(PUT, put, "DSET", ACTION_TEXT | ACTION_TTL)                                                  \
    X(DELETE, delete, "DDEL", ACTION_DELETES)                                                      \
    X(SET, set, "SET", ACTION_TEXT | ACTION_BLIND | ACTION_TTL)                                    \
    X(REMOVE, remove, "DEL", ACTION_DELETES | ACTION_BLIND)                                        \
    X(MERGE, merge, "DSET", ACTION_TEXT | ACTION_TTL) /* if a DGET shows siblings */               \
    X(SCAN, scan, "SCAN", ACTION_WALKS)                                                            \
    X(KEYS, keys, "KEYS", ACTION_WALKS)                                                            \
    X(FLUSH, flush, "FLUSHDB", ACTION_WALKS)                                                       \
    X(RESET, reset, "SET", ACTION_NUMBER | ACTION_BLIND | ACTION_TTL)                              \
    X(INCR, incr, "INCRBY", ACTION_ADDS)                                                           \
    X(DECR, decr, "DECRBY", ACTION_ADDS)                                                           \
    X(EXPIRE, expire, "PEXPIRE", ACTION_EXPIRES)                                                   \
    X(PERSIST, persist, "PERSIST", ACTION_DATES)                                                   \
    X(PTTL, pttl, "PTTL", ACTION_ASKS_TTL)                                                         \
    X(SETNX, setnx, "SET NX", ACTION_SETS_IF)                                                      \
    X(SETXX, setxx, "SET XX", ACTION_SETS_IF)                                                      \
    X(GETSET, getset, "SET GET", ACTION_SETS_IF | ACTION_SHOWS)                                    \
    X(GETDEL, getdel, "GETDEL", ACTION_DELETES | ACTION_BLIND | ACTION_CONDITIONAL | ACTION_SHOWS) \
    /* A transaction of incr and expire on one key. */                                             \
    X(MULTI, multi, "MULTI", ACTION_ADDS | ACTION_EXPIRES)                                         \
    /* A transaction of reset on one key and incr on the next. The history records both. */        \
    X(BATCH, batch, "MULTI", ACTION_NUMBER | ACTION_ADDS | ACTION_TTL)                             \
    X(KEEPTTL, keepttl, "SET KEEPTTL", ACTION_TEXT | ACTION_BLIND | ACTION_CONDITIONAL)            \
    X(GETEX, getex, "GETEX", ACTION_DATES | ACTION_TTL | ACTION_SHOWS)                             \
    X(GETPERSIST, getpersist, "GETEX PERSIST", ACTION_DATES | ACTION_SHOWS)                        \
    X(CAS, cas, "SET IFEQ", ACTION_SETS_IF | ACTION_COMPARES) /* SET NX, if it was absent */       \
    X(DELIFEQ, delifeq, "DELIFEQ",                                                                 \
      ACTION_DELETES | ACTION_BLIND | ACTION_CONDITIONAL | ACTION_COMPARES)                        \
    /* WATCH and GET, then a transaction with a SET. */                                            \
    X(WATCH, watch, "EXEC", ACTION_SETS_IF | ACTION_COMPARES)

enum client_action {
#define CLIENT_ACTION_ENUMERATOR(enumerator, word, command, traits) ACTION_##enumerator,
    CLIENT_ACTIONS(CLIENT_ACTION_ENUMERATOR)
#undef CLIENT_ACTION_ENUMERATOR
        ACTION_COUNT,
    ACTION_FIRST_OF_TYPES = ACTION_RESET, /* the actions before it need no expiry or counters */
};

/* How a command spells its time. ANY stands only in scenarios: each operation draws one. */
enum ttl_form { TTL_PX, TTL_EX, TTL_PXAT, TTL_EXAT, TTL_PSETEX, TTL_SETEX, TTL_ANY };

struct ttl_spelling {
    const char *option;    /* of SET, DSET and GETEX */
    const char *set;       /* the command of a SET without other options; null: SET */
    const char *expire;    /* the command that sets a deadline */
    const char *ask;       /* the command that reads a deadline */
    uint64_t milliseconds; /* of its unit */
    bool is_absolute;      /* a time of day, by the client's clock */
};

/* The option of EXPIRE. ANY is as above. */
enum expire_if { EXPIRE_ALWAYS, EXPIRE_NX, EXPIRE_XX, EXPIRE_GT, EXPIRE_LT, EXPIRE_ANY };

const struct ttl_spelling *ttl_spelling_of(enum ttl_form form);
/* Null for EXPIRE_ALWAYS. */
const char *expire_if_option(enum expire_if condition);

/* Whether the action has any of these traits. */
bool action_is(enum client_action action, unsigned traits);
const char *action_command(enum client_action action);
/* The word must be one of ACTION_WORDS. */
enum client_action action_of_word(const char *word);

#endif
