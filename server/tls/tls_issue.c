#include "server/tls/tls_issue.h"

#include "server/text/quoting.h"

#include <limits.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

/* A certificate is valid at once, also on a machine whose clock is somewhat behind. */
enum { BACKDATED_SECONDS = 3600, SERIAL_BITS = 127 };

void tls_identity_free(struct tls_identity *identity) {
    X509_free(identity->certificate);
    EVP_PKEY_free(identity->key);
    *identity = (struct tls_identity){0};
}

bool tls_read_authority(struct tls_identity *authority, const char *directory, struct buffer *why) {
    char certificate_path[PATH_MAX + 8], key_path[PATH_MAX + 8];
    (void)snprintf(certificate_path, sizeof certificate_path, "%s/ca.pem", directory);
    (void)snprintf(key_path, sizeof key_path, "%s/ca.key", directory);
    *authority = (struct tls_identity){.certificate = tls_read_certificate(certificate_path, why)};
    if (authority->certificate != NULL)
        authority->key = tls_read_key(key_path, why);
    if (authority->key == NULL)
        return false;
    if (X509_check_ca(authority->certificate) == 0)
        append_format(why, "%s is not the certificate of an authority", certificate_path);
    else if (X509_check_private_key(authority->certificate, authority->key) != 1)
        append_format(why, "%s does not match the first certificate in %s", key_path,
                      certificate_path);
    else if (X509_cmp_current_time(X509_get0_notAfter(authority->certificate)) <= 0)
        append_format(why, "the authority %s has expired", certificate_path);
    ERR_clear_error();
    return why->size == 0;
}

static X509 *begin(EVP_PKEY *key) {
    X509 *certificate = X509_new();
    BIGNUM *serial = BN_new();
    CHECK(certificate != NULL && serial != NULL);
    CHECK(X509_set_version(certificate, X509_VERSION_3) == 1);
    CHECK(BN_rand(serial, SERIAL_BITS, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1);
    CHECK(BN_to_ASN1_INTEGER(serial, X509_get_serialNumber(certificate)) != NULL);
    CHECK(X509_gmtime_adj(X509_getm_notBefore(certificate), -BACKDATED_SECONDS) != NULL);
    CHECK(X509_set_pubkey(certificate, key) == 1);
    BN_free(serial);
    return certificate;
}

static struct tls_identity begin_with_new_key(const char *name) {
    struct tls_identity identity = {.key = EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256")};
    CHECK(identity.key != NULL);
    identity.certificate = begin(identity.key);
    CHECK(X509_NAME_add_entry_by_NID(X509_get_subject_name(identity.certificate), NID_commonName,
                                     MBSTRING_ASC, (const unsigned char *)name, -1, -1, 0) == 1);
    return identity;
}

/* `value` is as in x509v3_config(5). */
static void extend(X509 *certificate, X509 *issuer, int kind, const char *value) {
    X509V3_CTX context = {0};
    X509V3_set_ctx(&context, issuer, certificate, NULL, NULL, 0);
    X509_EXTENSION *extension = X509V3_EXT_conf_nid(NULL, &context, kind, value);
    CHECK(extension != NULL && X509_add_ext(certificate, extension, -1) == 1);
    X509_EXTENSION_free(extension);
}

static void sign(X509 *certificate, const struct tls_identity *authority, int days) {
    X509 *issuer = authority->certificate;
    bool is_authority = certificate == issuer;
    if (days == TLS_WHOLE_TERM && !is_authority)
        CHECK(X509_set1_notAfter(certificate, X509_get0_notAfter(issuer)) == 1);
    else
        CHECK(X509_time_adj_ex(X509_getm_notAfter(certificate), days, 0, NULL) != NULL);
    CHECK(X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) == 1);
    extend(certificate, issuer, NID_basic_constraints,
           is_authority ? "critical,CA:TRUE" : "critical,CA:FALSE");
    extend(certificate, issuer, NID_key_usage,
           is_authority ? "critical,keyCertSign,cRLSign" : "critical,digitalSignature");
    extend(certificate, issuer, NID_subject_key_identifier, "hash");
    if (!is_authority)
        extend(certificate, issuer, NID_authority_key_identifier, "keyid,issuer");
    CHECK(X509_sign(certificate, authority->key, NULL) > 0); /* the key's default digest */
}

/* Each has a name of its own, so that programs can tell the two of a bundle apart. */
struct tls_identity tls_issue_authority(int days) {
    uint32_t number;
    char name[40];
    CHECK(RAND_bytes((unsigned char *)&number, sizeof number) == 1);
    (void)snprintf(name, sizeof name, "Dunlin authority %08x", number);
    struct tls_identity authority = begin_with_new_key(name);
    sign(authority.certificate, &authority, days);
    return authority;
}

static void add_name(GENERAL_NAMES *names, const char *text, bool may_be_address) {
    ASN1_OCTET_STRING *address = may_be_address ? a2i_IPADDRESS(text) : NULL;
    GENERAL_NAME *name =
        a2i_GENERAL_NAME(NULL, NULL, NULL, address != NULL ? GEN_IPADD : GEN_DNS, text, 0);
    ASN1_OCTET_STRING_free(address);
    CHECK(name != NULL);
    for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
        if (GENERAL_NAME_cmp(sk_GENERAL_NAME_value(names, i), name) == 0) {
            GENERAL_NAME_free(name);
            return;
        }
    }
    CHECK(sk_GENERAL_NAME_push(names, name) > 0);
}

struct tls_identity tls_issue_node(const struct tls_identity *authority, const char *name,
                                   const char *const *hosts, size_t host_count, int days) {
    struct tls_identity node = begin_with_new_key(name);
    GENERAL_NAMES *names = GENERAL_NAMES_new();
    CHECK(names != NULL);
    add_name(names, name, false);
    for (size_t i = 0; i < host_count; i++)
        add_name(names, hosts[i], true);
    add_name(names, "127.0.0.1", true);
    CHECK(X509_add1_ext_i2d(node.certificate, NID_subject_alt_name, names, 0, 0) == 1);
    GENERAL_NAMES_free(names);
    extend(node.certificate, authority->certificate, NID_ext_key_usage, "serverAuth,clientAuth");
    sign(node.certificate, authority, days);
    return node;
}

struct tls_identity tls_issue_client(const struct tls_identity *authority, const char *name,
                                     int days) {
    struct tls_identity client = begin_with_new_key(name);
    extend(client.certificate, authority->certificate, NID_ext_key_usage, "clientAuth");
    sign(client.certificate, authority, days);
    return client;
}

X509 *tls_issue_again(const struct tls_identity *authority, X509 *old, int days) {
    static const int KEPT[] = {NID_subject_alt_name, NID_ext_key_usage};
    if (X509_check_ca(old) != 0 || X509_get0_pubkey(old) == NULL)
        return NULL;
    X509 *certificate = begin(X509_get0_pubkey(old));
    CHECK(X509_set_subject_name(certificate, X509_get_subject_name(old)) == 1);
    for (size_t i = 0; i < sizeof KEPT / sizeof KEPT[0]; i++) {
        int place = X509_get_ext_by_NID(old, KEPT[i], -1);
        CHECK(place < 0 || X509_add_ext(certificate, X509_get_ext(old, place), -1) == 1);
    }
    sign(certificate, authority, days);
    return certificate;
}

static void append_and_free(struct buffer *to, BIO *memory) {
    char *text;
    long size = BIO_get_mem_data(memory, &text);
    buffer_append(to, bytes_of(text, (size_t)size));
    BIO_free(memory);
}

void tls_append_certificate(struct buffer *to, const X509 *certificate) {
    BIO *memory = BIO_new(BIO_s_mem());
    CHECK(memory != NULL && PEM_write_bio_X509(memory, certificate) == 1);
    append_and_free(to, memory);
}

void tls_append_key(struct buffer *to, const EVP_PKEY *key) {
    BIO *memory = BIO_new(BIO_s_mem());
    CHECK(memory != NULL && PEM_write_bio_PrivateKey(memory, key, NULL, NULL, 0, NULL, NULL) == 1);
    append_and_free(to, memory);
}
