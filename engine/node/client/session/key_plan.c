#include "engine/node/client/session/key_plan.h"

#include "engine/base/min_max.h"
#include "engine/node/client/session/session.h"

/* An update whose answers lack room runs twice. So it has room for a number from each step, which
 * is far less than transaction_room() claims for a command. */
enum { ANSWER_BYTES = 16 };

void key_plan_deinit(struct key_plan *plan) {
    buffer_deinit(&plan->update);
}

void key_plan_add(struct key_plan *plan, const struct update_step *step) {
    if (!plan->is_blind)
        plan->begins_with_set = step->verb == STEP_SET;
    if (plan->update.size == 0 && update_step_is_blind(step) && !plan->has_calls)
        plan->is_blind = true;
    plan->writes |= update_step_writes(step);
    plan->is_conditional |= update_step_is_conditional(step);
    plan->compares |= update_step_compares(step);
    plan->shows_value |= update_step_needs_value(step);
    if (plan->is_blind) {
        (void)update_run_step(&plan->outcome, step, plan->now);
        return;
    }
    if (plan->update.size == 0)
        update_encode_time(plan->now, &plan->update);
    update_encode_step(step, &plan->update);
    plan->step_count++;
}

void key_plan_submit(struct session *session, const struct key_plan *plan, uint64_t sequence,
                     uint32_t index) {
    struct operation operation = session_operation(OPERATION_GET, plan->key);
    const struct key_state *outcome = &plan->outcome.state;
    if (plan->is_blind) {
        operation.kind = outcome->exists ? OPERATION_PUT : OPERATION_DELETE;
        operation.value = key_state_value(outcome);
        operation.deadline = outcome->deadline;
        operation.ignores_count = plan->begins_with_set;
    } else if (plan->writes) {
        operation.kind = OPERATION_UPDATE;
        operation.value = buffer_bytes(&plan->update);
        if (plan->has_calls)
            operation.room = max_u64(operation.room, (uint64_t)plan->step_count * ANSWER_BYTES);
    } else if (!plan->shows_value && !plan->has_calls) {
        operation.need = NEEDS_STATE;
    }
    /* A put learns only from the replica that mints it whether the key existed. */
    struct buffer steps = {0};
    if (operation.kind == OPERATION_PUT && !plan->begins_with_set)
        operation = operation_as_update(&operation, plan->now, &steps);
    session_submit(session, sequence, index, &operation);
    if (steps.data != NULL)
        buffer_deinit(&steps);
}

struct key_state key_plan_state(const struct session *session,
                                const struct operation_result *result, bool siblings_are_errors) {
    if (result->before != NULL)
        return *result->before;
    if (result->object == NULL)
        return (struct key_state){.exists = result->existed};
    struct key_state state =
        key_state_of(result->object, node_wall(session->node), siblings_are_errors);
    state.omitted = state.borrowed.size > 0 ? result->omitted : 0;
    return state;
}

void key_plan_answer(struct session *session, struct bytes update, struct key_state state,
                     uint64_t *request_steps, struct buffer *answers) {
    struct update_run run = {.state = state};
    struct runner_order order = {
        .update = update, .room = UINT64_MAX, .request_steps = request_steps};
    uint64_t room_needed = key_runner_run(node_runner(session->node), &order, &run, answers);
    CHECK(room_needed == 0 && !update_run_has_changed(&run));
}
