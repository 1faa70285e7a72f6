#include "server/tls/tls_session.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <pthread.h>
#include <stdlib.h>

enum {
    RECORD_HEADER_BYTES = 5,
    MESSAGE_HEADER_BYTES = 4,
    HANDSHAKE_BYTES_MAX = 32 << 10,
    KEPT_BYTES = 4 << 10,      /* a larger buffer is given back when it is empty */
    ALERT_BYTES_MAX = 4 << 10, /* that attempts to renegotiate may provoke */
};

struct tls_session {
    SSL *ssl;
    enum tls_role role;
    enum tls_phase phase;
    struct buffer input; /* encrypted */
    size_t taken;        /* of the input, by OpenSSL */
    size_t handshake_bytes, alert_bytes;
    struct buffer unsent; /* plain text */
    struct buffer *output;
    struct buffer cause;
};

static void empty(struct buffer *buffer) {
    if (buffer->capacity > KEPT_BYTES)
        buffer_deinit(buffer);
    buffer_clear(buffer);
}

/* --- OpenSSL reads and writes the session's buffers ------------------------------------------- */

static int read_input(BIO *bio, char *to, size_t room, size_t *size) {
    struct tls_session *session = BIO_get_data(bio);
    size_t left = session->input.size - session->taken;
    *size = left < room ? left : room;
    BIO_clear_retry_flags(bio);
    if (*size == 0) {
        BIO_set_retry_read(bio);
        return 0;
    }
    memcpy(to, session->input.data + session->taken, *size);
    session->taken += *size;
    if (session->taken == session->input.size) {
        session->taken = 0;
        empty(&session->input);
    }
    return 1;
}

static int write_output(BIO *bio, const char *from, size_t size, size_t *written) {
    struct tls_session *session = BIO_get_data(bio);
    buffer_append(session->output, bytes_of(from, size));
    *written = size;
    return 1;
}

static long control(BIO *bio, int command, long number, void *pointer) {
    (void)bio;
    (void)number;
    (void)pointer;
    return command == BIO_CTRL_FLUSH;
}

static BIO_METHOD *buffers;

static void define_buffers(void) {
    buffers = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "buffers");
    CHECK(buffers != NULL);
    BIO_meth_set_read_ex(buffers, read_input);
    BIO_meth_set_write_ex(buffers, write_output);
    BIO_meth_set_ctrl(buffers, control);
}

/* --- failures --------------------------------------------------------------------------------- */

static const struct {
    int reason;
    const char *cause;
} CAUSES[] = {
    {SSL_R_WRONG_VERSION_NUMBER, "it does not speak TLS"},
    {SSL_R_UNSUPPORTED_PROTOCOL, "it offers only versions before TLS 1.2"},
    {SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE, "it shows no certificate, and one is required"},
    {SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED, "it requires a client certificate"},
    {SSL_R_TLSV1_ALERT_UNKNOWN_CA,
     "it does not trust the authority of the certificate shown to it"},
    {SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED,
     "it finds that the certificate shown to it has expired"},
    {SSL_R_SSLV3_ALERT_BAD_CERTIFICATE,
     "it refuses the certificate shown to it: compare the host name and the clocks"},
};

static void fail(struct tls_session *session, const char *cause) {
    session->phase = TLS_FAILED;
    text_append(&session->cause, cause);
}

static void fail_by_verdict(struct tls_session *session, long verdict) {
    fail(session, "its certificate ");
    tls_append_verdict(&session->cause, verdict);
}

/* Each of OpenSSL's libraries numbers its reasons by itself. */
static const char *known_cause(unsigned long error) {
    for (size_t i = 0; i < sizeof CAUSES / sizeof CAUSES[0]; i++) {
        if (ERR_GET_LIB(error) == ERR_LIB_SSL && CAUSES[i].reason == ERR_GET_REASON(error))
            return CAUSES[i].cause;
    }
    return NULL;
}

static void fail_by_error(struct tls_session *session) {
    long verdict = SSL_get_verify_result(session->ssl);
    const char *known = known_cause(ERR_peek_error());
    if (verdict != X509_V_OK) {
        fail_by_verdict(session, verdict);
    } else if (known != NULL) {
        fail(session, known);
    } else {
        fail(session, "");
        tls_append_error(&session->cause);
    }
    ERR_clear_error();
}

/* After a call that has not succeeded. SSL_get_error() looks at the errors of the whole thread, so
 * they are cleared before every call: another session may have left some. */
static void take_outcome(struct tls_session *session, int result) {
    int error = SSL_get_error(session->ssl, result);
    if (error == SSL_ERROR_ZERO_RETURN && session->phase == TLS_OPEN)
        session->phase = TLS_ENDED;
    else if (error == SSL_ERROR_ZERO_RETURN)
        fail(session, "it ends the handshake");
    else if (error != SSL_ERROR_WANT_READ)
        fail_by_error(session);
}

/* --- opening ---------------------------------------------------------------------------------- */

static void expect_host(struct tls_session *session, const char *host) {
    X509_VERIFY_PARAM *checks = SSL_get0_param(session->ssl);
    if (X509_VERIFY_PARAM_set1_ip_asc(checks, host) == 1)
        return;
    ERR_clear_error();
    if (host[0] == 0 || X509_VERIFY_PARAM_set1_host(checks, host, 0) != 1 ||
        SSL_set_tlsext_host_name(session->ssl, host) != 1)
        fail(session, "a certificate cannot have such a host name");
    ERR_clear_error();
}

struct tls_session *tls_session_open(const struct tls_context *context, enum tls_role role,
                                     const char *host, struct buffer *output) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, define_buffers);
    struct tls_session *session = memory_allocate_zeroed(1, sizeof *session);
    *session = (struct tls_session){.ssl = SSL_new(context->ssl), .role = role, .output = output};
    BIO *bio = session->ssl == NULL ? NULL : BIO_new(buffers);
    if (bio == NULL) {
        ERR_clear_error();
        fail(session, "there is no memory for it");
        return session;
    }
    BIO_set_data(bio, session);
    SSL_set_bio(session->ssl, bio, bio);
    bool is_optional = role == TLS_SERVES_ANYONE;
    SSL_set_verify(session->ssl,
                   SSL_VERIFY_PEER | (is_optional ? 0 : SSL_VERIFY_FAIL_IF_NO_PEER_CERT), NULL);
    /* There are thousands of clients, and most are idle. */
    if (is_optional || role == TLS_SERVES_CERTIFIED)
        SSL_set_mode(session->ssl, SSL_MODE_RELEASE_BUFFERS);
    if (role == TLS_DIALS)
        SSL_set_connect_state(session->ssl);
    else
        SSL_set_accept_state(session->ssl);
    if (host != NULL)
        expect_host(session, host);
    return session;
}

void tls_session_close(struct tls_session *session) {
    if (session == NULL)
        return;
    SSL_free(session->ssl);
    buffer_deinit(&session->input);
    buffer_deinit(&session->unsent);
    buffer_deinit(&session->cause);
    memory_release(session);
}

enum tls_phase tls_session_phase(const struct tls_session *session) {
    return session->phase;
}

struct bytes tls_session_cause(const struct tls_session *session) {
    return buffer_bytes(&session->cause);
}

/* --- input ------------------------------------------------------------------------------------ */

void tls_session_feed(struct tls_session *session, struct bytes received) {
    buffer_append(&session->input, received);
}

/* OpenSSL allocates what a ClientHello announces, up to 128 KiB, before it has arrived. Layout:
 * RFC 8446, 5.1 and 4. */
static bool may_read_hello(struct tls_session *session) {
    if (session->input.size < RECORD_HEADER_BYTES + MESSAGE_HEADER_BYTES)
        return false;
    const uint8_t *head = session->input.data;
    int record = head[3] << 8 | head[4], hello = head[6] << 16 | head[7] << 8 | head[8];
    if (record < MESSAGE_HEADER_BYTES || hello > TLS_RECORD_BYTES)
        fail(session, "its first message is malformed or too large");
    return session->phase == TLS_HANDSHAKE;
}

/* The dialling side of a link has only been checked as a client so far. */
static void check_member(struct tls_session *session) {
    if (X509_check_purpose(SSL_get0_peer_certificate(session->ssl), X509_PURPOSE_SSL_SERVER, 0) !=
        1)
        fail_by_verdict(session, X509_V_ERR_INVALID_PURPOSE);
}

void tls_session_shake(struct tls_session *session) {
    bool awaits_hello = session->role != TLS_DIALS && session->handshake_bytes == 0;
    if (session->phase != TLS_HANDSHAKE || (awaits_hello && !may_read_hello(session)))
        return;
    size_t before = session->input.size - session->taken;
    ERR_clear_error();
    int result = SSL_do_handshake(session->ssl);
    session->handshake_bytes += before - (session->input.size - session->taken);
    if (result == 1)
        session->phase = TLS_OPEN;
    else
        take_outcome(session, result);
    if (session->phase == TLS_HANDSHAKE && session->handshake_bytes > HANDSHAKE_BYTES_MAX)
        fail(session, "its handshake is too large");
    if (session->phase == TLS_OPEN && session->role == TLS_SERVES_MEMBER)
        check_member(session);
}

bool tls_session_has_input(const struct tls_session *session) {
    return session->phase == TLS_OPEN && (session->input.size > 0 || SSL_pending(session->ssl) > 0);
}

size_t tls_session_read(struct tls_session *session, uint8_t *to, size_t room) {
    size_t size = 0, output_before = session->output->size;
    while (size < room && tls_session_has_input(session)) {
        size_t part = 0;
        ERR_clear_error();
        if (SSL_read_ex(session->ssl, to + size, room - size, &part) != 1) {
            take_outcome(session, 0);
            break;
        }
        size += part;
    }
    /* Each attempt to renegotiate is answered by an alert. TLS 1.3 has none: there the output
     * answers key updates, of which a long connection may have any number. */
    if (SSL_version(session->ssl) < TLS1_3_VERSION)
        session->alert_bytes += session->output->size - output_before;
    if (session->alert_bytes > ALERT_BYTES_MAX && session->phase == TLS_OPEN)
        fail(session, "it keeps asking for another handshake");
    return size;
}

/* --- output ----------------------------------------------------------------------------------- */

static bool can_write(const struct tls_session *session) {
    return (session->phase == TLS_OPEN || session->phase == TLS_ENDED) &&
           (SSL_get_shutdown(session->ssl) & SSL_SENT_SHUTDOWN) == 0;
}

static void seal(struct tls_session *session, struct bytes plain) {
    size_t written;
    if (plain.size == 0 || !can_write(session))
        return;
    ERR_clear_error();
    if (SSL_write_ex(session->ssl, plain.data, plain.size, &written) != 1)
        fail_by_error(session);
}

void tls_session_send(struct tls_session *session, struct bytes plain) {
    if (!can_write(session) || session->unsent.size + plain.size < TLS_RECORD_BYTES) {
        buffer_append(&session->unsent, plain);
        return;
    }
    tls_session_flush(session);
    seal(session, plain);
}

void tls_session_flush(struct tls_session *session) {
    if (session->phase == TLS_HANDSHAKE)
        return;
    seal(session, buffer_bytes(&session->unsent));
    empty(&session->unsent);
}

size_t tls_session_unsent(const struct tls_session *session) {
    return session->unsent.size;
}

void tls_session_end(struct tls_session *session) {
    tls_session_flush(session);
    if (can_write(session) && SSL_shutdown(session->ssl) < 0)
        ERR_clear_error();
}

/* --- certificates ----------------------------------------------------------------------------- */

static bool has_certificate(const struct tls_session *session) {
    return SSL_get0_peer_certificate(session->ssl) != NULL;
}

void tls_session_put_names(const struct tls_session *session, struct buffer *to) {
    if (has_certificate(session))
        tls_put_names(SSL_get0_peer_certificate(session->ssl), to);
}

struct tls_certificates tls_session_certificates(const struct tls_session *session) {
    struct tls_certificates shown = {.has_theirs = has_certificate(session),
                                     .own = tls_fingerprint_of(SSL_get_certificate(session->ssl))};
    if (shown.has_theirs) {
        const STACK_OF(X509) *chain = SSL_get0_verified_chain(session->ssl);
        shown.their_authority = tls_fingerprint_of(sk_X509_value(chain, sk_X509_num(chain) - 1));
    }
    return shown;
}
