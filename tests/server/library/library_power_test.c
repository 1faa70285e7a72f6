/* What a call of the library calls durable outlives a loss of power right after it, whatever the
 * disk has refused meanwhile. */
#include "server/library/shared_store.h"
#include "tests/server/support/faulty_files.h"
#include "tests/server/support/library_store.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

enum { PATH_SIZE = 256 };

static struct library_store place;
static const struct bytes KEY = {(const uint8_t *)"key", 3}, OLD = {(const uint8_t *)"old", 3},
                          NEW = {(const uint8_t *)"new", 3};

/* No sync but those that a call asks for. The key has its old value on disk. */
static void begin(void) {
    faulty_files_clear();
    library_store_make(&place, library_config(16 * 1024));
    library_store_open(&place);
    assert_int_equal(blocking_store_put(place.store, KEY, OLD, true), STORE_OK);
}

/* A sync that fails leaves a file as the last good one left it. */
static void lose_power(const char *directory) {
    char pattern[PATH_SIZE];
    glob_t found;
    snprintf(pattern, sizeof pattern, "%s/*.*", directory);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    faulty_files_set(FAULTY_FDATASYNC, (struct faulty_file){EIO, ".", 0, UINT64_MAX});
    for (size_t i = 0; i < found.gl_pathc; i++) {
        int descriptor = open(found.gl_pathv[i], O_RDWR);
        assert_int_equal(fdatasync(descriptor), -1);
        close(descriptor);
    }
    faulty_files_set(FAULTY_FDATASYNC, (struct faulty_file){0});
    globfree(&found);
}

/* Empty: the key is absent. */
static bool has_value(struct blocking_store *store, struct bytes wanted) {
    struct bytes value;
    enum store_status status = blocking_store_get(store, KEY, &value);
    return wanted.size == 0 ? status == STORE_ABSENT
                            : status == STORE_OK && bytes_equal(value, wanted);
}

/* --- writes ----------------------------------------------------------------------------------- */

enum way { PUT, BATCH, HALVES, SHARED_PUT, SHARED_BATCH, REMOVE, SHARED_REMOVE, PREFIX, WAYS };
enum promise { BY_ITSELF, BY_SYNC, BY_FLUSH, BY_CLOSE, PROMISES };

static enum store_status change(struct shared_store *shared, enum way way, bool durable) {
    const struct store_batch batch = {.count = 1, .entries = {{.key = KEY, .value = NEW}}};
    uint64_t sequence;
    switch (way) {
    case PUT:
        return blocking_store_put(place.store, KEY, NEW, durable);
    case BATCH:
        return blocking_store_write(place.store, &batch, durable);
    case HALVES:
        assert_int_equal(blocking_store_enter(place.store, &batch, &sequence), STORE_OK);
        return blocking_store_finish(place.store, sequence, durable);
    case SHARED_PUT:
        return shared_store_put(shared, KEY, NEW, durable);
    case SHARED_BATCH:
        return shared_store_write(shared, &batch, durable);
    case REMOVE:
        return blocking_store_remove(place.store, KEY, durable);
    case SHARED_REMOVE:
        return shared_store_remove(shared, KEY, durable);
    case PREFIX:
    case WAYS:
        break;
    }
    return blocking_store_remove_prefix(place.store, bytes_slice(KEY, 0, 1), durable);
}

/* True when the caller is told that the change is durable. */
static bool change_durably(enum way way, enum promise promise) {
    struct shared_store *shared = shared_store_create(place.store);
    enum store_status status = change(shared, way, promise == BY_ITSELF);
    shared_store_destroy(shared);
    if (promise == BY_ITSELF)
        return status == STORE_OK;
    assert_int_equal(status, STORE_OK);
    assert_true(blocking_store_durable(place.store) < blocking_store_written(place.store));
    if (promise == BY_CLOSE)
        return library_store_try_close(&place);
    return (promise == BY_SYNC ? blocking_store_sync : blocking_store_flush)(place.store) ==
           STORE_OK;
}

/* So many syncs fail from the change on. */
static void try_change(enum way way, enum promise promise, int error, uint64_t failures) {
    begin();
    faulty_files_set(FAULTY_FDATASYNC, (struct faulty_file){error, ".", 0, failures});
    bool is_durable = change_durably(way, promise);
    assert_true(is_durable || failures > 0);
    blocking_store_drop(place.store);
    lose_power(place.directory);
    library_store_open(&place);
    if (!has_value(place.store, way < REMOVE ? NEW : (struct bytes){0}) &&
        (is_durable || !has_value(place.store, OLD)))
        fail_msg("way %d, promise %d, %d syncs fail: the change is lost", way, promise,
                 (int)failures);
    library_store_remove(&place);
}

static void every_change_that_is_called_durable_is_on_the_disk(void **state) {
    (void)state;
    for (uint32_t i = 0; i < WAYS * PROMISES; i++)
        try_change(i % WAYS, i / WAYS, 0, 0);
}

/* The store waits before it tries again, so these are only the ways that sync differently. */
static void a_sync_that_fails_is_not_taken_for_one(void **state) {
    (void)state;
    for (enum promise promise = BY_ITSELF; promise < PROMISES; promise++) {
        try_change(SHARED_PUT, promise, EIO, 1);
        try_change(SHARED_PUT, promise, ENOSPC, UINT64_MAX);
    }
    try_change(SHARED_PUT, BY_ITSELF, EIO, UINT64_MAX);
}

/* --- checkpoints ------------------------------------------------------------------------------ */

static char checkpoint[PATH_SIZE];

static bool make_checkpoint(void) {
    uint32_t number = 0;
    enum store_status status = blocking_store_checkpoint(place.store, &number);
    snprintf(checkpoint, sizeof checkpoint, "%s/checkpoint-%06u", place.directory,
             (unsigned)number);
    return status == STORE_OK;
}

/* What becomes of a restored store must not reach the checkpoint, which is restored again. */
static bool restore(void) {
    struct library_store restored;
    struct buffer problem = {0};
    library_store_make(&restored, place.config);
    bool is_restored = blocking_store_restore(checkpoint, restored.directory, &problem);
    assert_int_equal(problem.size == 0, is_restored);
    for (enum faulty_call call = 0; call < FAULTY_CALLS; call++) {
        assert_true(!is_restored || faulty_files_failed(call) == 0);
        faulty_files_set(call, (struct faulty_file){0});
    }
    if (is_restored) {
        lose_power(restored.directory);
        library_store_open(&restored);
        assert_true(has_value(restored.store, OLD));
        assert_int_equal(blocking_store_put(restored.store, KEY, NEW, true), STORE_OK);
        library_store_close(&restored);
    }
    buffer_deinit(&problem);
    library_store_remove(&restored);
    return is_restored;
}

/* Each call fails once. The directory is synced twice: before the manifest is there, and after. */
static void a_restore_that_reports_success_is_whole_and_on_the_disk(void **state) {
    (void)state;
    static const uint64_t CALLS_MIN[FAULTY_CALLS] = {
        [FAULTY_PWRITE] = 1, [FAULTY_PREAD] = 2, [FAULTY_FDATASYNC] = 1, [FAULTY_FSYNC] = 2};
    begin();
    assert_true(make_checkpoint());
    for (enum faulty_call call = 0; call < FAULTY_CALLS; call++) {
        uint64_t after = 0;
        do
            faulty_files_set(call, (struct faulty_file){EIO, ".", after++, 1});
        while (!restore() && after < 100);
        assert_in_range(after - 1, CALLS_MIN[call], 50);
    }
    library_store_remove(&place);
}

static void a_checkpoint_that_is_not_complete_is_neither_reported_nor_restored(void **state) {
    (void)state;
    char pattern[2 * PATH_SIZE];
    glob_t found;
    begin();
    assert_true(make_checkpoint());
    snprintf(pattern, sizeof pattern, "%s/*.manifest", checkpoint);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    assert_int_equal(unlink(found.gl_pathv[0]), 0);
    globfree(&found);
    assert_false(restore());
    faulty_files_set(FAULTY_FDATASYNC, (struct faulty_file){ENOSPC, ".", 0, UINT64_MAX});
    assert_false(make_checkpoint());
    library_store_remove(&place);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_change_that_is_called_durable_is_on_the_disk),
        cmocka_unit_test(a_sync_that_fails_is_not_taken_for_one),
        cmocka_unit_test(a_restore_that_reports_success_is_whole_and_on_the_disk),
        cmocka_unit_test(a_checkpoint_that_is_not_complete_is_neither_reported_nor_restored),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
