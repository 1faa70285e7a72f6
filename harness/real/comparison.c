#include "harness/real/comparison.h"

#include "engine/base/text.h"
#include "harness/judge/record/request_log.h"
#include "harness/run/run_internal.h"
#include "server/text/quoting.h"

#include <inttypes.h>

enum { STEP_MIN = 500 * 1000 * 1000, LOOK_EVERY = 200 * 1000 * 1000, P50 = 500, P99 = 990 };

static uint32_t point_at(const struct comparison *comparison, uint64_t at) {
    uint64_t point = at / comparison->step;
    return point < comparison->count ? (uint32_t)point : comparison->count - 1;
}

static void take_requests(const struct comparison *comparison, const struct history *history,
                          struct compared_world *world) {
    struct histogram *latencies = memory_allocate_zeroed(comparison->count, sizeof *latencies);
    for (uint32_t i = 0; i < history->requests->records.count; i++) {
        const struct request_record *request = &history->requests->records.items[i];
        uint32_t point = point_at(comparison, request->due);
        if (request->outcome == REQUEST_ANSWERED)
            histogram_add(&latencies[point], request->ended - request->due);
        else
            world->points[point].failed += request->count;
    }
    for (uint32_t i = 0; i < comparison->count; i++) {
        world->points[i].p50 = histogram_percentile(&latencies[i], P50);
        world->points[i].p99 = histogram_percentile(&latencies[i], P99);
    }
    memory_release(latencies);
    memcpy(world->figures, history->figures, sizeof world->figures);
}

static uint64_t count_hints(const struct run *run) {
    uint64_t hints = 0;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        struct node_figures figures = {0};
        if (run->nodes[i].node != NULL && node_phase(run->nodes[i].node) == NODE_SERVING)
            node_figures(run->nodes[i].node, &figures);
        hints += figures.hints_pending;
    }
    return hints;
}

void comparison_simulate(struct comparison *comparison, struct run *run,
                         struct run_result *result) {
    uint64_t duration = run->scenario->duration.nanoseconds;
    uint64_t step = (duration / COMPARISON_POINTS_MAX / STEP_MIN + 1) * STEP_MIN;
    *comparison = (struct comparison){.step = step};
    comparison->count = (uint32_t)larger_of((duration + step - 1) / step, 1);
    for (uint64_t at = LOOK_EVERY; at < duration && run_go_to(run, (struct instant){at});
         at += LOOK_EVERY) {
        uint64_t *most = &comparison->simulated.points[point_at(comparison, at)].hints;
        *most = larger_of(*most, count_hints(run));
        comparison->has_fault[point_at(comparison, at)] |= run->history->faults_active > 0;
    }
    run_execute(run, INSTANT_NEVER, result);
    take_requests(comparison, run->history, &comparison->simulated);
}

/* A sample holds until the next one. */
void comparison_add_real(struct comparison *comparison, const struct real *real) {
    const struct hint_samples *samples = real_hints(real);
    uint64_t end = comparison->count * comparison->step;
    for (uint32_t i = 0; i < samples->count && samples->items[i].at < end; i++) {
        uint32_t last =
            point_at(comparison, i + 1 < samples->count ? samples->items[i + 1].at : end);
        for (uint32_t point = point_at(comparison, samples->items[i].at); point <= last; point++) {
            uint64_t *most = &comparison->real.points[point].hints;
            *most = larger_of(*most, samples->items[i].hints);
        }
    }
    take_requests(comparison, run_history(real_run_of(real)), &comparison->real);
}

/* A stretch without an answer has no latency. */
static void append_point(const struct compared_point *point, double seconds, struct buffer *to) {
    append_format(to, ",%.1f,", (double)point->failed / seconds);
    if (point->p50 == 0)
        text_append(to, "NaN,NaN");
    else
        append_format(to, "%.3f,%.3f", (double)point->p50 / 1e6, (double)point->p99 / 1e6);
    append_format(to, ",%" PRIu64, point->hints);
}

void comparison_append_csv(const struct comparison *comparison, struct buffer *to) {
    double seconds = (double)comparison->step / 1e9;
    text_append(to, "second,fault,simulated_failed_per_second,simulated_p50_ms,simulated_p99_ms,"
                    "simulated_hints,real_failed_per_second,real_p50_ms,real_p99_ms,real_hints\n");
    for (uint32_t i = 0; i < comparison->count; i++) {
        append_format(to, "%.3f,%d", (i + 0.5) * seconds, comparison->has_fault[i]);
        append_point(&comparison->simulated.points[i], seconds, to);
        append_point(&comparison->real.points[i], seconds, to);
        text_append(to, "\n");
    }
}

void comparison_append_table(const struct comparison *comparison, struct buffer *to) {
    static const enum figure SHOWN[] = {
        FIGURE_REQUESTS_DUE,           FIGURE_REQUESTS_UNANSWERED,   FIGURE_STALE_READS,
        FIGURE_HINTS_STORED,           FIGURE_READ_MICROSECONDS_P50, FIGURE_READ_MICROSECONDS_P99,
        FIGURE_WRITE_MICROSECONDS_P50, FIGURE_WRITE_MICROSECONDS_P99};
    append_format(to, "      %-24s %10s %10s\n", "", "simulated", "real");
    for (size_t i = 0; i < sizeof SHOWN / sizeof SHOWN[0]; i++)
        append_format(to, "      %-24s %10" PRIu64 " %10" PRIu64 "\n", figure_name(SHOWN[i]),
                      comparison->simulated.figures[SHOWN[i]], comparison->real.figures[SHOWN[i]]);
}
