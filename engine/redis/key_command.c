#include "engine/redis/key_command.h"

#include "engine/redis/command_names.h"
#include "engine/redis/step_command.h"

struct key_command {
    step_parser *parse;
    step_shower *show;
    call_function *run;
    uint16_t flags;
    uint8_t needs; /* CALL_MAY_READ, CALL_MAY_WRITE */
    int8_t arity;
    uint8_t first_key; /* 0: it has none */
    uint8_t key_step;  /* from one key to the next; 0: it has one key at most */
    const char *refusal;
};

static call_function run_del, run_exists, run_mget, run_mset, run_ping, run_time;

/* What the words of commands.h mean here. */
enum {
    READS = COMMAND_READS,
    WRITES = COMMAND_WRITES,
    COLLECTION = COMMAND_COLLECTION,
    SCRIPT = COMMAND_SCRIPT,
    ONE_KEY = COMMAND_ONE_KEY,
};
enum { SCRIPTING, READ = CALL_MAY_READ, WRITE = CALL_MAY_WRITE, READ_WRITE = READ | WRITE };
enum {
    KEY,
    KEY_VALUE = KEY,
    KEY_WORD_VALUE = KEY,
    COUNTED_KEYS = KEY,
    KEYS,
    KEYS_AND_VALUES,
    WORD_KEY,
};
#define FIRST_KEY_AND_STEP(WORDS) (WORDS) == WORD_KEY ? 2 : 1, (WORDS) == WORD_KEY ? 0 : (WORDS)

/* A session gathers these key by key. In a script, all their keys are one. */
#define RUN_DEL run_del
#define RUN_EXISTS run_exists
#define RUN_MGET run_mget
#define RUN_MSET run_mset
#define RUN_TOUCH run_exists
#define RUN_UNLINK run_del

/* clang-format off */
#define ROW(NAME, PARSE, SHOW, RUN, WHEN, CLASS, ARITY, WORDS, ...)                                \
    [PLACE_OF_##NAME] = {PARSE, SHOW, RUN, WHEN, CLASS, ARITY, FIRST_KEY_AND_STEP(WORDS), NULL},
#define GATHERS(NAME, PUT, ...) ROW(NAME, NULL, NULL, RUN_##NAME, __VA_ARGS__)
#define STEPS(NAME, PARSE, SHOW, ...) ROW(NAME, PARSE, SHOW, NULL, __VA_ARGS__)
#define CALLS(NAME, RUN, ...) ROW(NAME, NULL, NULL, RUN, __VA_ARGS__)
#define REFUSED(NAME, WHY) [PLACE_OF_##NAME] = {.refusal = #NAME " is not offered: " WHY},

static const struct key_command ROWS[COMMAND_PLACES + 1] = {
    COMMANDS(COMMAND_IGNORED, COMMAND_IGNORED, GATHERS, STEPS, CALLS)
    REFUSED_COMMANDS(REFUSED)
    [PLACE_OF_ECHO] = {.run = run_ping, .arity = 2},
    [PLACE_OF_PING] = {.run = run_ping, .arity = -1},
    [PLACE_OF_TIME] = {.run = run_time, .arity = 1},
    [COMMAND_PLACES] = {.refusal = "Unknown Redis command called from script"},
};
/* clang-format on */

/* --- what only scripts run here --------------------------------------------------------------- */

/* The script's memory is gone when it ends, so the draft gets a copy of the value. */
static const char *run_step(struct key_call *call, step_shower *show,
                            const struct parsed_step *parsed) {
    struct update_run *run = &call->draft->run;
    struct bytes value = parsed->step.value;
    if (value.size > call->runner->terms.value_bytes_max)
        return CALL_VALUE_TOO_LARGE;
    command_show_step(show, run, parsed, call->now, call->protocol, call->out);
    if (run->state.borrowed.size == 0 || run->state.borrowed.data != value.data)
        return NULL;
    struct buffer copy = {0};
    buffer_append(&copy, value);
    return key_call_store(call, VALUE_STRING, &copy);
}

static const char *run_del(struct key_call *call) {
    return run_step(call, command_show_done, &(struct parsed_step){.step.verb = STEP_DELETE});
}

static const char *run_exists(struct key_call *call) {
    resp_put_integer(call->out, call->draft->run.state.exists ? call->words.count - 1 : 0);
    return NULL;
}

static const char *run_mget(struct key_call *call) {
    struct step_result result = {.protocol = call->protocol, .before = call->draft->run.state};
    if (result.before.siblings > 0) {
        command_put_siblings_error(call->out, result.before.siblings);
        return NULL;
    }
    resp_put_array(call->out, call->words.count - 1);
    for (uint32_t i = 1; i < call->words.count && !key_call_reply_is_too_large(call); i++)
        command_show_value(&result, call->out);
    return NULL;
}

static const char *run_mset(struct key_call *call) {
    struct words words = call->words;
    if (words.count % 2 == 0)
        return "ERR wrong number of arguments for 'mset' command";
    struct parsed_step set = {.step = {.verb = STEP_SET, .value = words.items[words.count - 1]}};
    return run_step(call, command_show_set, &set);
}

static const char *run_ping(struct key_call *call) {
    if (call->words.count > 2)
        return "ERR wrong number of arguments for 'ping' command";
    if (call->words.count == 2)
        resp_put_bulk(call->out, call->words.items[1]);
    else
        resp_put_status(call->out, "PONG");
    return NULL;
}

/* The clock has only milliseconds, but sliding-window limiters name each request by its TIME, and
 * would count those of one millisecond once. So the microseconds count the scripts within it. */
static uint64_t next_time(struct key_runner *runner, struct wall_time now) {
    size_t places = sizeof runner->shown_times / sizeof runner->shown_times[0];
    uint64_t *last = &runner->shown_times[now.milliseconds % places];
    if (*last / 1000 != now.milliseconds)
        *last = now.milliseconds * 1000;
    else if (*last % 1000 < 999)
        ++*last;
    return *last;
}

static const char *run_time(struct key_call *call) {
    if (call->shown_time == 0)
        call->shown_time = next_time(call->runner, call->now);
    resp_put_array(call->out, 2);
    resp_put_number_text(call->out, call->shown_time / 1000000);
    resp_put_number_text(call->out, call->shown_time % 1000000);
    return NULL;
}

/* --- any command ------------------------------------------------------------------------------ */

static const char NO_RIGHT[] =
    "ERR The user executing the script can't run this command or subcommand";

static const char *parse_and_run(struct key_call *call, const struct key_command *row) {
    struct parsed_step parsed = {0};
    if (!row->parse(call->words, call->now, &parsed, call->out))
        return NULL;
    if (update_step_needs_value(&parsed.step) && (call->allowed & CALL_MAY_READ) == 0)
        return NO_RIGHT;
    return run_step(call, row->show, &parsed);
}

static const char *put_lack(struct key_call *call, const struct key_command *row, const char *why) {
    call->runner->notes.lacked = 1 + (uint32_t)(row - ROWS);
    resp_open_error(call->out, "UNSUPPORTED ");
    text_append(call->out, why);
    resp_close_error(call->out);
    return NULL;
}

static const char *run_row(struct key_call *call, const struct key_command *row) {
    if (!key_runner_charge(call->runner, 0))
        return CALL_TAKES_TOO_LONG;
    if ((row->needs & ~call->allowed) != 0)
        return NO_RIGHT;
    if ((row->needs & CALL_MAY_WRITE) != 0 && call->only_reads)
        return "ERR Write commands are not allowed from read-only scripts.";
    if ((row->flags & COMMAND_COLLECTION) != 0 && (call->allowed & CALL_HAS_COLLECTIONS) == 0)
        return put_lack(call, row, CALL_NEEDS_CONSENSUS);
    if (row->parse != NULL)
        return parse_and_run(call, row);
    uint32_t siblings = call->draft->run.state.siblings;
    if (siblings == 0 || row->needs == 0 || row->key_step != 0)
        return row->run(call);
    command_put_siblings_error(call->out, siblings);
    return NULL;
}

/* Every command goes through its words, its reply, and the key's string or some of its fields. */
static void charge_bytes(struct key_call *call) {
    enum { STEPS_OF_WORD = 20 };
    struct key_runner *runner = call->runner;
    uint64_t bytes = key_call_string_bytes(call) + call->out->size;
    for (uint32_t i = 0; i < call->words.count; i++)
        bytes += call->words.items[i].size;
    runner->steps += (uint64_t)STEPS_OF_WORD * call->words.count +
                     bytes / CALL_COPIED_BYTES_PER_STEP +
                     CALL_STEPS_OF_FIELD * runner->fields.visits;
    runner->fields.visits = 0;
}

static void finish(struct key_call *call, const char *error) {
    bool is_too_large = key_call_reply_is_too_large(call);
    charge_bytes(call);
    if (is_too_large)
        error = CALL_REPLY_TOO_LARGE;
    if (error == NULL)
        return;
    call->runner->notes.is_refusal |=
        is_too_large || bytes_start_with(bytes_of_text(error), bytes_of_text("REFUSED "));
    buffer_clear(call->out);
    resp_put_error(call->out, error);
}

void key_command_run(struct key_call *call) {
    struct words words = call->words;
    const struct key_command *row =
        &ROWS[words.count > 0 ? command_place(words.items[0]) : COMMAND_PLACES];
    bool is_call =
        (row->run != NULL || row->parse != NULL) && command_arity_allows(row->arity, words.count);
    finish(call, is_call ? run_row(call, row) : "ERR the key's owner does not know this command");
    /* Its transaction was accepted with it, and so must not run without it. */
    call->runner->notes.is_refusal |=
        call->runner->notes.lacked != 0 && (row->flags & COMMAND_COLLECTION) != 0;
}

/* A last key without its value is an error of the command's own. */
static bool names_only(const struct key_command *row, struct words words, const struct bytes *key) {
    uint32_t step = row->key_step != 0 ? row->key_step : words.count;
    for (uint32_t i = row->first_key; i > 0 && i + row->key_step <= words.count; i += step) {
        if (key == NULL || !bytes_equal(words.items[i], *key))
            return false;
    }
    return true;
}

static const char *find_lack(const struct key_command *row, struct words words,
                             const struct bytes *key) {
    if (row->refusal != NULL)
        return row->refusal;
    if ((row->parse == NULL && row->run == NULL) || (row->flags & COMMAND_SCRIPT) != 0)
        return "This Redis command is not allowed from script";
    if (command_arity_allows(row->arity, words.count) && !names_only(row, words, key))
        return "a script may access only the one key that it declares, as KEYS[1]";
    return NULL;
}

void key_command_run_in_script(struct key_call *call, const struct bytes *key) {
    const struct key_command *row = &ROWS[command_place(call->words.items[0])];
    const char *lack = find_lack(row, call->words, key);
    if (lack != NULL)
        finish(call, put_lack(call, row, lack));
    else if (!command_arity_allows(row->arity, call->words.count))
        finish(call, "ERR Wrong number of args calling Redis command from script");
    else
        finish(call, run_row(call, row));
}
