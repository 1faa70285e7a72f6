/* tls_context: a certificate, its key and the trusted authorities, loaded and checked.
 *
 *     struct tls_context *context = tls_context_open(&files, &problem);
 *         -> null: problem.key is "certificate", "key" or "authority"
 *     session = tls_session_open(context, ...);
 *     tls_context_close(context);          // sessions keep what they need of it
 */
#ifndef DUNLIN_SERVER_TLS_CONTEXT_H
#define DUNLIN_SERVER_TLS_CONTEXT_H

#include "engine/base/setting.h"

#include <openssl/types.h>

struct tls_files {
    const char *certificate, *key; /* both null: a client without a certificate */
    const char *authority;         /* null: the system's authorities */
};

struct tls_fingerprint {
    uint8_t bytes[32]; /* SHA-256 of a certificate */
};

/* What a handshake has shown, as values that any thread may keep. */
struct tls_certificates {
    bool has_theirs;
    struct tls_fingerprint their_authority, own;
};

struct tls_context {
    SSL_CTX *ssl;
    /* Seconds since 1970, set by tls_context_check_member(). The authority is the one that has
     * signed the certificate. */
    int64_t certificate_ends, authority_ends;
    struct tls_fingerprint certificate; /* also set by tls_context_check_member() */
    struct buffer authorities;          /* likewise: the fingerprints of all trusted authorities */
};

struct tls_context *tls_context_open(const struct tls_files *files,
                                     struct setting_problem *problem);
/* Checks the certificate as the other members will. */
MUST_USE bool tls_context_check_member(struct tls_context *context, struct bytes name,
                                       struct setting_problem *problem);
/* Returns another reference to the same settings, which must be closed too. */
struct tls_context *tls_context_share(const struct tls_context *context);
/* `context` may be null. */
void tls_context_close(struct tls_context *context);
/* For a member's context. False when the context lacks the authority of the other side's
 * certificate. Checks no signature again, because a reload calls this for every connection. */
bool tls_context_trusts(const struct tls_context *context, const struct tls_certificates *shown);
/* Whether this side has shown the certificate that the context has. */
bool tls_context_shows(const struct tls_context *context, const struct tls_certificates *shown);

/* Reads the first certificate or key of a PEM file. Null, with a sentence, when there is none. */
X509 *tls_read_certificate(const char *path, struct buffer *why);
EVP_PKEY *tls_read_key(const char *path, struct buffer *why);
/* The common name and the DNS names, each as buffer_put_bytes() writes it. */
void tls_put_names(const X509 *certificate, struct buffer *to);
/* Returns zeros for a null certificate. */
struct tls_fingerprint tls_fingerprint_of(const X509 *certificate);
/* When the certificate expires, in seconds since 1970. */
int64_t tls_end_of(const X509 *certificate);
/* "2031-05-04 12:00 UTC" */
void tls_append_time(struct buffer *to, int64_t seconds);
/* What follows "the certificate ", for one of OpenSSL's X509_V_ERR codes. */
void tls_append_verdict(struct buffer *to, long code);
/* The reason of this thread's first OpenSSL error. Clears the errors. */
void tls_append_error(struct buffer *to);

#endif
