/* The library makes a store of a checkpoint, and of nothing else. */
#include "tests/server/support/faulty_files.h"
#include "tests/server/support/library_store.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

enum { KEYS = 500, PATH_SIZE = 256 };

static struct library_store place;

static void write_all(const char *value) {
    char key[LIBRARY_KEY_SIZE];
    for (uint32_t number = 0; number < KEYS; number++)
        assert_int_equal(
            blocking_store_put(place.store, library_key(number, key), bytes_of_text(value), false),
            STORE_OK);
}

/* What the answer is, and why. */
static bool restore(const char *from, const char *to, char why[LIBRARY_PROBLEM_SIZE]) {
    struct buffer problem = {0};
    bool is_restored = blocking_store_restore(from, to, &problem);
    library_sentence(buffer_bytes(&problem), why);
    buffer_deinit(&problem);
    return is_restored;
}

static void a_checkpoint_becomes_a_store_and_nothing_else_does(void **state) {
    (void)state;
    char checkpoint[PATH_SIZE], restored[PATH_SIZE], again[PATH_SIZE], why[LIBRARY_PROBLEM_SIZE];
    uint32_t made;
    library_store_make(&place, library_config(16 * 1024));
    library_store_open(&place);
    write_all("before");
    assert_int_equal(blocking_store_checkpoint(place.store, &made), STORE_OK);
    write_all("after");
    snprintf(checkpoint, sizeof checkpoint, "%s/checkpoint-%06u", place.directory, (unsigned)made);
    snprintf(restored, sizeof restored, "%s/restored", place.directory);
    snprintf(again, sizeof again, "%s/again", place.directory);
    assert_false(restore(place.directory, again, why));
    assert_non_null(strstr(why, "this is not a checkpoint"));
    assert_true(restore(checkpoint, restored, why));
    assert_false(restore(checkpoint, restored, why));
    assert_non_null(strstr(why, "the directory is not empty"));

    struct buffer problem = {0};
    struct blocking_store *store = blocking_store_open(restored, &place.config, &problem);
    assert_non_null(store);
    assert_true(store_was_rolled_back(blocking_store_engine(store)));
    for (uint32_t number = 0; number < KEYS; number++) {
        char key[LIBRARY_KEY_SIZE];
        struct bytes value;
        assert_int_equal(blocking_store_get(store, library_key(number, key), &value), STORE_OK);
        assert_true(bytes_equal(value, bytes_of_text("before")));
    }
    assert_true(blocking_store_close(store, &problem));
    buffer_deinit(&problem);
    library_store_remove(&place);
}

static void a_restore_fails_unless_the_name_of_its_new_directory_is_synced(void **state) {
    (void)state;
    char checkpoint[PATH_SIZE], path[PATH_SIZE], why[LIBRARY_PROBLEM_SIZE];
    uint32_t made;
    library_store_make(&place, library_config(16 * 1024));
    library_store_open(&place);
    assert_int_equal(blocking_store_checkpoint(place.store, &made), STORE_OK);
    snprintf(checkpoint, sizeof checkpoint, "%s/checkpoint-%06u", place.directory, (unsigned)made);
    snprintf(path, sizeof path, "%s/parent", place.directory);
    assert_int_equal(mkdir(path, 0700), 0);
    snprintf(path, sizeof path, "%s/parent/restored", place.directory);
    faulty_files_set(FAULTY_FSYNC,
                     (struct faulty_file){.error = EIO, .suffix = "/parent", .times = 1});
    assert_false(restore(checkpoint, path, why));
    assert_non_null(strstr(why, strerror(EIO)));
    faulty_files_clear();
    library_store_remove(&place);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_checkpoint_becomes_a_store_and_nothing_else_does),
        cmocka_unit_test(a_restore_fails_unless_the_name_of_its_new_directory_is_synced),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
