/* Errors that an operator can put right: the node says what to do, and loses nothing. */
#include "server/files/store_directory.h"
#include "server/subcommand.h"
#include "tests/server/support/conversation.h"
#include "tests/server/support/faulty_files.h"

#include "engine/base/disk_status.h"
#include "engine/base/hash.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

enum { KEYS = 200, ERRNO_MAX = 200, LISTING_SIZE = 8192, FILE_SIZE_MAX = 1 << 20, NO_SIGNAL = 0 };

static const char SETTINGS[] =
    "partitions: 16\nstore: {memtable: 16KiB, log_segment: 16KiB}\n" TEST_NOBODY_FAILS;

/* Leaves a stopped node with a manifest, tables and a log. */
static void fill(struct test_cluster *cluster) {
    cluster_start_with(cluster, 1, SETTINGS, "dunlin_faulty");
    redisContext *client = cluster_connect(cluster, 0);
    for (int key = 0; key < KEYS; key++)
        expect(client, "OK", "SET key:%d %0200d", key, key);
    redisFree(client);
    (void)cluster_end_node(cluster, 0, SIGKILL);
}

static void expect_all_keys(struct test_cluster *cluster) {
    cluster_tell(cluster, "faults", "");
    cluster_start_node(cluster, 0);
    redisContext *client = cluster_connect(cluster, 0);
    for (int key = 0; key < KEYS; key++)
        expect(client, "00000", "GET key:%d", key);
    expect(client, "damages_found:0", "INFO persistence");
    redisFree(client);
    cluster_stop(cluster);
}

static void list_with_checksums(struct test_cluster *cluster, char listing[LISTING_SIZE]) {
    char pattern[TEST_PATH_SIZE + 8];
    glob_t files;
    size_t size = 0;
    (void)snprintf(pattern, sizeof pattern, "%s/n1/*", cluster->directory);
    assert_int_equal(glob(pattern, 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct buffer bytes = {0};
        int descriptor = open(files.gl_pathv[i], O_RDONLY | O_CLOEXEC);
        assert_int_equal(store_file_read(descriptor, 0, FILE_SIZE_MAX, &bytes), DISK_OK);
        size +=
            (size_t)snprintf(listing + size, LISTING_SIZE - size, "%s %llx\n", files.gl_pathv[i],
                             (unsigned long long)hash64(buffer_bytes(&bytes)));
        assert_true(size < LISTING_SIZE);
        buffer_deinit(&bytes);
        close(descriptor);
    }
    globfree(&files);
}

static void expect_exit(struct test_cluster *cluster, const char *advice) {
    cluster_await_note(cluster, 0, advice);
    int status = cluster_end_node(cluster, 0, NO_SIGNAL);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 1);
}

static void a_refused_start_gives_advice_and_changes_no_file(void **state) {
    (void)state;
    static const struct {
        const char *fault, *advice;
    } REFUSALS[] = {
        {"openat EACCES .manifest 0 1000", "manifest: permission denied; give the directory"},
        {"openat EACCES .table 0 1000", "table: permission denied; give the directory"},
        {"openat EROFS .log 0 1000", "log: the file system is read-only; mount it"},
        {"openat ENFILE .table 0 1000", "too many files are open; raise the limit"},
        {"openat ENOSPC .manifest 0 1000", "manifest: no space is left"},
        {"pread ENOMEM .log 0 1000", "the kernel is out of memory"},
        {"pread ESTALE .table 0 1000", "the file system cannot be reached"},
        {"pread EINVAL .manifest 0 1000", "the system refuses the operation"},
    };
    struct test_cluster cluster;
    char before[LISTING_SIZE], after[LISTING_SIZE];
    fill(&cluster);
    list_with_checksums(&cluster, before);
    for (size_t i = 0; i < sizeof REFUSALS / sizeof REFUSALS[0]; i++) {
        cluster_tell(&cluster, "faults", REFUSALS[i].fault);
        cluster_start_node(&cluster, 0);
        expect_exit(&cluster, REFUSALS[i].advice);
        list_with_checksums(&cluster, after);
        assert_string_equal(before, after);
    }
    expect_all_keys(&cluster);
}

static void a_refused_read_of_a_serving_node_quarantines_nothing(void **state) {
    (void)state;
    struct test_cluster cluster;
    fill(&cluster);
    cluster_start_node(&cluster, 0);
    redisContext *client = cluster_connect(&cluster, 0);
    cluster_tell(&cluster, "faults", "pread ESTALE .table 0 100000");
    for (int key = 0; key < KEYS && answers(client, "00000", "GET key:%d", key); key++) {
    }
    redisFree(client);
    expect_exit(&cluster, "the file system cannot be reached");
    expect_all_keys(&cluster);
}

static void tools_neither_report_nor_repair_a_file_that_they_may_not_read(void **state) {
    (void)state;
    struct test_cluster cluster;
    char before[LISTING_SIZE], after[LISTING_SIZE], directory[TEST_PATH_SIZE + 8];
    fill(&cluster);
    list_with_checksums(&cluster, before);
    (void)snprintf(directory, sizeof directory, "%s/n1", cluster.directory);
    pid_t child = fork();
    if (child == 0) {
        faulty_files_set(FAULTY_OPENAT,
                         (struct faulty_file){.error = EACCES, .suffix = ".table", .times = 1000});
        _exit(subcommand_store(
            5, (char *[]){"store", "repair", directory, "--yes", "--give-up", NULL}));
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 1);
    list_with_checksums(&cluster, after);
    assert_string_equal(before, after);
    expect_all_keys(&cluster);
}

static void a_delete_that_finds_no_space_is_no_tombstone(void **state) {
    (void)state;
    struct test_cluster cluster;
    fill(&cluster);
    cluster_start_node(&cluster, 0);
    redisContext *client = cluster_connect(&cluster, 0);
    cluster_tell(&cluster, "faults", "pwrite ENOSPC .table 0 100000");
    for (int key = KEYS; answers(client, "OK", "SET key:%d %0200d", key, key); key++) {
    }
    expect(client, "FULL", "DEL key:1");
    expect(client, "tombstones:0\r", "INFO replication");
    redisFree(client);
    (void)cluster_end_node(&cluster, 0, SIGKILL);
    expect_all_keys(&cluster);
}

static void only_errors_of_the_medium_and_missing_files_count_as_damage(void **state) {
    (void)state;
    for (int number = 1; number < ERRNO_MAX; number++) {
        bool is_damage = number == EIO || number == EBADMSG || number == EUCLEAN ||
                         number == ENODATA || number == EILSEQ || number == ENOENT;
        assert_int_equal(disk_status_is_refusal(disk_status_of_errno(number)), !is_damage);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_refused_start_gives_advice_and_changes_no_file),
        cmocka_unit_test(a_refused_read_of_a_serving_node_quarantines_nothing),
        cmocka_unit_test(tools_neither_report_nor_repair_a_file_that_they_may_not_read),
        cmocka_unit_test(a_delete_that_finds_no_space_is_no_tombstone),
        cmocka_unit_test(only_errors_of_the_medium_and_missing_files_count_as_damage),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
