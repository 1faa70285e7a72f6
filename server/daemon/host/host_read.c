/* Giving the node its input, no faster than it wants that.
 *
 * A wire cannot ask the node before each read. So it gets a window: as much as the node wants, and
 * again when half of that is used. What the node no longer wants when it arrives is held here. That
 * lies outside the node's budget, so the windows shrink as the number of clients grows.
 *
 * Peers are served in every turn of the loop, and clients for a part of it. The clients that are
 * left over stand in line for the next turns. So however many there are, replies and gossip never
 * wait long behind them. */
#include "server/daemon/host/host_internal.h"

#include "engine/base/min_max.h"

enum { WINDOW_BYTES_MIN = 2 << 10, LINE_TIMES = 4 };

static size_t wanted_bytes(const struct host_link *link) {
    uint64_t wanted = node_wants_bytes(link->host->node, link->id);
    return wanted < WIRE_READ_BYTES ? (size_t)wanted : WIRE_READ_BYTES;
}

static bool is_ending(const struct host_link *link) {
    return link->close_after_output || link->is_closed || link->is_lost;
}

static bool is_lined_up(const struct host_link *link) {
    return link->lined_up.nanoseconds != 0;
}

/* It is looked at again whenever the links are flushed. */
static void pause_link(struct host_link *link) {
    if (link->is_paused)
        return;
    link->is_paused = true;
    *LIST_ADD(&link->host->paused) = link->id;
}

static void line_up(struct host_link *link) {
    if (is_lined_up(link))
        return;
    link->lined_up = host_now();
    if (link->host->line.count == 0)
        link->host->line_waits_since = link->lined_up;
    *LIST_ADD(&link->host->line) = link->id;
}

/* --- windows ---------------------------------------------------------------------------------- */

/* A client that has used up its window has more to send. It gets all that the node wants, unless
 * the node is behind, or too many have such windows: they may all send in the same instant. */
static size_t window_for(const struct host_link *link, size_t wanted) {
    const struct host *host = link->host;
    bool has_more = link->received > 0 && link->received >= link->allowed;
    bool fits = host->untaken + wanted <= HOST_WIDE_WINDOWS_TIMES * host->windows_bytes;
    if (!link->is_client || (has_more && fits && host->line.count == 0))
        return wanted;
    uint64_t share = host->windows_bytes / host->client_count;
    if (share < WINDOW_BYTES_MIN)
        share = WINDOW_BYTES_MIN;
    return share < wanted ? (size_t)share : wanted;
}

static void set_untaken(struct host_link *link, uint64_t bytes) {
    if (!link->is_client)
        return;
    link->host->untaken = link->host->untaken - link->untaken + bytes;
    link->untaken = bytes;
}

static void open_window(struct host_link *link, size_t wanted) {
    CHECK(wanted > 0 && link->held.size == 0);
    link->window = window_for(link, wanted);
    if (link->received + link->window <= link->allowed)
        return;
    link->allowed = link->received + link->window;
    set_untaken(link, link->window);
    host_order(link, WIRE_ALLOW, link->allowed, (struct bytes){0});
}

void host_begin_reading(struct host_link *link) {
    if (is_ending(link))
        return;
    size_t wanted = wanted_bytes(link);
    if (wanted > 0)
        open_window(link, wanted);
    else
        pause_link(link);
}

void host_resume_links(struct host *host) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < host->paused.count; i++) {
        struct host_link *link = id_map_get(&host->links, host->paused.items[i].value);
        if (link == NULL || is_ending(link))
            continue;
        size_t wanted = wanted_bytes(link);
        link->is_paused = wanted == 0;
        if (link->is_paused)
            host->paused.items[kept++] = link->id;
        else if (link->held.size > 0)
            line_up(link);
        else
            open_window(link, wanted);
    }
    host->paused.count = kept;
}

/* --- what arrives ----------------------------------------------------------------------------- */

/* Returns how many of them the node has taken. */
static size_t offer(struct host_link *link, struct bytes bytes) {
    size_t wanted = wanted_bytes(link);
    struct event event = {.kind = EVENT_LINK_BYTES,
                          .link = link->id,
                          .bytes = bytes_of(bytes.data, wanted < bytes.size ? wanted : bytes.size)};
    if (is_lined_up(link))
        event.waited = duration_between(link->lined_up, host_now());
    set_untaken(link, link->untaken - event.bytes.size);
    if (wanted > 0)
        host_step(link->host, &event);
    return event.bytes.size;
}

/* A window is opened at the end of the turn, so a link that brings much takes turns with others. */
static void go_on(struct host_link *link) {
    if (is_ending(link))
        return;
    if (link->held.size == 0 && link->input_has_ended) {
        struct event event = {.kind = EVENT_LINK_BYTES,
                              .link = link->id,
                              .ends_input = true,
                              .silence = link->silence};
        host_step(link->host, &event);
    } else if (link->held.size > 0 || link->received + link->window / 2 >= link->allowed) {
        pause_link(link);
    }
}

/* The end of the last step stands for the time, which saves a look at the clock for each read. */
static bool clients_have_time(struct host *host) {
    if (host->clients_until.nanoseconds == 0)
        host->clients_until =
            instant_after(host_now(), (struct duration){HOST_CLIENTS_NANOSECONDS_MIN});
    return instant_before(host->report.step_ended, host->clients_until);
}

void host_take_bytes(struct host_link *link, struct bytes bytes) {
    struct host *host = link->host;
    link->received += bytes.size;
    if (!link->has_heard) {
        link->has_heard = true;
        host_tls_count_plain(link, true);
        host_tls_review(link);
    }
    if (is_ending(link))
        return;
    if (link->held.size > 0) { /* it is paused, or in the line */
        buffer_append(&link->held, bytes);
    } else if (link->is_client && (host->line.count > 0 || !clients_have_time(host))) {
        buffer_append(&link->held, bytes);
        line_up(link);
    } else {
        size_t taken = offer(link, bytes);
        buffer_append(&link->held, bytes_slice(bytes, taken, bytes.size - taken));
        go_on(link);
    }
}

void host_take_end(struct host_link *link, struct duration silence) {
    CHECK(link->is_client && !link->input_has_ended);
    link->input_has_ended = true;
    link->silence = silence;
    if (link->held.size == 0)
        go_on(link);
}

/* --- the line --------------------------------------------------------------------------------- */

static void serve(struct host_link *link) {
    CHECK(link->held.size > 0);
    buffer_consume(&link->held, offer(link, buffer_bytes(&link->held)));
    if (link->held.size == 0)
        buffer_deinit(&link->held);
    link->lined_up = (struct instant){0};
    go_on(link);
}

/* The line gets several times as long as all else has had since. Otherwise commands would wait in
 * the sockets, where the node can neither see nor refuse them. */
static void serve_line(struct host *host) {
    struct instant now = host_now();
    uint64_t time = LINE_TIMES * duration_between(host->line_waits_since, now).nanoseconds;
    uint64_t most = duration_of_milliseconds(host->patience_milliseconds).nanoseconds / 5;
    time = max_u64(min_u64(time, most), HOST_CLIENTS_NANOSECONDS_MIN);
    host->clients_until = instant_after(now, (struct duration){time});
    uint32_t served = 0;
    while (served < host->line.count && clients_have_time(host)) {
        struct host_link *link = id_map_get(&host->links, host->line.items[served++].value);
        if (link != NULL && !is_ending(link))
            serve(link);
    }
    host->line_waits_since = host_now();
    host->line.count -= served;
    memmove(host->line.items, host->line.items + served,
            host->line.count * sizeof host->line.items[0]);
}

void host_serve_line(struct host *host) {
    if (host->line.count > 0)
        serve_line(host);
    /* The poll that follows may sleep, and its clients have their time from then on. */
    host->clients_until = (struct instant){0};
}
