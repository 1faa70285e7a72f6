/* The host's side of each link: orders for its wire, the wire's reports, and its end.
 *
 * A thousand clients may leave in the same instant, and the kernel takes some twenty microseconds
 * to close each socket. So a turn ends a few of the links that were lost, and the other clients are
 * answered between two turns.
 */
#include "server/daemon/host/host_internal.h"

#include <stdlib.h>

void host_order(struct host_link *link, enum wire_order order, uint64_t number,
                struct bytes bytes) {
    const struct wire_message message = {
        .order = order, .link = link->id, .number = number, .bytes = bytes};
    io_threads_order(link->host->io, link->lane, &message);
}

struct host_link *host_create_link(struct host *host, struct link_id id, bool is_client) {
    struct host_link *link = memory_allocate_zeroed(1, sizeof *link);
    link->host = host;
    link->id = id;
    link->lane = io_threads_next_lane(host->io);
    link->is_dialled = id.value % 2 == 1;
    link->is_client = is_client;
    host->client_count += is_client;
    id_map_put(&host->links, id.value, link);
    return link;
}

static void destroy_link(struct host_link *link) {
    buffer_deinit(&link->held);
    memory_release(link->attempts);
    memory_release(link);
}

static void forget_link(struct host_link *link) {
    struct host *host = link->host;
    CHECK(id_map_remove(&host->links, link->id.value) == link);
    link->is_closed = true;
    host_count_waiting(link, false);
    if (link->has_heard)
        host_tls_count_plain(link, false);
    host->client_count -= link->is_client;
    host->untaken -= link->untaken;
    host->closes += !link->close_after_output;
    host_order(link, WIRE_CLOSE, 0, (struct bytes){0});
    /* NOLINTNEXTLINE(bugprone-sizeof-expression): the items are pointers. */
    *LIST_ADD(&host->forgotten) = link; /* those who gave the node this step still look at it */
}

void host_lose_link(struct host_link *link) {
    if (link->is_closed || link->is_lost)
        return;
    link->is_lost = true;
    *LIST_ADD(&link->host->lost) = link->id;
}

void host_drop_link(struct host_link *link, enum close_reason reason) {
    bool is_counted = link->is_closed || link->is_lost || link->close_after_output;
    if (!is_counted)
        link->dropped_for = reason;
    host_lose_link(link);
}

static void end_lost_link(struct host *host, struct link_id id) {
    struct host_link *link = id_map_get(&host->links, id.value);
    if (link == NULL)
        return; /* the node has closed it meanwhile */
    bool node_knows = link->close_after_output;
    forget_link(link);
    if (!node_knows) {
        /* Only now, because until it is told, the node may close the link and count it too. */
        host->report.closed[link->dropped_for]++;
        struct event event = {.kind = EVENT_LINK_CLOSED, .link = id};
        host_step(host, &event);
    }
}

void host_end_lost_links(struct host *host) {
    uint32_t count = host->lost.count;
    if (count == 0)
        return;
    if (count > HOST_LOST_PER_TURN_MAX)
        count = HOST_LOST_PER_TURN_MAX;
    for (uint32_t i = 0; i < count; i++)
        end_lost_link(host, host->lost.items[i]);
    host->lost.count -= count; /* steps may have added some */
    memmove(host->lost.items, host->lost.items + count,
            host->lost.count * sizeof host->lost.items[0]);
}

void host_send(struct host *host, struct link_id id, struct bytes bytes) {
    struct host_link *link = id_map_get(&host->links, id.value);
    if (link == NULL || link->is_lost)
        return; /* the node will be told */
    link->sent += bytes.size;
    host_order(link, WIRE_SEND, 0, bytes);
}

/* A link whose other side does not take its last output is closed after a while, because others
 * need its descriptor and its memory. */
static void on_sweep(uv_timer_t *sweep) {
    struct host *host = sweep->data;
    LIST_OF(struct link_id) overdue = {0};
    size_t position = 0;
    uint64_t id;
    bool some_left = false;
    struct host_link *link;
    while ((link = id_map_next(&host->links, &position, &id)) != NULL) {
        if (!link->close_after_output)
            continue;
        if (link->is_overdue)
            *LIST_ADD(&overdue) = link->id;
        link->is_overdue = some_left = true;
    }
    for (uint32_t i = 0; i < overdue.count; i++)
        forget_link(id_map_get(&host->links, overdue.items[i].value));
    LIST_DEINIT(&overdue);
    if (some_left)
        uv_timer_start(sweep, on_sweep, host->patience_milliseconds, 0);
}

void host_close_link(struct host *host, struct link_id id, bool drops) {
    struct host_link *link = id_map_get(&host->links, id.value);
    if (link == NULL)
        return;
    if (drops || link->is_lost || !link->connected) {
        forget_link(link);
        return;
    }
    link->close_after_output = true;
    host->closes++;
    host_order(link, WIRE_FINISH, 0, (struct bytes){0});
    if (!uv_is_active((uv_handle_t *)&host->sweep))
        uv_timer_start(&host->sweep, on_sweep, host->patience_milliseconds, 0);
}

static void take_gone(struct host_link *link, struct bytes cause) {
    if (cause.size > 0)
        host_tls_fail(link, cause);
    if (link->close_after_output)
        forget_link(link);
    else if (!link->connected)
        host_dial_next(link);
    else if (cause.size > 0)
        host_drop_link(link, CLOSE_TLS_ERROR);
    else
        host_lose_link(link);
}

static void take_drained(struct host_link *link, uint64_t gone) {
    if (link->close_after_output)
        return;
    struct event event = {.kind = EVENT_LINK_DRAINED, .link = link->id, .left = link->sent - gone};
    host_step(link->host, &event);
}

void host_take_report(void *context, const struct wire_message *report) {
    struct host *host = context;
    struct host_link *link = id_map_get(&host->links, report->link.value);
    if (link == NULL || link->is_lost)
        return;
    switch (report->report) {
    case WIRE_CONNECTED:
        host_take_connected(link);
        host_tls_review(link);
        host_step(host, &(struct event){.kind = EVENT_LINK_OPENED, .link = link->id});
        break;
    case WIRE_LINED_UP:
        host_count_waiting(link, report->number == 1);
        break;
    case WIRE_SHAKES:
        if (link->is_dialled)
            host_take_connected(link);
        host_tls_begin(link);
        break;
    case WIRE_SECURED:
        host_tls_secure(link, report->bytes);
        break;
    case WIRE_RECEIVED:
        host_take_bytes(link, report->bytes);
        break;
    case WIRE_INPUT_ENDED:
        host_take_end(link, (struct duration){report->number});
        break;
    case WIRE_DRAINED:
        take_drained(link, report->number);
        break;
    case WIRE_GONE:
        take_gone(link, report->bytes);
        break;
    }
}

static void destroy_forgotten(struct host *host) {
    for (uint32_t i = 0; i < host->forgotten.count; i++)
        destroy_link(host->forgotten.items[i]);
    host->forgotten.count = 0;
}

/* What has drained in the flush may make the node want more, and that is another order. */
void host_flush_links(struct host *host) {
    io_threads_flush(host->io);
    if (host->paused.count > 0) {
        host_resume_links(host);
        io_threads_flush(host->io);
    }
    destroy_forgotten(host);
}

void host_destroy_links(struct host *host) {
    size_t position = 0;
    uint64_t id;
    struct host_link *link;
    while ((link = id_map_next(&host->links, &position, &id)) != NULL)
        destroy_link(link);
    destroy_forgotten(host);
    id_map_deinit(&host->links);
    LIST_DEINIT(&host->forgotten);
    LIST_DEINIT(&host->paused);
    LIST_DEINIT(&host->line);
    LIST_DEINIT(&host->lost);
}
