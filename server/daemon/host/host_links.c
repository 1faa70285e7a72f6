/* Links that are open: one gathered write per link and turn, and their end.
 *
 * A thousand clients may leave in the same instant, and the kernel takes some twenty microseconds
 * to close each socket. So a turn ends a few of the links that were lost, and the other clients are
 * answered between two turns.
 */
#include "server/daemon/host/host_internal.h"

#include <stdlib.h>

static void on_link_closed(uv_handle_t *handle) {
    struct host_link *link = (struct host_link *)handle;
    buffer_deinit(&link->output);
    buffer_deinit(&link->writing);
    if (link->tls != NULL)
        tls_session_close(link->tls->session);
    free(link->tls);
    free(link->attempts);
    free(link);
}

void host_forget_link(struct host_link *link) {
    if (link->is_closed)
        return;
    link->is_closed = true;
    if (link->has_heard)
        host_tls_count_plain(link, false);
    id_map_remove(&link->host->links, link->id.value);
    if (!link->is_dirty) /* the flush closes those that are still in its list */
        uv_close((uv_handle_t *)&link->socket, on_link_closed);
}

void host_lose_link(struct host_link *link) {
    if (link->is_closed || link->is_lost)
        return;
    link->is_lost = true;
    uv_read_stop((uv_stream_t *)&link->socket);
    *LIST_ADD(&link->host->lost) = link->id;
}

static void end_lost_link(struct host *host, struct link_id id) {
    struct host_link *link = id_map_get(&host->links, id.value);
    if (link == NULL)
        return; /* the node has closed it meanwhile */
    bool node_knows = link->close_after_output;
    host_forget_link(link);
    if (!node_knows) {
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

struct host_link *host_create_link(struct host *host, struct link_id id) {
    struct host_link *link = calloc(1, sizeof *link);
    CHECK(link != NULL);
    link->host = host;
    link->id = id;
    link->is_dialled = id.value % 2 == 1;
    link->kept = HOST_KEPT_BYTES;
    uv_tcp_init(&host->loop, &link->socket);
    id_map_put(&host->links, id.value, link);
    return link;
}

void host_mark_dirty(struct host_link *link) {
    if (link->is_dirty)
        return;
    link->is_dirty = true;
    *LIST_ADD(&link->host->dirty) = link;
}

void host_send(struct host *host, struct link_id id, struct bytes bytes) {
    struct host_link *link = id_map_get(&host->links, id.value);
    if (link == NULL || link->is_lost)
        return; /* the node will be told */
    if (link->tls != NULL) {
        tls_session_send(link->tls->session, bytes);
        link->tls->active_at = uv_now(&host->loop);
    } else {
        buffer_append(&link->output, bytes);
    }
    link->undrained += bytes.size;
    host_mark_dirty(link);
}

/* A link whose other side does not take its last output is closed after a while, because others
 * need its descriptor and its memory. */
static void on_sweep(uv_timer_t *sweep) {
    struct host *host = sweep->data;
    struct buffer overdue = {0}; /* ids */
    size_t position = 0;
    uint64_t id;
    bool some_left = false;
    struct host_link *link;
    while ((link = id_map_next(&host->links, &position, &id)) != NULL) {
        if (!link->close_after_output)
            continue;
        if (link->is_overdue)
            buffer_append(&overdue, bytes_of(&id, sizeof id));
        link->is_overdue = some_left = true;
    }
    for (size_t i = 0; i < overdue.size; i += sizeof id) {
        memcpy(&id, overdue.data + i, sizeof id);
        host_forget_link(id_map_get(&host->links, id));
    }
    buffer_deinit(&overdue);
    if (some_left)
        uv_timer_start(sweep, on_sweep, host->patience_milliseconds, 0);
}

void host_close_link(struct host *host, struct link_id id, bool drops) {
    struct host_link *link = id_map_get(&host->links, id.value);
    if (link == NULL)
        return;
    if (drops || link->is_lost) {
        host_forget_link(link);
        return;
    }
    link->close_after_output = true;
    host_mark_dirty(link);
    if (!uv_is_active((uv_handle_t *)&host->sweep))
        uv_timer_start(&host->sweep, on_sweep, host->patience_milliseconds, 0);
}

static void on_written(uv_write_t *write, int status);

/* Tells the node how much has left, when it is enough to matter. */
static void tell_drained(struct host_link *link) {
    if (link->is_closed || link->is_lost)
        return;
    uint64_t left = link->output.size + (link->writing.size - link->written);
    if (link->tls != NULL)
        left += tls_session_unsent(link->tls->session);
    if (link->close_after_output) {
        if (left == 0)
            host_forget_link(link);
    } else if (link->undrained >= left + HOST_DRAINED_BYTES) {
        link->undrained = left;
        struct event event = {.kind = EVENT_LINK_DRAINED, .link = link->id, .left = left};
        host_step(link->host, &event);
    }
}

static void give_back(const struct host_link *link, struct buffer *empty) {
    if (empty->capacity > link->kept)
        buffer_deinit(empty);
}

/* Hands a slice to libuv, which writes it when the socket can take it. */
static void write_slice(struct host_link *link) {
    size_t size = link->writing.size - link->written;
    if (size > HOST_WRITE_BYTES)
        size = HOST_WRITE_BYTES;
    link->is_writing = true;
    link->write.data = link;
    link->slice = size;
    link->unwatched_at_poll = link->host->polls;
    uv_buf_t part = uv_buf_init((char *)link->writing.data + link->written, (unsigned)size);
    if (uv_write(&link->write, (uv_stream_t *)&link->socket, &part, 1, on_written) != 0) {
        link->is_writing = false;
        host_lose_link(link);
    }
}

static void write_later(struct host_link *link) {
    struct buffer spare = link->writing;
    link->writing = link->output;
    link->output = spare;
    link->written = 0;
    buffer_clear(&link->output);
    give_back(link, &link->output);
    write_slice(link);
}

static void flush_link(struct host_link *link) {
    if (link->is_lost)
        return;
    if (!link->connected) {
        if (link->close_after_output)
            host_forget_link(link);
        return;
    }
    if (link->is_writing || !host_tls_flush(link))
        return;
    if (link->output.size > 0) {
        uv_buf_t part = uv_buf_init((char *)link->output.data, (unsigned)link->output.size);
        link->unwatched_at_poll = link->host->polls;
        int sent = uv_try_write((uv_stream_t *)&link->socket, &part, 1);
        if (sent < 0 && sent != UV_EAGAIN) {
            host_lose_link(link);
            return;
        }
        if (sent > 0)
            buffer_consume(&link->output, (size_t)sent);
        if (link->output.size > 0)
            write_later(link);
        else
            give_back(link, &link->output);
    }
    tell_drained(link);
}

static void on_written(uv_write_t *write, int status) {
    struct host_link *link = write->data;
    link->is_writing = false;
    if (link->is_closed)
        return;
    if (status < 0) {
        host_lose_link(link);
        return;
    }
    link->written += link->slice;
    if (link->written < link->writing.size) {
        write_slice(link);
    } else {
        link->written = 0;
        buffer_clear(&link->writing);
        give_back(link, &link->writing);
        host_mark_dirty(link);
    }
    tell_drained(link);
}

static void flush_dirty(struct host *host, uint32_t place) {
    struct host_link *link = host->dirty.items[place];
    host->dirty.items[place] = NULL;
    link->is_dirty = false;
    if (link->is_closed)
        uv_close((uv_handle_t *)&link->socket, on_link_closed);
    else
        flush_link(link);
}

/* Clients come first: they have waited, and each send takes the kernel some ten microseconds. A
 * drained event may add links to the list, even one that was flushed: the loops reach them, too. */
void host_flush_links(struct host *host) {
    for (uint32_t i = 0; i < host->dirty.count; i++) {
        if (host->dirty.items[i]->is_client)
            flush_dirty(host, i);
    }
    for (uint32_t i = 0; i < host->dirty.count; i++) {
        if (host->dirty.items[i] != NULL)
            flush_dirty(host, i);
    }
    host->dirty.count = 0;
    host_resume_links(host);
}

void host_close_all_links(struct host *host) {
    host_flush_links(host);
    size_t position = 0;
    uint64_t id;
    struct host_link *link;
    while ((link = id_map_next(&host->links, &position, &id)) != NULL) {
        link->is_closed = true;
        if (!uv_is_closing((uv_handle_t *)&link->socket))
            uv_close((uv_handle_t *)&link->socket, on_link_closed);
    }
}
