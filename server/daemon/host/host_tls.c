#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"
#include "server/text/quoting.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/node/client/session/strangers.h"

enum { QUIET_MILLISECONDS = 10000, SHAKING_LOOK_MILLISECONDS = 1000 };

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
    const char *remote = link->remote;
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

/* In TLS 1.3 the dialling side hears only after its handshake that its certificate was refused. */
void host_tls_fail(struct host_link *link, struct bytes cause) {
    link->host->report.tls_handshakes_failed +=
        !link->tls.is_secured || (link->is_dialled && !link->has_heard);
    log_failure(link, cause);
}

static void fail_handshake(struct host_link *link, enum close_reason reason, const char *cause) {
    host_tls_fail(link, bytes_of_text(cause));
    host_drop_link(link, reason);
}

static bool is_shaking(const struct host_link *link) {
    return link != NULL && link->tls.is_used && !link->tls.is_secured && !link->is_lost;
}

/* --- clients' handshakes are bounded in number and time, also where no password is set -------- */

static void end_surplus_handshakes(struct host *host) {
    struct host_tls *tls = &host->tls;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < tls->shaking.count; i++) {
        struct host_link *link = id_map_get(&host->links, tls->shaking.items[i].value);
        if (!is_shaking(link))
            continue;
        if (uv_now(&host->loop) - link->tls.began >= (uint64_t)STRANGER_PATIENCE_SECONDS * 1000)
            fail_handshake(link, CLOSE_TLS_TIMEOUT, "its handshake takes too long");
        else
            tls->shaking.items[kept++] = link->id;
    }
    tls->shaking.count = kept;
    if (kept > tls->shaking_max)
        fail_handshake(id_map_get(&host->links, tls->shaking.items[0].value), CLOSE_TLS_LIMIT,
                       "too many handshakes are under way, and it is the oldest");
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

void host_tls_begin(struct host_link *link) {
    link->tls = (struct link_tls){.is_used = true, .began = uv_now(&link->host->loop)};
    if (link->is_client)
        watch_handshake(link);
}

/* The node compares the names with the member that it has dialled, or that greets it. */
static void tell_names(struct host_link *link, struct bytes names) {
    if (names.size == 0) {
        log_failure(link, bytes_of_text("its certificate has no name"));
        host_drop_link(link, CLOSE_TLS_ERROR);
    } else if (!link->close_after_output) {
        host_step(link->host,
                  &(struct event){.kind = EVENT_LINK_OPENED, .link = link->id, .bytes = names});
    }
}

void host_tls_secure(struct host_link *link, struct bytes facts) {
    size_t size = sizeof link->tls.certificates;
    CHECK(is_shaking(link) && facts.size >= size);
    memcpy(&link->tls.certificates, facts.data, size);
    link->tls.is_secured = true;
    link->host->report.tls_handshakes++;
    host_tls_review(link);
    if (!link->is_client && !link->is_lost)
        tell_names(link, bytes_slice(facts, size, facts.size - size));
}
