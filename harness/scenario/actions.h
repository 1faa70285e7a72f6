/* actions: what a simulated client can do to a key, a row each.
 *
 * The word is the key of a `mix` and of an entry of `operations` (docs/scenarios.md).
 *
 *     if (action_is(ACTION_SETNX, ACTION_CONDITIONAL)) ...
 */
#ifndef DUNLIN_HARNESS_ACTIONS_H
#define DUNLIN_HARNESS_ACTIONS_H

#include <stdbool.h>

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

    ACTION_VALUE = ACTION_TEXT | ACTION_NUMBER,
    ACTION_MINTS = ACTION_VALUE | ACTION_DELETES,
    ACTION_WRITES = ACTION_MINTS | ACTION_ADDS | ACTION_DATES,
    ACTION_SETS_IF = ACTION_TEXT | ACTION_BLIND | ACTION_TTL | ACTION_CONDITIONAL,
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
    X(EXPIRE, expire, "PEXPIRE", ACTION_DATES | ACTION_TTL)                                        \
    X(PERSIST, persist, "PERSIST", ACTION_DATES)                                                   \
    X(PTTL, pttl, "PTTL", 0)                                                                       \
    X(SETNX, setnx, "SET NX", ACTION_SETS_IF)                                                      \
    X(SETXX, setxx, "SET XX", ACTION_SETS_IF)                                                      \
    X(GETSET, getset, "SET GET", ACTION_SETS_IF)                                                   \
    X(GETDEL, getdel, "GETDEL", ACTION_DELETES | ACTION_BLIND | ACTION_CONDITIONAL)                \
    /* A transaction of incr and expire on one key. */                                             \
    X(MULTI, multi, "MULTI", ACTION_ADDS | ACTION_DATES | ACTION_TTL)                              \
    /* A transaction of reset on one key and incr on the next. The history has these two. */       \
    X(BATCH, batch, "MULTI", ACTION_NUMBER | ACTION_ADDS | ACTION_TTL)

enum client_action {
#define CLIENT_ACTION_ENUMERATOR(enumerator, word, command, traits) ACTION_##enumerator,
    CLIENT_ACTIONS(CLIENT_ACTION_ENUMERATOR)
#undef CLIENT_ACTION_ENUMERATOR
        ACTION_COUNT,
    ACTION_FIRST_OF_TYPES = ACTION_RESET, /* the actions before it need no expiry or counters */
};

/* Whether it has any of these traits. */
bool action_is(enum client_action action, unsigned traits);
const char *action_command(enum client_action action);
/* The word must be one of ACTION_WORDS. */
enum client_action action_of_word(const char *word);

#endif
