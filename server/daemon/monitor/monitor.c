#include "server/daemon/monitor/monitor.h"

#include "engine/base/text.h"
#include "engine/node/client/metrics/metrics.h"
#include "engine/node/coordinator/quorum/reach.h"
#include "server/daemon/monitor/failure_margins.h"
#include "server/daemon/monitor/http_server.h"
#include "server/last_words.h"

#include <stdatomic.h>
#include <stdlib.h>

enum { HTTP_OK = 200, HTTP_NOT_FOUND = 404, HTTP_UNAVAILABLE = 503 };
static const char PLAIN[] = "text/plain; charset=utf-8";
static const char PROMETHEUS[] = "text/plain; version=0.0.4; charset=utf-8";

/* A reply's body, and the turn of the server in which it was made. */
struct page {
    struct buffer text;
    uint64_t turn;
};

struct monitor {
    struct http_server *server;
    struct page metrics, why_not_ready, why_not_in_sync;
    /* Until there is a node. The thread allocates nothing of the engine's memory. */
    _Atomic(const char *) reason;
    uv_loop_t early_loop;
    uv_async_t early_end;
    uv_thread_t early_thread;
    /* From then on. */
    struct node *node;
    const struct host_report *report;
    struct failure_margins margins;
};

/* --- answers ---------------------------------------------------------------------------------- */

/* True when the page is empty now, and has to be made. */
static bool begin_page(struct page *page, uint64_t turn) {
    if (page->turn == turn)
        return false;
    page->turn = turn;
    buffer_clear(&page->text);
    return true;
}

static struct http_reply answer_metrics(struct monitor *monitor, uint64_t turn) {
    if (monitor->node != NULL && begin_page(&monitor->metrics, turn)) {
        failure_margins_update(&monitor->margins, monitor->node);
        struct host_report report = *monitor->report;
        report.margins = monitor->margins.items;
        report.margin_count = monitor->margins.count;
        metrics_for_prometheus(monitor->node, &report, &monitor->metrics.text);
    }
    return (struct http_reply){HTTP_OK, PROMETHEUS, buffer_bytes(&monitor->metrics.text)};
}

static struct http_reply answer_ready(struct monitor *monitor, uint64_t turn) {
    struct buffer *why = &monitor->why_not_ready.text;
    if (monitor->node == NULL)
        return (struct http_reply){HTTP_UNAVAILABLE, PLAIN, bytes_of_text(monitor->reason)};
    if (begin_page(&monitor->why_not_ready, turn) &&
        !metrics_node_is_ready(monitor->node, monitor->report, why))
        text_append(why, "\n");
    if (why->size > 0)
        return (struct http_reply){HTTP_UNAVAILABLE, PLAIN, buffer_bytes(why)};
    return (struct http_reply){HTTP_OK, PLAIN, bytes_of_text("ready\n")};
}

static struct http_reply answer_in_sync(struct monitor *monitor, uint64_t turn) {
    struct http_reply ready = answer_ready(monitor, turn);
    struct buffer *why = &monitor->why_not_in_sync.text;
    if (ready.status != HTTP_OK)
        return ready;
    if (begin_page(&monitor->why_not_in_sync, turn) && !node_has_its_data(monitor->node, why))
        text_append(why, "\n");
    if (why->size > 0)
        return (struct http_reply){HTTP_UNAVAILABLE, PLAIN, buffer_bytes(why)};
    return (struct http_reply){HTTP_OK, PLAIN, bytes_of_text("in sync\n")};
}

static struct http_reply answer(void *context, const char *path, uint64_t turn) {
    if (strcmp(path, "/live") == 0)
        return (struct http_reply){HTTP_OK, PLAIN, bytes_of_text("live\n")};
    if (strcmp(path, "/ready") == 0)
        return answer_ready(context, turn);
    if (strcmp(path, "/in-sync") == 0)
        return answer_in_sync(context, turn);
    if (strcmp(path, "/metrics") == 0)
        return answer_metrics(context, turn);
    const char *paths = "this port has /live, /ready, /in-sync and /metrics\n";
    return (struct http_reply){HTTP_NOT_FOUND, PLAIN, bytes_of_text(paths)};
}

/* --- before there is a node ------------------------------------------------------------------- */

static void run_early(void *context) {
    struct monitor *monitor = context;
    uv_run(&monitor->early_loop, UV_RUN_DEFAULT);
}

static void on_early_end(uv_async_t *end) {
    struct monitor *monitor = end->data;
    http_server_stop(monitor->server);
    uv_close((uv_handle_t *)end, NULL);
}

static void begin_early(struct monitor *monitor) {
    monitor->reason = "the node is starting\n";
    metrics_for_prometheus(NULL, NULL, &monitor->metrics.text);
    CHECK(uv_loop_init(&monitor->early_loop) == 0);
    CHECK(uv_async_init(&monitor->early_loop, &monitor->early_end, on_early_end) == 0);
    monitor->early_end.data = monitor;
    http_server_start(monitor->server, &monitor->early_loop);
    if (uv_thread_create(&monitor->early_thread, run_early, monitor) != 0)
        last_words_without_thread("metrics");
}

static void end_early(struct monitor *monitor) {
    CHECK(uv_async_send(&monitor->early_end) == 0);
    CHECK(uv_thread_join(&monitor->early_thread) == 0);
    CHECK(uv_loop_close(&monitor->early_loop) == 0);
}

/* --- its life --------------------------------------------------------------------------------- */

struct monitor *monitor_open(const char *address, struct buffer *problem) {
    struct monitor *monitor = calloc(1, sizeof *monitor);
    CHECK(monitor != NULL);
    monitor->server = http_server_open(address, answer, monitor, problem);
    if (monitor->server == NULL) {
        free(monitor);
        return NULL;
    }
    begin_early(monitor);
    return monitor;
}

void monitor_waits(struct monitor *monitor, const char *reason) {
    if (monitor != NULL)
        monitor->reason = reason;
}

void monitor_attach(struct monitor *monitor, uv_loop_t *loop, struct node *node,
                    const struct host_report *report) {
    if (monitor == NULL)
        return;
    end_early(monitor);
    monitor->node = node;
    monitor->report = report;
    http_server_start(monitor->server, loop);
}

void monitor_detach(struct monitor *monitor) {
    if (monitor != NULL)
        http_server_stop(monitor->server);
}

void monitor_close(struct monitor *monitor) {
    if (monitor == NULL)
        return;
    if (monitor->node == NULL)
        end_early(monitor);
    http_server_close(monitor->server);
    buffer_deinit(&monitor->metrics.text);
    buffer_deinit(&monitor->why_not_ready.text);
    buffer_deinit(&monitor->why_not_in_sync.text);
    free(monitor);
}
