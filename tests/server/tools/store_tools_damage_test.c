/* What `dunlin store` says of damaged directories, and how it repairs them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/base/hash.h"
#include "engine/store/table/table_format.h"
#include "server/library/blocking_store.h"
#include "server/offline/stopped_store.h"
#include "server/subcommand.h"
#include "tests/server/support/sample_store.h"

static void copy_store(const char *from, const char *to) {
    char command[6 * PATH_SIZE];
    snprintf(command, sizeof command, "rm -rf %s && cp -a %s %s", to, from, to);
    assert_int_equal(system(command), 0);
}

/* Walks over the bytes of what counts, so far apart; EVERY_BYTE=1 in the environment leaves none
 * out. */
static void for_each_byte(const char *path, uint64_t step, uint64_t from,
                          void (*visit)(const char *, struct file_id, uint64_t)) {
    if (getenv("EVERY_BYTE") != NULL)
        step = 1;
    struct stopped_store stopped;
    struct buffer problem = {0};
    uint64_t at = from;
    assert_true(stopped_store_open(&stopped, path, false, &problem));
    for (size_t i = 0; i < stopped.file_count; i++) {
        for (; at < stopped.files[i].size; at += step)
            visit(path, stopped.files[i].file, at);
        at -= stopped.files[i].size;
    }
    stopped_store_close(&stopped);
}

static uint64_t sound_hash;

static void expect_seen_or_harmless(const char *path, struct file_id file, uint64_t offset) {
    sample_store_flip(path, file, offset);
    struct verdict verdict = sample_store_judge(path);
    if (verdict.problems == 0 && verdict.hash != sound_hash) {
        char name[FILE_NAME_SIZE];
        file_name(file, name);
        fail_msg("%s: a flipped bit of byte %llu is not seen, and changes what is read", name,
                 (unsigned long long)offset);
    }
    sample_store_flip(path, file, offset);
}

static void a_flipped_bit_is_reported_or_harmless(void **state) {
    (void)state;
    const char *path = sample_store_path_of("flipped");
    sample_store_make(path, true);
    sound_hash = sample_store_judge(path).hash;
    for_each_byte(path, 7, 0, expect_seen_or_harmless);
}

/* Of what was never synced the end may be cut: then less is read, and nothing else. */
static void expect_seen_or_cut(const char *path, struct file_id file, uint64_t offset) {
    sample_store_flip(path, file, offset);
    struct verdict verdict = sample_store_judge(path);
    assert_true(verdict.problems > 0 || verdict.hash == sound_hash || file.kind == FILE_LOG);
    sample_store_flip(path, file, offset);
}

static void a_flipped_bit_of_a_store_that_was_killed_is_reported_or_cuts_its_log(void **state) {
    (void)state;
    const char *path = sample_store_path_of("flipped-killed");
    sample_store_make(path, false);
    sound_hash = sample_store_judge(path).hash;
    for_each_byte(path, 53, 0, expect_seen_or_cut);
}

static void expect_repair(const char *path, struct file_id file, uint64_t offset) {
    const char *copy = sample_store_path_of("repaired");
    struct buffer problem = {0};
    copy_store(path, copy);
    sample_store_flip(copy, file, offset);
    bool damaged = sample_store_judge(copy).problems > 0;
    int code = sample_store_run("repair", copy, NULL, "--yes");
    struct verdict verdict = sample_store_judge(copy);
    if (code != EXIT_DONE || verdict.problems > 0) {
        char name[FILE_NAME_SIZE];
        file_name(file, name);
        fail_msg("%s: with a flipped bit of byte %llu it cannot be repaired (%d)", name,
                 (unsigned long long)offset, code);
    }
    struct store_config config = sample_store_small_config();
    config.salvages = true;
    struct blocking_store *store = blocking_store_open(copy, &config, &problem);
    assert_non_null(store);
    assert_false(store_was_born(blocking_store_engine(store)));
    if (damaged)
        assert_true(store_was_rolled_back(blocking_store_engine(store)) &&
                    store_was_repaired(blocking_store_engine(store)));
    sample_store_put(store, 3, 10);
    assert_true(blocking_store_close(store, &problem));
    buffer_deinit(&problem);
}

static void a_damaged_store_is_repaired_and_starts_again(void **state) {
    (void)state;
    for (int closes = 0; closes < 2; closes++) {
        const char *path = sample_store_path_of(closes ? "broken" : "broken-killed");
        sample_store_make(path, closes);
        for_each_byte(path, 499, 40, expect_repair);
    }
}

static void a_missing_table_is_reported_and_repaired(void **state) {
    (void)state;
    const char *path = sample_store_path_of("missing");
    char command[6 * PATH_SIZE];
    sample_store_make(path, true);
    snprintf(command, sizeof command, "rm $(ls %s/*.table | head -1)", path);
    assert_int_equal(system(command), 0);
    assert_int_equal(sample_store_run("check", path, NULL, NULL), EXIT_FAILED);
    assert_int_equal(sample_store_run("repair", path, NULL, "--yes"), EXIT_DONE);
    assert_int_equal(sample_store_run("check", path, NULL, NULL), EXIT_DONE);
}

/* Says of the first step of the table's expiries that it ends a millisecond early, under a right
 * checksum. */
static bool forge_expiries(const char *path, struct file_id file) {
    char name[FILE_NAME_SIZE], whole[4 * PATH_SIZE];
    uint8_t bytes[64 * 1024];
    file_name(file, name);
    snprintf(whole, sizeof whole, "%s/%s", path, name);
    int descriptor = open(whole, O_RDWR);
    ssize_t size = read(descriptor, bytes, sizeof bytes);
    const uint8_t *footer = bytes + size - TABLE_FOOTER_SIZE;
    uint64_t at = load_u64(footer) + load_u64(footer + 8) + load_u64(footer + 16);
    size_t contents = (size_t)load_u64(footer + 24) - BLOCK_TRAILER_SIZE;
    /* After the properties' fixed part: no removed range, the number of steps, and the first one's
     * time. */
    uint8_t *step = bytes + at + TABLE_PROPERTIES_SIZE + 2;
    bool expires = contents > TABLE_PROPERTIES_SIZE + 1 && (*step & 0x7f) > 0;
    if (expires) {
        --*step;
        uint64_t hash = hash64(bytes_of(bytes + at, contents + 1));
        memcpy(bytes + at + contents + 1, &hash, sizeof(uint32_t));
        assert_int_equal(pwrite(descriptor, bytes, (size_t)size, 0), size);
    }
    close(descriptor);
    return expires;
}

static void expiries_that_are_not_those_of_the_entries_are_reported(void **state) {
    (void)state;
    const char *path = sample_store_path_of("forged");
    struct stopped_store stopped;
    struct buffer problem = {0};
    bool forged = false;
    sample_store_make(path, true);
    assert_int_equal(sample_store_run("check", path, NULL, NULL), EXIT_DONE);
    assert_true(stopped_store_open(&stopped, path, false, &problem));
    for (size_t i = 0; !forged && i < stopped.file_count; i++)
        forged =
            stopped.files[i].file.kind == FILE_TABLE && forge_expiries(path, stopped.files[i].file);
    stopped_store_close(&stopped);
    assert_true(forged);
    assert_int_equal(sample_store_run("check", path, NULL, NULL), EXIT_FAILED);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_flipped_bit_is_reported_or_harmless),
        cmocka_unit_test(a_flipped_bit_of_a_store_that_was_killed_is_reported_or_cuts_its_log),
        cmocka_unit_test(a_damaged_store_is_repaired_and_starts_again),
        cmocka_unit_test(a_missing_table_is_reported_and_repaired),
        cmocka_unit_test(expiries_that_are_not_those_of_the_entries_are_reported),
    };
    return cmocka_run_group_tests(tests, sample_store_make_base, sample_store_remove_base);
}
