/* host_tls: which links may stay under the TLS settings, and what is logged of those that fail.
 * Their wires do the handshakes and the encryption (server/daemon/wire/wire_tls.c).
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
    bool is_used;    /* false: plain text, so far */
    bool is_secured; /* the link's handshake has succeeded */
    uint64_t began;  /* uv_now() */
    struct tls_certificates certificates;
};

struct host_tls {
    struct tls_config config;

    LIST_OF(struct link_id) shaking; /* clients in a handshake, oldest first; may be stale */
    uint32_t shaking_max;
    uv_timer_t shaking_timer;

    /* Each cause is logged once in a while. */
    struct {
        uint64_t hash, quiet_until;
    } logged[HOST_TLS_CAUSES];

    uv_timer_t redial_timer;
    uint64_t redial_milliseconds;
    /* Usable members when the last outdated link was closed; waits since then. */
    uint32_t linked_before, redial_waits;
    struct instant relinked_at; /* when that link was seen to be back */
};

/* --- host_tls.c */
/* These handle a wire's reports: WIRE_SHAKES, WIRE_SECURED, and WIRE_GONE with a cause. */
void host_tls_begin(struct host_link *link);
void host_tls_secure(struct host_link *link, struct bytes facts);
void host_tls_fail(struct host_link *link, struct bytes cause);

/* --- host_tls_settings.c */
void host_tls_open(struct host *host, const struct host_options *options);
void host_tls_close(struct host *host);
/* At the start and at each reload. Links that the settings no longer allow are closed. */
void host_tls_configure(struct host *host, const struct tls_config *config);
/* Checks a link against the current settings, once it is known whether the link uses TLS. */
void host_tls_review(struct host_link *link);
/* Counts a link that has begun or ceased to carry plain text, if it has no TLS. */
void host_tls_count_plain(const struct host_link *link, bool begins);

#endif
