/* Reading from open links, no faster than the node wants their bytes.
 *
 * Peers are read in every turn of the loop, and clients for a part of it. The clients that are
 * left over stand in line for the next turns. So however many there are, replies and gossip never
 * wait long behind them. */
#include "server/daemon/host/host_internal.h"

#include <errno.h>
#include <unistd.h>

size_t host_wanted_bytes(const struct host_link *link) {
    uint64_t wanted = node_wants_bytes(link->host->node, link->id);
    return wanted < HOST_READ_BYTES ? (size_t)wanted : HOST_READ_BYTES;
}

static size_t room_for(const struct host_link *link) {
    size_t size = host_wanted_bytes(link);
    /* TLS gives no byte of a record before all of it is there. */
    if (link->tls != NULL && size < TLS_RECORD_BYTES && (size > 0 || !link->is_secured))
        size = TLS_RECORD_BYTES;
    return size;
}

/* The end of the last step stands for the time, which saves a look at the clock for each read. */
static bool clients_have_time(struct host *host) {
    if (host->clients_until.nanoseconds == 0)
        host->clients_until =
            instant_after(host_now(), (struct duration){HOST_CLIENTS_NANOSECONDS_MIN});
    return instant_before(host->report.step_ended, host->clients_until);
}

static void on_allocate(uv_handle_t *handle, size_t suggested, uv_buf_t *into) {
    (void)suggested;
    const struct host_link *link = (const struct host_link *)handle;
    struct host *host = link->host;
    bool must_wait = link->is_client && (host->line.count > 0 || !clients_have_time(host));
    /* Without room, on_read() hears of it at once. */
    *into = uv_buf_init((char *)host->read_buffer, must_wait ? 0 : (unsigned)room_for(link));
}

static void line_up(struct host_link *link) {
    uv_read_stop((uv_stream_t *)&link->socket);
    link->lined_up = host_now();
    if (link->host->line.count == 0)
        link->host->line_waits_since = link->lined_up;
    *LIST_ADD(&link->host->line) = link->id;
}

/* A client that sends faster than the node works waits in its own socket's buffers. */
void host_pause_link(struct host_link *link) {
    if (link->is_closed || link->is_paused)
        return;
    uv_read_stop((uv_stream_t *)&link->socket);
    link->is_paused = true;
    *LIST_ADD(&link->host->paused) = link->id;
}

/* The kernel's figure is too large when replies went out after the end had come. That cannot be if
 * a poll since the last reply has found no end. Otherwise only the wait in this poll is certain. */
static struct duration silence_before_end(const struct host_link *link) {
    const struct host *host = link->host;
    uv_os_fd_t descriptor = -1;
    (void)uv_fileno((const uv_handle_t *)&link->socket, &descriptor);
    struct duration silence = host_socket_silence_before_end(descriptor);
    if (link->unwatched_at_poll + 1 < host->polls)
        return silence;
    uint64_t now = uv_now(&host->loop), began = host->poll_began_milliseconds;
    struct duration waited = duration_of_milliseconds(now > began ? now - began : 0);
    return waited.nanoseconds < silence.nanoseconds ? waited : silence;
}

/* A client that sends no more may still want its replies. If it has gone, a write will fail. */
void host_end_input(struct host_link *link, struct duration silence) {
    uv_read_stop((uv_stream_t *)&link->socket);
    link->input_has_ended = true;
    if (link->close_after_output || link->is_closed)
        return;
    struct event event = {
        .kind = EVENT_LINK_BYTES, .link = link->id, .ends_input = true, .silence = silence};
    host_step(link->host, &event);
}

void host_give_bytes(struct host_link *link, struct bytes bytes) {
    if (bytes.size == 0 || link->close_after_output || link->is_closed)
        return;
    if (!link->has_heard)
        host_tls_count_plain(link, true);
    link->has_heard = true;
    struct event event = {.kind = EVENT_LINK_BYTES, .link = link->id, .bytes = bytes};
    if (link->lined_up.nanoseconds != 0)
        event.waited = duration_between(link->lined_up, host_now());
    host_step(link->host, &event);
}

static bool is_ending(const struct host_link *link) {
    return link->close_after_output || link->is_closed || link->is_lost || link->input_has_ended;
}

static void take_bytes(struct host_link *link, struct bytes bytes) {
    if (link->tls != NULL || !link->is_sniffed)
        host_tls_receive(link, bytes);
    else
        host_give_bytes(link, bytes);
    /* A link that brings much takes turns with the others. One that is being closed is read to its
     * end: with bytes unread, the kernel would drop its last answer. */
    if (bytes.size == HOST_READ_BYTES && !is_ending(link))
        host_pause_link(link);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *from) {
    struct host_link *link = (struct host_link *)stream;
    if (size == UV_ENOBUFS && room_for(link) > 0)
        line_up(link);
    else if (size == UV_ENOBUFS)
        host_pause_link(link);
    else if (size > 0)
        take_bytes(link, bytes_of(from->base, (size_t)size));
    else if (size == 0 || host_tls_is_cut_short(link))
        return;
    else if (size == UV_EOF && link->is_client)
        host_end_input(link, silence_before_end(link));
    else
        host_lose_link(link);
}

static void start_reading(struct host_link *link) {
    link->unwatched_at_poll = link->host->polls;
    uv_read_start((uv_stream_t *)&link->socket, on_allocate, on_read);
}

void host_begin_link(struct host_link *link) {
    link->connected = true;
    uv_tcp_nodelay(&link->socket, 1);
    uv_read_start((uv_stream_t *)&link->socket, on_allocate, on_read);
}

void host_resume_links(struct host *host) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < host->paused.count; i++) {
        struct host_link *link = id_map_get(&host->links, host->paused.items[i].value);
        if (link == NULL || is_ending(link))
            continue;
        if (host_wanted_bytes(link) == 0) {
            host->paused.items[kept++] = link->id;
            continue;
        }
        link->is_paused = false;
        if (link->tls != NULL && tls_session_has_input(link->tls->session))
            *LIST_ADD(&host->resumed) = link->id;
        else
            start_reading(link);
    }
    host->paused.count = kept;
}

/* As libuv would. It watches the socket again, unless on_read() stops that. */
static void read_lined_up(struct host_link *link) {
    uv_os_fd_t descriptor = -1;
    (void)uv_fileno((const uv_handle_t *)&link->socket, &descriptor);
    uv_buf_t into = uv_buf_init((char *)link->host->read_buffer, (unsigned)room_for(link));
    ssize_t size = into.len == 0 ? UV_ENOBUFS : read(descriptor, into.base, into.len);
    if (into.len > 0 && size <= 0)
        size = size == 0 ? UV_EOF : errno == EAGAIN || errno == EINTR ? 0 : -errno;
    if (size != UV_EOF)
        start_reading(link);
    on_read((uv_stream_t *)&link->socket, size, &into);
    link->lined_up = (struct instant){0};
}

/* The line gets as much time as all else has had since, or busy peers would starve it. */
static void serve_line(struct host *host) {
    struct instant now = host_now();
    uint64_t time = duration_between(host->line_waits_since, now).nanoseconds;
    time = time < HOST_CLIENTS_NANOSECONDS_MIN ? HOST_CLIENTS_NANOSECONDS_MIN : time;
    time = time > HOST_CLIENTS_NANOSECONDS_MAX ? HOST_CLIENTS_NANOSECONDS_MAX : time;
    host->clients_until = instant_after(now, (struct duration){time});
    uint32_t served = 0;
    while (served < host->line.count && clients_have_time(host)) {
        struct host_link *link = id_map_get(&host->links, host->line.items[served++].value);
        if (link != NULL && !link->is_lost)
            read_lined_up(link);
    }
    host->line_waits_since = host_now();
    host->line.count -= served;
    memmove(host->line.items, host->line.items + served,
            host->line.count * sizeof host->line.items[0]);
}

void host_read_resumed_links(struct host *host) {
    for (uint32_t i = 0; i < host->resumed.count; i++) {
        struct host_link *link = id_map_get(&host->links, host->resumed.items[i].value);
        if (link == NULL || is_ending(link))
            continue;
        host_tls_deliver(link);
        if (!link->is_paused && !is_ending(link))
            start_reading(link);
    }
    host->resumed.count = 0;
    if (host->line.count > 0)
        serve_line(host);
    /* The poll that follows may sleep, and its clients have their time from then on. */
    host->clients_until = (struct instant){0};
}
