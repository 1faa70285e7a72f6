#include "harness/sweep/held_bounds.h"

#include "harness/base/console.h"

#include <inttypes.h>
#include <stdlib.h>

enum { LINES_MAX = 12 };

static struct held_bound *find_or_add(struct held_bounds *bounds, const char *scenario,
                                      const struct bound_result *bound) {
    for (uint32_t i = bounds->all.count; i-- > 0;) {
        struct held_bound *held = &bounds->all.items[i];
        if (held->bound.figure == bound->figure && held->bound.least == bound->least &&
            held->bound.most == bound->most && strcmp(held->bound.clients, bound->clients) == 0 &&
            strcmp(held->scenario, scenario) == 0)
            return held;
    }
    struct held_bound *added = LIST_ADD(&bounds->all);
    *added =
        (struct held_bound){.scenario = strdup(scenario), .bound = *bound, .lowest = UINT64_MAX};
    CHECK(added->scenario != NULL);
    return added;
}

/* A run that has failed for another reason may have ended before its metrics were complete. */
void held_bounds_add(struct held_bounds *bounds, const struct run_report *report) {
    const struct run_result *result = &report->result;
    bool is_complete =
        result->status == RUN_PASSED ||
        (result->status == RUN_FAILED && (result->violation.oracle == ORACLE_FIGURES ||
                                          result->violation.oracle == ORACLE_OBJECTIVES));
    for (uint32_t i = 0; is_complete && i < result->service.bound_count; i++) {
        const struct bound_result *bound = &result->service.bounds[i];
        struct held_bound *held = find_or_add(bounds, report->scenario, bound);
        held->lowest = bound->value < held->lowest ? bound->value : held->lowest;
        held->highest = bound->value > held->highest ? bound->value : held->highest;
        held->is_broken |= !bound->is_met;
    }
}

static void append_bound(const struct held_bound *held, struct buffer *to) {
    const struct bound_result *bound = &held->bound;
    console_append_coloured(to, COLOUR_GOOD, "met");
    append_format(to, "     %s: %s%s%s is %" PRIu64, held->scenario, figure_name(bound->figure),
                  bound->clients[0] != 0 ? " of " : "", bound->clients, held->lowest);
    if (held->highest > held->lowest)
        append_format(to, " to %" PRIu64, held->highest);
    if (bound->most == UINT64_MAX)
        append_format(to, ", at least %" PRIu64 " expected\n", bound->least);
    else if (bound->least == 0)
        append_format(to, ", at most %" PRIu64 " expected\n", bound->most);
    else
        append_format(to, ", %" PRIu64 " to %" PRIu64 " expected\n", bound->least, bound->most);
}

void held_bounds_append(const struct held_bounds *bounds, struct buffer *to) {
    uint32_t count = 0;
    size_t before = to->size;
    for (uint32_t i = 0; console_is_pretty() && i < bounds->all.count; i++) {
        if (bounds->all.items[i].is_broken)
            continue;
        append_bound(&bounds->all.items[i], to);
        count++;
    }
    if (count > LINES_MAX && !console_wants_details()) {
        to->size = before;
        console_append_coloured(to, COLOUR_GOOD, "met");
        append_format(to, "     %u bounds on metrics: --verbose shows their values\n", count);
    }
}

void held_bounds_deinit(struct held_bounds *bounds) {
    for (uint32_t i = 0; i < bounds->all.count; i++)
        free(bounds->all.items[i].scenario);
    LIST_DEINIT(&bounds->all);
}
