/* host_tls: TLS between a link's socket and the node, which sees only plain text.
 *
 *     accepted --first bytes--+--> TLS handshake --> open    a peer's names go to the node
 *                             +--> plain text, where the settings allow it
 *     dialled --> TLS handshake, where the settings ask for it --> the node hears that it is open
 *
 * The node hears of an accepted link at once, so its limits on connections that have not given the
 * password cover the handshake too.
 */
#ifndef DUNLIN_SERVER_HOST_TLS_H
#define DUNLIN_SERVER_HOST_TLS_H

#include "engine/base/event.h"
#include "engine/base/list.h"
#include "server/client/address.h"
#include "server/daemon/config/tls_config.h"
#include "server/tls/tls_session.h"

struct host;
struct host_link;
struct host_options;

enum { HOST_TLS_CAUSES = 16 };

struct link_tls {
    struct tls_session *session;
    char remote[ADDRESS_TEXT_SIZE];
    uint64_t began, active_at; /* uv_now(); when plain text last passed, in either direction */
};

struct host_tls {
    struct tls_config config;
    uint8_t *plain; /* HOST_READ_BYTES */

    LIST_OF(struct link_id) shaking; /* clients, oldest first; some may be done or gone */
    uint32_t shaking_max;
    uv_timer_t shaking_timer;

    /* Each cause is logged once in a while. */
    struct {
        uint64_t hash, quiet_until;
    } logged[HOST_TLS_CAUSES];

    uv_timer_t redial_timer;
    uint64_t redial_milliseconds;
    uint32_t linked_before, redial_waits; /* when the last outdated link was closed; since then */
    struct instant relinked_at;           /* when that link was seen to be back */
};

/* --- host_tls.c */
/* The first bytes of a link, and all later ones when it has TLS. */
void host_tls_receive(struct host_link *link, struct bytes bytes);
/* Gives the node as much of the received plain text as it wants, and pauses the link if more is
 * left. */
void host_tls_deliver(struct host_link *link);
/* A dialled link is connected. False when it stays plain. */
bool host_tls_dial(struct host_link *link);
/* The other side has closed the socket. True when that has ended a handshake. */
bool host_tls_is_cut_short(struct host_link *link);
/* Encrypts what was gathered. False while the link's output must wait. */
bool host_tls_flush(struct host_link *link);

/* --- host_tls_settings.c */
void host_tls_open(struct host *host, const struct host_options *options);
void host_tls_close(struct host *host);
/* At the start and at each reload. Links that the settings no longer allow are closed. */
void host_tls_configure(struct host *host, const struct tls_config *config);
/* Whether the settings allow an accepted link to stay plain. */
bool host_tls_allows_plain(const struct host_link *link);
/* For a link whose handshake has ended: the settings may have changed meanwhile. */
void host_tls_review(struct host_link *link);
/* Counts a link that has begun or ceased to carry plain text, if it has no TLS. */
void host_tls_count_plain(const struct host_link *link, bool begins);

#endif
