/* script_host: the host lends the engine Lua and floating point, as it lends memory. Both are pure
 * functions: the same input gives the same output, and nothing is left of a run. Daemon, simulator
 * and replay link the same ones, from server/lua; script_timer.h there has the one exception.
 *
 *     struct script_run run = {.source = source, .serve = serve, .out = &reply, ...};
 *     if (host_script_run(&run) == SCRIPT_RETURNED) ...
 */
#ifndef DUNLIN_REDIS_SCRIPT_HOST_H
#define DUNLIN_REDIS_SCRIPT_HOST_H

#include "engine/base/prng.h"
#include "engine/redis/words.h"

enum script_end {
    SCRIPT_RETURNED, /* `out` has its reply */
    SCRIPT_RAISED,   /* `out` has the text of its error */
    SCRIPT_INVALID,  /* `out` has the text of the compiler's error */
    SCRIPT_OUT_OF_STEPS,
    SCRIPT_OUT_OF_MEMORY,
    SCRIPT_REPLY_TOO_LARGE,
    SCRIPT_REFUSED, /* by serve() */
    SCRIPT_NO_HEAP, /* the system has refused the memory for any script */
};

struct script_run {
    struct bytes source;
    bool only_compiles;
    struct words keys, arguments;
    enum resp_version protocol; /* The protocol of the script's reply. */
    /* A step is one instruction of Lua, or about as much other work. */
    uint64_t steps_max, memory_bytes_max, reply_bytes_max;
    /* Carries out a redis.call(), and may add to `steps`. The reply lasts until the next one. */
    struct bytes (*serve)(struct script_run *run, struct words words, enum resp_version protocol);
    void *context;
    struct prng *prng, seeded; /* for math.random(); math.randomseed() turns to the second */
    bool is_refused;           /* set by serve(): the run ends, past any pcall() */

    /* What came of it. */
    struct buffer *out; /* empty at first */
    uint64_t steps;
    uint64_t uncounted_steps; /* what a host's timer has seen beyond those */
    uint32_t line;            /* at which the error was raised */
};

enum script_end host_script_run(struct script_run *run);

enum fraction_kind { FRACTION_FINITE, FRACTION_INFINITE, FRACTION_INVALID };

/* Numbers as INCRBYFLOAT reads and writes them. */
enum fraction_kind host_fraction_kind(struct bytes text);
/* Neither is invalid. False when the sum is not finite. */
MUST_USE bool host_fraction_add(struct bytes left, struct bytes right, struct buffer *sum);

/* The score of a sorted set's member: a double, as an integer that compares as it does. -0 is 0. */
struct score {
    int64_t order;
};

/* For the end of a range, Redis also takes an empty text, leading spaces and an overflow. */
enum score_form { SCORE_VALID, SCORE_ONLY_BOUND, SCORE_INVALID };
enum { SCORE_TEXT_SIZE = 32 };

/* An invalid text gives 0. */
enum score_form host_score_parse(struct bytes text, struct score *score);
/* False for the sum of opposite infinities. */
MUST_USE bool host_score_add(struct score left, struct score right, struct score *sum);
/* As Redis 7.0 shows it. Parsing the text gives the same score. */
struct bytes host_score_print(struct score score, char text[SCORE_TEXT_SIZE]);

#endif
