#include "harness/scenario/scenario_doubts.h"

#include "server/text/quoting.h"

#include <ctype.h>
#include <math.h>

enum { MILLION = 1000000, PERMILLE = 1000 };

static double seconds(uint64_t nanoseconds) {
    return (double)nanoseconds / 1e9;
}

/* A shrunk case often ends a moment before its last fault would. */
static void doubt_faults(const struct scenario *scenario, struct buffer *to) {
    uint64_t moment = duration_of_seconds(1).nanoseconds;
    uint64_t duration = scenario->duration.nanoseconds;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_fault *fault = &scenario->faults[i];
        if (fault->at.low <= duration && fault->last.low >= duration - fault->at.low + moment)
            append_format(to,
                          "faults[%u].for: is %g s, but all faults end with the run's duration, "
                          "%g s after this one begins: write a longer duration\n",
                          i, seconds(fault->last.low), seconds(duration - fault->at.low));
    }
}

static bool increments_keys_of(const struct client_group *group, const struct client_group *owner) {
    bool adds = false;
    for (enum client_action action = 0; action < ACTION_COUNT; action++)
        adds |= group->mix[action] > 0 && action_is(action, ACTION_ADDS);
    return adds && group->database == owner->database &&
           strcmp(group->key_prefix, owner->key_prefix) == 0;
}

/* A declined increment counts as answered, so no figure would show the mistake. */
static void doubt_stored(const struct scenario *scenario, uint32_t index, struct buffer *to) {
    const struct client_group *group = &scenario->groups[index];
    bool is_incremented = false;
    if (!group->is_stored || group->stores_counters)
        return;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        is_incremented |= increments_keys_of(&scenario->groups[i], group);
    if (is_incremented)
        append_format(to,
                      "clients[%u].stored: makes texts, so increments of them are declined: write "
                      "values: counters\n",
                      index);
}

static void doubt_group(const struct scenario *scenario, uint32_t index, struct buffer *to) {
    const struct client_group *group = &scenario->groups[index];
    uint64_t duration = scenario->duration.nanoseconds;
    uint64_t lease = duration_of_milliseconds(group->ttl.high).nanoseconds;
    if (group->start.nanoseconds >= duration)
        append_format(to, "clients[%u].start: is not before the run's duration of %g s\n", index,
                      seconds(duration));
    if (group->application == APPLICATION_RATE_LIMIT && lease != 0 &&
        lease < group->window.nanoseconds)
        append_format(to, "clients[%u].ttl: is shorter than the window, so counters begin anew\n",
                      index);
    if (group->application == APPLICATION_LOCK && group->hold.nanoseconds > lease)
        append_format(to, "clients[%u].hold: is cut short by the lease, ttl\n", index);
    if (group->application == APPLICATION_CART && group->context == CONTEXT_NONE)
        append_format(to, "clients[%u].context: with none, no write builds on the cart\n", index);
    doubt_stored(scenario, index, to);
}

static void doubt_limit(const struct figure_limit *limit, uint32_t index, struct buffer *to) {
    bool is_share = strstr(limit->figure, "permille") != NULL;
    if (limit->has_least &&
        ((limit->has_most && limit->least > limit->most) || (is_share && limit->least > PERMILLE)))
        append_format(to, "expect.figures[%u]: no value of %s can keep to this\n", index,
                      limit->figure);
    /* Nobody wants 9.9 % of the requests answered. */
    else if (is_share && limit->has_least && !limit->has_most && limit->least >= 90 &&
             limit->least < 100)
        append_format(to, "expect.figures[%u].at_least: is %g%%: for %u percent write %u%%\n",
                      index, (double)limit->least / 10, (unsigned)limit->least,
                      (unsigned)limit->least);
}

/* How many requests the rates make for it; negative: that is not known beforehand. */
static double count_requests(const struct scenario *scenario, const struct objective *objective) {
    double count = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t stop = scenario_stop_of(scenario, group).nanoseconds;
        double wanted = 0, all = 0;
        if (!objective_covers(objective, group) || stop <= group->start.nanoseconds)
            continue;
        if (group->rate_millis == 0 || group->reads_after || !scenario_draws_for(scenario, group))
            return -1;
        for (enum client_action action = 0; action < ACTION_COUNT; action++) {
            all += group->mix[action];
            if (objective->requests == REQUEST_TYPES ||
                objective->requests == request_type_of(action))
                wanted += group->mix[action];
        }
        count += (double)(group->rate_millis +
                          (group->ramp_millis != 0 ? group->ramp_millis : group->rate_millis)) /
                 2 / 1000 * group->count * seconds(stop - group->start.nanoseconds) * wanted / all;
    }
    return count;
}

static void doubt_objective(const struct scenario *scenario, uint32_t index, struct buffer *to) {
    const struct objective *objective = &scenario->expect.objectives[index];
    double count = count_requests(scenario, objective);
    uint32_t allowed = MILLION - objective->least_per_million;
    if (count > 0 && allowed > 0 && count * allowed < MILLION)
        append_format(to,
                      "expect.objectives[%u]: lets one request in %.0f miss, but a run has about "
                      "%.0f, so it means 100%%: write a higher rate or a longer duration\n",
                      index, (double)MILLION / allowed, count);
}

static bool has_requests_at(const struct scenario *scenario, const struct objective *objective,
                            uint64_t at) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        has |= objective_covers(objective, group) && group->start.nanoseconds <= at &&
               at <= scenario_stop_of(scenario, group).nanoseconds;
    }
    return has;
}

/* A rate meets an objective only if it has requests for it, so a ramp's limit would be too low. */
static void doubt_ramps(const struct scenario *scenario, uint32_t objective, struct buffer *to) {
    uint64_t highest = 0;
    bool is_judged = true;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        bool rises = group->ramp_millis > group->rate_millis;
        uint64_t top = (rises ? group->ramp_millis : group->rate_millis) * group->count;
        if (group->ramp_millis == 0 || top <= highest)
            continue;
        highest = top;
        is_judged = has_requests_at(scenario, &scenario->expect.objectives[objective],
                                    rises ? scenario_stop_of(scenario, group).nanoseconds
                                          : group->start.nanoseconds);
    }
    if (!is_judged)
        append_format(to,
                      "expect.objectives[%u]: its clients are idle at the top of the ramp, so the "
                      "highest rate is at most what they saw: change their start or stop\n",
                      objective);
}

/* A time in which no group with a rate starts or stops, so that their sum is a straight line. */
struct stage {
    uint64_t start;
    double first_rate, last_rate;
};

static bool has_rate(const struct client_group *group) {
    return client_group_is_load(group) && group->rate_millis != 0;
}

/* The first start or stop of a group with a rate from `from` on, or else the run's end. */
static uint64_t next_edge(const struct scenario *scenario, uint64_t from) {
    uint64_t next = scenario->duration.nanoseconds;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t start = group->start.nanoseconds;
        uint64_t edge = start >= from ? start : scenario_stop_of(scenario, group).nanoseconds;
        if (has_rate(group) && edge >= from && edge < next)
            next = edge;
    }
    return next;
}

static struct stage stage_between(const struct scenario *scenario, uint64_t from, uint64_t until) {
    struct stage stage = {.start = from};
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t start = group->start.nanoseconds;
        uint64_t stop = scenario_stop_of(scenario, group).nanoseconds;
        if (!has_rate(group) || from < start || from >= stop)
            continue;
        double rate = (double)group->rate_millis;
        double rise = group->ramp_millis == 0 ? 0 : (double)group->ramp_millis - rate;
        double slope = rise / (double)(stop - start);
        stage.first_rate += (rate + slope * (double)(from - start)) * group->count;
        stage.last_rate += (rate + slope * (double)(until - start)) * group->count;
    }
    return stage;
}

/* A ramp's limit is found by rate, not by time. After a jump up, the calm requests of lower rates
 * vouch for the higher one. After a drop or a turn, the peak's queue counts against lower rates. */
static void doubt_ramp_shape(const struct scenario *scenario, struct buffer *to) {
    enum { NEGLIGIBLE_ONE_IN = 10 };
    struct stage stages[2 * SCENARIO_GROUPS_MAX];
    uint32_t count = 0;
    double peak = 0, risen = 0, fallen = 0;
    bool has_ramp = false;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        has_ramp |= scenario->groups[i].ramp_millis != 0;
    for (uint64_t at = next_edge(scenario, 0); has_ramp && at < scenario->duration.nanoseconds;) {
        uint64_t until = next_edge(scenario, at + 1);
        struct stage stage = stage_between(scenario, at, until);
        if (stage.first_rate > 0)
            stages[count++] = stage;
        peak = fmax(peak, fmax(stage.first_rate, stage.last_rate));
        at = until;
    }
    for (uint32_t i = 0; i < count; i++) {
        double jump = i == 0 ? 0 : fabs(stages[i].first_rate - stages[i - 1].last_rate);
        risen += fmax(0, stages[i].last_rate - stages[i].first_rate);
        fallen += fmax(0, stages[i].first_rate - stages[i].last_rate);
        if (fmax(jump, fmin(risen, fallen)) <= peak / NEGLIGIBLE_ONE_IN)
            continue;
        append_format(to,
                      "clients: the sum of their rates %s at %g s, so the ramp's highest rate can "
                      "be far off: to find the limit, let the sum rise steadily\n",
                      jump > peak / NEGLIGIBLE_ONE_IN ? "jumps" : "turns",
                      seconds(stages[i].start));
        return;
    }
}

void scenario_append_doubts(const struct scenario *scenario, struct buffer *to) {
    doubt_faults(scenario, to);
    /* `shrink` wrote a case, and left in it whatever its timing needs. */
    if (scenario->reach_count == 0)
        scenario_append_world_doubts(scenario, to);
    for (uint32_t i = 0; i < scenario->group_count; i++)
        doubt_group(scenario, i, to);
    for (uint32_t i = 0; i < scenario->expect.limit_count; i++)
        doubt_limit(&scenario->expect.limits[i], i, to);
    for (uint32_t i = 0; i < scenario->expect.objective_count; i++) {
        doubt_objective(scenario, i, to);
        doubt_ramps(scenario, i, to);
    }
    doubt_ramp_shape(scenario, to);
}

static void append_without_numbers(struct bytes text, struct buffer *to) {
    for (size_t i = 0; i < text.size; i++) {
        if (!isdigit(text.data[i]) && text.data[i] != '.')
            buffer_put_u8(to, text.data[i]);
    }
}

static bool has_doubt(struct bytes doubts, struct bytes line) {
    struct buffer all = {0}, one = {0};
    append_without_numbers(doubts, &all);
    append_without_numbers(line, &one);
    bool has = all.size > 0 && one.size > 0 && memmem(all.data, all.size, one.data, one.size);
    buffer_deinit(&all);
    buffer_deinit(&one);
    return has;
}

void scenario_keep_common_doubts(const struct scenario *other, struct buffer *doubts) {
    struct buffer others = {0}, common = {0};
    scenario_append_doubts(other, &others);
    for (size_t from = 0, at = 0; at < doubts->size; at++) {
        if (doubts->data[at] != '\n')
            continue;
        struct bytes line = bytes_of(doubts->data + from, at + 1 - from);
        if (has_doubt(buffer_bytes(&others), line))
            buffer_append(&common, line);
        from = at + 1;
    }
    buffer_deinit(&others);
    buffer_deinit(doubts);
    *doubts = common;
}
