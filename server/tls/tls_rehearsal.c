#include "server/tls/tls_rehearsal.h"

#include "engine/base/text.h"
#include "server/tls/tls_session.h"

enum { FLIGHTS_MAX = 8 }; /* a handshake has at most five */

bool tls_rehearse(const struct tls_context *context, struct buffer *why) {
    struct buffer sent[2] = {0};
    struct tls_session *sides[2] = {tls_session_open(context, TLS_DIALS, NULL, &sent[0]),
                                    tls_session_open(context, TLS_SERVES_MEMBER, NULL, &sent[1])};
    struct bytes cause = {0};
    for (uint32_t flight = 0; flight < FLIGHTS_MAX && cause.size == 0; flight++) {
        struct tls_session *side = sides[flight % 2];
        struct buffer *received = &sent[1 - flight % 2];
        tls_session_feed(side, buffer_bytes(received));
        buffer_clear(received);
        tls_session_shake(side);
        cause = tls_session_cause(side);
    }
    bool links = tls_session_phase(sides[0]) == TLS_OPEN && tls_session_phase(sides[1]) == TLS_OPEN;
    if (!links) {
        text_append(why, "no member could link with this node, because a handshake fails (");
        buffer_append(why, cause);
        text_append(why, "): make a new authority and certificate, as `dunlin certificate` does");
    }
    for (uint32_t i = 0; i < 2; i++) {
        tls_session_close(sides[i]);
        buffer_deinit(&sent[i]);
    }
    return links;
}
