/* Logs and manifests do not change unless their versions do. The bytes of a table are held by
 * table_decoder_test.c, against the listing in its page. */
#include "engine/store/live/manifest.h"
#include "engine/store/log/log_batch.h"
#include "engine/store/log/log_record.h"
#include "engine/store/store.h"
#include "tests/support/golden.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void assert_golden(const char *name, struct file_id file, enum record_kind kind,
                          struct buffer *frame) {
    struct record record = {.kind = kind, .count = 1, .sequence = 1};
    struct bytes whole =
        record_add_file_header(frame, record_end(frame, &record, record_file_identity(file)), file);
    assert_true(golden_matches(name, record_file_version(whole), whole));
    buffer_deinit(frame);
}

static void a_log_has_the_bytes_of_its_version(void **state) {
    (void)state;
    struct store_batch batch = {
        .count = 2,
        .entries = {{.key = bytes_of_text("cart"), .value = bytes_of_text("milk")},
                    {.key = bytes_of_text("list"), .removed = true}},
        .has_tally = true,
        .tally = {.tally = 300, .digest = 0xd1d2, .count = -1}};
    struct buffer frame = {0};
    record_begin(&frame);
    log_batch_encode(&batch, (struct subtotal_change){0}, &frame);
    assert_golden("log", (struct file_id){.kind = FILE_LOG, .number = 3}, RECORD_BATCHES, &frame);
}

static void a_manifest_has_the_bytes_of_its_version(void **state) {
    (void)state;
    struct manifest_facts facts = {.next_file = 8,
                                   .flushed_sequence = 40,
                                   .log_first = 6,
                                   .open_from = 7,
                                   .closed = true,
                                   .closed_sequence = 44,
                                   .rolled_back = true,
                                   .repaired = true};
    struct table_file *table = table_file_create(5);
    struct buffer frame = {0};
    table->size = 900;
    buffer_append(&table->smallest, bytes_of_text("a"));
    buffer_append(&table->largest, bytes_of_text("k"));
    buffer_append(&facts.formats, bytes_of_text("list"));
    manifest_facts_seal(&facts, (struct sealed_segment){6, 500, 44});
    record_begin(&frame);
    manifest_put_facts(&frame, &facts, true);
    manifest_put_added(&frame, 1, table);
    manifest_put_removed(&frame, table);
    assert_golden("manifest", (struct file_id){.kind = FILE_MANIFEST, .number = 4}, RECORD_SNAPSHOT,
                  &frame);
    table_file_destroy(table);
    manifest_facts_deinit(&facts);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_log_has_the_bytes_of_its_version),
        cmocka_unit_test(a_manifest_has_the_bytes_of_its_version),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
