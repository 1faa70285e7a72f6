#include "engine/base/prng.h"
#include "engine/cluster/peer_kind.h"
#include "tests/cluster/support/sample_message.h"

#include "engine/base/hash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* What decoding should give back: the kind's own fields and nothing else. */
static void assert_carries(const struct peer_message *sent, const struct peer_message *came) {
    uint32_t fields = peer_kind_fields((uint32_t)sent->kind);
    struct peer_message expected = {
        .kind = sent->kind, .request = sent->request, .clock = sent->clock};
    if (fields & PEER_FIELD_VERSION)
        expected.version = sent->version;
    if (fields & PEER_FIELD_STATUS)
        expected.status = sent->status;
    if (fields & PEER_FIELD_FLAGS)
        expected.flags = sent->flags;
    if (fields & PEER_FIELD_QUORUM)
        expected.quorum = sent->quorum;
    if (fields & PEER_FIELD_INCARNATION)
        expected.incarnation = sent->incarnation;
    if (fields & PEER_FIELD_DIGEST)
        expected.digest = sent->digest;
    if (fields & PEER_FIELD_MEMBER)
        expected.member = sent->member;
    if (fields & PEER_FIELD_DOT)
        expected.dot = sent->dot;
    if (fields & PEER_FIELD_AT)
        expected.at = sent->at;
    if (fields & PEER_FIELD_SEAL)
        expected.seal = sent->seal;
    if (fields & PEER_FIELD_ITEMS)
        expected.item_count = sent->item_count;
    assert_int_equal(came->kind, expected.kind);
    assert_int_equal(came->request, expected.request);
    assert_int_equal(came->clock.value, expected.clock.value);
    assert_int_equal(came->version, expected.version);
    assert_int_equal(came->status, expected.status);
    assert_int_equal(came->flags, expected.flags);
    assert_int_equal(came->quorum.w, expected.quorum.w);
    assert_int_equal(came->quorum.dw, expected.quorum.dw);
    assert_int_equal(came->quorum.pw, expected.quorum.pw);
    assert_int_equal(came->quorum.timeout_milliseconds, expected.quorum.timeout_milliseconds);
    assert_int_equal(came->incarnation, expected.incarnation);
    assert_int_equal(came->digest, expected.digest);
    assert_int_equal(came->member, expected.member);
    assert_int_equal(came->dot.actor, expected.dot.actor);
    assert_int_equal(came->dot.counter, expected.dot.counter);
    assert_int_equal(came->at.value, expected.at.value);
    assert_memory_equal(&came->seal, &expected.seal, sizeof came->seal);
    struct bytes none = {0};
    assert_true(bytes_equal(came->cluster, fields & PEER_FIELD_CLUSTER ? sent->cluster : none));
    assert_true(bytes_equal(came->secret, fields & PEER_FIELD_SECRET ? sent->secret : none));
    assert_true(bytes_equal(came->key, fields & PEER_FIELD_KEY ? sent->key : none));
    assert_true(bytes_equal(came->payload, fields & PEER_FIELD_PAYLOAD ? sent->payload : none));
    assert_int_equal(came->item_count, expected.item_count);
    for (uint32_t i = 0; i < came->item_count; i++) {
        struct peer_tree_item item = peer_tree_item_at(came, i);
        assert_int_equal(item.position, sent->items[i].position);
        assert_int_equal(item.digest, sent->items[i].digest);
    }
}

static void assert_carries_context(const struct peer_message *sent,
                                   const struct peer_message *came) {
    bool carried = (peer_kind_fields((uint32_t)sent->kind) & PEER_FIELD_CONTEXT) != 0;
    if (!carried || sent->context == NULL) {
        assert_int_equal(came->context_bytes.size, 0);
        return;
    }
    struct version_vector vector;
    struct reader reader = reader_of(came->context_bytes);
    assert_true(vector_decode(&reader, &vector) && reader_finished(&reader));
    assert_int_equal(vector.count, sent->context->count);
    for (uint32_t i = 0; i < vector.count; i++) {
        assert_int_equal(vector.dots[i].actor, sent->context->dots[i].actor);
        assert_int_equal(vector.dots[i].counter, sent->context->dots[i].counter);
    }
}

static void assert_round_trip(const struct peer_message *message) {
    struct buffer frame = {0};
    buffer_put_u8(&frame, 0xee); /* a link's buffer holds other frames before */
    peer_message_encode(message, &frame);
    size_t size = frame.size - 1;
    buffer_put_u8(&frame, 0xee);
    struct peer_message came;
    size_t used = 0;
    struct bytes received = bytes_slice(buffer_bytes(&frame), 1, size + 1);
    assert_int_equal(peer_message_decode(received, &used, &came), PEER_FRAME_OK);
    assert_int_equal(used, size);
    assert_carries(message, &came);
    assert_carries_context(message, &came);
    buffer_deinit(&frame);
}

static void every_kind_comes_back_with_its_own_fields_and_no_other(void **state) {
    (void)state;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        assert_round_trip(&message);
    }
}

static void every_kind_comes_back_when_all_its_fields_are_empty(void **state) {
    (void)state;
    struct version_vector nothing_known = {0};
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = {.kind = (enum peer_message_kind)kind};
        assert_round_trip(&message);
        message.context = &nothing_known;
        assert_round_trip(&message);
    }
}

static void a_context_that_covers_nothing_differs_from_no_context(void **state) {
    (void)state;
    struct version_vector nothing_known = {0};
    struct peer_message message = {.kind = PEER_PUT, .context = &nothing_known};
    struct buffer frame = {0};
    peer_message_encode(&message, &frame);
    struct peer_message came;
    size_t used;
    assert_int_equal(peer_message_decode(buffer_bytes(&frame), &used, &came), PEER_FRAME_OK);
    assert_int_equal(came.context_bytes.size, 1);
    buffer_deinit(&frame);
}

static void the_largest_context_and_the_most_items_fit(void **state) {
    (void)state;
    static struct version_vector vector = {.count = VECTOR_ENTRIES_MAX};
    for (uint32_t i = 0; i < VECTOR_ENTRIES_MAX; i++)
        vector.dots[i] = (struct dot){.actor = i, .counter = UINT64_MAX};
    struct peer_message put = sample_message(PEER_PUT);
    put.context = &vector;
    assert_round_trip(&put);
    static struct peer_tree_item items[PEER_TREE_ITEMS_MAX];
    for (uint32_t i = 0; i < PEER_TREE_ITEMS_MAX; i++)
        items[i] = (struct peer_tree_item){.position = i, .digest = i * (uint64_t)0x9e3779b9};
    struct peer_message roots = {
        .kind = PEER_TREE_ROOTS, .items = items, .item_count = PEER_TREE_ITEMS_MAX};
    assert_round_trip(&roots);
}

static void a_payload_made_in_the_frame_gives_the_same_frame(void **state) {
    (void)state;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        if ((peer_kind_fields(kind) & PEER_FIELD_PAYLOAD) == 0)
            continue;
        struct peer_message message = sample_message(kind);
        struct buffer whole = {0};
        struct buffer grown = {0};
        peer_message_encode(&message, &whole);
        size_t begun = peer_message_begin(&message, &grown);
        for (size_t i = 0; i < message.payload.size; i++)
            buffer_put_u8(&grown, message.payload.data[i]);
        peer_message_finish(&grown, begun);
        assert_true(bytes_equal(buffer_bytes(&whole), buffer_bytes(&grown)));
        buffer_deinit(&whole);
        buffer_deinit(&grown);
    }
}

/* Of any length as a varint, and often 0. */
static uint64_t draw_number(struct prng *prng) {
    return prng_chance(prng, 1, 4) ? 0 : prng_u64(prng) >> prng_below(prng, 64);
}

/* peer_message_begin() looks the fields up while it runs. */
static void the_codec_of_each_kind_agrees_with_the_general_encoder(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 5, 6);
    for (uint32_t round = 0; round < 20000; round++) {
        struct peer_message message = sample_message(PEER_HELLO + round % (PEER_KIND_COUNT - 1));
        uint32_t fields = peer_kind_fields(message.kind);
        message.deadline = draw_number(&prng);
        message.member = fields & PEER_FIELD_MEMBER ? draw_number(&prng) : 0;
        message.at.value = fields & PEER_FIELD_AT ? draw_number(&prng) : 0;
        message.map = fields & PEER_FIELD_MAP ? draw_number(&prng) : 0;
        message.dot.counter = fields & PEER_FIELD_DOT ? draw_number(&prng) : 0;
        message.dot.actor = message.dot.counter != 0 ? prng_u64(&prng) : 0;
        struct buffer straight = {0}, general = {0};
        peer_message_encode(&message, &straight);
        size_t begun = peer_message_begin(&message, &general);
        if (fields & PEER_FIELD_PAYLOAD)
            buffer_append(&general, message.payload);
        peer_message_finish(&general, begun);
        assert_true(bytes_equal(buffer_bytes(&straight), buffer_bytes(&general)));
        assert_round_trip(&message);
        buffer_deinit(&straight);
        buffer_deinit(&general);
    }
}

static void the_bytes_are_those_of_the_protocol_page(void **state) {
    (void)state;
    struct peer_message message = {.kind = PEER_READ,
                                   .request = 7,
                                   .clock = {0x0102030405060708},
                                   .flags = PEER_FLAG_ANY_SIZE | PEER_FLAG_HINT,
                                   .member = 300,
                                   .map = 9,
                                   .key = bytes_of_text("cart")};
    static const uint8_t BODY[] = {11, 7, 0, 0, 0,    0,    0, 0, 0, 8,   7,   6,   5,
                                   4,  3, 2, 1, 0x22, 0xac, 2, 9, 4, 'c', 'a', 'r', 't'};
    struct buffer frame = {0};
    peer_message_encode(&message, &frame);
    assert_int_equal(frame.size, PEER_PREFIX_SIZE + sizeof BODY);
    assert_int_equal(load_u32(frame.data), sizeof BODY);
    assert_int_equal(load_u32(frame.data + 4), ~(uint32_t)sizeof BODY);
    assert_int_equal(load_u32(frame.data + 8), checksum32(bytes_of(BODY, sizeof BODY)));
    assert_memory_equal(frame.data + PEER_PREFIX_SIZE, BODY, sizeof BODY);
    buffer_deinit(&frame);
}

static void every_kind_and_status_has_a_name(void **state) {
    (void)state;
    assert_string_equal(peer_message_name(PEER_WRITE_REPLY), "write reply");
    assert_string_equal(peer_status_name(PEER_IN_DOUBT), "in doubt");
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++)
        assert_string_not_equal(peer_message_name((enum peer_message_kind)kind), "unknown message");
    for (uint32_t status = 0; status < PEER_STATUS_COUNT; status++)
        assert_non_null(peer_status_name((enum peer_status)status));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_kind_comes_back_with_its_own_fields_and_no_other),
        cmocka_unit_test(every_kind_comes_back_when_all_its_fields_are_empty),
        cmocka_unit_test(a_context_that_covers_nothing_differs_from_no_context),
        cmocka_unit_test(the_largest_context_and_the_most_items_fit),
        cmocka_unit_test(a_payload_made_in_the_frame_gives_the_same_frame),
        cmocka_unit_test(the_codec_of_each_kind_agrees_with_the_general_encoder),
        cmocka_unit_test(the_bytes_are_those_of_the_protocol_page),
        cmocka_unit_test(every_kind_and_status_has_a_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
