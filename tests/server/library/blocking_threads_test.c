/* Several threads on one library store. */
#include "server/library/blocking_store.h"
#include "server/library/shared_store.h"
#include "tests/server/support/library_fixture.h"
#include "tests/server/support/library_store.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

enum { THREADS = 8, WRITES_PER_THREAD = 200 };

struct thread_work {
    struct shared_store *shared;
    uint32_t first;
};

static void *write_durably(void *argument) {
    const struct thread_work *work = argument;
    char key[LIBRARY_KEY_SIZE], value[VALUE_SIZE + 1];
    struct buffer found = {0};
    for (uint32_t number = work->first; number < work->first + WRITES_PER_THREAD; number++) {
        struct store_batch batch = {.count = 1};
        batch.entries[0] = (struct store_entry){
            .key = library_key(number, key), .value = library_fixture_value_of(number, 1, value)};
        if (shared_store_write(work->shared, &batch, true) != STORE_OK)
            return "a write failed";
        if (shared_store_get(work->shared, batch.entries[0].key, &found) != STORE_OK ||
            !bytes_equal(buffer_bytes(&found), batch.entries[0].value))
            return "a thread does not read what it wrote";
    }
    buffer_deinit(&found);
    return NULL;
}

static void threads_that_wait_for_durability_share_their_syncs(void **state) {
    struct fixture *fixture = *state;
    struct shared_store *shared = shared_store_create(fixture->place.store);
    pthread_t threads[THREADS];
    struct thread_work work[THREADS];
    for (uint32_t i = 0; i < THREADS; i++) {
        work[i] = (struct thread_work){.shared = shared, .first = i * WRITES_PER_THREAD};
        assert_int_equal(pthread_create(&threads[i], NULL, write_durably, &work[i]), 0);
    }
    for (uint32_t i = 0; i < THREADS; i++) {
        void *problem;
        assert_int_equal(pthread_join(threads[i], &problem), 0);
        if (problem != NULL)
            fail_msg("%s", (const char *)problem);
    }
    for (uint32_t number = 0; number < THREADS * WRITES_PER_THREAD; number++)
        fixture->version[number] = 1;
    struct store_figures figures;
    struct blocking_figures host;
    blocking_store_figures(fixture->place.store, &figures, &host);
    assert_true(figures.log_syncs < THREADS * WRITES_PER_THREAD);
    shared_store_destroy(shared);
    blocking_store_drop(fixture->place.store);
    library_store_open(&fixture->place);
    library_fixture_check_keys(fixture);
}

static void what_one_thread_removes_is_gone_for_all_in_every_life(void **state) {
    struct fixture *fixture = *state;
    struct shared_store *shared = shared_store_create(fixture->place.store);
    struct bytes key = bytes_of_text("key"), found;
    struct buffer value = {0};
    assert_int_equal(shared_store_put(shared, key, key, false), STORE_OK);
    assert_int_equal(shared_store_get(shared, key, &value), STORE_OK);
    assert_int_equal(shared_store_remove(shared, key, true), STORE_OK);
    assert_int_equal(shared_store_get(shared, key, &value), STORE_ABSENT);
    buffer_deinit(&value);
    shared_store_destroy(shared);
    blocking_store_drop(fixture->place.store);
    library_store_open(&fixture->place);
    assert_int_equal(blocking_store_get(fixture->place.store, key, &found), STORE_ABSENT);
}

int main(void) {
#define CLAIM(name)                                                                                \
    cmocka_unit_test_setup_teardown(name, library_fixture_set_up, library_fixture_tear_down)
    const struct CMUnitTest tests[] = {
        CLAIM(threads_that_wait_for_durability_share_their_syncs),
        CLAIM(what_one_thread_removes_is_gone_for_all_in_every_life),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
