#include "server/recording/recording_format.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static bool decodes(struct event event) {
    static const struct host_report REPORT;
    struct buffer bytes = {0};
    struct recording_codec encoder = {.to = &bytes};
    event.report = &REPORT;
    recording_put_event(&encoder, &event);
    struct recording_codec decoder = {.from = reader_of(buffer_bytes(&bytes))};
    bool is_valid = recording_take_event(&decoder, &event);
    arena_deinit(&encoder.arena);
    arena_deinit(&decoder.arena);
    buffer_deinit(&bytes);
    return is_valid;
}

/* NOLINTBEGIN(*.EnumCastOutOfRange): such values are what the decoder must refuse. */
static void a_link_of_no_known_role_is_refused(void **state) {
    (void)state;
    for (uint32_t role = 0; role <= LINK_PEER + 1; role++) {
        struct event event = {.kind = EVENT_LINK_ACCEPTED, .role = role};
        assert_int_equal(decodes(event), role == LINK_CLIENT || role == LINK_PEER);
    }
}

static void a_file_of_no_known_kind_is_refused(void **state) {
    (void)state;
    for (uint32_t kind = 0; kind <= FILE_VOUCHER + 1; kind++) {
        struct file_entry entry = {.file.kind = kind};
        struct event event = {.kind = EVENT_DISK_DONE, .disk = {.files = &entry, .file_count = 1}};
        assert_int_equal(decodes(event), kind >= FILE_LOG && kind <= FILE_VOUCHER);
    }
}
/* NOLINTEND(*.EnumCastOutOfRange) */

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_link_of_no_known_role_is_refused),
        cmocka_unit_test(a_file_of_no_known_kind_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
