/* Who is let in, at the port for clients and at that for peers: nobody who is nearly right. */
#include "engine/base/hash.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const char PASSWORD[] = "secret", CLUSTER[] = "test";

enum { GUESSES_EACH_BYTE = 4 };

static uint32_t guess_count(const char *right) {
    return GUESSES_EACH_BYTE * (uint32_t)strlen(right) + 1;
}

/* Each beginning of the text, the text with each byte changed, with each beginning once more behind
 * it, and with zeros behind it. The last guess is right. Valid until the next call. */
static struct bytes guess(const char *right, uint32_t number) {
    static char text[32];
    size_t size = strlen(right), at = number / GUESSES_EACH_BYTE;
    uint32_t kind = number % GUESSES_EACH_BYTE;
    memset(text, 0, sizeof text);
    memcpy(text, right, size);
    if (kind == 1)
        text[at] ^= 'a' ^ 'A';
    if (kind == 2)
        memcpy(text + size, right, size);
    return bytes_of(text, kind == 0 ? at : kind == 1 ? size : size + at + 1);
}

static void with_password(struct node_config *config) {
    config->password = bytes_of_text(PASSWORD);
}

/* n0 is a node, n1 is played. */
static struct small_cluster *create(struct puppet *puppet,
                                    void (*configure)(struct node_config *)) {
    struct small_cluster_options options = {
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    puppet_play(puppet, cluster, 1);
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(3));
    return cluster;
}

static void destroy(struct small_cluster *cluster, struct puppet *puppet) {
    puppet_end(puppet);
    small_cluster_destroy(cluster);
}

static void a_client_needs_the_whole_password_and_no_more(void **state) {
    (void)state;
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet, with_password);
    static const char *const WAYS[][5] = {
        {"AUTH"}, {"AUTH", "default"}, {"HELLO", "2", "AUTH", "default"}};
    for (uint32_t i = 0; i < 3 * guess_count(PASSWORD); i++) {
        struct bytes words[5];
        uint32_t count = 0;
        for (; WAYS[i % 3][count] != NULL; count++)
            words[count] = bytes_of_text(WAYS[i % 3][count]);
        words[count] = guess(PASSWORD, i / 3);
        bool is_right = bytes_equal(words[count], bytes_of_text(PASSWORD));
        small_cluster_send_words(cluster, 0, words, count + 1);
        assert_int_equal(small_cluster_reply(cluster, 0)[0] != '-', is_right);
        assert_int_equal(small_cluster_ask(cluster, 0, "PING", NULL)[0] != '-', is_right);
        assert_string_equal(small_cluster_ask(cluster, 0, "RESET", NULL), "+RESET");
    }
    destroy(cluster, &puppet);
}

/* So that the node keeps its own, which is older. */
static const struct siphash_key YOUNG_SEAL = {{UINT64_MAX, 1}};

static bool tell_young_seal(struct puppet *puppet, const struct peer_message *asked,
                            struct peer_message *answer) {
    (void)puppet, (void)asked;
    answer->seal = YOUNG_SEAL;
    return true;
}

/* Whoever has the seal can make contexts. */
static bool hear_welcome(void *has_seal, struct link_id link, struct bytes bytes) {
    (void)link;
    static const struct siphash_key NONE;
    struct peer_message message;
    size_t used;
    while (peer_message_decode(bytes, &used, &message) == PEER_FRAME_OK) {
        *(bool *)has_seal |= memcmp(&message.seal, &NONE, sizeof NONE) != 0;
        bytes = bytes_slice(bytes, used, bytes.size - used);
    }
    return true;
}

static bool is_let_in(struct puppet *puppet, const struct peer_message *hello) {
    bool has_seal = false;
    struct link_id link = small_cluster_open(puppet->cluster, 0, LINK_PEER);
    small_cluster_listen(puppet->cluster, hear_welcome, &has_seal);
    puppet_says(puppet, 0, link, hello);
    small_cluster_run(puppet->cluster, duration_of_milliseconds(1));
    small_cluster_listen(puppet->cluster, NULL, NULL);
    assert_int_equal(has_seal, small_cluster_is_open(puppet->cluster, 0, link));
    return has_seal;
}

static void a_peer_is_let_in_only_when_all_of_its_greeting_is_right(void **state) {
    (void)state;
    struct puppet puppet = {.twist = tell_young_seal};
    struct small_cluster *cluster = create(&puppet, NULL);
    const struct peer_message right = {.kind = PEER_HELLO,
                                       .version = PEER_PROTOCOL_VERSION,
                                       .cluster = bytes_of_text(CLUSTER),
                                       .member = hash64(bytes_of_text("n1")),
                                       .incarnation = 1,
                                       .seal = YOUNG_SEAL,
                                       .digest = puppet.layout};
    for (uint32_t i = 0; i < guess_count(CLUSTER); i++) {
        struct peer_message hello = right;
        hello.cluster = guess(CLUSTER, i);
        assert_int_equal(is_let_in(&puppet, &hello), i + 1 == guess_count(CLUSTER));
    }
    struct peer_message wrong[] = {right, right, right, right};
    wrong[0].version = PEER_PROTOCOL_OLDEST - 1;
    wrong[1].member = hash64(bytes_of_text("n0"));
    wrong[2].member = hash64(bytes_of_text("nobody"));
    wrong[3].digest++;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        assert_false(is_let_in(&puppet, &wrong[i]));
    destroy(cluster, &puppet);
}

enum mistake { NO_MISTAKE, OTHER_MEMBER, OLDER_VERSION, NEWER_VERSION, REFUSAL, MISTAKES };

static bool welcome_wrongly(struct puppet *puppet, const struct peer_message *asked,
                            struct peer_message *answer) {
    enum mistake mistake = *(enum mistake *)puppet->context;
    if (asked->kind != PEER_HELLO)
        return true;
    answer->member += mistake == OTHER_MEMBER;
    answer->version = mistake == OLDER_VERSION ? PEER_PROTOCOL_OLDEST - 1 : answer->version;
    answer->version += mistake == NEWER_VERSION;
    answer->status = mistake == REFUSAL ? PEER_REFUSED : PEER_OK;
    return true;
}

/* An address may have gone to another member, whose copy would then count twice. */
static void a_node_speaks_only_to_the_member_that_it_meant_to_dial(void **state) {
    (void)state;
    for (enum mistake mistake = NO_MISTAKE; mistake < MISTAKES; mistake++) {
        struct puppet puppet = {.twist = welcome_wrongly, .context = &mistake};
        struct small_cluster *cluster = create(&puppet, NULL);
        assert_true(puppet.heard[PEER_HELLO] > 0);
        assert_int_equal(puppet.heard[PEER_GOSSIP] > 0,
                         mistake == NO_MISTAKE || mistake == NEWER_VERSION);
        destroy(cluster, &puppet);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_client_needs_the_whole_password_and_no_more),
        cmocka_unit_test(a_peer_is_let_in_only_when_all_of_its_greeting_is_right),
        cmocka_unit_test(a_node_speaks_only_to_the_member_that_it_meant_to_dial),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
