/* EVAL and its kin, where the key's state is. A script works on a draft of that state, so one that
 * fails leaves nothing behind. */
#include "engine/redis/key_command.h"
#include "engine/redis/script_source.h"

/* Steps of a redis.call(), beside those for the value that it has to go through. */
enum { STEPS_OF_COMMAND = 50, VALUE_BYTES_PER_STEP = 16, MEMORY_IN_VALUES = 8 };

static struct bytes serve(struct script_run *run, struct words words, enum resp_version protocol) {
    struct key_call *call = run->context;
    call->words = words;
    call->protocol = protocol;
    buffer_clear(call->out);
    key_command_run_in_script(call, run->keys.count > 0 ? run->keys.items : NULL);
    run->steps += STEPS_OF_COMMAND + words.count +
                  (key_call_string_bytes(call) + call->out->size) / VALUE_BYTES_PER_STEP;
    run->is_refused = call->runner->notes.is_refusal;
    return buffer_bytes(call->out);
}

static void put_failure(struct key_call *call, enum script_end end, const struct script_run *run) {
    struct buffer error = {0};
    const struct key_call *inner = run->context;
    if (end == SCRIPT_REFUSED)
        buffer_append(&error, buffer_bytes(inner->out));
    else if (end == SCRIPT_OUT_OF_STEPS && run->steps_max < call->runner->terms.script_steps_max)
        resp_put_error(&error, "BUSY nothing was written, ask again later: long scripts have used "
                               "up their share of the node's time");
    else
        script_put_failure(end, run, call->words.items[SCRIPT_WORD], &error);
    buffer_deinit(call->out);
    *call->out = error;
}

static enum script_end run_paced(struct key_runner *runner, struct script_run *run) {
    const struct runner_terms *terms = &runner->terms;
    run->memory_bytes_max = SCRIPT_MEMORY_MIN + MEMORY_IN_VALUES * terms->value_bytes_max;
    run->reply_bytes_max = key_runner_reply_bytes_max(runner);
    run->steps_max =
        script_pace_allow(&runner->pace, run->source, terms->script_steps_max, terms->now);
    uint64_t before = runner->steps;
    enum script_end end = host_script_run(run);
    runner->steps +=
        (run->steps < run->steps_max ? run->steps : run->steps_max) + run->uncounted_steps;
    bool is_stopped = end != SCRIPT_RETURNED && end != SCRIPT_RAISED && end != SCRIPT_INVALID;
    runner->scripts_stopped += is_stopped;
    runner->notes.is_refusal = is_stopped;
    runner->notes.is_scripts_error =
        end == SCRIPT_RAISED || (end == SCRIPT_RETURNED && run->out->data[0] == '-');
    script_pace_charge(&runner->pace, run->source, runner->steps - before,
                       is_stopped && end != SCRIPT_REFUSED &&
                           run->steps_max == terms->script_steps_max);
    return end;
}

static void run_script(struct key_call *call, const struct script_source *script,
                       uint32_t key_count) {
    const struct bytes *keys = call->words.items + SCRIPT_FIRST_KEY_WORD;
    key_call_flush(call);
    struct key_draft draft = {.run = call->draft->run};
    struct buffer reply = {0};
    struct key_call inner = *call;
    inner.only_reads |= script->only_reads;
    inner.draft = &draft;
    inner.out = &reply;
    struct script_run run = {
        .source = script->body,
        .keys = {keys, key_count},
        .arguments = {keys + key_count, call->words.count - SCRIPT_FIRST_KEY_WORD - key_count},
        .protocol = call->protocol,
        .serve = serve,
        .context = &inner,
        .prng = &call->runner->prng,
        .out = call->out};
    enum script_end end = run_paced(call->runner, &run);
    if (end == SCRIPT_RETURNED) {
        key_call_flush(&inner);
        key_draft_commit(&draft, &call->draft->run, &call->draft->made);
    } else {
        put_failure(call, end, &run);
    }
    buffer_deinit(&draft.made);
    buffer_deinit(&reply);
}

static const char *evaluate(struct key_call *call, bool must_only_read) {
    struct script_source script;
    uint32_t key_count;
    if (!call->runner->terms.runs_scripts)
        return "ERR the setting `scripts` is off on the node that owns the key";
    const char *error = script_count_keys(call->words, &key_count);
    if (error != NULL)
        return error;
    if (!script_source_read(call->words.items[SCRIPT_WORD], &script, call->out)) {
        call->runner->notes.is_refusal = script.is_too_large;
        return NULL;
    }
    call->runner->steps += script.steps_to_compile;
    if (must_only_read && script.has_header && !script.only_reads)
        return "ERR Can not execute a script with write flag using *_ro command.";
    script.only_reads |= must_only_read;
    run_script(call, &script, key_count);
    return NULL;
}

const char *command_eval(struct key_call *call) {
    return evaluate(call, false);
}

const char *command_eval_ro(struct key_call *call) {
    return evaluate(call, true);
}

/* The client's node turns an EVALSHA into EVAL if it knows the script. */
const char *command_evalsha(struct key_call *call) {
    uint32_t key_count;
    bool is_digest = call->words.items[SCRIPT_WORD].size == SCRIPT_DIGEST_DIGITS;
    const char *error = is_digest ? script_count_keys(call->words, &key_count) : NULL;
    return error != NULL ? error : "NOSCRIPT No matching script. Please use EVAL.";
}
