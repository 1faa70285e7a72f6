/* Deadlines: EXPIRE and its kin, PERSIST, TTL and its kin, and the times that other commands take.
 * The errors are those of Redis 7.0. */
#include "engine/redis/step_command.h"

#include <stdckdint.h>

enum { MILLISECONDS_OF_SECOND = 1000, SHOWN_OPTION_BYTES = 128 };

/* --- times ------------------------------------------------------------------------------------ */

/* An EXPIREAT in the past has become a delete, which has no deadline. */
bool command_reads_clock(step_parser *parse, step_shower *show, const struct parsed_step *parsed) {
    return parsed->step.deadline != 0 || parse == command_expireat || parse == command_pexpireat ||
           show == command_show_ttl || show == command_show_pttl;
}

enum time_form command_time_form(struct bytes option) {
    static const char *const NAMES[TIME_FORMS] = {
        [TIME_EX] = "EX", [TIME_PX] = "PX", [TIME_EXAT] = "EXAT", [TIME_PXAT] = "PXAT"};
    for (enum time_form form = TIME_EX; form < TIME_FORMS; form++) {
        if (command_word_is(option, NAMES[form]))
            return form;
    }
    return TIME_NONE;
}

/* False when it does not fit 64 bits. */
static bool make_absolute(enum time_form form, struct wall_time now, int64_t *time) {
    bool has_seconds = form == TIME_EX || form == TIME_EXAT;
    bool is_relative = form == TIME_EX || form == TIME_PX;
    return !ckd_mul(time, *time, has_seconds ? MILLISECONDS_OF_SECOND : 1) &&
           !ckd_add(time, *time, is_relative ? now.milliseconds : 0);
}

enum time_problem command_read_deadline(struct bytes word, enum time_form form,
                                        struct wall_time now, uint64_t *deadline) {
    int64_t time = 0;
    if (!counter_parse(word, &time))
        return TIME_NOT_INTEGER;
    if (time <= 0 || !make_absolute(form, now, &time))
        return TIME_INVALID;
    *deadline = (uint64_t)time;
    return TIME_GOOD;
}

void command_put_time_error(struct buffer *out, struct bytes name, enum time_problem problem) {
    if (problem == TIME_NOT_INTEGER) {
        resp_put_error(out, COMMAND_NOT_INTEGER);
        return;
    }
    resp_open_error(out, "ERR invalid expire time in '");
    command_append_lower(out, name);
    text_append(out, "' command");
    resp_close_error(out);
}

bool command_take_deadline(struct bytes name, struct bytes word, enum time_form form,
                           struct wall_time now, uint64_t *deadline, struct buffer *problem) {
    enum time_problem found = command_read_deadline(word, form, now, deadline);
    if (found != TIME_GOOD)
        command_put_time_error(problem, name, found);
    return found == TIME_GOOD;
}

/* --- EXPIRE ----------------------------------------------------------------------------------- */

static uint8_t condition_of(struct bytes word) {
    if (command_word_is(word, "NX"))
        return STEP_IF_NO_DEADLINE;
    if (command_word_is(word, "XX"))
        return STEP_IF_DEADLINE;
    if (command_word_is(word, "GT"))
        return STEP_IF_LATER;
    return command_word_is(word, "LT") ? STEP_IF_EARLIER : 0;
}

static bool take_conditions(struct words words, uint8_t *flags, struct buffer *problem) {
    for (uint32_t i = 3; i < words.count; i++) {
        uint8_t condition = condition_of(words.items[i]);
        *flags |= condition;
        if (condition != 0)
            continue;
        resp_open_error(problem, "ERR Unsupported option ");
        resp_append_clean(problem, words.items[i], SHOWN_OPTION_BYTES);
        resp_close_error(problem);
        return false;
    }
    if ((*flags & STEP_IF_NO_DEADLINE) != 0 && *flags != STEP_IF_NO_DEADLINE)
        return command_reject(
            problem, "ERR NX and XX, GT or LT options at the same time are not compatible");
    if ((*flags & STEP_IF_LATER) != 0 && (*flags & STEP_IF_EARLIER) != 0)
        return command_reject(problem, "ERR GT and LT options at the same time are not compatible");
    return true;
}

static bool parse_expire(struct words words, enum time_form form, struct wall_time now,
                         struct parsed_step *parsed, struct buffer *problem) {
    int64_t time = 0;
    parsed->step = (struct update_step){.verb = STEP_EXPIRE};
    if (!take_conditions(words, &parsed->step.flags, problem))
        return false;
    if (!counter_parse(words.items[2], &time))
        return command_reject(problem, COMMAND_NOT_INTEGER);
    if (!make_absolute(form, now, &time)) {
        command_put_time_error(problem, words.items[0], TIME_INVALID);
        return false;
    }
    /* All times in the past do the same, and 0 would mean no deadline. */
    parsed->step.deadline = time < 1 ? 1 : (uint64_t)time;
    if (parsed->step.flags == 0 && parsed->step.deadline <= now.milliseconds)
        parsed->step = (struct update_step){.verb = STEP_DELETE};
    return true;
}

bool command_expire(struct words words, struct wall_time now, struct parsed_step *parsed,
                    struct buffer *problem) {
    return parse_expire(words, TIME_EX, now, parsed, problem);
}

bool command_pexpire(struct words words, struct wall_time now, struct parsed_step *parsed,
                     struct buffer *problem) {
    return parse_expire(words, TIME_PX, now, parsed, problem);
}

bool command_expireat(struct words words, struct wall_time now, struct parsed_step *parsed,
                      struct buffer *problem) {
    return parse_expire(words, TIME_EXAT, now, parsed, problem);
}

bool command_pexpireat(struct words words, struct wall_time now, struct parsed_step *parsed,
                       struct buffer *problem) {
    return parse_expire(words, TIME_PXAT, now, parsed, problem);
}

bool command_persist(struct words words, struct wall_time now, struct parsed_step *parsed,
                     struct buffer *problem) {
    (void)words, (void)now, (void)problem;
    parsed->step = (struct update_step){.verb = STEP_EXPIRE, .flags = STEP_IF_DEADLINE};
    return true;
}

/* --- TTL -------------------------------------------------------------------------------------- */

static void show_time(const struct key_state *state, uint64_t since, uint64_t unit,
                      struct buffer *out) {
    uint64_t time = state->deadline > since ? state->deadline - since : 0;
    if (state->deadline == DEADLINE_NONE)
        resp_put_integer(out, state->exists ? -1 : -2);
    else
        resp_put_integer(out, (int64_t)((time + unit / 2) / unit));
}

void command_show_ttl(const struct step_result *result, struct buffer *out) {
    show_time(&result->before, result->now.milliseconds, MILLISECONDS_OF_SECOND, out);
}

void command_show_pttl(const struct step_result *result, struct buffer *out) {
    show_time(&result->before, result->now.milliseconds, 1, out);
}

void command_show_expiretime(const struct step_result *result, struct buffer *out) {
    show_time(&result->before, 0, MILLISECONDS_OF_SECOND, out);
}

void command_show_pexpiretime(const struct step_result *result, struct buffer *out) {
    show_time(&result->before, 0, 1, out);
}
