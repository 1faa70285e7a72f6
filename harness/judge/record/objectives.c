#include "harness/judge/record/objectives.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdio.h>

enum { MILLION = 1000000 };

static void describe(struct objective_result *result, const struct objective *objective) {
    static const char *const KINDS[] = {[REQUEST_READ] = "reads",
                                        [REQUEST_WRITE] = "writes",
                                        [REQUEST_WALK] = "scans",
                                        [REQUEST_TYPES] = "requests"};
    struct buffer text = {0};
    text_append(&text, KINDS[objective->requests]);
    if (objective->clients != NULL)
        append_format(&text, " of %s", objective->clients);
    if (objective->within.nanoseconds != 0)
        append_format(&text, " within %.10g ms", (double)objective->within.nanoseconds / MILLION);
    else
        text_append(&text, " answered");
    result->is_of_window = objective->per.nanoseconds != 0;
    if (result->is_of_window)
        append_format(&text, " in every %.10g s", (double)objective->per.nanoseconds / 1e9);
    result->least_per_million = objective->least_per_million;
    (void)snprintf(result->text, sizeof result->text, "%.*s", (int)text.size,
                   (const char *)text.data);
    buffer_deinit(&text);
}

static bool explains_more(const struct request_record *request, const struct request_record *than) {
    if (request->was_sent != than->was_sent)
        return request->was_sent;
    return than->outcome == REQUEST_ANSWERED && (request->outcome != REQUEST_ANSWERED ||
                                                 request_latency(request) > request_latency(than));
}

bool objective_concerns(const struct objective *objective, const struct client_group *group,
                        const struct request_record *request) {
    return objective_covers(objective, group) &&
           (objective->requests == REQUEST_TYPES || objective->requests == request->kind);
}

bool objective_is_missed_by(const struct objective *objective, const struct client_group *group,
                            const struct request_record *request) {
    uint64_t within = objective->within.nanoseconds;
    return objective_concerns(objective, group, request) &&
           (request->outcome != REQUEST_ANSWERED ||
            (within != 0 && request_latency(request) > within));
}

bool objectives_are_missed_by(const struct scenario *scenario,
                              const struct request_record *request) {
    const struct client_group *group = scenario_group_of(scenario, request->client);
    bool misses = false;
    for (uint32_t i = 0; i < scenario->expect.objective_count; i++)
        misses |= objective_is_missed_by(&scenario->expect.objectives[i], group, request);
    return misses;
}

void objective_count(struct objective_windows *windows, const struct objective *objective,
                     const struct client_group *group, const struct request_record *request) {
    if (!objective_concerns(objective, group, request))
        return;
    uint64_t per = objective->per.nanoseconds, window = per == 0 ? 0 : request->due / per;
    for (uint64_t next = windows->count; next <= window; next++)
        *LIST_ADD(windows) = (struct objective_result){.window_from = next * per};
    struct objective_result *result = &windows->items[window];
    if (!objective_is_missed_by(objective, group, request))
        result->good++;
    else if (result->good == result->due || explains_more(request, &result->missed))
        result->missed = *request;
    result->due++;
}

uint32_t objective_per_million(const struct objective_result *result) {
    return result->due == 0 ? 0 : (uint32_t)(result->good * MILLION / result->due);
}

struct objective_result objective_worst(const struct objective_windows *windows,
                                        const struct objective *objective) {
    struct objective_result worst = {0};
    for (uint32_t i = 0; i < windows->count; i++) {
        const struct objective_result *window = &windows->items[i];
        if (window->due > 0 &&
            (worst.due == 0 || objective_per_million(window) < objective_per_million(&worst)))
            worst = *window;
    }
    describe(&worst, objective);
    return worst;
}

bool objective_is_met(const struct objective_result *result) {
    return result->due > 0 && objective_per_million(result) >= result->least_per_million;
}

void append_per_million(struct buffer *to, uint32_t per_million) {
    append_format(to, "%.7g%%", (double)per_million * 100 / MILLION);
}

void objective_append(const struct objective_result *result, struct buffer *to) {
    append_format(to, "%s: ", result->text);
    if (result->due == 0) {
        text_append(to, "no samples");
    } else {
        append_per_million(to, objective_per_million(result));
        append_format(to, " (%" PRIu64 " of %" PRIu64 ")", result->good, result->due);
        if (result->is_of_window)
            append_format(to, " in the window from %.10g s", (double)result->window_from / 1e9);
    }
    text_append(to, ", at least ");
    append_per_million(to, result->least_per_million);
    text_append(to, " expected");
}
