/* What a node answers to the entries that a peer's exchange pushes. The peer fetches again only
 * what the answer leaves in doubt. */
#include "engine/data/object/object.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 4, VALUE_MAX = 600 << 10 };

struct fixture {
    struct small_cluster *cluster;
    struct puppet puppet;
    struct link_id link;
    uint64_t request;
    /* Of the answer to the last request. */
    bool is_answered, is_cut;
    uint32_t returned;
    char first_of[KEYS]; /* the first letter of the value that the node had, by place */
};

static void without_cache(struct node_config *config) {
    config->store.memtable_bytes = 1024;
    config->store.block_bytes = 128;
    config->store.cache_bytes = 1;
}

static void take_answer(struct fixture *fixture, const struct peer_message *answer) {
    static struct object object;
    struct reader reader = reader_of(answer->payload);
    assert_int_equal(answer->request, fixture->request);
    assert_int_equal(answer->status, PEER_OK);
    fixture->is_answered = true;
    fixture->is_cut = (answer->flags & PEER_FLAG_MORE) != 0;
    (void)reader_u64(&reader);
    for (fixture->returned = 0; reader.left > 0; fixture->returned++) {
        uint64_t place = reader_varint(&reader);
        assert_true(place < KEYS && object_decode(reader_bytes(&reader), &object));
        for (uint32_t i = 0; i < object.sibling_count; i++) {
            if (object.siblings[i].value.size > 0)
                fixture->first_of[place] = (char)object.siblings[i].value.data[0];
        }
    }
}

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    struct peer_message answer;
    (void)link;
    for (size_t at = 0, used; at < bytes.size; at += used) {
        assert_int_equal(
            peer_message_decode(bytes_slice(bytes, at, bytes.size - at), &used, &answer),
            PEER_FRAME_OK);
        if (answer.kind == PEER_TREE_SYNC_REPLY)
            take_answer(context, &answer);
    }
    return true;
}

/* The node has the keys a to h. Each value repeats the letter of its key. */
static void begin(struct fixture *fixture, size_t value_size) {
    static char value[VALUE_MAX];
    *fixture = (struct fixture){0};
    fixture->cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 2, .n = 2, .r = 1, .w = 1, .configure = without_cache});
    puppet_play(&fixture->puppet, fixture->cluster, 1);
    small_cluster_start(fixture->cluster, 0);
    small_cluster_run(fixture->cluster, duration_of_seconds(3));
    for (char key = 'a'; key < 'a' + 2 * KEYS; key++) {
        memset(value, key, value_size);
        struct bytes words[] = {bytes_of_text("DSET"), bytes_of(&key, 1), bytes_of_text(""),
                                bytes_of(value, key < 'a' + KEYS ? value_size : 1000)};
        small_cluster_send_words(fixture->cluster, 0, words, 4);
        assert_int_not_equal(small_cluster_reply(fixture->cluster, 0)[0], '-');
    }
    small_cluster_run(fixture->cluster, duration_of_seconds(1));
    small_cluster_listen(fixture->cluster, hear, fixture);
    fixture->link = puppet_dial(&fixture->puppet, 0);
}

static void end(struct fixture *fixture) {
    puppet_end(&fixture->puppet);
    small_cluster_destroy(fixture->cluster);
}

/* Pushes an empty value, which has seen no other, for each of the keys from `first` on. */
static void push(struct fixture *fixture, char first) {
    static struct object object;
    struct buffer encoded = {0}, entries = {0};
    struct object_write write = {
        .counter = 1, .at = timestamp_of(small_cluster_node(fixture->cluster, 0)->wall, 0)};
    struct dot dot;
    object_clear(&object);
    assert_int_equal(object_write(&object, 7, NULL, &write, &dot), OBJECT_OK);
    object_encode(&object, &encoded);
    for (char key = first; key < first + KEYS; key++) {
        buffer_put_bytes(&entries, bytes_of(&key, 1));
        buffer_put_bytes(&entries, buffer_bytes(&encoded));
    }
    puppet_says(&fixture->puppet, 0, fixture->link,
                &(struct peer_message){.kind = PEER_TREE_SYNC,
                                       .request = ++fixture->request,
                                       .payload = buffer_bytes(&entries)});
    small_cluster_run(fixture->cluster, duration_of_milliseconds(100));
    buffer_deinit(&encoded);
    buffer_deinit(&entries);
}

static void an_answer_returns_all_that_the_peer_lacks_or_says_that_it_does_not(void **state) {
    (void)state;
    static const struct {
        size_t value_size;
        uint32_t returned;
    } ROWS[] = {{1000, KEYS}, {300 << 10, KEYS - 1}, {VALUE_MAX, 1}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        struct fixture fixture;
        begin(&fixture, ROWS[i].value_size);
        push(&fixture, 'a');
        assert_true(fixture.is_answered);
        assert_int_equal(fixture.returned, ROWS[i].returned);
        assert_int_equal(fixture.is_cut, fixture.returned < KEYS);
        end(&fixture);
    }
}

/* An answer names keys by their places in the question. So the peer would store a value under
 * another key. */
static void what_an_earlier_link_has_pushed_is_in_no_answer_on_the_next(void **state) {
    (void)state;
    struct fixture fixture;
    begin(&fixture, 1000);
    small_cluster_hold_disk(fixture.cluster, 0, true);
    push(&fixture, 'a');
    assert_int_equal(small_cluster_node(fixture.cluster, 0)->replica->jobs_in_use, KEYS);
    small_cluster_leave(fixture.cluster, 0, fixture.link);
    fixture.link = puppet_dial(&fixture.puppet, 0);
    push(&fixture, 'e');
    small_cluster_hold_disk(fixture.cluster, 0, false);
    small_cluster_run(fixture.cluster, duration_of_milliseconds(100));
    assert_memory_equal(fixture.first_of, "efgh", KEYS);
    end(&fixture);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_answer_returns_all_that_the_peer_lacks_or_says_that_it_does_not),
        cmocka_unit_test(what_an_earlier_link_has_pushed_is_in_no_answer_on_the_next),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
