#include "harness/sweep/short_report.h"

#include "engine/base/text.h"
#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/run/caveats.h"

#include <inttypes.h>
#include <stdio.h>

enum { NAME_COLUMNS = 31, ALIGNED_COLUMNS_MIN = 80 };

#define DEMAND_DURABILITY "To make that a failure, write `durability: checked` under `expect`."
#define BOUND(metric) "To make that a failure, bound `" metric "` under `expect.figures`."

/* A harm is named in its run's line, too. */
static const struct caveat {
    enum figure figure;
    bool is_harm;
    const char *one, *many, *what, *advice;
} CAVEATS[] = {
    {FIGURE_WRITES_LOST, true, "write", "writes", "lost",
     "Faults destroyed every copy after the acknowledgement. " DEMAND_DURABILITY},
    {FIGURE_DELETES_LOST_EXCUSED, true, "delete", "deletes", "lost", DEMAND_DURABILITY},
    {FIGURE_CART_ITEMS_MISSING, true, "cart item", "cart items", "lost",
     BOUND("cart_items_missing")},
    {FIGURE_RATE_LIMIT_OVERSHOOT_MAX, true, "request", "requests", "beyond a limit",
     BOUND("rate_limit_overshoot_max")},
    {FIGURE_LOCKS_HELD_TWICE, true, "lock", "locks", "held twice", BOUND("locks_held_twice")},
    {FIGURE_SESSIONS_ENDED_EARLY, true, "session", "sessions", "ended early",
     BOUND("sessions_ended_early")},
    {FIGURE_STALE_READS, true, "read", "reads", "stale",
     "To make that a failure, write `stale_reads: checked` under `expect`."},
    {FIGURE_STALE_READS_EXCUSED, false, "read", "reads", "missed a write that disks had lost",
     "To make that a failure, write `stale_reads: checked` under `expect`."},
    {FIGURE_SEARCHES_GIVEN_UP, false, "check", "checks", "gave up on a key with a long history",
     "A stale read may have gone unnoticed. Spread the load over more keys."},
    {FIGURE_PROGRAM_COMMANDS, false, "command", "commands", "came from programs",
     "Only their own assertions can find lost, stale or reordered values."},
    {FIGURE_WRITES_RESENT, false, "write was", "writes were", "sent again while in doubt",
     "That is harmless only if the write is idempotent."},
    {FIGURE_INCREMENTS_RESENT, false, "increment was", "increments were", "retried while in doubt",
     "Each can count twice. " BOUND("increments_resent")},
    {FIGURE_SETTINGS_WITHOUT_EFFECT, false, "setting", "settings", "had no effect",
     "Run with --verbose to see which, and why."},
    {FIGURE_FAULTS_WITHOUT_EFFECT, false, "fault", "faults", "did nothing",
     "Run with --verbose to see which, and why."},
};
static const struct caveat *const CAVEATS_END = CAVEATS + sizeof CAVEATS / sizeof CAVEATS[0];

static void append_count(const struct caveat *caveat, uint64_t count, struct buffer *to) {
    char text[128];
    (void)snprintf(text, sizeof text, "%" PRIu64 " %s %s", count,
                   count == 1 ? caveat->one : caveat->many, caveat->what);
    console_append_coloured(to, caveat->is_harm ? COLOUR_BAD : COLOUR_DOUBT, text);
}

/* The share is rounded down, so that 100% means all. */
static void append_service(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    uint64_t due = figures[FIGURE_REQUESTS_DUE];
    append_format(to, "%6" PRIu64 " request%s", due, due == 1 ? "" : "s");
    if (due == 0)
        return;
    uint64_t permille = 1000 * (due - figures[FIGURE_REQUESTS_UNANSWERED]) / due;
    append_format(to, ", %g%% answered", (double)permille / 10);
}

static void append_details(const struct run_result *result, struct buffer *to) {
    text_append(to, "      ");
    caveats_append(result->figures, result->fault_without_effect, to);
    if (result->not_judged[0] != 0)
        append_format(to, "\n      not judged: %s", result->not_judged);
    if (result->without_effect[0] != 0)
        append_format(to, "\n      no effect: %s", result->without_effect);
    if (!result->is_real)
        append_format(to, "\n      %" PRIu64 " events in %.2f virtual seconds, hash %016" PRIx64,
                      result->events, (double)result->ended.nanoseconds / 1e9, result->hash);
    text_append(to, "\n");
}

void short_report_append_line(const struct run_report *report, struct buffer *to) {
    const struct run_result *result = &report->result;
    const char *property = run_report_property(report);
    if (property == NULL && run_report_exit_code(report) != EXIT_PASSED) {
        run_report_append_line(report, to); /* it says why there is no verdict */
        return;
    }
    console_append_coloured(to, property == NULL ? COLOUR_GOOD : COLOUR_BAD,
                            property == NULL ? "pass" : "FAIL");
    append_format(to, "  %-*s seed %-5" PRIu64 " ",
                  console_columns() < ALIGNED_COLUMNS_MIN ? 0 : NAME_COLUMNS, report->scenario,
                  report->seed);
    if (property == NULL)
        append_service(result->figures, to);
    else if (report->crashed)
        text_append(to, run_report_reason(report));
    else
        append_format(to, "%s at %.3f s", property, (double)result->violation.at.nanoseconds / 1e9);
    for (const struct caveat *caveat = CAVEATS; caveat < CAVEATS_END; caveat++) {
        if (!caveat->is_harm || result->figures[caveat->figure] == 0)
            continue;
        text_append(to, ", ");
        append_count(caveat, result->figures[caveat->figure], to);
    }
    text_append(to, "\n");
    if (property == NULL && result->program_notes[0] != 0)
        append_format(to, "      note      %s\n", result->program_notes);
    if (console_wants_details() && !report->crashed)
        append_details(result, to);
}

void short_report_append_caveats(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    for (const struct caveat *caveat = CAVEATS; caveat < CAVEATS_END; caveat++) {
        if (figures[caveat->figure] == 0)
            continue;
        text_append(to, "note  ");
        append_count(caveat, figures[caveat->figure], to);
        append_format(to, ". %s\n", caveat->advice);
    }
    if (caveats_find_nothing(figures)) {
        text_append(to, "note  ");
        console_append_coloured(to, COLOUR_DOUBT, "Most reads found no value");
        text_append(to, ". " CAVEATS_STORE_KEYS "\n");
    }
    if (caveats_name_overload(figures)) {
        text_append(to, "note  ");
        console_append_coloured(to, COLOUR_DOUBT, "Overload: ");
        caveats_append_overload(figures, to);
        text_append(to, ".\n");
    }
    if (!caveats_miss_rate(figures))
        return;
    text_append(to, "note  ");
    console_append_coloured(to, COLOUR_DOUBT, CAVEATS_RATE_MISSED);
    caveats_append_rate_advice(figures, to);
}
