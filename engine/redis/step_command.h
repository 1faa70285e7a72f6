/* step_command: a command that is one step on one key (a STEPS row of commands.h): how its words
 * become the step, and how its reply is made. Sessions and scripts share this, so it knows neither.
 *
 *     struct parsed_step parsed;
 *     if (command_set(words, now, &parsed, out))
 *         command_show_step(command_show_set, &run, &parsed, now, RESP_2, out);
 */
#ifndef DUNLIN_REDIS_STEP_COMMAND_H
#define DUNLIN_REDIS_STEP_COMMAND_H

#include "engine/data/object/update.h"
#include "engine/redis/commands.h"
#include "engine/redis/words.h"

/* Replicas get the step. The arguments stay with the
 * client's node, for the reply: the request's bytes are gone by then. */
struct parsed_step {
    struct update_step step;
    union {
        uint8_t time_problem; /* of GETEX: enum time_problem */
    } arguments;
};

/* What the reply to one command is made of. */
struct step_result {
    enum step_outcome outcome;
    enum resp_version protocol;
    const struct parsed_step *parsed;
    struct key_state before, after;
    struct wall_time now;
};

/* A parser returns false after it has appended an error. */
typedef bool step_parser(struct words words, struct wall_time now, struct parsed_step *parsed,
                         struct buffer *problem);
typedef void step_shower(const struct step_result *result, struct buffer *out);

#define DECLARE_STEP(NAME, PARSE, SHOW, ...)                                                       \
    step_parser PARSE;                                                                             \
    step_shower SHOW;
COMMANDS(COMMAND_IGNORED, COMMAND_IGNORED, COMMAND_IGNORED, DECLARE_STEP, COMMAND_IGNORED)

/* Runs the step, and writes the command's reply. */
void command_show_step(step_shower *show, struct update_run *run, const struct parsed_step *parsed,
                       struct wall_time now, enum resp_version protocol, struct buffer *out);

/* --- command_expiry.c: times ------------------------------------------------------------------ */

enum time_form { TIME_NONE, TIME_EX, TIME_PX, TIME_EXAT, TIME_PXAT, TIME_FORMS };
enum time_problem { TIME_GOOD, TIME_NOT_INTEGER, TIME_INVALID };

/* Whether the command's effect or reply could be another by another clock. */
bool command_reads_clock(step_parser *parse, step_shower *show, const struct parsed_step *parsed);
enum time_form command_time_form(struct bytes option);
/* The number after such an option. It must be positive. */
enum time_problem command_read_deadline(struct bytes word, enum time_form form,
                                        struct wall_time now, uint64_t *deadline);
void command_put_time_error(struct buffer *out, struct bytes name, enum time_problem problem);
/* Both together, for the command of this name. */
MUST_USE bool command_take_deadline(struct bytes name, struct bytes word, enum time_form form,
                                    struct wall_time now, uint64_t *deadline,
                                    struct buffer *problem);

#endif
