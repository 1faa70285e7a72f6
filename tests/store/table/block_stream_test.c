/* After a failed read, a stream reads only the blocks that it is asked for. The next failure is
 * blamed on that block, so any other read could send a sound block into quarantine. */
#include "engine/store/table/block_stream.h"

#include "tests/store/support/table_fixture.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct sample {
    struct buffer bytes;
    struct table_file file;
    struct block_handle index, first_block;
};

/* A table whose index is not in memory, and of which a read has failed before. */
static void sample_init(struct sample *sample, uint32_t block_bytes) {
    struct fixture_entry entries[64] = {0};
    size_t count = sizeof entries / sizeof *entries;
    for (size_t i = 0; i < count; i++) {
        uint8_t key[16] = {(uint8_t)i};
        buffer_append(&entries[i].key, bytes_of(key, sizeof key));
    }
    *sample = (struct sample){.file.read_failures = 1};
    struct table_options options = {.block_bytes = block_bytes, .partition_above = 20};
    table_fixture_build(&options, entries, count, 0, &sample->bytes);
    for (size_t i = 0; i < count; i++)
        buffer_deinit(&entries[i].key);

    table_fixture_pin(0);
    struct bytes bytes = buffer_bytes(&sample->bytes);
    struct table *table = sample->file.table = table_fixture_open(bytes);
    struct table_window window = {0};
    assert_int_equal(table_block_at(table, &window, 0, &sample->index), TABLE_NEEDS_INDEX);
    assert_int_equal(table_fixture_at(table, bytes, 0, &sample->first_block), TABLE_HAS_BLOCK);
}

static void sample_deinit(struct sample *sample) {
    table_close(sample->file.table);
    buffer_deinit(&sample->bytes);
}

static void assert_reads_only(struct block_stream *stream, struct sample *sample,
                              const struct block_handle *block) {
    struct effects effects = {0};
    struct bytes raw;
    assert_false(block_stream_take(stream, &sample->file, block, &raw));
    block_stream_pump(stream, &effects);
    assert_int_equal(effects.count, 1);
    assert_int_equal(effects.items[0].offset, block->offset);
    assert_int_equal(effects.items[0].size, block->size);

    struct disk_done done = {
        .status = DISK_OK,
        .bytes = bytes_slice(buffer_bytes(&sample->bytes), block->offset, block->size)};
    assert_ptr_equal(tickets_take(stream->tickets, effects.items[0].ticket), &stream->wait);
    stream->wait.complete(NULL, &stream->wait, &done, &effects);
    assert_true(block_stream_take(stream, &sample->file, block, &raw));
    assert_true(bytes_equal(raw, done.bytes));
    block_stream_pump(stream, &effects);
    assert_int_equal(effects.count, 1);
    effects_deinit(&effects);
}

static void nothing_else_is_read_when_a_table_begins_with_its_index(void **state) {
    (void)state;
    struct tickets tickets;
    tickets_init(&tickets, 1);
    struct block_stream stream;
    block_stream_init(&stream, &tickets);
    struct sample samples[2];
    for (uint32_t i = 0; i < 2; i++) {
        sample_init(&samples[i], 128 / (i + 1));
        assert_reads_only(&stream, &samples[i], &samples[i].index);
        assert_reads_only(&stream, &samples[i], &samples[i].first_block);
    }
    block_stream_deinit(&stream);
    tickets_deinit(&tickets);
    sample_deinit(&samples[0]);
    sample_deinit(&samples[1]);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_else_is_read_when_a_table_begins_with_its_index),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
