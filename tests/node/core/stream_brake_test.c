#include "engine/node/core/stream_brake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { PIECE = 1000, UNBRAKED = 1000 * PIECE }; /* bytes; bytes a second */

struct stream {
    struct stream_brake brake;
    struct instant now;
};

/* Returns the bytes of the last second. */
static uint64_t run(struct stream *stream, uint64_t seconds, bool has_queue) {
    struct instant last = instant_after(stream->now, duration_of_seconds(seconds - 1));
    uint64_t bytes = 0;
    while (instant_before(stream->now, instant_after(last, duration_of_seconds(1)))) {
        if (has_queue)
            stream_brake_note_queue(&stream->brake);
        bytes += instant_reached(stream->now, last) ? PIECE : 0;
        struct duration pause = stream_brake_pause(&stream->brake, PIECE, stream->now);
        struct duration least = duration_of_bytes(PIECE, UNBRAKED);
        stream->now =
            instant_after(stream->now, pause.nanoseconds > least.nanoseconds ? pause : least);
    }
    return bytes;
}

static void without_a_queue_nothing_is_held_back(void **state) {
    (void)state;
    struct stream stream = {0};
    assert_int_equal(run(&stream, 5, false), UNBRAKED);
}

static void a_queue_halves_the_rate_down_to_a_sixteenth(void **state) {
    (void)state;
    struct stream stream = {0};
    assert_in_range(run(&stream, 1, true), UNBRAKED * 4 / 10, UNBRAKED * 6 / 10);
    assert_in_range(run(&stream, 30, true), UNBRAKED / 17, UNBRAKED / 15);
}

static void the_whole_rate_returns_when_the_queue_has_gone(void **state) {
    (void)state;
    struct stream stream = {0};
    run(&stream, 10, true);
    assert_in_range(run(&stream, 3, false), 0, UNBRAKED / 8);
    assert_int_equal(run(&stream, 20, false), UNBRAKED);
    assert_int_equal(stream.brake.limit, 0);
}

static void a_queue_before_a_stream_begins_does_not_hold_it_back(void **state) {
    (void)state;
    struct stream stream = {0};
    (void)stream_brake_pause(&stream.brake, PIECE, stream.now);
    stream_brake_note_queue(&stream.brake);
    stream.now = instant_after(stream.now, duration_of_seconds(10));
    assert_int_equal(run(&stream, 2, false), UNBRAKED);
}

static void a_trickle_beside_a_queue_does_not_hold_the_next_stream_back(void **state) {
    (void)state;
    for (uint64_t bytes = 0; bytes <= PIECE; bytes += PIECE / 10) {
        struct stream stream = {0};
        (void)stream_brake_pause(&stream.brake, bytes, stream.now);
        stream_brake_note_queue(&stream.brake);
        stream.now = instant_after(stream.now, duration_of_seconds(1));
        assert_int_equal(run(&stream, 1, false), UNBRAKED);
    }
}

/* Each piece takes two seconds at the end. */
static void brake_slow_stream(struct stream *stream) {
    for (uint32_t i = 0; i < 20; i++) {
        stream_brake_note_queue(&stream->brake);
        struct duration pause =
            stream_brake_pause(&stream->brake, 2 * (uint64_t)STREAM_BRAKE_LEAST, stream->now);
        stream->now = instant_after(stream->now,
                                    pause.nanoseconds > 0 ? pause : duration_of_milliseconds(500));
    }
}

static void a_slow_stream_keeps_the_least_limit(void **state) {
    (void)state;
    struct stream stream = {0};
    brake_slow_stream(&stream);
    assert_int_equal(stream.brake.limit, STREAM_BRAKE_LEAST);
}

static void the_limit_rises_with_time_however_few_pieces_go(void **state) {
    (void)state;
    struct stream stream = {0};
    brake_slow_stream(&stream);
    (void)stream_brake_pause(&stream.brake, 2 * (uint64_t)STREAM_BRAKE_LEAST, stream.now);
    assert_in_range(stream.brake.limit, STREAM_BRAKE_LEAST * 3 / 2, STREAM_BRAKE_LEAST * 2);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_a_queue_nothing_is_held_back),
        cmocka_unit_test(a_queue_halves_the_rate_down_to_a_sixteenth),
        cmocka_unit_test(the_whole_rate_returns_when_the_queue_has_gone),
        cmocka_unit_test(a_queue_before_a_stream_begins_does_not_hold_it_back),
        cmocka_unit_test(a_trickle_beside_a_queue_does_not_hold_the_next_stream_back),
        cmocka_unit_test(a_slow_stream_keeps_the_least_limit),
        cmocka_unit_test(the_limit_rises_with_time_however_few_pieces_go),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
