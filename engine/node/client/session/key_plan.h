/* key_plan: the steps that a command or a transaction has for one key, and the operation that
 * carries them out.
 *
 *     only reads                       GET k; TTL k             a read
 *     begins with a plain SET or DEL   SET k 1; EXPIRE k 60     a blind write of the outcome
 *     but counts, and leaves a value   DEL k; SET k 1           an update that stores the outcome
 *     anything else                    INCR k; EXPIRE k 60      an update
 *
 * Each gives the key's state from before, as far as the steps need it. The replies come from
 * running the steps on that state. A plan with calls is never blind, and gives answers instead
 * (engine/redis/key_runner.h).
 *
 *     struct key_plan plan = key_plan_of(key, now);
 *     key_plan_add(&plan, &step);
 *     key_plan_submit(session, &plan, sequence, 0);
 *     key_plan_deinit(&plan);
 */
#ifndef DUNLIN_NODE_KEY_PLAN_H
#define DUNLIN_NODE_KEY_PLAN_H

#include "engine/node/coordinator/operation.h"
#include "engine/redis/key_runner.h"

struct session;

struct key_plan {
    struct bytes key; /* borrowed, as are the values of steps */
    struct wall_time now;
    bool is_blind, writes, is_conditional, compares, shows_value;
    bool begins_with_set;      /* of a blind write: no reply depends on the state before */
    bool has_calls;            /* set before the first step is added */
    struct update_run outcome; /* The result of the steps, if the plan is a blind write. */
    struct buffer update;      /* The encoded steps, if the plan is no blind write. */
    uint32_t step_count;       /* in `update` */
};

static inline struct key_plan key_plan_of(struct bytes key, struct wall_time now) {
    return (struct key_plan){.key = key, .now = now};
}
void key_plan_deinit(struct key_plan *plan);
void key_plan_add(struct key_plan *plan, const struct update_step *step);
/* The operation may complete before this returns. */
void key_plan_submit(struct session *session, const struct key_plan *plan, uint64_t sequence,
                     uint32_t index);
/* Of an operation that has ended well. The value is borrowed from the result. */
struct key_state key_plan_state(const struct session *session,
                                const struct operation_result *result, bool siblings_are_errors);
/* Appends the answers of an update that only reads. */
void key_plan_answer(struct session *session, struct bytes update, struct key_state state,
                     uint64_t *request_steps, struct buffer *answers);

#endif
