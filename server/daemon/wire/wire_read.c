/* Reading a socket, no further than the host allows. A client that sends faster than the node works
 * waits in its own socket's buffers. */
#include "server/daemon/wire/tcp_socket.h"
#include "server/daemon/wire/wires_internal.h"

#include <errno.h>
#include <unistd.h>

size_t wire_room(const struct wire *wire) {
    uint64_t room = wire->allowed > wire->received ? wire->allowed - wire->received : 0;
    return room < WIRE_READ_BYTES ? (size_t)room : WIRE_READ_BYTES;
}

static size_t size_of_read(const struct wire *wire) {
    size_t size = wire_room(wire);
    /* TLS gives no byte of a record before all of it is there. */
    if (wire->tls != NULL && size < TLS_RECORD_BYTES && (size > 0 || !wire->is_secured))
        size = TLS_RECORD_BYTES;
    return size;
}

void wire_pass_on(struct wire *wire, struct bytes plain) {
    if (plain.size == 0 || wire->is_finishing || !wire_is_open(wire))
        return;
    wire->received += plain.size;
    wire_report(wire, WIRE_RECEIVED, 0, plain);
}

/* The kernel's figure is too large when replies went out after the end had come. That cannot be if
 * a poll since the last reply has found no end. Otherwise only the wait in this poll is certain. */
static struct duration silence_before_end(const struct wire *wire) {
    const struct wires *wires = wire->wires;
    struct duration silence = tcp_socket_silence_before_end(wire_descriptor(wire));
    if (wire->unwatched_at_poll + 1 < wires->polls)
        return silence;
    uint64_t now = uv_now(wires->loop), began = wires->poll_began_milliseconds;
    struct duration waited = duration_of_milliseconds(now > began ? now - began : 0);
    return waited.nanoseconds < silence.nanoseconds ? waited : silence;
}

/* A client that sends no more may still want its replies. If it has gone, a write will fail. */
void wire_end_input(struct wire *wire, struct duration silence) {
    wire_pause(wire);
    wire->input_has_ended = true;
    wire_report(wire, WIRE_INPUT_ENDED, silence.nanoseconds, (struct bytes){0});
}

static void take_end(struct wire *wire, bool is_orderly) {
    if (wire->tls != NULL && !wire->is_secured)
        wire_lose(wire, bytes_of_text("it closes the connection during the handshake"));
    else if (is_orderly && wire->is_client)
        wire_end_input(wire, silence_before_end(wire));
    else
        wire_lose(wire, (struct bytes){0});
}

static void take_bytes(struct wire *wire, struct bytes bytes) {
    if (wire->tls != NULL || !wire->is_sniffed)
        wire_tls_receive(wire, bytes);
    else
        wire_pass_on(wire, bytes);
}

void wire_read_now(struct wire *wire) {
    size_t room = size_of_read(wire);
    if (room == 0)
        return;
    ssize_t size = read(wire_descriptor(wire), wire->wires->received, room);
    if (size > 0)
        take_bytes(wire, bytes_of(wire->wires->received, (size_t)size));
    else if (size == 0 || (errno != EAGAIN && errno != EINTR))
        take_end(wire, size == 0);
}

/* Without room, on_read() hears of it at once. A handshake gets none before its turn. */
static void on_allocate(uv_handle_t *handle, size_t suggested, uv_buf_t *into) {
    (void)suggested;
    const struct wire *wire = (const struct wire *)handle;
    size_t room = wire_may_shake(wire) ? 0 : size_of_read(wire);
    *into = uv_buf_init((char *)wire->wires->received, (unsigned)room);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *from) {
    struct wire *wire = (struct wire *)stream;
    if (size == UV_ENOBUFS && wire_may_shake(wire))
        wire_line_up(wire);
    else if (size == UV_ENOBUFS)
        wire_pause(wire);
    else if (size < 0)
        take_end(wire, size == UV_EOF);
    else if (size > 0)
        take_bytes(wire, bytes_of(from->base, (size_t)size));
}

void wire_pause(struct wire *wire) {
    wire->is_reading = false;
    uv_read_stop((uv_stream_t *)&wire->socket);
}

void wire_resume(struct wire *wire) {
    if (wire->is_reading || wire->is_lined_up || !wire_is_open(wire) || wire->input_has_ended ||
        size_of_read(wire) == 0)
        return;
    if (wire->is_secured && tls_session_has_input(wire->tls)) {
        wire_defer(wire);
        return;
    }
    wire->is_reading = true;
    wire->unwatched_at_poll = wire->wires->polls;
    if (uv_read_start((uv_stream_t *)&wire->socket, on_allocate, on_read) != 0)
        wire_give_up_socket(wire);
}
