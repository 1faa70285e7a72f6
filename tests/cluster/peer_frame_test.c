/* Frames that are cut, flipped or made up are never taken for messages. */
#include "engine/cluster/peer_kind.h"
#include "tests/cluster/support/sample_message.h"

#include "engine/base/hash.h"
#include "engine/base/prng.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>

/* In memory of exactly this size, so that the sanitizer sees every byte read too many. */
static enum peer_frame_status decode_exactly(struct bytes bytes) {
    uint8_t *copy = malloc(bytes.size == 0 ? 1 : bytes.size);
    assert_non_null(copy);
    if (bytes.size > 0)
        memcpy(copy, bytes.data, bytes.size);
    struct peer_message message;
    size_t used;
    enum peer_frame_status status =
        peer_message_decode(bytes_of(copy, bytes.size), &used, &message);
    free(copy);
    return status;
}

static void a_frame_cut_anywhere_waits_for_the_rest(void **state) {
    (void)state;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        struct buffer frame = {0};
        peer_message_encode(&message, &frame);
        for (size_t size = 0; size < frame.size; size++)
            assert_int_equal(decode_exactly(bytes_of(frame.data, size)), PEER_FRAME_PARTIAL);
        buffer_deinit(&frame);
    }
}

static void a_bit_flipped_anywhere_is_never_taken_for_a_message(void **state) {
    (void)state;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        struct buffer frame = {0};
        peer_message_encode(&message, &frame);
        for (size_t bit = 0; bit < frame.size * 8; bit++) {
            frame.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
            assert_int_equal(decode_exactly(buffer_bytes(&frame)), PEER_FRAME_CORRUPT);
            frame.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
        buffer_deinit(&frame);
    }
}

static void put_size(uint8_t *frame, uint32_t size) {
    uint32_t inverted = ~size;
    memcpy(frame, &size, sizeof size);
    memcpy(frame + 4, &inverted, sizeof inverted);
}

static void seal(struct buffer *frame) {
    struct bytes body = bytes_of(frame->data + PEER_PREFIX_SIZE, frame->size - PEER_PREFIX_SIZE);
    uint32_t check = checksum32(body);
    put_size(frame->data, (uint32_t)body.size);
    memcpy(frame->data + 8, &check, sizeof check);
}

static void a_body_cut_anywhere_under_a_right_checksum_is_corrupt(void **state) {
    (void)state;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        message.payload = (struct bytes){0};
        message.item_count = 0;
        struct buffer frame = {0};
        peer_message_encode(&message, &frame);
        while (frame.size > PEER_PREFIX_SIZE + 1) {
            frame.size--;
            seal(&frame);
            assert_int_equal(decode_exactly(buffer_bytes(&frame)), PEER_FRAME_CORRUPT);
        }
        buffer_deinit(&frame);
    }
}

static void bytes_left_over_are_corrupt(void **state) {
    (void)state;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        struct buffer frame = {0};
        peer_message_encode(&message, &frame);
        buffer_put_u8(&frame, 0);
        seal(&frame);
        bool takes_any = (peer_kind_fields(kind) & PEER_FIELD_PAYLOAD) != 0;
        assert_int_equal(decode_exactly(buffer_bytes(&frame)),
                         takes_any ? PEER_FRAME_OK : PEER_FRAME_CORRUPT);
        buffer_deinit(&frame);
    }
}

static void bodies_flipped_under_a_right_checksum_never_read_too_far(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 1, 2);
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        for (uint32_t round = 0; round < 500; round++) {
            struct buffer frame = {0};
            peer_message_encode(&message, &frame);
            size_t body_bits = (frame.size - PEER_PREFIX_SIZE) * 8;
            for (uint32_t flips = 1 + prng_below(&prng, 4); flips > 0; flips--) {
                size_t bit = PEER_PREFIX_SIZE * 8 + prng_below_u64(&prng, body_bits);
                frame.data[bit / 8] ^= (uint8_t)(1u << bit % 8);
            }
            seal(&frame);
            (void)decode_exactly(buffer_bytes(&frame));
            buffer_deinit(&frame);
        }
    }
}

/* A frame's beginning as a hostile peer may write it. */
static enum peer_frame_status decode_beginning(uint32_t size, uint8_t kind) {
    uint8_t beginning[PEER_PREFIX_SIZE + 1] = {0};
    put_size(beginning, size);
    beginning[PEER_PREFIX_SIZE] = kind;
    return decode_exactly(bytes_of(beginning, sizeof beginning));
}

static void a_size_that_no_frame_has_is_corrupt_before_the_bytes_come(void **state) {
    (void)state;
    assert_int_equal(decode_beginning(PEER_HEADER_SIZE - 1, PEER_GOSSIP), PEER_FRAME_CORRUPT);
    assert_int_equal(decode_beginning(PEER_HEADER_SIZE, PEER_GOSSIP), PEER_FRAME_PARTIAL);
    uint32_t most = PEER_FRAME_MAX - PEER_PREFIX_SIZE;
    assert_int_equal(decode_beginning(most, PEER_WRITE), PEER_FRAME_PARTIAL);
    assert_int_equal(decode_beginning(most + 1, PEER_WRITE), PEER_FRAME_CORRUPT);
    assert_int_equal(decode_beginning(UINT32_MAX, PEER_WRITE), PEER_FRAME_CORRUPT);
    /* A greeting from a stranger must not make the node wait for megabytes. */
    assert_int_equal(decode_beginning(most, PEER_HELLO), PEER_FRAME_CORRUPT);
    assert_int_equal(decode_beginning(PEER_SMALL_FRAME_MAX - PEER_PREFIX_SIZE, PEER_HELLO),
                     PEER_FRAME_PARTIAL);
}

static void a_kind_of_a_later_version_is_skipped_whole(void **state) {
    (void)state;
    struct peer_message message = sample_message(PEER_WRITE);
    struct buffer frame = {0};
    size_t used = 0;
    peer_message_encode(&message, &frame);
    frame.data[PEER_PREFIX_SIZE] = PEER_KIND_MASK;
    assert_int_equal(decode_exactly(buffer_bytes(&frame)), PEER_FRAME_CORRUPT);
    seal(&frame);
    assert_int_equal(peer_message_decode(buffer_bytes(&frame), &used, &message),
                     PEER_FRAME_UNKNOWN);
    assert_int_equal(used, frame.size);
    buffer_deinit(&frame);
}

/* A write with these bytes as its optional fields. */
static enum peer_frame_status decode_with(const char *optional, size_t size, uint64_t *in_use) {
    enum { FIELDS_AT = PEER_PREFIX_SIZE + PEER_HEADER_SIZE };
    struct peer_message message = {.kind = PEER_WRITE, .payload = bytes_of_text("object")};
    struct buffer plain = {0}, frame = {0};
    size_t used;
    peer_message_encode(&message, &plain);
    buffer_append(&frame, bytes_of(plain.data, FIELDS_AT));
    buffer_append(&frame, bytes_of(optional, size));
    buffer_append(&frame, bytes_of(plain.data + FIELDS_AT, plain.size - FIELDS_AT));
    frame.data[PEER_PREFIX_SIZE] |= PEER_KIND_HAS_OPTIONAL;
    seal(&frame);
    enum peer_frame_status status = peer_message_decode(buffer_bytes(&frame), &used, &message);
    assert_true(status != PEER_FRAME_OK || bytes_equal(message.payload, bytes_of_text("object")));
    *in_use = message.version_in_use;
    buffer_deinit(&plain);
    buffer_deinit(&frame);
    return status;
}

static void an_optional_field_of_a_later_version_is_skipped(void **state) {
    (void)state;
    uint64_t in_use;
    assert_int_equal(decode_with("\310\3new\37\2\1\1\311\1x", 13, &in_use), PEER_FRAME_OK);
    assert_int_equal(in_use, 257);
    assert_int_equal(decode_with("\310\177new", 6, &in_use), PEER_FRAME_CORRUPT);
    assert_int_equal(decode_with("\37\0", 3, &in_use), PEER_FRAME_CORRUPT);
    assert_int_equal(decode_with("\37\11abcdefghi", 12, &in_use), PEER_FRAME_CORRUPT);
}

static void kind_zero_unknown_statuses_and_too_many_items_are_corrupt(void **state) {
    (void)state;
    assert_int_equal(decode_beginning(100, 0), PEER_FRAME_CORRUPT);
    struct peer_message message = {.kind = PEER_WRITE_REPLY};
    struct buffer frame = {0};
    peer_message_encode(&message, &frame);
    frame.data[PEER_PREFIX_SIZE + PEER_HEADER_SIZE] = PEER_STATUS_COUNT;
    seal(&frame);
    assert_int_equal(decode_exactly(buffer_bytes(&frame)), PEER_FRAME_CORRUPT);
    buffer_clear(&frame);
    message.kind = PEER_TREE_ROOTS;
    peer_message_encode(&message, &frame);
    for (size_t i = 0; i < PEER_TREE_ITEM_SIZE * ((size_t)PEER_TREE_ITEMS_MAX + 1); i++)
        buffer_put_u8(&frame, 0);
    seal(&frame);
    assert_int_equal(decode_exactly(buffer_bytes(&frame)), PEER_FRAME_CORRUPT);
    buffer_deinit(&frame);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_frame_cut_anywhere_waits_for_the_rest),
        cmocka_unit_test(a_bit_flipped_anywhere_is_never_taken_for_a_message),
        cmocka_unit_test(a_body_cut_anywhere_under_a_right_checksum_is_corrupt),
        cmocka_unit_test(bytes_left_over_are_corrupt),
        cmocka_unit_test(bodies_flipped_under_a_right_checksum_never_read_too_far),
        cmocka_unit_test(a_size_that_no_frame_has_is_corrupt_before_the_bytes_come),
        cmocka_unit_test(a_kind_of_a_later_version_is_skipped_whole),
        cmocka_unit_test(an_optional_field_of_a_later_version_is_skipped),
        cmocka_unit_test(kind_zero_unknown_statuses_and_too_many_items_are_corrupt),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
