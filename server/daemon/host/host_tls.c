#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"
#include "server/text/quoting.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/node/client/session/strangers.h"

#include <stdlib.h>

enum { QUIET_MILLISECONDS = 10000, SHAKING_LOOK_MILLISECONDS = 1000, TLS_MINOR_MAX = 4 };

/* A handshake record begins with these and a minor version from 1 (RFC 8446, 5.1). No Redis command
 * does, and as the size of a peer's first frame they would be too large. */
static const uint8_t HELLO[] = {22, 3};
/* A fatal protocol_version alert: the answer to a peer that dials in plain text. */
static const uint8_t ALERT[] = {21, 3, 3, 0, 2, 2, 70};

/* --- failures --------------------------------------------------------------------------------- */

static bool may_log(struct host *host, uint64_t hash) {
    uint64_t now = uv_now(&host->loop);
    int unused = -1;
    for (int i = 0; i < HOST_TLS_CAUSES; i++) {
        if (host->tls.logged[i].quiet_until <= now)
            unused = i;
        else if (host->tls.logged[i].hash == hash)
            return false;
    }
    if (unused < 0)
        return false;
    host->tls.logged[unused].hash = hash;
    host->tls.logged[unused].quiet_until = now + QUIET_MILLISECONDS;
    return true;
}

static void log_failure(struct host_link *link, struct bytes cause) {
    char found[ADDRESS_TEXT_SIZE];
    const char *remote = link->tls != NULL ? link->tls->remote : found;
    if (link->tls == NULL)
        address_of_peer(&link->socket, found);
    const char *who = link->is_dialled  ? "the peer at"
                      : link->is_client ? "a client from"
                                        : "a peer from";
    if (!may_log(link->host,
                 hash_mix(hash64(cause), hash64(bytes_of_text(link->is_dialled ? remote : who)))))
        return;
    struct buffer line = {0};
    append_format(&line, "TLS with %s %s fails: ", who, remote);
    buffer_append(&line, cause);
    note_print(NOTE_WARNING, buffer_bytes(&line));
    buffer_deinit(&line);
}

/* The output holds an alert or an error reply. It is sent if the socket takes it at once. */
static void give_up(struct host_link *link, struct bytes cause) {
    log_failure(link, cause);
    uv_buf_t last = uv_buf_init((char *)link->output.data, (unsigned)link->output.size);
    if (last.len > 0)
        (void)uv_try_write((uv_stream_t *)&link->socket, &last, 1);
    host_lose_link(link);
}

static void fail_handshake(struct host_link *link, struct bytes cause) {
    link->host->report.tls_handshakes_failed++;
    give_up(link, cause);
}

static void refuse(struct host_link *link, struct bytes answer, const char *cause) {
    buffer_clear(&link->output);
    buffer_append(&link->output, answer);
    fail_handshake(link, bytes_of_text(cause));
}

static bool is_shaking(const struct host_link *link) {
    return link != NULL && link->tls != NULL && !link->is_lost &&
           tls_session_phase(link->tls->session) == TLS_HANDSHAKE;
}

bool host_tls_is_cut_short(struct host_link *link) {
    if (!is_shaking(link))
        return false;
    fail_handshake(link, bytes_of_text("it closes the connection during the handshake"));
    return true;
}

/* --- clients' handshakes are bounded in number and time, also where no password is set -------- */

static void end_surplus_handshakes(struct host *host) {
    struct host_tls *tls = &host->tls;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < tls->shaking.count; i++) {
        struct host_link *link = id_map_get(&host->links, tls->shaking.items[i].value);
        if (!is_shaking(link))
            continue;
        if (uv_now(&host->loop) - link->tls->began >= (uint64_t)STRANGER_PATIENCE_SECONDS * 1000)
            fail_handshake(link, bytes_of_text("its handshake takes too long"));
        else
            tls->shaking.items[kept++] = link->id;
    }
    tls->shaking.count = kept;
    if (kept > tls->shaking_max)
        fail_handshake(id_map_get(&host->links, tls->shaking.items[0].value),
                       bytes_of_text("too many handshakes are under way, and it is the oldest"));
}

static void on_shaking_timer(uv_timer_t *timer) {
    struct host *host = timer->data;
    end_surplus_handshakes(host);
    if (host->tls.shaking.count == 0)
        uv_timer_stop(timer);
}

static void watch_handshake(struct host_link *link) {
    struct host_tls *tls = &link->host->tls;
    *LIST_ADD(&tls->shaking) = link->id;
    if (tls->shaking.count > tls->shaking_max)
        end_surplus_handshakes(link->host);
    if (!uv_is_active((uv_handle_t *)&tls->shaking_timer))
        uv_timer_start(&tls->shaking_timer, on_shaking_timer, SHAKING_LOOK_MILLISECONDS,
                       SHAKING_LOOK_MILLISECONDS);
}

/* --- the handshake ---------------------------------------------------------------------------- */

static void begin(struct host_link *link, enum tls_role role) {
    link->tls = calloc(1, sizeof *link->tls);
    CHECK(link->tls != NULL);
    link->tls->session =
        tls_session_open(link->host->tls.config.context, role, NULL, &link->output);
    link->tls->began = uv_now(&link->host->loop);
    address_of_peer(&link->socket, link->tls->remote);
    /* The node may have refused the client already. */
    tls_session_send(link->tls->session, buffer_bytes(&link->output));
    buffer_clear(&link->output);
}

/* The node compares the names with the member that it has dialled, or that greets it. */
static void tell_names(struct host_link *link) {
    struct buffer names = {0};
    tls_session_put_names(link->tls->session, &names);
    struct event event = {
        .kind = EVENT_LINK_OPENED, .link = link->id, .bytes = buffer_bytes(&names)};
    if (names.size == 0)
        give_up(link, bytes_of_text("its certificate has no name"));
    else if (!link->close_after_output)
        host_step(link->host, &event);
    buffer_deinit(&names);
}

static void shake(struct host_link *link) {
    struct tls_session *session = link->tls->session;
    tls_session_shake(session);
    host_mark_dirty(link);
    if (tls_session_phase(session) == TLS_FAILED)
        fail_handshake(link, tls_session_cause(session));
    if (tls_session_phase(session) != TLS_OPEN)
        return;
    link->is_secured = true;
    link->host->report.tls_handshakes++;
    link->tls->active_at = uv_now(&link->host->loop);
    host_tls_review(link);
    if (!link->is_client && !link->is_lost)
        tell_names(link);
}

bool host_tls_dial(struct host_link *link) {
    if (link->host->tls.config.settings.peers == TLS_PEERS_ACCEPT)
        return false;
    begin(link, TLS_DIALS);
    shake(link);
    return true;
}

/* --- the first bytes -------------------------------------------------------------------------- */

static void accept_tls(struct host_link *link) {
    const struct tls_config *config = &link->host->tls.config;
    if (config->context == NULL) {
        refuse(link, bytes_of_text("-ERR this node has no TLS\r\n"),
               "it speaks TLS, and this node has no `tls` settings");
        return;
    }
    begin(link, !link->is_client                                      ? TLS_SERVES_MEMBER
                : config->settings.clients == TLS_CLIENTS_CERTIFICATE ? TLS_SERVES_CERTIFIED
                                                                      : TLS_SERVES_ANYONE);
    tls_session_feed(link->tls->session, bytes_of(HELLO, link->sniffed));
    if (link->is_client)
        watch_handshake(link);
}

static void accept_plain(struct host_link *link) {
    if (host_tls_allows_plain(link)) {
        host_give_bytes(link, bytes_of(HELLO, link->sniffed));
        host_mark_dirty(link);
        return;
    }
    refuse(link,
           link->is_client ? bytes_of_text("-ERR this port requires TLS: connect with --tls\r\n")
                           : bytes_of(ALERT, sizeof ALERT),
           "it sends plain text, and this port requires TLS");
}

/* False while the bytes so far may begin either. */
static bool sniff(struct host_link *link, struct bytes bytes) {
    size_t at = 0;
    while (at < bytes.size && link->sniffed + at < sizeof HELLO &&
           bytes.data[at] == HELLO[link->sniffed + at])
        at++;
    if (at == bytes.size) {
        link->sniffed = (uint8_t)(link->sniffed + at);
        return false;
    }
    link->is_sniffed = true;
    if (link->sniffed + at == sizeof HELLO && bytes.data[at] > 0 && bytes.data[at] <= TLS_MINOR_MAX)
        accept_tls(link);
    else
        accept_plain(link);
    return true;
}

static void take_first_answer(struct host_link *link, struct bytes bytes) {
    link->is_sniffed = true;
    if (bytes_equal(bytes, bytes_of(ALERT, sizeof ALERT)))
        refuse(link, (struct bytes){0}, "it requires TLS, and this node dials in plain text");
}

/* --- an open link ----------------------------------------------------------------------------- */

/* The kernel takes close_notify for data, so it sees no silence before the end. */
static void end_input(struct host_link *link) {
    uv_os_fd_t descriptor = -1;
    if (!link->is_client || uv_fileno((uv_handle_t *)&link->socket, &descriptor) != 0) {
        host_lose_link(link);
        return;
    }
    uint64_t quiet = uv_now(&link->host->loop) - link->tls->active_at;
    uint64_t since_end = host_socket_milliseconds_since_data(descriptor);
    host_end_input(link, duration_of_milliseconds(quiet > since_end ? quiet - since_end : 0));
}

void host_tls_deliver(struct host_link *link) {
    struct host *host = link->host;
    struct tls_session *session = link->tls->session;
    while (tls_session_has_input(session) && !link->is_closed && !link->is_lost) {
        size_t room = host_wanted_bytes(link);
        if (room == 0) {
            host_pause_link(link);
            return;
        }
        size_t size = tls_session_read(session, host->tls.plain, room);
        if (size > 0)
            link->tls->active_at = uv_now(&host->loop);
        host_give_bytes(link, bytes_of(host->tls.plain, size));
    }
    if (link->is_closed || link->is_lost)
        return;
    if (tls_session_phase(session) == TLS_ENDED) {
        end_input(link);
    } else if (tls_session_phase(session) == TLS_FAILED) {
        /* In TLS 1.3 the dialling side hears only now that its certificate was refused. */
        host->report.tls_handshakes_failed += link->is_dialled && !link->has_heard;
        give_up(link, tls_session_cause(session));
    }
}

void host_tls_receive(struct host_link *link, struct bytes bytes) {
    if (link->tls == NULL && link->is_dialled)
        take_first_answer(link, bytes);
    else if (link->tls == NULL && !sniff(link, bytes))
        return;
    if (link->is_lost || link->is_closed)
        return;
    if (link->tls == NULL) {
        host_give_bytes(link, bytes);
        return;
    }
    tls_session_feed(link->tls->session, bytes);
    if (!link->is_secured)
        shake(link);
    host_tls_deliver(link);
}

bool host_tls_flush(struct host_link *link) {
    if (link->tls == NULL) {
        bool may_want_tls =
            !link->is_sniffed && !link->is_dialled && link->host->tls.config.context != NULL;
        return !may_want_tls || link->output.size == 0;
    }
    struct tls_session *session = link->tls->session;
    if (link->close_after_output)
        tls_session_end(session);
    else
        tls_session_flush(session);
    if (tls_session_phase(session) != TLS_FAILED)
        return true;
    give_up(link, tls_session_cause(session));
    return false;
}
