/* Strings: GET, SET and their kin, STRLEN, TYPE. The errors are those of Redis 7.0. */
#include "engine/base/bits.h"
#include "engine/data/object/collection.h"
#include "engine/redis/step_command.h"

/* --- reads ------------------------------------------------------------------------------------ */

bool command_get(struct words words, struct wall_time now, struct parsed_step *parsed,
                 struct buffer *problem) {
    (void)words, (void)now, (void)problem;
    parsed->step = (struct update_step){.verb = STEP_READ, .flags = STEP_SHOWS_VALUE};
    return true;
}

bool command_look(struct words words, struct wall_time now, struct parsed_step *parsed,
                  struct buffer *problem) {
    (void)words, (void)now, (void)problem;
    parsed->step = (struct update_step){.verb = STEP_READ};
    return true;
}

/* --- the options of SET and GETEX ------------------------------------------------------------- */

/* One of EX, PX, EXAT, PXAT, or the command's word for no time. It may be repeated. */
struct time_option {
    enum time_form form;
    struct bytes word;
    bool is_timeless;
};

/* Takes the option at word `*index`, and moves on to its number if it has one. */
static bool take_time_option(struct words words, uint32_t *index, const char *timeless,
                             struct time_option *option) {
    if (command_word_is(words.items[*index], timeless)) {
        option->is_timeless = true;
        return option->form == TIME_NONE;
    }
    enum time_form form = command_time_form(words.items[*index]);
    bool conflicts = option->is_timeless || (option->form != TIME_NONE && option->form != form);
    if (form == TIME_NONE || conflicts || *index + 1 == words.count)
        return false;
    option->form = form;
    option->word = words.items[++*index];
    return true;
}

/* Takes IFEQ at word `*index`, and moves on to its value. */
static bool take_comparison(struct words words, uint32_t *index, struct update_step *step) {
    if (!command_word_is(words.items[*index], "IFEQ") || *index + 1 == words.count ||
        update_step_compares(step))
        return false;
    step->flags |= STEP_IF_EQUAL;
    step->expected = words.items[++*index];
    return true;
}

static bool take_set_options(struct words words, struct update_step *step,
                             struct time_option *time) {
    uint8_t *flags = &step->flags;
    for (uint32_t i = 3; i < words.count; i++) {
        if (command_word_is(words.items[i], "NX"))
            *flags |= STEP_IF_ABSENT;
        else if (command_word_is(words.items[i], "XX"))
            *flags |= STEP_IF_PRESENT;
        else if (command_word_is(words.items[i], "GET"))
            *flags |= STEP_SHOWS_VALUE;
        else if (!take_comparison(words, &i, step) && !take_time_option(words, &i, "KEEPTTL", time))
            return false;
    }
    if (time->is_timeless)
        *flags |= STEP_KEEPS_DEADLINE;
    return bits_count(*flags & (STEP_IF_ABSENT | STEP_IF_PRESENT | STEP_IF_EQUAL)) <= 1;
}

/* --- writes ----------------------------------------------------------------------------------- */

bool command_set(struct words words, struct wall_time now, struct parsed_step *parsed,
                 struct buffer *problem) {
    struct time_option time = {0};
    parsed->step = (struct update_step){.verb = STEP_SET, .value = words.items[2]};
    if (!take_set_options(words, &parsed->step, &time))
        return command_reject(problem, COMMAND_SYNTAX_ERROR);
    return time.form == TIME_NONE || command_take_deadline(words.items[0], time.word, time.form,
                                                           now, &parsed->step.deadline, problem);
}

bool command_setex(struct words words, struct wall_time now, struct parsed_step *parsed,
                   struct buffer *problem) {
    parsed->step = (struct update_step){.verb = STEP_SET, .value = words.items[3]};
    return command_take_deadline(words.items[0], words.items[2], TIME_EX, now,
                                 &parsed->step.deadline, problem);
}

bool command_psetex(struct words words, struct wall_time now, struct parsed_step *parsed,
                    struct buffer *problem) {
    parsed->step = (struct update_step){.verb = STEP_SET, .value = words.items[3]};
    return command_take_deadline(words.items[0], words.items[2], TIME_PX, now,
                                 &parsed->step.deadline, problem);
}

bool command_setnx(struct words words, struct wall_time now, struct parsed_step *parsed,
                   struct buffer *problem) {
    (void)now, (void)problem;
    parsed->step =
        (struct update_step){.verb = STEP_SET, .flags = STEP_IF_ABSENT, .value = words.items[2]};
    return true;
}

/* Sessions and scripts have refused several keys before. */
bool command_msetnx(struct words words, struct wall_time now, struct parsed_step *parsed,
                    struct buffer *problem) {
    if (words.count != 3)
        command_put_wrong_count(problem, words.items[0]);
    return words.count == 3 && command_setnx(words, now, parsed, problem);
}

bool command_getset(struct words words, struct wall_time now, struct parsed_step *parsed,
                    struct buffer *problem) {
    (void)now, (void)problem;
    parsed->step =
        (struct update_step){.verb = STEP_SET, .flags = STEP_SHOWS_VALUE, .value = words.items[2]};
    return true;
}

bool command_getdel(struct words words, struct wall_time now, struct parsed_step *parsed,
                    struct buffer *problem) {
    (void)words, (void)now, (void)problem;
    parsed->step = (struct update_step){.verb = STEP_DELETE, .flags = STEP_SHOWS_VALUE};
    return true;
}

bool command_delifeq(struct words words, struct wall_time now, struct parsed_step *parsed,
                     struct buffer *problem) {
    (void)now, (void)problem;
    parsed->step = (struct update_step){
        .verb = STEP_DELETE, .flags = STEP_IF_EQUAL, .expected = words.items[2]};
    return true;
}

/* Redis complains of a bad time only if the key exists. So such a GETEX is a read. */
bool command_getex(struct words words, struct wall_time now, struct parsed_step *parsed,
                   struct buffer *problem) {
    struct time_option time = {0};
    parsed->step = (struct update_step){.verb = STEP_READ, .flags = STEP_SHOWS_VALUE};
    for (uint32_t i = 2; i < words.count; i++) {
        if (!take_time_option(words, &i, "PERSIST", &time))
            return command_reject(problem, COMMAND_SYNTAX_ERROR);
    }
    enum time_problem found = TIME_GOOD;
    if (time.form != TIME_NONE)
        found = command_read_deadline(time.word, time.form, now, &parsed->step.deadline);
    parsed->arguments.time_problem = (uint8_t)found;
    if (time.is_timeless)
        parsed->step.flags |= STEP_IF_DEADLINE;
    if (words.count > 2 && found == TIME_GOOD)
        parsed->step.verb = STEP_EXPIRE;
    return true;
}

/* --- replies ---------------------------------------------------------------------------------- */

void command_show_value(const struct step_result *result, struct buffer *out) {
    if (result->before.exists && result->before.type == VALUE_STRING)
        resp_put_bulk(out, key_state_value(&result->before));
    else
        resp_put_null(out, result->protocol);
}

void command_show_getex(const struct step_result *result, struct buffer *out) {
    enum time_problem found = (enum time_problem)result->parsed->arguments.time_problem;
    if (result->before.exists && found != TIME_GOOD)
        command_put_time_error(out, bytes_of_text("GETEX"), found);
    else
        command_show_value(result, out);
}

void command_show_set(const struct step_result *result, struct buffer *out) {
    if ((result->parsed->step.flags & STEP_SHOWS_VALUE) != 0)
        command_show_value(result, out);
    else if (result->outcome == STEP_DONE)
        resp_put_status(out, "OK");
    else
        resp_put_null(out, result->protocol);
}

void command_show_done(const struct step_result *result, struct buffer *out) {
    resp_put_integer(out, result->outcome == STEP_DONE);
}

void command_show_length(const struct step_result *result, struct buffer *out) {
    const struct key_state *state = &result->before;
    resp_put_integer(out, (int64_t)(key_state_value(state).size + state->omitted));
}

void command_show_type(const struct step_result *result, struct buffer *out) {
    resp_put_status(out, result->before.exists ? value_type_name(result->before.type) : "none");
}
