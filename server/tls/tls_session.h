/* tls_session: one TLS connection as a transform of bytes. It knows no socket and never blocks.
 *
 *     socket --> tls_session_feed() --> tls_session_shake(), then tls_session_read() --> plain text
 *     plain text --> tls_session_send(), tls_session_flush() --> the caller's output --> socket
 *
 * Every call may append to the output. Small sends are gathered until the flush, because a record
 * costs far more than a byte.
 */
#ifndef DUNLIN_SERVER_TLS_SESSION_H
#define DUNLIN_SERVER_TLS_SESSION_H

#include "server/tls/tls_context.h"

enum { TLS_RECORD_BYTES = 16 << 10 };

enum tls_role {
    TLS_SERVES_ANYONE,    /* a certificate is optional, but one that is shown must be valid */
    TLS_SERVES_CERTIFIED, /* a client must show a certificate */
    TLS_SERVES_MEMBER,    /* the other side must show a node's certificate */
    TLS_DIALS,
};

enum tls_phase { TLS_HANDSHAKE, TLS_OPEN, TLS_ENDED /* by close_notify */, TLS_FAILED };

struct tls_session;

/* `host`, unless null, is the name or address that the dialled side's certificate must have. */
struct tls_session *tls_session_open(const struct tls_context *context, enum tls_role role,
                                     const char *host, struct buffer *output);
/* `session` may be null. */
void tls_session_close(struct tls_session *session);
enum tls_phase tls_session_phase(const struct tls_session *session);
/* Why the session has failed. In the sentence, "it" is the other side. */
struct bytes tls_session_cause(const struct tls_session *session);

void tls_session_feed(struct tls_session *session, struct bytes received);
/* Takes the handshake as far as the input allows. */
void tls_session_shake(struct tls_session *session);
/* Returns the number of decrypted bytes. What does not fit stays in the session, and so does what
 * follows a record without data, such as a key update. */
size_t tls_session_read(struct tls_session *session, uint8_t *to, size_t room);
bool tls_session_has_input(const struct tls_session *session);

void tls_session_send(struct tls_session *session, struct bytes plain);
/* During the handshake, plain text keeps waiting. */
void tls_session_flush(struct tls_session *session);
size_t tls_session_unsent(const struct tls_session *session);
/* Flushes, and sends close_notify once. */
void tls_session_end(struct tls_session *session);

/* Appends the other side's names as tls_put_names() does; nothing if it showed no certificate. */
void tls_session_put_names(const struct tls_session *session, struct buffer *to);
/* After the handshake. */
struct tls_certificates tls_session_certificates(const struct tls_session *session);

#endif
