/* The TLS settings in force, and what happens to open links when a reload changes them.
 *
 * An accepted link that the settings no longer allow is closed at once. The node is asked to
 * replace the dialled ones (coordinator/relink.h): one at a time, because it needs the others for
 * its quorums.
 */
#include "server/daemon/config/server_config.h"
#include "server/daemon/host/host_internal.h"
#include "server/log/notes.h"

#include "engine/base/text.h"
#include "engine/node/client/session/strangers.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/coordinator/quorum/reach.h"

enum {
    REDIAL_MARGIN_MILLISECONDS = 100,
    REDIAL_WAITS_MAX = 30, /* for a member that does not come back */
};

static bool may_stay(const struct host_link *link) {
    const struct tls_config *config = &link->host->tls.config;
    if (!link->tls.is_used)
        return !link->has_heard || tls_config_allows_plain(config, link->is_client);
    if (!link->tls.is_secured || config->context == NULL)
        return true;
    bool needs_certificate = config->settings.clients == TLS_CLIENTS_CERTIFICATE;
    return link->tls.certificates.has_theirs
               ? tls_context_trusts(config->context, &link->tls.certificates)
               : !needs_certificate;
}

/* A new certificate is shown at once, so that the old one's authority can be dropped later. */
static bool is_outdated(const struct host_link *link) {
    const struct tls_config *config = &link->host->tls.config;
    if (!link->is_dialled || !link->connected || link->is_lost || link->close_after_output)
        return false;
    bool wants_tls = config->settings.peers != TLS_PEERS_ACCEPT;
    if (!link->tls.is_used || !wants_tls)
        return wants_tls != link->tls.is_used;
    return link->tls.is_secured && (!tls_context_shows(config->context, &link->tls.certificates) ||
                                    !tls_context_trusts(config->context, &link->tls.certificates));
}

/* The link that was closed last is back only when the node sends requests on it. Until then they
 * went without it, and those must not lose a second link. */
static bool has_recovered(struct host *host) {
    struct host_tls *tls = &host->tls;
    if (tls->linked_before == 0)
        return true;
    if (node_count_usable(host->node) < tls->linked_before)
        return false;
    tls->relinked_at = instant_earlier(tls->relinked_at, host_now());
    return !node_has_request_before(host->node, tls->relinked_at);
}

static void on_redial_timer(uv_timer_t *timer) {
    struct host *host = timer->data;
    struct host_tls *tls = &host->tls;
    if (!has_recovered(host) && tls->redial_waits++ < REDIAL_WAITS_MAX)
        return;
    struct host_link *link, *outdated = NULL;
    size_t position = 0;
    uint64_t id;
    while ((link = id_map_next(&host->links, &position, &id)) != NULL) {
        if (is_outdated(link))
            outdated = link;
    }
    tls->redial_waits = 0;
    tls->relinked_at = INSTANT_NEVER;
    tls->linked_before = outdated == NULL ? 0 : node_count_usable(host->node);
    if (outdated != NULL) {
        host_step(host, &(struct event){.kind = EVENT_LINK_OUTDATED, .link = outdated->id});
        return;
    }
    uv_timer_stop(timer);
    note_print(NOTE_INFO, bytes_of_text("has closed its last link with the old TLS settings"));
}

void host_tls_review(struct host_link *link) {
    struct host_tls *tls = &link->host->tls;
    if (!link->is_dialled && !may_stay(link))
        host_drop_link(link, CLOSE_TLS_SETTINGS);
    else if (is_outdated(link) && !uv_is_active((uv_handle_t *)&tls->redial_timer))
        uv_timer_start(&tls->redial_timer, on_redial_timer, 0, tls->redial_milliseconds);
}

static void log_settings(const struct tls_config *config) {
    static const char *const PEERS[] = {"accept", "dial", "require"};
    static const char *const CLIENTS[] = {"accept", "require", "certificate"};
    struct buffer line = {0};
    text_append(&line, "uses TLS (peers: ");
    text_append(&line, PEERS[config->settings.peers]);
    text_append(&line, ", clients: ");
    text_append(&line, CLIENTS[config->settings.clients]);
    text_append(&line, "); its certificate ends on ");
    tls_append_time(&line, config->context->certificate_ends);
    text_append(&line, ", its authority on ");
    tls_append_time(&line, config->context->authority_ends);
    note_print(NOTE_INFO, buffer_bytes(&line));
    buffer_deinit(&line);
}

static void log_closed(uint32_t count) {
    struct buffer line = {0};
    text_append(&line, "closes connections that the new TLS settings do not allow: ");
    text_append_u64(&line, count);
    note_print(NOTE_WARNING, buffer_bytes(&line));
    buffer_deinit(&line);
}

static void report_ends(struct host_report *report, const struct tls_context *context) {
    report->authority_ends = context == NULL ? 0 : (uint64_t)context->authority_ends;
    report->certificate_ends = context == NULL ? 0 : (uint64_t)context->certificate_ends;
    if (report->certificate_ends > report->authority_ends)
        report->certificate_ends = report->authority_ends;
}

void host_tls_configure(struct host *host, const struct tls_config *config) {
    if (config->context == NULL && host->tls.config.context != NULL)
        note_print(NOTE_WARNING, bytes_of_text("no longer uses TLS"));
    tls_context_close(host->tls.config.context);
    host->tls.config = *config;
    if (config->context != NULL) {
        host->tls.config.context = tls_context_share(config->context);
        log_settings(config);
    }
    io_threads_use_tls(host->io, config);
    report_ends(&host->report, config->context);
    uint32_t lost_before = host->lost.count;
    struct host_link *link;
    size_t position = 0;
    uint64_t id;
    while ((link = id_map_next(&host->links, &position, &id)) != NULL)
        host_tls_review(link);
    if (host->lost.count > lost_before)
        log_closed(host->lost.count - lost_before);
}

void host_tls_open(struct host *host, const struct host_options *options) {
    struct host_tls *tls = &host->tls;
    uint64_t fit = options->node->memory_bytes_max / STRANGERS_MEMORY_SHARE / STRANGER_BYTES;
    tls->shaking_max = fit < STRANGERS_MAX ? (uint32_t)fit : STRANGERS_MAX;
    tls->redial_milliseconds =
        2 * (options->node->reconnect_after.nanoseconds / 1000000) + REDIAL_MARGIN_MILLISECONDS;
    uv_timer_init(&host->loop, &tls->shaking_timer);
    uv_timer_init(&host->loop, &tls->redial_timer);
    tls->shaking_timer.data = tls->redial_timer.data = host;
    host_tls_configure(host, &options->source.started->tls);
}

void host_tls_close(struct host *host) {
    tls_context_close(host->tls.config.context);
    LIST_DEINIT(&host->tls.shaking);
}

void host_tls_count_plain(const struct host_link *link, bool begins) {
    struct host_report *report = &link->host->report;
    uint64_t *count = link->is_client ? &report->plain_client_links : &report->plain_peer_links;
    if (!link->tls.is_used)
        *count = begins ? *count + 1 : *count - 1;
}
