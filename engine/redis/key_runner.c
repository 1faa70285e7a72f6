#include "engine/redis/key_runner.h"

#include "engine/redis/key_command.h"

/* Counts, errors and states without a value are never left out. */
enum { SMALL_ANSWER_BYTES = 256 };
/* Enough to fill a set with one SADD for each member. */
enum { UPDATE_STEPS_MAX = 40 * 1000 * 1000, COPIED_BYTES_PER_STEP = 64 };

struct answering {
    struct key_call call; /* its `out` is the answer at hand */
    LIST_OF(struct bytes) words;
    struct wall_time asked_at; /* the update's time */
    uint64_t bytes_left;
    bool lacks_consensus;
};

void key_runner_deinit(struct key_runner *runner) {
    LIST_DEINIT(&runner->fields);
    buffer_deinit(&runner->made);
}

void key_runner_encode_call(uint8_t allowed, struct words words, struct buffer *to) {
    buffer_put_u8(to, allowed);
    for (uint32_t i = 0; i < words.count; i++)
        buffer_put_bytes(to, words.items[i]);
}

struct reader key_runner_answers(struct bytes answers) {
    struct reader reader = reader_of(answers);
    reader.failed = reader_u8(&reader) != UPDATE_ANSWERS;
    return reader;
}

static void answer_call(struct answering *answering, const struct update_step *step) {
    struct key_call *call = &answering->call;
    struct reader reader = reader_of(step->value);
    uint8_t allowed = reader_u8(&reader);
    answering->words.count = 0;
    while (!reader.failed && reader.left > 0)
        *LIST_ADD(&answering->words) = reader_bytes(&reader);
    call->words =
        (struct words){answering->words.items, reader.failed ? 0 : answering->words.count};
    call->protocol = (allowed & CALL_IN_RESP3) != 0 ? RESP_3 : RESP_2;
    call->allowed = allowed & ~(answering->lacks_consensus ? CALL_HAS_COLLECTIONS : 0U);
    call->now = (allowed & CALL_BY_OWN_CLOCK) != 0 ? call->runner->terms.wall : answering->asked_at;
    call->only_reads = !update_step_writes(step);
    key_command_run(call);
    call->runner->steps += (key_call_value(call).size + call->out->size) / COPIED_BYTES_PER_STEP;
}

static bool fits(const struct answering *answering, size_t bytes) {
    return bytes <= SMALL_ANSWER_BYTES || bytes <= answering->bytes_left;
}

/* False when the steps behind it do not run. */
static bool answer_step(struct answering *answering, const struct update_step *step) {
    struct key_call *call = &answering->call;
    if (step->verb == STEP_CALL) {
        answer_call(answering, step);
        return true;
    }
    struct update_run *run = &call->draft->run;
    bool shows_value = update_step_needs_value(step) && run->state.type == VALUE_STRING;
    if (!shows_value || fits(answering, run->state.borrowed.size))
        key_state_encode(&run->state, shows_value, call->out);
    return update_run_step(run, step, answering->asked_at) == STEP_DONE || step->verb != STEP_GUARD;
}

/* False when it gives up. The first step always runs. */
static bool answer_all(struct answering *answering, struct bytes update, struct buffer *answers) {
    struct reader steps = reader_of(update);
    struct buffer *answer = answering->call.out;
    answering->asked_at.milliseconds = reader_varint(&steps);
    struct update_step step;
    for (bool goes_on = true; goes_on && update_next_step(&steps, &step); buffer_clear(answer)) {
        if (answering->call.runner->steps > UPDATE_STEPS_MAX)
            return false;
        goes_on = answer_step(answering, &step);
        if (!fits(answering, answer->size))
            buffer_clear(answer);
        if (answer->size > SMALL_ANSWER_BYTES)
            answering->bytes_left -= answer->size;
        buffer_put_bytes(answers, buffer_bytes(answer));
    }
    CHECK(!steps.failed);
    return true;
}

uint64_t key_runner_run(struct key_runner *runner, const struct runner_order *order,
                        struct update_run *run, struct buffer *answers) {
    struct key_draft draft = {.run = *run};
    struct buffer answer = {0};
    struct answering answering = {.call = {.runner = runner, .draft = &draft, .out = &answer},
                                  .bytes_left = key_runner_reply_bytes_max(runner),
                                  .lacks_consensus = order->lacks_consensus};
    size_t from = answers->size;
    runner->steps = 0;
    buffer_put_u8(answers, UPDATE_ANSWERS);
    bool is_whole = answer_all(&answering, order->update, answers);
    LIST_DEINIT(&answering.words);
    buffer_deinit(&answer);
    uint64_t needed = answers->size - from;
    if (is_whole && needed <= order->room) {
        key_draft_commit(&draft, run, &runner->made);
        return 0;
    }
    buffer_deinit(&draft.made);
    answers->size = is_whole ? from : from + 1;
    return is_whole ? needed : 0;
}

uint64_t key_runner_apply(struct key_runner *runner, const struct runner_order *order,
                          const struct update_summary *summary, struct update_run *run,
                          struct buffer *reply) {
    if (summary->has_calls)
        return key_runner_run(runner, order, run, reply);
    /* Without consensus, the read before the update has asked for the room. */
    size_t shown = summary->shows_value ? key_state_value(&run->state).size : 0;
    if (shown > order->room && !order->lacks_consensus)
        return shown;
    key_state_encode(&run->state, summary->shows_value, reply);
    update_run_all(run, order->update);
    return 0;
}
