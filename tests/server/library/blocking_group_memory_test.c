/* Memory that runs out while the batches of several writers go to a library store together. */
#include "server/library/shared_store.h"
#include "tests/server/support/library_store.h"
#include "tests/server/support/scarce_memory.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct library_store place;

enum { CROWD = 8, CROWD_WRITES = 1000, SPELL = 8, CROWD_VALUE_SIZE = 20000 };

struct crowd_writer {
    struct shared_store *shared;
    uint32_t number, refusals;
    pthread_t thread;
};

/* So large that each write needs memory of its own. */
static struct bytes crowd_value(uint32_t number, char text[CROWD_VALUE_SIZE]) {
    memset(text, '.', CROWD_VALUE_SIZE);
    snprintf(text, CROWD_VALUE_SIZE, "%u", (unsigned)number);
    return bytes_of(text, CROWD_VALUE_SIZE);
}

/* Memory is short now and then while the first thread leads a group: some of its writers are
 * refused then. What each was told must be true. */
static void *write_in_a_crowd(void *argument) {
    struct crowd_writer *writer = argument;
    struct buffer found = {0};
    uint32_t last = 0;
    const char *problem = NULL;
    for (uint32_t i = 1; i <= CROWD_WRITES && problem == NULL; i++) {
        char text[LIBRARY_KEY_SIZE], value[CROWD_VALUE_SIZE];
        struct bytes name = library_key(writer->number, text);
        if (i % SPELL == 0) {
            scarce.count = 0;
            scarce.fail_at = 1;
            scarce.failures = ONE_FAILS;
        }
        scarce.counts = scarce.no_large = writer->number == 0 && i / SPELL % 2 != 0;
        enum store_status status =
            shared_store_put(writer->shared, name, crowd_value(i, value), true);
        scarce.counts = scarce.no_large = false;
        writer->refusals += status == STORE_BUSY;
        last = status == STORE_OK ? i : last;
        if (status != STORE_OK && status != STORE_BUSY)
            problem = "a write fails";
        else if (shared_store_get(writer->shared, name, &found) != (last ? STORE_OK : STORE_ABSENT))
            problem = "a key is not as its writer was told";
        else if (last && !bytes_equal(buffer_bytes(&found), crowd_value(last, value)))
            problem = "a value is not the one that was acknowledged last";
    }
    buffer_deinit(&found);
    return (void *)(uintptr_t)problem;
}

static void each_writer_of_a_group_is_told_what_became_of_its_own_batch(void **state) {
    (void)state;
    struct crowd_writer writers[CROWD];
    uint32_t refusals = 0;
    library_store_make(&place, library_config(1 << 20));
    library_store_open(&place);
    struct shared_store *shared = shared_store_create(place.store);
    for (uint32_t i = 0; i < CROWD; i++) {
        writers[i] = (struct crowd_writer){.shared = shared, .number = i};
        assert_int_equal(pthread_create(&writers[i].thread, NULL, write_in_a_crowd, &writers[i]),
                         0);
    }
    for (uint32_t i = 0; i < CROWD; i++) {
        void *problem;
        assert_int_equal(pthread_join(writers[i].thread, &problem), 0);
        if (problem != NULL)
            fail_msg("%s", (const char *)problem);
        refusals += writers[i].refusals;
    }
    assert_true(refusals > 0);
    shared_store_destroy(shared);
    library_store_close(&place);
    library_store_remove(&place);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_writer_of_a_group_is_told_what_became_of_its_own_batch),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
