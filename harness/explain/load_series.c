#include "harness/explain/load_series.h"

#include "engine/base/min_max.h"
#include "harness/run/key_figures.h"
#include "harness/run/run_internal.h"
#include "sim/world_load.h"
#include "sim/world_meters.h"

#include <math.h>

enum { WINDOWS_MIN = 20, WINDOWS_MAX = 120, REQUESTS_MIN = 200, REQUESTS_PER_WINDOW = 100 };

/* The resources come first. */
enum { GAUGE_REQUESTS = RESOURCES, GAUGE_EVENTS, GAUGE_HINTS, GAUGE_REPAIRS, GAUGES };

struct load_series {
    const struct run *run;
    struct value_range time;
    uint32_t count; /* of windows that were sampled */
    uint64_t sampled_at;
    struct node_series {
        uint64_t busy[RESOURCES]; /* at the last sample */
        double gauges[GAUGES][WINDOWS_MAX];
    } nodes[];
};

/* --- nodes ------------------------------------------------------------------------------------ */

struct load_series *load_series_create(const struct run *run) {
    struct load_series *series = memory_allocate_zeroed(
        1, sizeof *series + run->scenario->cluster.node_count * sizeof *series->nodes);
    series->run = run;
    series->time = scenario_load_time(run->scenario);
    return series;
}

/* A node that is down has no backlogs, which is not the same as empty ones. */
static void sample_node(struct load_series *series, uint32_t host, uint64_t elapsed) {
    const struct run *run = series->run;
    struct node_series *own = &series->nodes[host];
    const struct node *node = run->nodes[host].node;
    double values[GAUGES];
    for (uint32_t gauge = 0; gauge < GAUGES; gauge++)
        values[gauge] = NAN;
    for (enum resource resource = 0; elapsed > 0 && resource < RESOURCES; resource++) {
        uint64_t busy = world_busy_time(run->world, host, resource).nanoseconds;
        values[resource] =
            100 * fmin(1, (double)(busy - min_u64(busy, own->busy[resource])) / (double)elapsed);
        own->busy[resource] = busy;
    }
    if (node != NULL && node_phase(node) == NODE_SERVING) {
        struct node_figures figures;
        node_figures(node, &figures);
        values[GAUGE_REQUESTS] = (double)(figures.requests_under_way + figures.clients_waiting);
        values[GAUGE_EVENTS] = (double)world_events_waiting(run->world, host);
        values[GAUGE_HINTS] = (double)figures.hints_pending;
        values[GAUGE_REPAIRS] = (double)figures.trees_to_repair;
    }
    for (uint32_t gauge = 0; gauge < GAUGES; gauge++)
        own->gauges[gauge][series->count] = values[gauge];
}

/* The meters restart when the load begins. */
void load_series_sample(struct load_series *series, struct instant now) {
    const struct run *run = series->run;
    uint64_t width = (series->time.high - series->time.low) / WINDOWS_MAX;
    for (; series->count < WINDOWS_MAX &&
           now.nanoseconds >= series->time.low + (series->count + 1) * width;
         series->count++) {
        bool is_ahead = run->load_phase == LOAD_AHEAD;
        uint64_t since = max_u64(series->sampled_at, run->load_began.nanoseconds);
        for (uint32_t host = 0; host < run->scenario->cluster.node_count; host++)
            sample_node(series, host, is_ahead ? 0 : now.nanoseconds - since);
        series->sampled_at = now.nanoseconds;
    }
}

static json_t *json_of_value(double value) {
    return isfinite(value) ? json_of_decimal(value, 3) : json_null();
}

static json_t *json_of_nodes(const struct load_series *series) {
    static const char *const NAMES[GAUGES] = {"processor", "disk",  "network", "requests",
                                              "events",    "hints", "repairs"};
    json_t *gauges = json_object();
    for (uint32_t gauge = 0; gauge < GAUGES; gauge++) {
        json_t *nodes = json_array();
        for (uint32_t host = 0; host < series->run->scenario->cluster.node_count; host++) {
            json_t *values = json_array();
            for (uint32_t i = 0; i < WINDOWS_MAX; i++)
                json_add(
                    values,
                    json_of_value(i < series->count ? series->nodes[host].gauges[gauge][i] : NAN));
            json_add(nodes, values);
        }
        json_set(gauges, NAMES[gauge], nodes);
    }
    return gauges;
}

/* --- clients ---------------------------------------------------------------------------------- */

/* Answers count when they arrive, and all else when its request was due. */
struct window {
    double due, answered, late, failed, reads, stale;
    struct histogram read_latency, write_latency;
};

/* One more than `count` takes what lies outside the load. */
struct windows {
    struct value_range time;
    uint32_t count;
    struct window *items;
};

static struct window *window_at(const struct windows *windows, uint64_t at) {
    struct value_range time = windows->time;
    bool is_inside = at >= time.low && at < time.high;
    return &windows->items[is_inside ? (at - time.low) * windows->count / (time.high - time.low)
                                     : windows->count];
}

static void count_request(const struct windows *windows, const struct scenario *scenario,
                          const struct request_record *request) {
    const struct client_group *group = scenario_group_of(scenario, request->client);
    struct window *window = window_at(windows, request->due);
    if (!client_group_is_load(group))
        return;
    window->due += request->count;
    if (request->outcome != REQUEST_ANSWERED) {
        window->failed += request->count;
        return;
    }
    window_at(windows, request->ended)->answered++;
    window->late += objectives_are_missed_by(scenario, request);
    if (request->read_took != 0)
        histogram_add(&window->read_latency, request_latency(request) - request->write_took);
    if (request->write_took != 0)
        histogram_add(&window->write_latency, request_latency(request) - request->read_took);
}

static void count_reads(const struct windows *windows, const struct operation_log *log) {
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        struct window *window = window_at(windows, operation->begun);
        window->reads += operation->end == OPERATION_DONE && !operation->asks_ttl &&
                         (operation->write == 0 ||
                          (operation->ends_attempt && operation->request == REQUEST_READ));
        window->stale += operation->is_stale;
    }
}

static json_t *json_of_latency(const struct histogram *histogram, uint32_t permille) {
    return json_of_value(
        histogram->count == 0 ? NAN : (double)histogram_percentile(histogram, permille) / 1e6);
}

static json_t *json_of_window(const struct window *window, double seconds) {
    return JSON_OBJECT_OF(
        {"due", json_of_value(window->due / seconds)},
        {"answered", json_of_value(window->answered / seconds)},
        {"late", json_of_value(window->late / seconds)},
        {"failed", json_of_value(window->failed / seconds)},
        {"stale", json_of_value(window->reads > 0 ? 100 * window->stale / window->reads : NAN)},
        {"read_p50", json_of_latency(&window->read_latency, 500)},
        {"read_p99", json_of_latency(&window->read_latency, 990)},
        {"write_p50", json_of_latency(&window->write_latency, 500)},
        {"write_p99", json_of_latency(&window->write_latency, 990)});
}

/* A window that the run has not finished stays empty. */
static json_t *json_of_clients(const struct load_series *series, struct instant ended) {
    const struct history *history = series->run->history;
    const struct request_log *log = history->requests;
    uint32_t count =
        min_u32(max_u32(log->records.count / REQUESTS_PER_WINDOW, WINDOWS_MIN), WINDOWS_MAX);
    struct windows windows = {series->time, count,
                              memory_allocate_zeroed(count + 1, sizeof *windows.items)};
    double seconds = (double)(series->time.high - series->time.low) / 1e9 / count;
    json_t *all = json_array();
    for (uint32_t i = 0; i < log->records.count; i++)
        count_request(&windows, history->scenario, &log->records.items[i]);
    count_reads(&windows, history->log);
    for (const struct window *one = windows.items; one < windows.items + count; one++)
        json_add(all, one < window_at(&windows, ended.nanoseconds) ? json_of_window(one, seconds)
                                                                   : json_object());
    memory_release(windows.items);
    return all;
}

/* --- the whole -------------------------------------------------------------------------------- */

static json_t *json_of_key_figures(const struct run_result *result) {
    struct key_figures figures = {0};
    struct buffer text = {0};
    json_t *rows = json_object();
    key_figures_add(&figures, result);
    for (uint32_t row = 0; row < KEY_FIGURE_ROWS; row++) {
        if (key_figures_tell(&figures, row, &text))
            json_set(rows, key_figures_label(row), json_of_text((const char *)text.data));
    }
    buffer_deinit(&text);
    return rows;
}

json_t *load_series_json(const struct load_series *series, const struct run_result *result) {
    if (result->figures[FIGURE_REQUESTS_DUE] < REQUESTS_MIN || series->count == 0)
        return NULL;
    const struct run *run = series->run;
    return JSON_OBJECT_OF(
        {"from", json_of_count(series->time.low / 1000)},
        {"to", json_of_count(series->time.high / 1000)},
        {"isDrawn", json_boolean(run->scenario->operation_count == 0 && run->programs == NULL)},
        {"figures", json_of_key_figures(result)},
        {"clients", json_of_clients(series, result->ended)}, {"nodes", json_of_nodes(series)});
}
