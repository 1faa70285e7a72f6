#include "engine/redis/key_runner.h"

#include "engine/redis/command_names.h"
#include "engine/redis/key_command.h"

/* Counts, errors and states without a value are never left out. */
enum { SMALL_ANSWER_BYTES = 256 };
/* Neither a reply nor a state begins with this byte. */
enum { NOTES_FOLLOW = 0xff, NOTE_REFUSAL = 1, NOTE_SCRIPTS_ERROR = 2 };

struct answering {
    struct key_call call; /* its `out` is the answer at hand */
    LIST_OF(struct bytes) words;
    struct wall_time asked_at; /* the update's time */
    uint64_t bytes_left;
    bool lacks_consensus;
    bool knows_request; /* its meter goes on from the request's other keys */
};

void key_runner_deinit(struct key_runner *runner) {
    field_list_deinit(&runner->fields);
    arena_deinit(&runner->copies);
    buffer_deinit(&runner->made);
}

void key_runner_encode_call(uint8_t allowed, uint32_t sharers, struct words words,
                            struct buffer *to) {
    buffer_put_u8(to, allowed | CALL_ALWAYS_SET);
    buffer_put_varint(to, sharers);
    for (uint32_t i = 0; i < words.count; i++)
        buffer_put_bytes(to, words.items[i]);
}

struct reader key_runner_answers(struct bytes answers) {
    struct reader reader = reader_of(answers);
    reader.failed = reader_u8(&reader) != UPDATE_ANSWERS;
    return reader;
}

/* --- notes ------------------------------------------------------------------------------------ */

/* A command travels by its name, because its place differs between releases. */
static void prepend_notes(const struct call_notes *notes, struct buffer *reply) {
    if (!notes->is_refusal && !notes->is_scripts_error && notes->lacked == 0)
        return;
    struct buffer answer = {0};
    buffer_put_u8(&answer, NOTES_FOLLOW);
    buffer_put_u8(&answer, (uint8_t)((notes->is_refusal ? NOTE_REFUSAL : 0) |
                                     (notes->is_scripts_error ? NOTE_SCRIPTS_ERROR : 0)));
    buffer_put_bytes(&answer,
                     bytes_of_text(notes->lacked == 0 ? "" : command_name_at(notes->lacked - 1)));
    buffer_append(&answer, buffer_bytes(reply));
    buffer_deinit(reply);
    *reply = answer;
}

struct bytes key_runner_read_answer(struct bytes answer, struct call_notes *notes) {
    struct reader reader = reader_of(answer);
    *notes = (struct call_notes){0};
    if (reader_u8(&reader) != NOTES_FOLLOW)
        return answer;
    uint8_t flags = reader_u8(&reader);
    struct bytes lacked = reader_bytes(&reader);
    notes->is_refusal = (flags & NOTE_REFUSAL) != 0;
    notes->is_scripts_error = (flags & NOTE_SCRIPTS_ERROR) != 0;
    notes->lacked = lacked.size == 0 ? 0 : 1 + command_place(lacked);
    return reader_take(&reader, reader.left);
}

struct bytes key_runner_refusal(struct bytes answers) {
    struct reader reader = key_runner_answers(answers);
    struct call_notes notes;
    struct bytes first = key_runner_read_answer(reader_bytes(&reader), &notes);
    return notes.is_refusal ? first : (struct bytes){0};
}

/* --- running ---------------------------------------------------------------------------------- */

/* However many keys share the steps, each can run one whole script. */
static uint64_t share_of_steps(const struct runner_terms *terms, uint64_t sharers) {
    uint64_t share = REQUEST_STEPS_MAX / (sharers > 0 ? sharers : 1);
    return share > 2 * terms->script_steps_max ? share : 2 * terms->script_steps_max;
}

static void answer_call(struct answering *answering, const struct update_step *step) {
    struct key_call *call = &answering->call;
    struct reader reader = reader_of(step->value);
    uint8_t allowed = reader_u8(&reader);
    uint64_t sharers = reader_varint(&reader);
    call->runner->steps_max =
        share_of_steps(&call->runner->terms, answering->knows_request ? 1 : sharers);
    answering->words.count = 0;
    while (!reader.failed && reader.left > 0)
        *LIST_ADD(&answering->words) = reader_bytes(&reader);
    call->words =
        (struct words){answering->words.items, reader.failed ? 0 : answering->words.count};
    call->protocol = (allowed & CALL_IN_RESP3) != 0 ? RESP_3 : RESP_2;
    bool lacks_ballot = answering->lacks_consensus && update_step_writes(step);
    call->allowed = allowed & ~(lacks_ballot ? CALL_HAS_COLLECTIONS : 0U);
    call->now = (allowed & CALL_BY_OWN_CLOCK) != 0 ? call->runner->terms.wall : answering->asked_at;
    call->only_reads = !update_step_writes(step);
    key_command_run(call);
    prepend_notes(&call->runner->notes, call->out);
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

/* False when a call is refused. Its answer is then the only one. */
static bool answer_all(struct answering *answering, struct bytes update, struct buffer *answers) {
    struct reader steps = reader_of(update);
    struct buffer *answer = answering->call.out;
    answering->asked_at.milliseconds = reader_varint(&steps);
    size_t from = answers->size;
    struct update_step step;
    for (bool goes_on = true; goes_on && update_next_step(&steps, &step); buffer_clear(answer)) {
        struct call_notes *notes = &answering->call.runner->notes;
        *notes = (struct call_notes){0};
        goes_on = answer_step(answering, &step);
        if (notes->is_refusal) {
            answers->size = from;
            buffer_put_bytes(answers, buffer_bytes(answer));
            return false;
        }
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
    runner->stored_bytes = key_state_value(&run->state).size;
    struct answering answering = {.call = {.runner = runner, .draft = &draft, .out = &answer},
                                  .bytes_left = key_runner_reply_bytes_max(runner),
                                  .lacks_consensus = order->lacks_consensus,
                                  .knows_request = order->request_steps != NULL};
    size_t from = answers->size;
    runner->steps = order->request_steps != NULL ? *order->request_steps : 0;
    buffer_put_u8(answers, UPDATE_ANSWERS);
    bool is_whole = answer_all(&answering, order->update, answers);
    if (is_whole)
        key_call_flush(&answering.call);
    if (order->request_steps != NULL)
        *order->request_steps = runner->steps;
    LIST_DEINIT(&answering.words);
    buffer_deinit(&answer);
    uint64_t needed = answers->size - from;
    if (is_whole && needed <= order->room) {
        key_draft_commit(&draft, run, &runner->made);
        return 0;
    }
    buffer_deinit(&draft.made);
    answers->size = is_whole ? from : answers->size;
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
