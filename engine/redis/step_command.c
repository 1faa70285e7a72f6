#include "engine/redis/step_command.h"

void command_show_step(step_shower *show, struct update_run *run, const struct parsed_step *parsed,
                       struct wall_time now, enum resp_version protocol, struct buffer *out) {
    struct step_result result = {
        .protocol = protocol, .parsed = parsed, .before = run->state, .now = now};
    result.outcome = update_run_step(run, &parsed->step, now);
    result.after = run->state;
    switch (result.outcome) {
    case STEP_DONE:
    case STEP_SKIPPED:
        show(&result, out);
        break;
    case STEP_NOT_INTEGER:
        resp_put_error(out, COMMAND_NOT_INTEGER);
        break;
    case STEP_OVERFLOW:
        resp_put_error(out, COMMAND_OVERFLOW);
        break;
    case STEP_WRONG_TYPE:
        resp_put_error(out, COMMAND_WRONG_TYPE);
        break;
    case STEP_SIBLINGS:
        command_put_siblings_error(out, result.before.siblings);
        break;
    }
}
