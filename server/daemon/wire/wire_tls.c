/* TLS between a socket and the host, which sees only plain text.
 *
 *     accepted --first bytes--+--> TLS handshake --> secured
 *                             +--> plain text, where the settings allow it
 *     dialled --> TLS handshake, where the settings ask for it --> secured
 */
#include "server/daemon/wire/tcp_socket.h"
#include "server/daemon/wire/wires_internal.h"

enum {
    TLS_MINOR_MAX = 4,
    EMPTY_RECORDS_AT_ONCE = 4,   /* key updates and the like; further ones wait like handshakes */
    ANSWER_BYTES_MAX = 64 << 10, /* to such records, that the other side has not taken */
};

/* A handshake record begins with these and a minor version from 1 (RFC 8446, 5.1). No Redis command
 * does, and as the size of a peer's first frame they would be too large. */
static const uint8_t HELLO[] = {22, 3};
/* A fatal protocol_version alert: the answer to a peer that dials in plain text. */
static const uint8_t ALERT[] = {21, 3, 3, 0, 2, 2, 70};

/* The output holds an alert or an error reply. It is sent if the socket takes it at once. */
static void give_up(struct wire *wire, struct bytes cause) {
    uv_buf_t last = uv_buf_init((char *)wire->output.data, (unsigned)wire->output.size);
    if (last.len > 0 && !wire->is_writing)
        (void)uv_try_write((uv_stream_t *)&wire->socket, &last, 1);
    wire_lose(wire, cause);
}

static void refuse(struct wire *wire, struct bytes answer, const char *cause) {
    buffer_clear(&wire->output);
    buffer_append(&wire->output, answer);
    give_up(wire, bytes_of_text(cause));
}

/* --- the handshake ---------------------------------------------------------------------------- */

static void begin(struct wire *wire, enum tls_role role) {
    wire->tls = tls_session_open(wire->wires->tls.context, role, NULL, &wire->output);
    /* The node may have refused the client already. */
    tls_session_send(wire->tls, buffer_bytes(&wire->output));
    buffer_clear(&wire->output);
    wire_report(wire, WIRE_SHAKES, 0, (struct bytes){0});
}

static void report_secured(struct wire *wire) {
    struct tls_certificates certificates = tls_session_certificates(wire->tls);
    struct buffer facts = {0};
    buffer_append(&facts, bytes_of(&certificates, sizeof certificates));
    if (!wire->is_client)
        tls_session_put_names(wire->tls, &facts);
    wire_report(wire, WIRE_SECURED, 0, buffer_bytes(&facts));
    buffer_deinit(&facts);
}

static void shake(struct wire *wire) {
    if (!wire_is_open(wire))
        return;
    tls_session_shake(wire->tls);
    wire_mark_dirty(wire);
    if (tls_session_phase(wire->tls) == TLS_FAILED)
        give_up(wire, tls_session_cause(wire->tls));
    if (tls_session_phase(wire->tls) != TLS_OPEN)
        return;
    wire->is_secured = true;
    wire->active_at = uv_now(wire->wires->loop);
    report_secured(wire);
}

bool wire_tls_dial(struct wire *wire) {
    if (wire->wires->tls.settings.peers == TLS_PEERS_ACCEPT)
        return false;
    begin(wire, TLS_DIALS);
    shake(wire);
    return true;
}

/* --- the first bytes -------------------------------------------------------------------------- */

static void accept_tls(struct wire *wire) {
    const struct tls_config *config = &wire->wires->tls;
    if (config->context == NULL) {
        refuse(wire, bytes_of_text("-ERR this node has no TLS\r\n"),
               "it speaks TLS, and this node has no `tls` settings");
        return;
    }
    /* After a long wait in line, most have given up. Their handshakes would delay the others. */
    if (tcp_socket_has_ended(wire_descriptor(wire))) {
        wire_lose(wire, bytes_of_text("it closes the connection during the handshake"));
        return;
    }
    begin(wire, !wire->is_client                                      ? TLS_SERVES_MEMBER
                : config->settings.clients == TLS_CLIENTS_CERTIFICATE ? TLS_SERVES_CERTIFIED
                                                                      : TLS_SERVES_ANYONE);
    tls_session_feed(wire->tls, bytes_of(HELLO, wire->sniffed));
}

static void accept_plain(struct wire *wire) {
    if (tls_config_allows_plain(&wire->wires->tls, wire->is_client)) {
        wire_pass_on(wire, bytes_of(HELLO, wire->sniffed));
        wire_mark_dirty(wire);
        return;
    }
    refuse(wire,
           wire->is_client ? bytes_of_text("-ERR this port requires TLS: connect with --tls\r\n")
                           : bytes_of(ALERT, sizeof ALERT),
           "it sends plain text, and this port requires TLS");
}

/* False while the bytes so far may begin either. */
static bool sniff(struct wire *wire, struct bytes bytes) {
    size_t at = 0;
    while (at < bytes.size && wire->sniffed + at < sizeof HELLO &&
           bytes.data[at] == HELLO[wire->sniffed + at])
        at++;
    if (at == bytes.size) {
        wire->sniffed = (uint8_t)(wire->sniffed + at);
        return false;
    }
    wire->is_sniffed = true;
    if (wire->sniffed + at == sizeof HELLO && bytes.data[at] > 0 && bytes.data[at] <= TLS_MINOR_MAX)
        accept_tls(wire);
    else
        accept_plain(wire);
    return true;
}

static void take_first_answer(struct wire *wire, struct bytes bytes) {
    wire->is_sniffed = true;
    if (bytes_equal(bytes, bytes_of(ALERT, sizeof ALERT)))
        refuse(wire, (struct bytes){0}, "it requires TLS, and this node dials in plain text");
}

/* --- an open wire ----------------------------------------------------------------------------- */

/* The kernel takes close_notify for data, so it sees no silence before the end. */
static void end_input(struct wire *wire) {
    if (!wire->is_client) {
        wire_lose(wire, (struct bytes){0});
        return;
    }
    uint64_t quiet = uv_now(wire->wires->loop) - wire->active_at;
    uint64_t since_end = tcp_socket_milliseconds_since_data(wire_descriptor(wire));
    wire_end_input(wire, duration_of_milliseconds(quiet > since_end ? quiet - since_end : 0));
}

/* A read may make output too: the answer to a key update, or an alert. False when it has stopped at
 * such a record. */
static bool read_plain(struct wire *wire, size_t room) {
    struct wires *wires = wire->wires;
    size_t output_before = wire->output.size;
    size_t size = tls_session_read(wire->tls, wires->decrypted, room);
    wire->answer_bytes += wire->output.size - output_before;
    if (wire->output.size > output_before)
        wire_mark_dirty(wire);
    if (size > 0)
        wire->active_at = uv_now(wires->loop);
    wire_pass_on(wire, bytes_of(wires->decrypted, size));
    if (wire->answer_bytes > ANSWER_BYTES_MAX)
        wire_lose(wire, bytes_of_text("it keeps asking for new keys, and takes no answers"));
    return size == room || !tls_session_has_input(wire->tls);
}

void wire_tls_deliver(struct wire *wire) {
    for (uint32_t empty = 0; wire_is_open(wire) && tls_session_has_input(wire->tls);) {
        size_t room = wire_room(wire);
        if (room == 0) {
            wire_pause(wire);
            return;
        }
        if (empty == EMPTY_RECORDS_AT_ONCE) {
            wire_line_up(wire);
            return;
        }
        empty += !read_plain(wire, room);
    }
    if (!wire_is_open(wire))
        return;
    if (tls_session_phase(wire->tls) == TLS_ENDED)
        end_input(wire);
    else if (tls_session_phase(wire->tls) == TLS_FAILED)
        give_up(wire, tls_session_cause(wire->tls));
}

void wire_tls_receive(struct wire *wire, struct bytes bytes) {
    if (wire->tls == NULL && wire->is_dialled)
        take_first_answer(wire, bytes);
    else if (wire->tls == NULL && !sniff(wire, bytes))
        return;
    if (wire->tls == NULL) {
        wire_pass_on(wire, bytes);
        return;
    }
    tls_session_feed(wire->tls, bytes);
    if (!wire->is_secured)
        shake(wire);
    wire_tls_deliver(wire);
}

bool wire_tls_flush(struct wire *wire) {
    if (wire->tls == NULL)
        return !wire_may_shake(wire) || wire->output.size == 0;
    wire->answer_bytes = 0;
    if (wire->is_finishing)
        tls_session_end(wire->tls);
    else
        tls_session_flush(wire->tls);
    if (tls_session_phase(wire->tls) != TLS_FAILED)
        return true;
    give_up(wire, tls_session_cause(wire->tls));
    return false;
}
