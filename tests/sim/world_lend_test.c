/* A disk that is lent to another world shows its bytes there, and stays as it is. */
#include "sim/world_internal.h"
#include "sim/world_lend.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { LENGTH = 1 << 20, WRITTEN_AT = 5000 };

static const struct file_id LOG = {.kind = FILE_LOG, .number = 1},
                            TABLE = {.kind = FILE_TABLE, .number = 2};

static struct world *world_of_one_host(void) {
    struct world_defaults defaults;
    world_defaults_fill(&defaults);
    struct world *world = world_create(1, &defaults);
    world_add_host(world, "host", &(struct program){0});
    return world;
}

static struct file_image *image_of(struct world *world, struct file_id id) {
    struct disk_directory *directory = &world->hosts[0]->disk.directory;
    struct directory_entry *entry = disk_directory_acquire(directory, id);
    if (entry->current == NULL)
        (void)disk_directory_create(directory, entry);
    struct file_image *image = &entry->current->cached;
    disk_directory_release(directory, entry);
    return image;
}

static void put(struct world *world, struct file_id id, const char *text) {
    file_image_write(image_of(world, id), &world->timeline.chunks, WRITTEN_AT, bytes_of_text(text));
}

static void assert_has(struct world *world, struct file_id id, const char *text) {
    uint8_t read[8];
    file_image_read(image_of(world, id), WRITTEN_AT, read, strlen(text));
    assert_memory_equal(read, text, strlen(text));
}

static void lend(enum lending lending, uint64_t log_length) {
    struct world *lender = world_of_one_host(), *borrower = world_of_one_host();
    const struct file_id files[] = {LOG, TABLE};
    for (size_t i = 0; i < 2; i++) {
        put(lender, files[i], "old");
        file_image_set_length(image_of(lender, files[i]), &lender->timeline.chunks, LENGTH);
    }
    world_lend_disk(borrower, 0, lender, 0, lending);
    assert_int_equal(image_of(borrower, LOG)->length, log_length);
    assert_int_equal(image_of(borrower, TABLE)->length, LENGTH);
    assert_has(borrower, LOG, "old");
    put(borrower, LOG, "new");
    assert_has(borrower, LOG, "new");
    world_destroy(borrower);
    assert_has(lender, LOG, "old");
    assert_int_equal(image_of(lender, TABLE)->blocks[1]->references, 1);
    world_destroy(lender);
}

static void the_borrower_writes_to_blocks_of_its_own(void **state) {
    (void)state;
    lend(LEND_ALL, LENGTH);
}

static void only_logs_end_a_block_behind_what_was_written(void **state) {
    (void)state;
    lend(LEND_WRITTEN_LOGS, (uint64_t)3 * FILE_BLOCK_BYTES);
}

static void assert_stamp_changed(const struct world *world, uint64_t *stamp) {
    assert_int_not_equal(world_disk_stamp(world, 0), *stamp);
    *stamp = world_disk_stamp(world, 0);
}

static void each_change_of_a_disk_changes_its_stamp(void **state) {
    (void)state;
    struct world *world = world_of_one_host(), *borrower = world_of_one_host();
    struct chunk_pool *chunks = &world->timeline.chunks;
    uint64_t stamp = world_disk_stamp(world, 0);
    put(world, LOG, "old");
    put(world, TABLE, "two");
    assert_stamp_changed(world, &stamp);
    put(world, LOG, "new");
    assert_stamp_changed(world, &stamp);
    assert_true(file_image_flip_bit(image_of(world, LOG), chunks, (uint64_t)WRITTEN_AT * 8));
    assert_stamp_changed(world, &stamp);
    file_image_copy(image_of(world, LOG), chunks, image_of(world, TABLE));
    assert_stamp_changed(world, &stamp);
    file_image_set_length(image_of(world, LOG), chunks, 0);
    file_image_set_length(image_of(world, LOG), chunks, image_of(world, TABLE)->length);
    assert_stamp_changed(world, &stamp);
    world_lend_disk(borrower, 0, world, 0, LEND_ALL);
    put(borrower, TABLE, "new");
    world_destroy(borrower);
    assert_int_equal(world_disk_stamp(world, 0), stamp);
    world_wipe_disk(world, 0);
    assert_stamp_changed(world, &stamp);
    world_destroy(world);
}

static struct simulated_file *file_of(struct world *world) {
    return world->hosts[0]->disk.directory.first->current;
}

static void a_bad_sector_is_as_bad_for_the_borrower(void **state) {
    (void)state;
    enum { SECTOR = 512 };
    struct world *lender = world_of_one_host(), *borrower = world_of_one_host();
    put(lender, TABLE, "old");
    file_of(lender)->bad_at = SECTOR;
    file_of(lender)->bad_bytes = SECTOR;
    world_lend_disk(borrower, 0, lender, 0, LEND_ALL);
    assert_int_equal(file_of(borrower)->bad_at, SECTOR);
    assert_int_equal(file_of(borrower)->bad_bytes, SECTOR);
    world_destroy(borrower);
    world_destroy(lender);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_borrower_writes_to_blocks_of_its_own),
        cmocka_unit_test(only_logs_end_a_block_behind_what_was_written),
        cmocka_unit_test(each_change_of_a_disk_changes_its_stamp),
        cmocka_unit_test(a_bad_sector_is_as_bad_for_the_borrower),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
