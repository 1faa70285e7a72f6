/* Many programs block all signals in their worker threads. A file that is cut short under such a
 * thread must not end the process. */
#include "server/files/guarded_copy.h"
#include "server/files/log_mapping.h"
#include "server/files/table_mappings.h"
#include "tests/server/support/directory_fixture.h"

#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <unistd.h>

#include <cmocka.h>

enum { SIZE = 256 * 1024, TRIES = 200 };

static const struct file_id TABLE = {.kind = FILE_TABLE, .number = 2};

struct mapped {
    struct store_directory *directory;
    struct store_file *file;
    struct log_mapping log;
    struct table_mappings tables;
    unsigned copies; /* that went through a mapping */
};

static bool copy(struct mapped *mapped) {
    if (mapped->file->file.kind == FILE_LOG)
        return log_mapping_write(&mapped->log, LOG, mapped->file->descriptor, 0,
                                 bytes_of_text("record"));
    const struct effect read = {.kind = EFFECT_READ, .file = TABLE, .size = 100};
    struct buffer bytes = {0};
    bool is_read = table_mappings_read(&mapped->tables, mapped->directory, &read, &bytes);
    buffer_deinit(&bytes);
    return is_read;
}

static void *copy_with_signals_blocked(void *argument) {
    struct mapped *mapped = argument;
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    for (unsigned i = 0; i < TRIES; i++)
        mapped->copies += copy(mapped);
    return NULL;
}

static void cut_under_a_blocking_thread(struct fixture *fixture, struct file_id id) {
    static const uint8_t ZEROS[SIZE];
    struct mapped mapped = {.directory = &fixture->directory};
    enum disk_status status;
    pthread_t thread;
    guarded_copy_install();
    table_mappings_init(&mapped.tables);
    mapped.file = store_directory_acquire(mapped.directory, id, true, &status);
    assert_int_equal(store_file_write(mapped.file->descriptor, 0, bytes_of(ZEROS, SIZE)), DISK_OK);
    (void)copy(&mapped); /* maps the file */
    assert_int_equal(ftruncate(mapped.file->descriptor, 0), 0);
    assert_int_equal(pthread_create(&thread, NULL, copy_with_signals_blocked, &mapped), 0);
    assert_int_equal(pthread_join(thread, NULL), 0);
    assert_int_equal(mapped.copies, 0);
    log_mapping_close(&mapped.log);
    table_mappings_deinit(&mapped.tables);
    store_directory_release(mapped.directory, mapped.file);
}

static void a_thread_that_blocks_signals_reads_no_mapped_table(void **state) {
    cut_under_a_blocking_thread(*state, TABLE);
}

static void a_thread_that_blocks_signals_writes_no_mapped_log(void **state) {
    cut_under_a_blocking_thread(*state, LOG);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        ON_DIRECTORY(a_thread_that_blocks_signals_reads_no_mapped_table),
        ON_DIRECTORY(a_thread_that_blocks_signals_writes_no_mapped_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
