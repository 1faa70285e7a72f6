#include "engine/node/admin/backup_piece.h"

#include "engine/data/backup_protocol.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Returns the size after so many reads from a disk with this latency and bandwidth. */
static uint64_t read_pieces(struct backup_piece *piece, uint32_t count, uint64_t milliseconds,
                            uint64_t bandwidth) {
    struct instant now = {1};
    for (uint32_t i = 0; i < count; i++) {
        backup_piece_begin(piece, now);
        now = instant_after(now, duration_of_milliseconds(milliseconds));
        now = instant_after(now, duration_of_bytes(backup_piece_bytes(piece), bandwidth));
        backup_piece_end(piece, duration_of_seconds(2), now);
    }
    return backup_piece_bytes(piece);
}

static void a_fast_disk_soon_reads_whole_chunks(void **) {
    assert_int_equal(read_pieces(&(struct backup_piece){}, 5, 0, 100 << 20), BACKUP_CHUNK_BYTES);
}

static void a_slow_disk_keeps_small_pieces(void **) {
    assert_true(read_pieces(&(struct backup_piece){}, 100, 0, 256 << 10) <= 32 << 10);
}

static void one_slow_read_shrinks_the_piece(void **) {
    struct backup_piece piece = {};
    assert_int_equal(read_pieces(&piece, 100, 0, 100 << 20), BACKUP_CHUNK_BYTES);
    assert_int_equal(read_pieces(&piece, 1, 0, 256 << 10), BACKUP_PIECE_BYTES_MIN);
}

static void latency_does_not_keep_pieces_small_after_cached_reads(void **) {
    struct backup_piece piece = {};
    assert_int_equal(read_pieces(&piece, 100, 0, 1 << 30), BACKUP_CHUNK_BYTES);
    assert_int_equal(read_pieces(&piece, 10, 100, 100 << 20), BACKUP_CHUNK_BYTES);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_fast_disk_soon_reads_whole_chunks),
        cmocka_unit_test(a_slow_disk_keeps_small_pieces),
        cmocka_unit_test(one_slow_read_shrinks_the_piece),
        cmocka_unit_test(latency_does_not_keep_pieces_small_after_cached_reads),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
