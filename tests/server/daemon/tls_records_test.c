/* What TLS allows a client beside its commands harms neither it nor others, on a real node. */
#include "server/tls/tls_issue.h"
#include "tests/server/support/processes.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static struct test_cluster cluster;
static struct tls_identity authority;

static void write_identity(const char *file, const struct tls_identity *identity) {
    struct buffer text = {0};
    tls_append_certificate(&text, identity->certificate);
    if (identity != &authority)
        tls_append_key(&text, identity->key);
    buffer_put_u8(&text, 0);
    cluster_tell(&cluster, file, (const char *)text.data);
    buffer_deinit(&text);
}

/* One thread has all connections, and so they share OpenSSL's errors. */
static int start_node(void **state) {
    (void)state;
    char settings[4 * TEST_PATH_SIZE];
    cluster_prepare(&cluster, 1, NULL);
    authority = tls_issue_authority(1);
    struct tls_identity node = tls_issue_node(&authority, "n1", NULL, 0, 1);
    write_identity("ca.pem", &authority);
    write_identity("n1.pem", &node);
    tls_identity_free(&node);
    (void)snprintf(settings, sizeof settings,
                   "io_threads: 0\ntls: {certificate: %s/n1.pem, key: %s/n1.pem, authority: "
                   "%s/ca.pem, clients: accept}\n",
                   cluster.directory, cluster.directory, cluster.directory);
    cluster_configure(&cluster, 0, settings);
    cluster_start_node(&cluster, 0);
    return 0;
}

static int stop_node(void **state) {
    (void)state;
    cluster_stop(&cluster);
    tls_identity_free(&authority);
    return 0;
}

/* --- a client whose records the test sends ---------------------------------------------------- */

struct client {
    SSL *ssl;
    BIO *output;
    redisContext *plain; /* only for its socket, which has the test's patience */
};

static struct client open_client(int version) {
    SSL_CTX *context = SSL_CTX_new(TLS_client_method());
    assert_int_equal(SSL_CTX_set_max_proto_version(context, version), 1);
    redisFree(cluster_connect(&cluster, 0));
    struct client client = {.ssl = SSL_new(context),
                            .output = BIO_new(BIO_s_mem()),
                            .plain = redisConnect("127.0.0.1", cluster.port)};
    assert_int_equal(redisSetTimeout(client.plain, (struct timeval){TEST_PATIENCE_SECONDS, 0}), 0);
    SSL_CTX_free(context);
    SSL_set_bio(client.ssl, BIO_new(BIO_s_mem()), client.output);
    SSL_set_connect_state(client.ssl);
    return client;
}

static void close_client(const struct client *client) {
    SSL_free(client->ssl);
    redisFree(client->plain);
}

/* The node has read all that came earlier when it answers. */
static void let_node_read(void) {
    redisFree(cluster_connect(&cluster, 0));
    redisFree(cluster_connect(&cluster, 0));
}

static void send_bytes(const struct client *client, int most) {
    char bytes[1 << 16];
    int size = BIO_read(client->output, bytes, most < (int)sizeof bytes ? most : (int)sizeof bytes);
    if (size > 0)
        assert_int_equal(write(client->plain->fd, bytes, (size_t)size), size);
}

static void exchange(const struct client *client) {
    char bytes[1 << 16];
    send_bytes(client, INT32_MAX);
    ssize_t size = TEMP_FAILURE_RETRY(read(client->plain->fd, bytes, sizeof bytes));
    assert_true(size > 0);
    BIO_write(SSL_get_rbio(client->ssl), bytes, (int)size);
}

/* In TLS 1.3 the client's last flight is still to be sent then. */
static int shake(const struct client *client) {
    for (;; exchange(client)) {
        ERR_clear_error();
        int result = SSL_do_handshake(client->ssl);
        if (SSL_get_error(client->ssl, result) != SSL_ERROR_WANT_READ)
            return result;
    }
}

static void write_ping(const struct client *client) {
    assert_int_equal(SSL_write(client->ssl, "PING\r\n", 6), 6);
}

static void read_pong(const struct client *client) {
    char reply[8] = {0};
    while (SSL_read(client->ssl, reply, 7) <= 0)
        exchange(client);
    assert_string_equal(reply, "+PONG\r\n");
}

static struct client connect_client(int version) {
    struct client client = open_client(version);
    assert_int_equal(shake(&client), 1);
    write_ping(&client);
    read_pong(&client);
    return client;
}

/* --- errors that a handshake leaves behind ---------------------------------------------------- */

static void replace_extension(X509 *certificate, int kind, const void *bytes, int size) {
    ASN1_OCTET_STRING *value = ASN1_OCTET_STRING_new();
    assert_int_equal(ASN1_OCTET_STRING_set(value, bytes, size), 1);
    X509_EXTENSION *extension = X509_EXTENSION_create_by_NID(NULL, kind, 0, value);
    X509_EXTENSION_free(X509_delete_ext(certificate, X509_get_ext_by_NID(certificate, kind, -1)));
    assert_int_equal(X509_add_ext(certificate, extension, -1), 1);
    X509_EXTENSION_free(extension);
    ASN1_OCTET_STRING_free(value);
}

/* Its chain has the authority that has signed it, behind a malformed copy of that. */
static struct client open_client_with_spare_certificate(void) {
    struct tls_identity middle = tls_issue_authority(1);
    X509 *signer = middle.certificate;
    X509_set_issuer_name(signer, X509_get_subject_name(authority.certificate));
    assert_true(X509_sign(signer, authority.key, NULL) > 0);
    struct tls_identity own = tls_issue_client(&middle, "app", 1);
    X509 *spare = X509_dup(signer);
    replace_extension(spare, NID_key_usage, "bad", 3);
    assert_true(X509_sign(spare, authority.key, NULL) > 0);
    struct client client = open_client(TLS1_3_VERSION);
    SSL_set_security_level(client.ssl, 0);
    assert_true(SSL_use_certificate(client.ssl, own.certificate) == 1 &&
                SSL_use_PrivateKey(client.ssl, own.key) == 1 &&
                SSL_add0_chain_cert(client.ssl, spare) == 1 &&
                SSL_add1_chain_cert(client.ssl, signer) == 1);
    tls_identity_free(&own);
    tls_identity_free(&middle);
    assert_int_equal(shake(&client), 1);
    return client;
}

static void a_spare_malformed_certificate_does_not_end_another_client(void **state) {
    (void)state;
    struct client other = connect_client(TLS1_3_VERSION);
    struct client client = open_client_with_spare_certificate();
    write_ping(&client);
    read_pong(&client);
    write_ping(&other);
    send_bytes(&other, 10);
    let_node_read();
    read_pong(&other);
    close_client(&client);
    close_client(&other);
}

static void nor_its_own_client_whose_last_record_is_late(void **state) {
    (void)state;
    struct client client = open_client_with_spare_certificate();
    send_bytes(&client, BIO_pending(client.output) - 10);
    let_node_read();
    write_ping(&client);
    read_pong(&client);
    close_client(&client);
}

/* --- records without data --------------------------------------------------------------------- */

static void a_client_that_asks_to_renegotiate_is_told_no(void **state) {
    (void)state;
    struct client client = connect_client(TLS1_2_VERSION);
    assert_int_equal(SSL_renegotiate(client.ssl), 1);
    assert_true(shake(&client) < 0);
    assert_int_equal(ERR_GET_REASON(ERR_peek_error()), SSL_R_NO_RENEGOTIATION);
    close_client(&client);
}

static void a_connection_outlasts_any_number_of_key_updates(void **state) {
    (void)state;
    struct client client = connect_client(TLS1_3_VERSION);
    for (int round = 0; round < 60; round++) {
        for (int i = 0; i < round * 2; i++) {
            assert_int_equal(SSL_key_update(client.ssl, SSL_KEY_UPDATE_REQUESTED), 1);
            assert_int_equal(SSL_do_handshake(client.ssl), 1);
        }
        write_ping(&client);
        read_pong(&client);
    }
    close_client(&client);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_spare_malformed_certificate_does_not_end_another_client),
        cmocka_unit_test(nor_its_own_client_whose_last_record_is_late),
        cmocka_unit_test(a_connection_outlasts_any_number_of_key_updates),
        cmocka_unit_test(a_client_that_asks_to_renegotiate_is_told_no),
    };
    return cmocka_run_group_tests(tests, start_node, stop_node);
}
