/* Counters: INCR INCRBY DECR DECRBY INCRBYFLOAT. The errors are those of Redis 7.0. */
#include "engine/redis/key_call.h"
#include "engine/redis/script_host.h"
#include "engine/redis/step_command.h"

bool command_increment(struct words words, struct wall_time now, struct parsed_step *parsed,
                       struct buffer *problem) {
    (void)now;
    parsed->step = (struct update_step){.verb = STEP_ADD, .amount = 1};
    if (words.count > 2 && !counter_parse(words.items[2], &parsed->step.amount))
        return command_reject(problem, COMMAND_NOT_INTEGER);
    return true;
}

bool command_decrement(struct words words, struct wall_time now, struct parsed_step *parsed,
                       struct buffer *problem) {
    if (!command_increment(words, now, parsed, problem))
        return false;
    if (parsed->step.amount == INT64_MIN)
        return command_reject(problem, "ERR decrement would overflow");
    parsed->step.amount = -parsed->step.amount;
    return true;
}

void command_show_sum(const struct step_result *result, struct buffer *out) {
    int64_t sum = 0;
    bool is_number = counter_parse(key_state_value(&result->after), &sum);
    CHECK(is_number);
    resp_put_integer(out, sum);
}

/* A sum of fractions depends on their order, so this replaces the value, and is no increment. */
const char *command_incrbyfloat(struct key_call *call) {
    struct bytes old = call->draft->run.state.exists ? key_call_value(call) : bytes_of_text("0");
    struct bytes amount = call->words.items[2];
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    if (host_fraction_kind(old) == FRACTION_INVALID ||
        host_fraction_kind(amount) == FRACTION_INVALID)
        return CALL_NOT_FRACTION;
    struct buffer sum = {0};
    if (!host_fraction_add(old, amount, &sum))
        return CALL_NOT_FINITE;
    call->runner->steps += CALL_STEPS_OF_DIGIT * (old.size + amount.size + sum.size);
    resp_put_bulk(call->out, buffer_bytes(&sum));
    return key_call_store(call, VALUE_STRING, &sum);
}
