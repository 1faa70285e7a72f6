/* The proof of the peers' secret. The test plays n1, and computes its HMACs as
 * docs/formats/peer_protocol.md says. */
#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/peer_message.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const char SECRET[] = "the peers' secret";

/* What n0 has said on the link under test. */
static struct {
    struct link_id link;
    uint32_t hellos, proofs, others;
    struct sha256 nonce, hmac;
} heard;
static struct small_cluster *cluster;
static const struct sha256 OWN_NONCE = {{1, 2, 3}};

static void as_password(struct node_config *config) {
    config->password = bytes_of_text(SECRET);
}

static void take(struct link_id link, struct bytes bytes) {
    static const struct siphash_key NO_SEAL;
    struct peer_message message;
    size_t used;
    assert_null(memmem(bytes.data, bytes.size, SECRET, strlen(SECRET)));
    for (; peer_message_decode(bytes, &used, &message) == PEER_FRAME_OK;
         bytes = bytes_slice(bytes, used, bytes.size - used)) {
        bool is_bare = memcmp(&message.seal, &NO_SEAL, sizeof NO_SEAL) == 0;
        heard.link = link;
        if (message.kind == PEER_HELLO && message.secret.size > 0 && is_bare) {
            memcpy(&heard.nonce, message.secret.data, SHA256_BYTES);
            heard.hellos++;
        } else if (message.kind == PEER_PROOF) {
            bool is_nonce = heard.hellos + heard.proofs++ == 0;
            memcpy(is_nonce ? &heard.nonce : &heard.hmac, message.payload.data, SHA256_BYTES);
        } else if (message.kind != PEER_WELCOME || !is_bare) {
            heard.others++;
        }
    }
}

static bool hear_as_dialler(void *context, struct link_id link, struct bytes bytes) {
    (void)context;
    take(link, bytes);
    return true;
}

static void hear_as_acceptor(void *context, uint32_t node, struct link_id link,
                             struct bytes bytes) {
    (void)context, (void)node;
    take(link, bytes);
}

static uint64_t id_of(const char *name) {
    return hash64(bytes_of_text(name));
}

static void say(struct peer_message message) {
    struct buffer frame = {0};
    message.version = PEER_PROTOCOL_VERSION;
    message.cluster = bytes_of_text("test");
    message.member = id_of("n1");
    peer_message_encode(&message, &frame);
    small_cluster_send_raw(cluster, 0, heard.link, buffer_bytes(&frame));
    small_cluster_run(cluster, duration_of_milliseconds(1));
    buffer_deinit(&frame);
}

static void say_proof(struct sha256 payload) {
    say((struct peer_message){.kind = PEER_PROOF, .payload = bytes_of(&payload, sizeof payload)});
}

static struct sha256 hmac_of(const char *secret, const char *label, const char *dialler,
                             const char *acceptor) {
    bool test_dials = strcmp(dialler, "n0") != 0;
    struct buffer message = {0};
    text_append(&message, label);
    buffer_put_u64(&message, id_of(dialler));
    buffer_append(&message, bytes_of(test_dials ? &OWN_NONCE : &heard.nonce, SHA256_BYTES));
    buffer_put_u64(&message, id_of(acceptor));
    buffer_append(&message, bytes_of(test_dials ? &heard.nonce : &OWN_NONCE, SHA256_BYTES));
    struct sha256 key = sha256_of(bytes_of_text(secret));
    struct sha256 hmac = sha256_hmac(&key, buffer_bytes(&message));
    buffer_deinit(&message);
    return hmac;
}

static void start_n0(void) {
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = as_password});
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
}

static void dial(struct bytes nonce) {
    memset(&heard, 0, sizeof heard);
    heard.link = small_cluster_open(cluster, 0, LINK_PEER);
    say((struct peer_message){.kind = PEER_HELLO, .secret = nonce});
}

static void expect_refusal(uint32_t proofs) {
    assert_false(small_cluster_is_open(cluster, 0, heard.link));
    assert_int_equal(heard.proofs, proofs);
    assert_int_equal(heard.others, 0);
}

/* FIPS 180-4's example "abc". */
static void the_digest_is_sha256(void **state) {
    (void)state;
    struct sha256 digest = sha256_of(bytes_of_text("abc"));
    assert_memory_equal(&digest, "\xba\x78\x16\xbf\x8f\x01\xcf\xea", 8);
}

static void a_dialler_learns_nothing_before_its_fresh_proof(void **state) {
    (void)state;
    const struct bytes nonce = bytes_of(&OWN_NONCE, SHA256_BYTES);
    start_n0();
    small_cluster_listen(cluster, hear_as_dialler, NULL);
    dial(nonce);
    struct sha256 right = hmac_of(SECRET, "dunlin dialler", "n1", "n0");
    say_proof(right);
    struct sha256 expected = hmac_of(SECRET, "dunlin acceptor", "n1", "n0");
    assert_memory_equal(&heard.hmac, &expected, SHA256_BYTES);
    say((struct peer_message){.kind = PEER_HELLO});
    assert_true(heard.others > 0);

    static const char *const WRONG[][4] = {{"a guess", "dunlin dialler", "n1", "n0"},
                                           {SECRET, "dunlin acceptor", "n1", "n0"},
                                           {SECRET, "dunlin dialler", "n2", "n0"},
                                           {SECRET, "dunlin dialler", "n1", "n2"}};
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++) {
        dial(nonce);
        say_proof(hmac_of(WRONG[i][0], WRONG[i][1], WRONG[i][2], WRONG[i][3]));
        expect_refusal(1);
    }
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        dial(nonce);
        say((struct peer_message){.kind = (enum peer_message_kind)kind});
        expect_refusal(1);
    }
    dial(bytes_of_text(SECRET));
    expect_refusal(0);
    dial((struct bytes){0});
    expect_refusal(0);
    for (uint32_t life = 0; life < 2; life++) {
        dial(nonce);
        say_proof(right);
        expect_refusal(1);
        small_cluster_crash(cluster, 0, KEEP_WRITTEN);
        small_cluster_start(cluster, 0);
        small_cluster_run(cluster, duration_of_seconds(1));
    }
    small_cluster_destroy(cluster);
}

static void an_acceptor_must_prove_it_too(void **state) {
    (void)state;
    enum { RIGHT, GUESS, REFLECTION, REPLAY, WELCOME_AT_ONCE, ANSWERS };
    struct sha256 earlier = {{0}};
    start_n0();
    small_cluster_play(cluster, 1, &(struct small_role){.hear = hear_as_acceptor});
    for (uint32_t answer = RIGHT; answer < ANSWERS; answer++) {
        memset(&heard, 0, sizeof heard);
        for (uint32_t i = 0; i < 1000 && heard.hellos == 0; i++)
            small_cluster_run(cluster, duration_of_milliseconds(10));
        say_proof(OWN_NONCE);
        struct sha256 expected = hmac_of(SECRET, "dunlin dialler", "n0", "n1");
        assert_memory_equal(&heard.hmac, &expected, SHA256_BYTES);
        struct sha256 made =
            hmac_of(answer == GUESS ? "a guess" : SECRET, "dunlin acceptor", "n0", "n1");
        if (answer == WELCOME_AT_ONCE)
            say((struct peer_message){.kind = PEER_WELCOME});
        else
            say_proof(answer == REFLECTION ? heard.hmac : answer == REPLAY ? earlier : made);
        assert_int_equal(small_cluster_is_open(cluster, 0, heard.link), answer == RIGHT);
        assert_int_equal(heard.others, answer == RIGHT);
        earlier = answer == RIGHT ? made : earlier;
    }
    small_cluster_destroy(cluster);
}

static void add_new(struct node_config *config) {
    config->second_peer_secret = bytes_of_text("new");
}

static void only_new(struct node_config *config) {
    config->peer_secret = bytes_of_text("new");
    config->second_peer_secret = (struct bytes){0};
}

static void a_change_closes_only_the_links_to_who_was_left_behind(void **state) {
    (void)state;
    struct buffer log = {0};
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = as_password});
    small_cluster_start_all(cluster);
    small_cluster_run(cluster, duration_of_seconds(3));
    small_cluster_log_to(cluster, &log);
    for (uint32_t step = 0; step < 4; step++) {
        small_cluster_reload(cluster, step % 2, step < 2 ? add_new : only_new);
        small_cluster_run(cluster, duration_of_seconds(1));
        assert_true(step >= 2 || log.size == 0);
    }
    buffer_put_u8(&log, 0);
    const char *lines = (const char *)log.data;
    assert_non_null(strstr(lines, "refuses a peer: n2 has another `peer_secret`"));
    assert_non_null(strstr(lines, "n2 is no longer linked"));
    assert_null(strstr(lines, "n2 is linked"));
    assert_null(strstr(lines, "n0 is linked")); /* it would be, had n1 lost it */
    assert_true(small_cluster_believes_in(cluster, 0, 1) &&
                small_cluster_believes_in(cluster, 1, 0));
    assert_false(small_cluster_believes_in(cluster, 0, 2));
    small_cluster_reload(cluster, 2, add_new);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_true(small_cluster_believes_in(cluster, 0, 2) &&
                small_cluster_believes_in(cluster, 2, 0));
    small_cluster_destroy(cluster);
    buffer_deinit(&log);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_digest_is_sha256),
        cmocka_unit_test(a_dialler_learns_nothing_before_its_fresh_proof),
        cmocka_unit_test(an_acceptor_must_prove_it_too),
        cmocka_unit_test(a_change_closes_only_the_links_to_who_was_left_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
