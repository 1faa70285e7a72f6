#include "harness/judge/claims/wiretap.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { PEER = 2, REQUEST = 7 };
static const struct link_id DIALLED = {1}, ACCEPTED = {2};

static uint32_t count_answers(const struct wiretap *tap, uint64_t request) {
    uint32_t count = 0;
    for (const struct answer *one = wiretap_answers(tap, request); one != NULL; one = one->next)
        count += one->from == PEER;
    return count;
}

static void hear(struct wiretap *tap, struct link_id link, struct peer_message message) {
    struct buffer frame = {0};
    peer_message_encode(&message, &frame);
    assert_true(wiretap_hear(tap, link, buffer_bytes(&frame), (struct instant){0}));
    buffer_deinit(&frame);
}

static void an_answer_counts_when_its_last_byte_has_come(void **state) {
    (void)state;
    struct buffer frame = {0};
    peer_message_encode(&(struct peer_message){.kind = PEER_READ_REPLY, .request = REQUEST},
                        &frame);
    for (size_t cut = 1; cut < frame.size; cut++) {
        struct wiretap tap = {0};
        struct bytes bytes = buffer_bytes(&frame);
        wiretap_open(&tap, DIALLED, PEER, true, (struct instant){0});
        assert_false(wiretap_hear(&tap, DIALLED, bytes_slice(bytes, 0, cut), (struct instant){0}));
        assert_int_equal(count_answers(&tap, REQUEST), 0);
        assert_true(wiretap_hear(&tap, DIALLED, bytes_slice(bytes, cut, frame.size - cut),
                                 (struct instant){0}));
        assert_int_equal(count_answers(&tap, REQUEST), 1);
        wiretap_clear(&tap);
    }
    buffer_deinit(&frame);
}

static void refusals_and_answers_on_the_wrong_link_do_not_count(void **state) {
    (void)state;
    struct wiretap tap = {0};
    struct peer_message reply = {.kind = PEER_READ_REPLY, .request = REQUEST};
    wiretap_open(&tap, DIALLED, PEER, true, (struct instant){0});
    wiretap_open(&tap, ACCEPTED, PEER, false, (struct instant){0});
    hear(&tap, ACCEPTED, reply);
    reply.status = PEER_NOT_HELD;
    hear(&tap, DIALLED, reply);
    assert_int_equal(count_answers(&tap, REQUEST), 0);
    wiretap_clear(&tap);
}

static void an_answer_stays_for_as_long_as_its_request_can(void **state) {
    (void)state;
    enum { PATIENCE = 10000 };
    struct wiretap tap = {.patience = PATIENCE};
    struct answer answer = {.from = PEER};
    for (uint64_t now = 1; now < 5 * (uint64_t)PATIENCE; now++) {
        wiretap_add(&tap, now, &answer, (struct instant){now});
        if (now <= PATIENCE)
            continue;
        wiretap_add(&tap, now - PATIENCE, &answer, (struct instant){now});
        assert_int_equal(count_answers(&tap, now - PATIENCE), 2);
    }
    assert_int_equal(count_answers(&tap, 1), 0);
    wiretap_clear(&tap);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_answer_counts_when_its_last_byte_has_come),
        cmocka_unit_test(refusals_and_answers_on_the_wrong_link_do_not_count),
        cmocka_unit_test(an_answer_stays_for_as_long_as_its_request_can),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
