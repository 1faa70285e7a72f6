#include "harness/run/key_figures.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/run/caveats.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>

static void spread_add(struct spread *spread, double value) {
    spread->low = spread->runs++ == 0 ? value : fmin(spread->low, value);
    spread->high = fmax(spread->high, value);
}

static void add_latency(struct spread *spread, uint64_t microseconds) {
    if (microseconds > 0)
        spread_add(spread, (double)microseconds / 1000);
}

/* A ramp without objectives must have 99 % of its requests answered. */
static bool misses_as_a_whole(const struct run_result *result) {
    if (result->service.objective_count > 0)
        return service_report_first_missed(&result->service) != NULL;
    return 100 * result->figures[FIGURE_REQUESTS_UNANSWERED] > result->figures[FIGURE_REQUESTS_DUE];
}

static void add_ramp(struct key_figures *figures, const struct run_result *result) {
    const struct ramp_result *ramp = &result->service.ramp;
    spread_add(&figures->ramp_met, ramp->highest_met);
    figures->ramps_within_limit += ramp_found_no_limit(ramp);
    figures->ramp_hides_misses |= ramp_found_no_limit(ramp) && misses_as_a_whole(result);
    if (ramp->saturated[0] == 0)
        return;
    spread_add(&figures->ramp_saturated, ramp->saturated_at);
    if (ramp->saturated_at == figures->ramp_saturated.low)
        figures->first_saturated = *ramp;
}

/* Ties go by name, so that shards can be merged in any order. */
static void add_busiest(struct busiest_resource *most, const struct busiest_resource *own) {
    if (own->per_million > most->per_million ||
        (own->per_million == most->per_million && strcmp(own->name, most->name) < 0))
        *most = *own;
}

void key_figures_add(struct key_figures *figures, const struct run_result *result) {
    const struct service_report *service = &result->service;
    const uint64_t *own = result->figures;
    if (own[FIGURE_REQUESTS_DUE] == 0)
        return;
    figures_join(figures->totals, own, figures->runs++ == 0);
    figures->stopped += (result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED) &&
                        result->violation.oracle < ORACLE_FIGURES;
    figures->reads += service->reads_answered;
    figures->has_objectives |= service->objective_count > 0;
    if (service->load_seconds > 0)
        spread_add(&figures->rate,
                   (double)(own[FIGURE_REQUESTS_DUE] - own[FIGURE_REQUESTS_UNANSWERED]) /
                       service->load_seconds);
    add_latency(&figures->read_p50, own[FIGURE_READ_MICROSECONDS_P50]);
    add_latency(&figures->read_p99, own[FIGURE_READ_MICROSECONDS_P99]);
    add_latency(&figures->write_p50, own[FIGURE_WRITE_MICROSECONDS_P50]);
    add_latency(&figures->write_p99, own[FIGURE_WRITE_MICROSECONDS_P99]);
    if (service->ramp.highest_tried > 0)
        add_ramp(figures, result);
    add_busiest(&figures->busiest, &service->busiest);
}

/* --- words ------------------------------------------------------------------------------------ */

static double three_digits(double value) {
    double unit = value > 0 ? pow(10, floor(log10(value)) - 2) : 1;
    return round(value / unit) * unit;
}

static void append_spread(struct spread spread, const char *unit, struct buffer *to) {
    if (three_digits(spread.low) < three_digits(spread.high))
        append_format(to, "%.10g to ", three_digits(spread.low));
    append_format(to, "%.10g %s", three_digits(spread.high), unit);
}

static void append_share(uint64_t part, uint64_t all, struct buffer *to) {
    append_format(to, "%" PRIu64 " of %" PRIu64, part, all);
    if (part > 0)
        append_format(to, " (%.10g%%)", three_digits(100 * (double)part / (double)all));
}

static void tell_rate(const struct key_figures *figures, struct buffer *to) {
    if (figures->rate.runs > 0)
        append_spread(figures->rate, "answers a second, on average", to);
}

static void append_latency(struct spread p50, struct spread p99, struct buffer *to) {
    if (p50.runs == 0)
        return;
    text_append(to, "p50 ");
    append_spread(p50, "ms, p99 ", to);
    append_spread(p99, "ms", to);
}

static void tell_reads(const struct key_figures *figures, struct buffer *to) {
    append_latency(figures->read_p50, figures->read_p99, to);
}

static void tell_writes(const struct key_figures *figures, struct buffer *to) {
    append_latency(figures->write_p50, figures->write_p99, to);
}

static void tell_failures(const struct key_figures *figures, struct buffer *to) {
    const uint64_t *totals = figures->totals;
    uint64_t unanswered = totals[FIGURE_REQUESTS_UNANSWERED],
             attempts = caveats_failed_requests(totals);
    append_share(unanswered, totals[FIGURE_REQUESTS_DUE], to);
    if (unanswered + attempts > 0)
        append_format(to, "%s, longest outage %" PRIu64 " ms", unanswered == 0 ? " in the end" : "",
                      totals[FIGURE_OUTAGE_MILLISECONDS_MAX]);
}

/* The age has been rounded down. */
static void tell_stale(const struct key_figures *figures, struct buffer *to) {
    const uint64_t *totals = figures->totals;
    uint64_t stale = totals[FIGURE_STALE_READS];
    if (figures->reads > 0)
        append_share(stale, figures->reads, to);
    if (stale > 0)
        append_format(to, ", up to %" PRIu64 " ms old",
                      totals[FIGURE_STALENESS_MILLISECONDS_MAX] + 1);
}

static void tell_lost(const struct key_figures *figures, struct buffer *to) {
    const uint64_t *totals = figures->totals;
    uint64_t writes = totals[FIGURE_WRITES] + totals[FIGURE_KEYS_STORED];
    if (writes == 0)
        return;
    if (figures->stopped == figures->runs && totals[FIGURE_WRITES_LOST] == 0) {
        text_append(to, "not counted, because an oracle failed first");
        return;
    }
    append_share(totals[FIGURE_WRITES_LOST], writes, to);
    text_append(to, totals[FIGURE_KEYS_STORED] > 0 ? ", counting stored keys" : "");
    text_append(to,
                figures->stopped > 0 ? "; runs in which an oracle failed may have lost more" : "");
}

static void tell_busiest(const struct key_figures *figures, struct buffer *to) {
    if (figures->busiest.name[0] == 0)
        return;
    append_format(to, "%s, %.1f%% on average", figures->busiest.name,
                  figures->busiest.per_million / 1e4);
    text_append(to, caveats_name_overload(figures->totals) ? "; " : "");
    caveats_append_overload(figures->totals, to);
}

static void tell_ramp_limit(const struct key_figures *figures, struct buffer *to) {
    const char *goal = figures->has_objectives ? "met the objectives"
                                               : "had 99% answered (the file has no objectives)";
    if (figures->ramp_met.runs == 0)
        return;
    if (figures->ramp_met.high == 0) {
        append_format(to, "no rate %s for long: begin lower, or ramp more slowly", goal);
        return;
    }
    append_spread(figures->ramp_met, "requests a second ", to);
    text_append(to, goal);
    if (figures->ramps_within_limit > 0)
        text_append(to, "; the ramp went no higher");
    else if (figures->totals[FIGURE_FAULTS] > 0)
        text_append(to, "; misses due to faults count too");
    if (figures->ramp_hides_misses)
        text_append(to, "; but too many requests missed on the way there");
    if (figures->ramp_saturated.runs > 0 && figures->ramp_saturated.low < figures->ramp_met.high)
        text_append(to, "; queues were growing, so a steady load may bear less");
}

static void tell_ramp_saturation(const struct key_figures *figures, struct buffer *to) {
    if (figures->ramp_met.runs == 0 || figures->busiest.name[0] == 0)
        return;
    if (figures->ramp_saturated.runs == 0) {
        text_append(to, "nothing saturated");
        if (caveats_miss_rate(figures->totals))
            text_append(to, ", but requests waited for the clients' connections: see `in_flight`");
        return;
    }
    append_format(to, "%s, saturated from ", figures->first_saturated.saturated);
    append_spread(figures->ramp_saturated, "requests a second", to);
    if (figures->totals[FIGURE_FAULTS] > 0)
        text_append(to, "; a fault may be the cause");
}

static const struct {
    const char *label;
    void (*tell)(const struct key_figures *figures, struct buffer *to);
} ROWS[KEY_FIGURE_ROWS] = {
    {"rate", tell_rate},
    {"read latency", tell_reads},
    {"write latency", tell_writes},
    {"failures", tell_failures},
    {"stale reads", tell_stale},
    {"lost writes", tell_lost},
    {"busiest", tell_busiest},
    {"highest rate", tell_ramp_limit},
    {"bottleneck", tell_ramp_saturation},
};

const char *key_figures_label(uint32_t row) {
    return ROWS[row].label;
}

bool key_figures_tell(const struct key_figures *figures, uint32_t row, struct buffer *text) {
    buffer_clear(text);
    if (figures->runs > 0)
        ROWS[row].tell(figures, text);
    buffer_put_u8(text, 0);
    return text->size > 1;
}

void key_figures_append(const struct key_figures *figures, const char *name, struct buffer *to) {
    struct buffer text = {0};
    if (figures->runs > 1)
        append_format(to, "figures of %s, over %" PRIu64 " runs\n", name, figures->runs);
    else if (figures->runs == 1)
        append_format(to, "figures of %s\n", name);
    for (uint32_t row = 0; row < KEY_FIGURE_ROWS; row++) {
        if (key_figures_tell(figures, row, &text))
            append_format(to, "      %-15s%s\n", key_figures_label(row), (const char *)text.data);
    }
    buffer_deinit(&text);
}

/* --- a table ---------------------------------------------------------------------------------- */

void key_figures_append_heading(struct buffer *to) {
    append_format(to, "%-22s rate/s p50 ms p99 ms failed  stale age ms  lost  busiest\n",
                  "figures");
}

void key_figures_append_line(const struct key_figures *figures, const char *name,
                             struct buffer *to) {
    const uint64_t *totals = figures->totals;
    uint64_t stale = totals[FIGURE_STALE_READS];
    enum resource resource = figures->busiest.resource;
    append_format(
        to, "%-22s %6g %6.1f %6.1f %6" PRIu64 " %6" PRIu64 " %6" PRIu64 " %5" PRIu64, name,
        three_digits(figures->rate.low), fmax(figures->read_p50.high, figures->write_p50.high),
        fmax(figures->read_p99.high, figures->write_p99.high), totals[FIGURE_REQUESTS_UNANSWERED],
        stale, totals[FIGURE_STALENESS_MILLISECONDS_MAX] + (stale > 0), totals[FIGURE_WRITES_LOST]);
    if (figures->busiest.name[0] != 0)
        append_format(to, "  %s %.0f%%",
                      resource == RESOURCE_PROCESSOR ? "CPU" : RESOURCE_FIGURES[resource].name,
                      figures->busiest.per_million / 1e4);
    text_append(to, "\n");
}
