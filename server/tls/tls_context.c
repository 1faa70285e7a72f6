#include "server/tls/tls_context.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "server/text/quoting.h"
#include "server/yaml/tls_settings.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

enum { CHAIN_BYTES_MAX = 16 << 10, NAME_BYTES_SHOWN = 255 };

#define ROW(...) SETTING_AS_ROW(tls_settings, __VA_ARGS__)
static const struct setting_row ROWS[] = {TLS_SETTINGS(ROW)};
const struct setting_table TLS_TABLE = SETTING_TABLE(ROWS);

void tls_append_error(struct buffer *to) {
    const char *reason = ERR_reason_error_string(ERR_peek_error());
    text_append(to, reason != NULL ? reason : "unknown error");
    ERR_clear_error();
}

void tls_append_verdict(struct buffer *to, long code) {
    switch (code) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        text_append(to, "has expired, or its authority has");
        break;
    case X509_V_ERR_CERT_NOT_YET_VALID:
        text_append(to, "is not valid yet: compare the clocks");
        break;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        text_append(to, "is not signed by a trusted authority");
        break;
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
        text_append(to, "does not name the host that was dialled");
        break;
    case X509_V_ERR_INVALID_PURPOSE:
        text_append(to, "is not for this use: a node needs serverAuth and clientAuth, a client "
                        "clientAuth");
        break;
    default:
        append_format(to, "is not valid: %s", X509_verify_cert_error_string(code));
    }
}

int64_t tls_end_of(const X509 *certificate) {
    struct tm utc;
    return ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &utc) == 1 ? timegm(&utc) : 0;
}

void tls_append_time(struct buffer *to, int64_t seconds) {
    struct tm utc;
    char text[40];
    gmtime_r(&(time_t){seconds}, &utc);
    buffer_append(to, bytes_of(text, strftime(text, sizeof text, "%Y-%m-%d %H:%M UTC", &utc)));
}

static void put_name(const ASN1_STRING *name, struct buffer *to) {
    unsigned char *text = NULL;
    int size = ASN1_STRING_to_UTF8(&text, name);
    if (size > 0)
        buffer_put_bytes(to, bytes_of(text, (size_t)size));
    OPENSSL_free(text);
}

void tls_put_names(const X509 *certificate, struct buffer *to) {
    const X509_NAME *subject = X509_get_subject_name(certificate);
    int place = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
    if (place >= 0)
        put_name(X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, place)), to);
    GENERAL_NAMES *names = X509_get_ext_d2i(certificate, NID_subject_alt_name, NULL, NULL);
    for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names, i);
        if (name->type == GEN_DNS)
            put_name(name->d.dNSName, to);
    }
    GENERAL_NAMES_free(names);
}

/* --- files ------------------------------------------------------------------------------------ */

/* A pipe would block the node at a reload. */
static FILE *open_file(const char *path, struct buffer *why) {
    struct stat status;
    if (stat(path, &status) == 0 && !S_ISREG(status.st_mode)) {
        append_format(why, "%s is not a regular file", path);
        return NULL;
    }
    FILE *file = fopen(path, "re");
    if (file == NULL)
        append_format(why, "cannot read %s: %s", path, strerror(errno));
    return file;
}

X509 *tls_read_certificate(const char *path, struct buffer *why) {
    FILE *file = open_file(path, why);
    if (file == NULL)
        return NULL;
    X509 *certificate = PEM_read_X509(file, NULL, NULL, "");
    (void)fclose(file);
    if (certificate == NULL)
        append_format(why, "%s holds no certificate in PEM format", path);
    ERR_clear_error();
    return certificate;
}

EVP_PKEY *tls_read_key(const char *path, struct buffer *why) {
    FILE *file = open_file(path, why);
    if (file == NULL)
        return NULL;
    /* With an empty passphrase, OpenSSL does not ask for one on the terminal. */
    EVP_PKEY *key = PEM_read_PrivateKey(file, NULL, NULL, "");
    (void)fclose(file);
    if (key == NULL)
        append_format(why, "%s holds no private key in PEM format without a passphrase", path);
    ERR_clear_error();
    return key;
}

static bool load_certificates(SSL_CTX *ssl, const char *path, int (*load)(SSL_CTX *, const char *),
                              struct buffer *why) {
    X509 *first = tls_read_certificate(path, why);
    if (first == NULL)
        return false;
    X509_free(first);
    if (load(ssl, path) == 1)
        return true;
    append_format(why, "cannot use %s: ", path);
    tls_append_error(why);
    return false;
}

static bool load_key(SSL_CTX *ssl, const struct tls_files *files, struct buffer *why) {
    EVP_PKEY *key = tls_read_key(files->key, why);
    if (key == NULL)
        return false;
    bool matches = X509_check_private_key(SSL_CTX_get0_certificate(ssl), key) == 1 &&
                   SSL_CTX_use_PrivateKey(ssl, key) == 1;
    EVP_PKEY_free(key);
    ERR_clear_error();
    if (!matches)
        append_format(why, "%s does not match the certificate %s", files->key, files->certificate);
    return matches;
}

static bool load(SSL_CTX *ssl, const struct tls_files *files, struct setting_problem *problem) {
    problem->key = "authority";
    if (files->authority == NULL)
        (void)SSL_CTX_set_default_verify_paths(ssl);
    else if (!load_certificates(ssl, files->authority, SSL_CTX_load_verify_file, &problem->why))
        return false;
    if (files->certificate == NULL)
        return true;
    problem->key = "certificate";
    if (!load_certificates(ssl, files->certificate, SSL_CTX_use_certificate_chain_file,
                           &problem->why))
        return false;
    problem->key = "key";
    return load_key(ssl, files, &problem->why);
}

/* --- the context ------------------------------------------------------------------------------ */

/* A malformed certificate that the chain does not need leaves an error behind, although the chain
 * is valid. SSL_get_error() would then take a wait for the next record for a failure. */
static int verify_chain(X509_STORE_CTX *chain, void *unused) {
    (void)unused;
    if (X509_verify_cert(chain) != 1)
        return 0;
    ERR_clear_error();
    return 1;
}

/* Sessions are never resumed, so each connection is checked against today's authorities. */
static void configure(SSL_CTX *ssl) {
    if (SSL_CTX_get_min_proto_version(ssl) < TLS1_2_VERSION)
        CHECK(SSL_CTX_set_min_proto_version(ssl, TLS1_2_VERSION) == 1);
    CHECK(SSL_CTX_set_cipher_list(ssl, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1);
    CHECK(SSL_CTX_set_ciphersuites(ssl, "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:"
                                        "TLS_CHACHA20_POLY1305_SHA256") == 1);
    SSL_CTX_set_options(ssl, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION);
    SSL_CTX_set_session_cache_mode(ssl, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(ssl, 0);
    SSL_CTX_set_mode(ssl, SSL_MODE_NO_AUTO_CHAIN);
    /* A read returns after each record without data, so that the caller decides when to go on. */
    SSL_CTX_clear_mode(ssl, SSL_MODE_AUTO_RETRY);
    SSL_CTX_set_cert_verify_callback(ssl, verify_chain, NULL);
    SSL_CTX_set_max_cert_list(ssl, CHAIN_BYTES_MAX);
    /* An intermediate authority may be trusted without its root. */
    X509_STORE_set_flags(SSL_CTX_get_cert_store(ssl), X509_V_FLAG_PARTIAL_CHAIN);
}

struct tls_context *tls_context_open(const struct tls_files *files,
                                     struct setting_problem *problem) {
    /* The commands' threads may still use OpenSSL while the process exits. */
    CHECK(OPENSSL_init_ssl(OPENSSL_INIT_NO_ATEXIT, NULL) == 1);
    struct tls_context *context = memory_allocate_zeroed(1, sizeof *context);
    context->ssl = SSL_CTX_new(TLS_method());
    CHECK(context->ssl != NULL);
    configure(context->ssl);
    if (load(context->ssl, files, problem))
        return context;
    tls_context_close(context);
    return NULL;
}

struct tls_context *tls_context_share(const struct tls_context *context) {
    struct tls_context *copy = memory_allocate(sizeof *copy);
    CHECK(SSL_CTX_up_ref(context->ssl) == 1);
    *copy = *context;
    copy->authorities = (struct buffer){0};
    buffer_append(&copy->authorities, buffer_bytes(&context->authorities));
    return copy;
}

void tls_context_close(struct tls_context *context) {
    if (context == NULL)
        return;
    SSL_CTX_free(context->ssl);
    buffer_deinit(&context->authorities);
    memory_release(context);
}

struct tls_fingerprint tls_fingerprint_of(const X509 *certificate) {
    struct tls_fingerprint fingerprint = {0};
    CHECK(certificate == NULL ||
          X509_digest(certificate, EVP_sha256(), fingerprint.bytes, NULL) == 1);
    return fingerprint;
}

/* Later, handshakes in other threads may sort the list of authorities. */
static void note_fingerprints(struct tls_context *context) {
    context->certificate = tls_fingerprint_of(SSL_CTX_get0_certificate(context->ssl));
    const STACK_OF(X509_OBJECT) *trusted =
        X509_STORE_get0_objects(SSL_CTX_get_cert_store(context->ssl));
    for (int i = 0; i < sk_X509_OBJECT_num(trusted); i++) {
        const X509 *authority = X509_OBJECT_get0_X509(sk_X509_OBJECT_value(trusted, i));
        struct tls_fingerprint fingerprint = tls_fingerprint_of(authority);
        if (authority != NULL)
            buffer_append(&context->authorities, bytes_of(&fingerprint, sizeof fingerprint));
    }
}

bool tls_context_trusts(const struct tls_context *context, const struct tls_certificates *shown) {
    size_t size = sizeof shown->their_authority;
    for (size_t at = 0; at < context->authorities.size; at += size) {
        if (memcmp(context->authorities.data + at, &shown->their_authority, size) == 0)
            return true;
    }
    return !shown->has_theirs;
}

bool tls_context_shows(const struct tls_context *context, const struct tls_certificates *shown) {
    return memcmp(&context->certificate, &shown->own, sizeof shown->own) == 0;
}

static void note_ends(struct tls_context *context, const STACK_OF(X509) * chain) {
    context->certificate_ends = tls_end_of(sk_X509_value(chain, 0));
    context->authority_ends = tls_end_of(sk_X509_value(chain, sk_X509_num(chain) - 1));
    for (int i = 1; i < sk_X509_num(chain); i++) {
        int64_t ends = tls_end_of(sk_X509_value(chain, i));
        if (ends < context->authority_ends)
            context->authority_ends = ends;
    }
}

static bool verify(struct tls_context *context, int purpose, struct buffer *why) {
    STACK_OF(X509) *intermediates = NULL;
    SSL_CTX_get0_chain_certs(context->ssl, &intermediates);
    X509_STORE_CTX *check = X509_STORE_CTX_new();
    CHECK(check != NULL &&
          X509_STORE_CTX_init(check, SSL_CTX_get_cert_store(context->ssl),
                              SSL_CTX_get0_certificate(context->ssl), intermediates) == 1);
    X509_STORE_CTX_set_purpose(check, purpose);
    bool is_valid = X509_verify_cert(check) == 1;
    if (is_valid) {
        note_ends(context, X509_STORE_CTX_get0_chain(check));
    } else {
        text_append(why, "the certificate ");
        tls_append_verdict(why, X509_STORE_CTX_get_error(check));
    }
    X509_STORE_CTX_free(check);
    ERR_clear_error();
    return is_valid;
}

static bool check_name(const X509 *certificate, struct bytes name, struct buffer *why) {
    struct buffer names = {0};
    tls_put_names(certificate, &names);
    struct reader reader = reader_of(buffer_bytes(&names));
    bool is_named = false;
    while (reader.left > 0 && !is_named)
        is_named = bytes_equal(reader_bytes(&reader), name);
    if (!is_named) {
        reader = reader_of(buffer_bytes(&names));
        text_append(why, "the certificate is for '");
        text_append_quoted(why, reader_bytes(&reader), NAME_BYTES_SHOWN);
        text_append(why, "': its common name or one of its DNS names must be this node's name, ");
        text_append_quoted(why, name, NAME_BYTES_SHOWN);
    }
    buffer_deinit(&names);
    return is_named;
}

bool tls_context_check_member(struct tls_context *context, struct bytes name,
                              struct setting_problem *problem) {
    problem->key = "certificate";
    note_fingerprints(context);
    return verify(context, X509_PURPOSE_SSL_SERVER, &problem->why) &&
           verify(context, X509_PURPOSE_SSL_CLIENT, &problem->why) &&
           check_name(SSL_CTX_get0_certificate(context->ssl), name, &problem->why);
}
