/* The frames between peers do not change unless the protocol's version does. */
#include "tests/cluster/support/sample_message.h"
#include "tests/support/golden.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void every_message_has_the_bytes_of_its_version(void **state) {
    (void)state;
    bool all_match = true;
    for (uint32_t kind = PEER_HELLO; kind < PEER_KIND_COUNT; kind++) {
        struct peer_message message = sample_message(kind);
        struct buffer frame = {0};
        char name[32];
        (void)snprintf(name, sizeof name, "message.%u", kind);
        peer_message_encode(&message, &frame);
        all_match &= golden_matches(name, peer_message_version(&message), buffer_bytes(&frame));
        buffer_deinit(&frame);
    }
    assert_true(all_match);
}

static void so_has_the_notice_about_a_slow_member(void **state) {
    (void)state;
    struct peer_message notice = {.kind = PEER_UPDATE_REPLY, .status = PEER_BUSY, .digest = 10000};
    struct buffer frame = {0};
    peer_message_encode(&notice, &frame);
    assert_true(golden_matches("notice", peer_message_version(&notice), buffer_bytes(&frame)));
    buffer_deinit(&frame);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_message_has_the_bytes_of_its_version),
        cmocka_unit_test(so_has_the_notice_about_a_slow_member),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
