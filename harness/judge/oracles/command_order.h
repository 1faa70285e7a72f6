/* command_order: whether one Redis server could have given all replies about a key, with each
 * command between its beginning and its end (linearizability).
 *
 * A command that was answered says what it has found, and what it has left:
 *
 *     SET k b IFEQ a -> OK      found a                       left b, without a deadline
 *     INCRBY k 5 -> 12          found 7                       left 12, and its deadline
 *     PERSIST k -> 0            found no deadline             left all as it was
 *
 * The search goes through the ends in their order, and keeps every state that the key can be in,
 * with the commands under way that have had their turn (Lowe, Testing for linearizability, 2017).
 *
 * Writes in doubt never end, and each would double the states. But a value is written only once. So
 * a write whose value was seen had its turn before that reply. The others count by kind, and take
 * effect only where a reply needs one, as does expiry. That may accept a history that has no order,
 * and never refuses one that has.
 *
 * Commands that only read, set and delete need no search (register_order.c).
 *
 *     struct order_conflict conflict;
 *     if (command_order_find(commands, count, &conflict) == ORDER_NONE) ...
 */
#ifndef DUNLIN_HARNESS_COMMAND_ORDER_H
#define DUNLIN_HARNESS_COMMAND_ORDER_H

#include "harness/judge/record/shown.h"

#define ORDER_IN_DOUBT UINT32_MAX

enum value_need {
    NEEDS_NOTHING,
    NEEDS_PRESENCE,
    NEEDS_VALUE,       /* `found`, which may be absence */
    NEEDS_OTHER_VALUE, /* anything but `found` */
    NEEDS_SUMMAND,     /* `found`; if that is a counter at 0, absence will do */
    NEEDS_TEXT,        /* a value that is no number */
    NEEDS_NO_CHANGE,   /* since its client's last command that `watches` */
    NEEDS_IMPOSSIBLE,  /* no Redis server gives its reply */
};

/* The last two are also met by an absent key. */
enum deadline_need { ANY_DEADLINE, HAS_DEADLINE, LACKS_DEADLINE, HAS_DEADLINE_IF_THERE };

enum value_effect { KEEPS_VALUE, LEAVES_VALUE /* `left`, which may be absence */, ADDS_AMOUNT };
enum deadline_effect { KEEPS_DEADLINE, CLEARS_DEADLINE, SETS_DEADLINE };

/* From `from` on, some clock may show that a deadline has passed. After `by`, all clocks do. */
struct expiry_times {
    uint64_t from, by;
};

struct ordered_command {
    uint32_t from, until; /* places among all beginnings and ends; each is taken once */
    uint32_t lapses_at;   /* A write in doubt has no effect after the end at this place; 0: none. */
    uint64_t begun, ended; /* `from` and `until` as times */
    uint32_t client;
    bool watches;
    enum value_need need;
    enum deadline_need deadline_need;
    struct shown found;
    enum value_effect effect; /* only an increment without a reply has ADDS_AMOUNT */
    enum deadline_effect deadline_effect;
    struct shown left;
    int64_t amount;
    struct expiry_times expiry;
};

enum order_verdict { ORDER_FOUND, ORDER_NONE, ORDER_UNDECIDED /* too many commands overlap */ };

enum conflict_kind {
    CONFLICT_UNEXPLAINED, /* no order is left at the culprit's end */
    CONFLICT_BETWEEN, /* `value` was there by `known` and again at `asked`; `other` came between */
    CONFLICT_ABSENT,  /* a read that ended at `asked` gave nothing. `value` was there by `known`,
                           * and no delete can stand between */
    CONFLICT_EARLY,   /* a read gave `value` and ended at `known`, before its write began */
};

struct order_conflict {
    enum conflict_kind kind;
    uint32_t culprit; /* the index of a command that does not fit */
    uint32_t value, other;
    uint32_t known, asked; /* places */
};

/* The key is absent at first. `conflict` is set with ORDER_NONE. The commands may be changed. */
enum order_verdict command_order_find(struct ordered_command *commands, uint32_t count,
                                      struct order_conflict *conflict);

#endif
