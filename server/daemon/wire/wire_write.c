/* Writing to a socket: one gathered write for each wire and turn. */
#include "server/daemon/wire/wires_internal.h"

enum {
    KEPT_BYTES = 1 << 20,         /* an empty buffer that is larger is given back, */
    KEPT_CLIENT_BYTES = 16 << 10, /* a client's much sooner: there are thousands */
    SLICE_BYTES = 1 << 20, /* given to a slow socket at once, so that its progress is reported */
    CLIENT_SLICE_BYTES = 128 << 10, /* a client that shows none for a moment counts as stalled */
    DRAINED_BYTES = 1 << 16,        /* to report less would cost more than it helps */
};

void wire_mark_dirty(struct wire *wire) {
    if (wire->is_dirty || wire->phase == WIRE_IS_CLOSED)
        return;
    wire->is_dirty = true;
    /* NOLINTNEXTLINE(bugprone-sizeof-expression): the items are pointers. */
    *LIST_ADD(&wire->wires->dirty) = wire;
}

void wire_send(struct wire *wire, struct bytes plain) {
    if (wire->tls != NULL) {
        tls_session_send(wire->tls, plain);
        wire->active_at = uv_now(wire->wires->loop);
    } else {
        buffer_append(&wire->output, plain);
    }
    wire->sent += plain.size;
    wire->undrained += plain.size;
    wire_mark_dirty(wire);
}

/* A report brings more output. One in each turn keeps a fast reader from having the loop alone. */
static void report_drained(struct wire *wire, uint64_t left) {
    if (wire->drained_at_poll == wire->wires->polls) {
        if (!wire->owes_progress)
            wire_defer(wire);
        wire->owes_progress = true;
        return;
    }
    wire->drained_at_poll = wire->wires->polls;
    wire->undrained = left;
    wire_report(wire, WIRE_DRAINED, wire->sent - left, (struct bytes){0});
}

void wire_report_progress(struct wire *wire) {
    if (!wire_is_open(wire))
        return;
    uint64_t left = wire->output.size + (wire->writing.size - wire->written);
    if (wire->tls != NULL)
        left += tls_session_unsent(wire->tls);
    if (wire->is_finishing) {
        if (left == 0)
            wire_lose(wire, (struct bytes){0});
    } else if (wire->undrained >= left + DRAINED_BYTES) {
        report_drained(wire, left);
    }
}

static void give_back(const struct wire *wire, struct buffer *empty) {
    if (empty->capacity > (wire->is_client ? KEPT_CLIENT_BYTES : KEPT_BYTES))
        buffer_deinit(empty);
}

static void on_written(uv_write_t *write, int status);

/* Hands a slice to libuv, which writes it when the socket can take it. */
static void write_slice(struct wire *wire) {
    size_t size = wire->writing.size - wire->written;
    size_t most = wire->is_client ? CLIENT_SLICE_BYTES : SLICE_BYTES;
    if (size > most)
        size = most;
    wire->is_writing = true;
    wire->write.data = wire;
    wire->slice = size;
    wire->unwatched_at_poll = wire->wires->polls;
    uv_buf_t part = uv_buf_init((char *)wire->writing.data + wire->written, (unsigned)size);
    if (uv_write(&wire->write, (uv_stream_t *)&wire->socket, &part, 1, on_written) != 0) {
        wire->is_writing = false;
        wire_lose(wire, (struct bytes){0});
    }
}

static void write_later(struct wire *wire) {
    struct buffer spare = wire->writing;
    wire->writing = wire->output;
    wire->output = spare;
    wire->written = 0;
    buffer_clear(&wire->output);
    give_back(wire, &wire->output);
    write_slice(wire);
}

static void on_written(uv_write_t *write, int status) {
    struct wire *wire = write->data;
    wire->is_writing = false;
    if (status < 0)
        wire_lose(wire, (struct bytes){0});
    if (!wire_is_open(wire))
        return;
    wire->written += wire->slice;
    if (wire->written < wire->writing.size) {
        write_slice(wire);
    } else {
        wire->written = 0;
        buffer_clear(&wire->writing);
        give_back(wire, &wire->writing);
        wire_mark_dirty(wire);
    }
    wire_report_progress(wire);
}

/* A client's last reply and the end of its connection leave in one packet. A pool that looks at a
 * connection before it uses it then never sends a command in vain. */
static int write_last(struct wire *wire, const uv_buf_t *part) {
    uv_os_fd_t descriptor;
    CHECK(uv_fileno((uv_handle_t *)&wire->socket, &descriptor) == 0);
    (void)setsockopt(descriptor, IPPROTO_TCP, TCP_CORK, &(int){1}, sizeof(int));
    int sent = uv_try_write((uv_stream_t *)&wire->socket, part, 1);
    if (sent == (int)part->len && (wire->tls == NULL || tls_session_unsent(wire->tls) == 0))
        (void)shutdown(descriptor, SHUT_WR);
    else
        (void)setsockopt(descriptor, IPPROTO_TCP, TCP_CORK, &(int){0}, sizeof(int));
    return sent;
}

static void flush(struct wire *wire) {
    if (!wire_is_open(wire) || wire->is_writing || !wire_tls_flush(wire))
        return;
    if (wire->output.size > 0) {
        uv_buf_t part = uv_buf_init((char *)wire->output.data, (unsigned)wire->output.size);
        wire->unwatched_at_poll = wire->wires->polls;
        int sent = wire->is_finishing && wire->is_client
                       ? write_last(wire, &part)
                       : uv_try_write((uv_stream_t *)&wire->socket, &part, 1);
        if (sent < 0 && sent != UV_EAGAIN) {
            wire_lose(wire, (struct bytes){0});
            return;
        }
        if (sent > 0)
            buffer_consume(&wire->output, (size_t)sent);
        if (wire->output.size > 0)
            write_later(wire);
        else
            give_back(wire, &wire->output);
    }
    wire_report_progress(wire);
}

static void flush_dirty(struct wires *wires, uint32_t place) {
    struct wire *wire = wires->dirty.items[place];
    wires->dirty.items[place] = NULL;
    wire->is_dirty = false;
    if (wire->phase == WIRE_IS_CLOSED)
        wire_release(wire);
    else
        flush(wire);
}

/* Clients come first: they have waited, and each send takes the kernel some ten microseconds. A
 * report may add wires to the list, even one that was flushed: the loops reach them, too. */
void wires_flush(struct wires *wires) {
    for (uint32_t i = 0; i < wires->dirty.count; i++) {
        if (wires->dirty.items[i]->is_client)
            flush_dirty(wires, i);
    }
    for (uint32_t i = 0; i < wires->dirty.count; i++) {
        if (wires->dirty.items[i] != NULL)
            flush_dirty(wires, i);
    }
    wires->dirty.count = 0;
}
