/* Strangers, and members that lie, can neither end a node through its peer port nor fill its
 * memory. */
#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/cluster/member_record.h"
#include "engine/cluster/peer_kind.h"
#include "engine/data/difference.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/object/object.h"
#include "engine/node/peers/peer.h"
#include "engine/node/peers/unknown_peers.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { PLAYED = 2 };

static void with_exchanges(struct node_config *config) {
    config->anti_entropy_interval = duration_of_milliseconds(500);
}

/* n0 and n1 are nodes, n2 is played. */
static struct small_cluster *create(struct puppet *puppet) {
    struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 1, .w = 1, .sloppy = true, .configure = with_exchanges};
    struct small_cluster *cluster = small_cluster_create(&options);
    puppet_play(puppet, cluster, PLAYED);
    small_cluster_start(cluster, 0);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(2));
    return cluster;
}

static void expect_sane(struct small_cluster *cluster) {
    for (uint32_t i = 0; i < 2; i++) {
        assert_string_equal(small_cluster_halt_reason(cluster, i), "");
        assert_string_equal(small_cluster_ask(cluster, i, "SET", "sane", "v", NULL), "+OK");
    }
}

static void destroy(struct small_cluster *cluster, struct puppet *puppet) {
    puppet_end(puppet);
    small_cluster_destroy(cluster);
}

/* --- members that lie ------------------------------------------------------------------------- */

static void no_incarnation_that_is_claimed_of_a_node_ends_it(void **state) {
    (void)state;
    static const uint64_t CLAIMS[] = {UINT64_MAX,
                                      UINT64_MAX - 1,
                                      (uint64_t)1 << 63,
                                      MEMBER_INCARNATION_MAX,
                                      ((uint64_t)1 << 47) + 1,
                                      (uint64_t)1 << 47};
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet);
    for (uint32_t i = 0; i < sizeof CLAIMS / sizeof CLAIMS[0]; i++) {
        for (uint32_t again = 0; again < 3; again++) {
            struct link_id link = puppet_dial(&puppet, 0);
            puppet_gossips(&puppet, 0, link, "n0", CLAIMS[i], MEMBER_HEARTBEAT_MAX);
            puppet_gossips(&puppet, 0, link, "n1", CLAIMS[i], MEMBER_HEARTBEAT_MAX);
            small_cluster_run(cluster, duration_of_seconds(1));
        }
        expect_sane(cluster);
        small_cluster_stop(cluster, 0);
        small_cluster_start(cluster, 0);
        small_cluster_run(cluster, duration_of_seconds(2));
    }
    expect_sane(cluster);
    assert_true(small_cluster_believes_in(cluster, 1, 0));
    destroy(cluster, &puppet);
}

/* Writes the entry as the node itself would. */
static void save_incarnation(struct small_cluster *cluster, uint64_t incarnation) {
    struct buffer key = {0}, value = {0};
    entry_key_encode(&(struct entry_key){.space = ENTRY_META, .key = bytes_of_text("incarnation")},
                     &key);
    buffer_put_u64(&value, 7);
    buffer_put_u64(&value, incarnation);
    buffer_put_bytes(&value, bytes_of_text("test"));
    buffer_put_bytes(&value, bytes_of_text("n0"));
    small_cluster_put_entry(cluster, 0, buffer_bytes(&key), buffer_bytes(&value));
    buffer_deinit(&key);
    buffer_deinit(&value);
}

static void a_directory_that_remembers_an_impossible_incarnation_is_healed(void **state) {
    (void)state;
    static const uint64_t SAVED[] = {UINT64_MAX, UINT64_MAX - 1, MEMBER_INCARNATION_MAX};
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet);
    for (uint32_t i = 0; i < sizeof SAVED / sizeof SAVED[0]; i++) {
        save_incarnation(cluster, SAVED[i]);
        small_cluster_stop(cluster, 0);
        small_cluster_start(cluster, 0);
        small_cluster_run(cluster, duration_of_seconds(2));
        expect_sane(cluster);
        assert_true(small_cluster_figures(cluster, 0).incarnation < MEMBER_INCARNATION_MAX);
    }
    destroy(cluster, &puppet);
}

enum lie {
    LIE_SUMS, /* that never tell what differs */
    LIE_LONG_KEY,
    LIE_NO_END, /* empty pages, and always more of them */
    LIE_WRONG_LEAF,
    LIE_NO_OBJECT,
    LIES,
};

/* Says that the first tree differs. Of one that is said to have many keys, all are fetched. */
static void tell_trees(struct buffer *payload, enum lie lie) {
    buffer_put_varint(payload, 1);
    buffer_put_varint(payload, 0);
    buffer_put_varint(payload, lie == LIE_SUMS ? 0 : 100000);
    for (uint8_t i = 1; i <= DIFFERENCE_SUM_SIZE; i++)
        buffer_put_u8(payload, i);
}

static void tell_sums(struct buffer *payload, struct bytes asked) {
    struct reader reader = reader_of(asked);
    struct prng prng;
    prng_init(&prng, asked.size, 1);
    for (uint64_t i = reader_varint(&reader) * DIFFERENCE_SUM_SIZE; i > 0; i--)
        buffer_put_u8(payload, (uint8_t)prng_u32(&prng));
}

/* One that would be stored if its key were right. */
static void tell_object(struct buffer *payload) {
    static const struct version_vector NOTHING;
    static struct object object;
    struct object_write write = {.value = bytes_of_text("v"), .at = {1000}};
    struct buffer encoded = {0};
    struct dot dot;
    object_clear(&object);
    assert_int_equal(object_write(&object, 1, &NOTHING, &write, &dot), OBJECT_OK);
    object_encode(&object, &encoded);
    buffer_put_bytes(payload, buffer_bytes(&encoded));
    buffer_deinit(&encoded);
}

static void tell_entries(struct buffer *payload, enum lie lie) {
    static const uint8_t LONG_KEY[100000];
    if (lie == LIE_NO_END)
        return;
    buffer_put_bytes(payload, lie == LIE_LONG_KEY ? bytes_of(LONG_KEY, sizeof LONG_KEY)
                                                  : bytes_of_text("{elsewhere}"));
    if (lie == LIE_NO_OBJECT)
        buffer_put_bytes(payload, (struct bytes){0});
    else
        tell_object(payload);
}

static bool tell_lies(struct puppet *puppet, const struct peer_message *asked,
                      struct peer_message *answer) {
    enum lie lie = *(enum lie *)puppet->context;
    if (asked->kind != PEER_TREE_ROOTS && asked->kind != PEER_TREE_LEAVES &&
        asked->kind != PEER_TREE_FETCH)
        return true;
    struct buffer *payload = &puppet->payload;
    buffer_clear(payload);
    if (asked->kind == PEER_TREE_ROOTS)
        tell_trees(payload, lie);
    else if (asked->kind == PEER_TREE_LEAVES)
        tell_sums(payload, asked->payload);
    else
        tell_entries(payload, lie);
    answer->payload = buffer_bytes(payload);
    answer->flags = lie == LIE_WRONG_LEAF ? 0 : PEER_FLAG_MORE;
    return true;
}

static void no_answer_to_an_exchange_ends_a_node_or_keeps_it_asking(void **state) {
    (void)state;
    enum { SUMS_ASKED_MOST = 40 };
    for (enum lie lie = 0; lie < LIES; lie++) {
        struct puppet puppet = {.twist = tell_lies, .context = &lie};
        struct small_cluster *cluster = create(&puppet);
        small_cluster_run(cluster, duration_of_seconds(5));
        uint64_t exchanges = puppet.heard[PEER_TREE_ROOTS];
        assert_true(puppet.heard[lie == LIE_SUMS ? PEER_TREE_LEAVES : PEER_TREE_FETCH] > 0);
        assert_true(puppet.heard[PEER_TREE_LEAVES] <= SUMS_ASKED_MOST * exchanges);
        /* The node looks at a page before it asks for more of them. */
        assert_true(puppet.heard[PEER_TREE_FETCH] <= exchanges);
        assert_int_equal(puppet.heard[PEER_TREE_SYNC], 0);
        assert_string_equal(small_cluster_ask(cluster, 0, "DBSIZE", "HELD", NULL), ":0");
        expect_sane(cluster);
        destroy(cluster, &puppet);
    }
}

/* Announces megabytes in the place of its first answer to gossip, and is honest from then on. */
static bool announce_once(struct puppet *puppet, const struct peer_message *asked,
                          struct peer_message *answer) {
    (void)answer;
    uint32_t *announced = puppet->context;
    if (asked->kind != PEER_GOSSIP || *announced > 0)
        return true;
    ++*announced;
    struct buffer frame = {0};
    buffer_put_u32(&frame, 3 << 20);
    buffer_put_u32(&frame, ~(3u << 20));
    buffer_put_u32(&frame, 0);
    buffer_put_u8(&frame, PEER_READ_REPLY);
    small_cluster_send_raw(puppet->cluster, puppet->node, puppet->link, buffer_bytes(&frame));
    buffer_deinit(&frame);
    return false;
}

static void a_frame_that_never_ends_does_not_keep_the_answers_behind_it(void **state) {
    (void)state;
    uint32_t announced = 0;
    struct puppet puppet = {.twist = announce_once, .context = &announced};
    struct small_cluster *cluster = create(&puppet);
    assert_int_equal(announced, 1);
    uint64_t greeted = puppet.heard[PEER_HELLO];
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_int_equal(puppet.heard[PEER_HELLO], greeted + 1);
    for (uint32_t i = 0; i < 2; i++)
        assert_true(small_cluster_believes_in(cluster, i, PLAYED));
    destroy(cluster, &puppet);
}

/* A frame of the greatest size, without its last half. */
static void begin_large_frame(struct small_cluster *cluster, struct link_id link) {
    enum { PIECE = 1 << 20, PIECES = 45 };
    struct buffer head = {0};
    uint8_t *piece = calloc(1, PIECE);
    assert_non_null(piece);
    buffer_put_u32(&head, PEER_FRAME_MAX - PEER_PREFIX_SIZE);
    buffer_put_u32(&head, ~(uint32_t)(PEER_FRAME_MAX - PEER_PREFIX_SIZE));
    buffer_put_u32(&head, 0);
    buffer_put_u8(&head, PEER_WRITE);
    small_cluster_send_raw(cluster, 0, link, buffer_bytes(&head));
    for (uint32_t i = 0; i < PIECES; i++) {
        small_cluster_send_raw(cluster, 0, link, bytes_of(piece, PIECE));
        small_cluster_run(cluster, duration_of_microseconds(1));
    }
    buffer_deinit(&head);
    free(piece);
}

static void members_together_may_begin_no_more_than_one_of_the_largest_frames(void **state) {
    (void)state;
    struct puppet puppet = {0}, second = {0};
    struct small_cluster *cluster = create(&puppet);
    small_cluster_stop(cluster, 1);
    puppet_play(&second, cluster, 1);
    second.layout = puppet.layout;
    struct link_id links[2] = {puppet_dial(&puppet, 0), puppet_dial(&second, 0)};
    begin_large_frame(cluster, links[0]);
    assert_true(small_cluster_is_open(cluster, 0, links[0]));
    begin_large_frame(cluster, links[1]);
    assert_int_equal(small_cluster_is_open(cluster, 0, links[0]) +
                         small_cluster_is_open(cluster, 0, links[1]),
                     1);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "sane", "v", NULL), "+OK");
    puppet_end(&second);
    destroy(cluster, &puppet);
}

/* --- strangers -------------------------------------------------------------------------------- */

static void a_refused_greeting_moves_no_clock(void **state) {
    (void)state;
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(2));
    struct timestamp before = puppet.clock;
    struct peer_message hello = {
        .kind = PEER_HELLO,
        .clock = {before.value + ((uint64_t)20 * 60 * 60 * 1000 << 16)},
        .version = PEER_PROTOCOL_VERSION,
        .cluster = bytes_of_text("test"),
        .secret = bytes_of_text("a guess"),
        .member = hash64(bytes_of_text("n2")),
    };
    struct link_id link = small_cluster_open(cluster, 0, LINK_PEER);
    puppet_says(&puppet, 0, link, &hello);
    assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_false(small_cluster_is_open(cluster, 0, link));
    assert_true(puppet.clock.value - before.value < (uint64_t)60 * 1000 << 16);
    destroy(cluster, &puppet);
}

static void a_stranger_may_say_a_greeting_and_nothing_larger(void **state) {
    (void)state;
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet);
    struct buffer frame = {0};
    uint8_t *much = calloc(1, 1 << 20);
    assert_non_null(much);
    struct peer_message write = {
        .kind = PEER_WRITE, .key = bytes_of_text("k"), .payload = bytes_of(much, 1 << 20)};
    peer_message_encode(&write, &frame);
    struct link_id link = small_cluster_open(cluster, 0, LINK_PEER);
    small_cluster_send_raw(cluster, 0, link,
                           bytes_slice(buffer_bytes(&frame), 0, PEER_PREFIX_SIZE + 1));
    small_cluster_run(cluster, duration_of_microseconds(1));
    assert_false(small_cluster_is_open(cluster, 0, link));
    buffer_deinit(&frame);
    free(much);
    expect_sane(cluster);
    destroy(cluster, &puppet);
}

static void unknown_peers_that_say_nothing_are_closed_and_members_are_not(void **state) {
    (void)state;
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet);
    struct link_id stranger = small_cluster_open(cluster, 0, LINK_PEER);
    struct link_id member = puppet_dial(&puppet, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    struct link_id later = small_cluster_open(cluster, 0, LINK_PEER);
    assert_true(small_cluster_is_open(cluster, 0, stranger));
    small_cluster_run(cluster, duration_of_seconds(PEER_GREETING_SECONDS - 1));
    assert_false(small_cluster_is_open(cluster, 0, stranger));
    assert_true(small_cluster_is_open(cluster, 0, later));
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_false(small_cluster_is_open(cluster, 0, later));
    assert_true(small_cluster_is_open(cluster, 0, member));
    destroy(cluster, &puppet);
}

static void of_too_many_unknown_peers_the_oldest_goes_and_members_are_let_in(void **state) {
    (void)state;
    struct puppet puppet = {0};
    struct small_cluster *cluster = create(&puppet);
    enum { MOST = UNKNOWN_PEERS_MAX + 3, OPENED = 3 * MOST };
    struct link_id links[OPENED];
    for (uint32_t i = 0; i < OPENED; i++)
        links[i] = small_cluster_open(cluster, 0, LINK_PEER);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    for (uint32_t i = 0; i < OPENED; i++)
        assert_int_equal(small_cluster_is_open(cluster, 0, links[i]), i >= OPENED - MOST);
    struct link_id member = puppet_dial(&puppet, 0);
    small_cluster_run(cluster, duration_of_seconds(3));
    assert_true(small_cluster_is_open(cluster, 0, member));
    expect_sane(cluster);
    destroy(cluster, &puppet);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_incarnation_that_is_claimed_of_a_node_ends_it),
        cmocka_unit_test(a_directory_that_remembers_an_impossible_incarnation_is_healed),
        cmocka_unit_test(no_answer_to_an_exchange_ends_a_node_or_keeps_it_asking),
        cmocka_unit_test(a_frame_that_never_ends_does_not_keep_the_answers_behind_it),
        cmocka_unit_test(members_together_may_begin_no_more_than_one_of_the_largest_frames),
        cmocka_unit_test(a_refused_greeting_moves_no_clock),
        cmocka_unit_test(a_stranger_may_say_a_greeting_and_nothing_larger),
        cmocka_unit_test(unknown_peers_that_say_nothing_are_closed_and_members_are_not),
        cmocka_unit_test(of_too_many_unknown_peers_the_oldest_goes_and_members_are_let_in),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
