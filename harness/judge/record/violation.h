/* violation: what an oracle has found, as data.
 *
 * Stories, shrinking and the grouping of failures read these fields. The sentence beside them is
 * for people alone, and may be reworded freely.
 *
 *     history_fail(history, VIOLATION(ORACLE_LOST_WRITES, now, .writes = {id}),
 *                  "write #%u is gone", id);
 */
#ifndef DUNLIN_HARNESS_VIOLATION_H
#define DUNLIN_HARNESS_VIOLATION_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"
#include "harness/tables/oracles.h"

enum { VIOLATION_WRITES_MAX = 4, VIOLATION_RULE_MAX = 200, VIOLATION_NAME_MAX = 128 };
enum { VIOLATION_DETAIL_MAX = 512 };

/* The zero value names nothing. */
struct named {
    bool is_named;
    uint32_t id;
};

static inline struct named named(uint32_t id) {
    return (struct named){.is_named = true, .id = id};
}

enum broken_bound { BOUND_NONE, BOUND_NO_SAMPLES, BOUND_AT_LEAST, BOUND_AT_MOST };

/* An entry of `expect.figures` that does not hold. */
struct broken_limit {
    enum broken_bound bound;
    uint64_t value, limit;
    char figure[VIOLATION_NAME_MAX];
    char clients[VIOLATION_NAME_MAX]; /* empty: the whole run */
};

/* This struct has no pointers, because it is passed between processes. */
struct violation {
    enum oracle oracle;
    struct instant at;
    /* Which of the oracle's checks has failed: the same for all keys, nodes and times. Where the
     * oracle gives none, the format of its sentence is the rule. */
    char rule[VIOLATION_RULE_MAX];
    char detail[VIOLATION_DETAIL_MAX]; /* tells apart demands that share a rule; may be empty */
    struct named key;                  /* if the oracle names no key, the key of the first write */
    struct named node;                 /* whose answer, copy or claim is wrong */
    struct named partition;            /* where no key is known */
    uint32_t writes[VIOLATION_WRITES_MAX]; /* 0: none */
    struct broken_limit limit;
    char key_name[VIOLATION_NAME_MAX]; /* follows from `key` */
};

/* The oracle, the time, and then any of the other fields by name. */
#define VIOLATION(which, ...) (&(struct violation){.oracle = (which), .at = __VA_ARGS__})

/* Sets a missing rule from the format: "write #%u is gone" gives "write #… is gone". */
void violation_take_rule(struct violation *violation, const char *format);
/* Appends the line's words, with a placeholder for each word with digits, such as an address. */
void violation_append_shape(struct bytes line, struct buffer *to);

#endif
