/* tls_issue: makes keys (ECDSA on P-256) and certificates, as a small authority of one cluster.
 *
 *     struct tls_identity authority = tls_issue_authority(3650);
 *     struct tls_identity node = tls_issue_node(&authority, "n1", hosts, 1, TLS_WHOLE_TERM);
 *     tls_append_certificate(&text, node.certificate);
 *     tls_identity_free(&node);
 */
#ifndef DUNLIN_SERVER_TLS_ISSUE_H
#define DUNLIN_SERVER_TLS_ISSUE_H

#include "server/tls/tls_context.h"

/* With TLS_WHOLE_TERM in place of a number of days, a certificate ends with its authority. */
enum { TLS_AUTHORITY_DAYS = 3650, TLS_WHOLE_TERM = 0 };

struct tls_identity {
    X509 *certificate;
    EVP_PKEY *key;
};

void tls_identity_free(struct tls_identity *identity);
/* Reads ca.pem and ca.key. False, with a sentence, unless they can sign today. Always free them. */
MUST_USE bool tls_read_authority(struct tls_identity *authority, const char *directory,
                                 struct buffer *why);

struct tls_identity tls_issue_authority(int days);
/* `name` has up to 63 ASCII characters. Hosts are names or numeric addresses; 127.0.0.1 is added,
 * for commands on the node's own machine. */
struct tls_identity tls_issue_node(const struct tls_identity *authority, const char *name,
                                   const char *const *hosts, size_t host_count, int days);
/* A client's certificate cannot pass as a node's, whatever its name. */
struct tls_identity tls_issue_client(const struct tls_identity *authority, const char *name,
                                     int days);
/* Renews a certificate, with the same key, names and uses. Null when `old` is an authority's, or
 * has no usable key. */
X509 *tls_issue_again(const struct tls_identity *authority, X509 *old, int days);

/* In PEM format. */
void tls_append_certificate(struct buffer *to, const X509 *certificate);
void tls_append_key(struct buffer *to, const EVP_PKEY *key);

#endif
