/* A node that finds a file of a later version leaves everything as it is, and ends with a sentence.
 */
#include "tests/server/support/conversation.h"

#include "engine/base/hash.h"
#include "engine/store/log/log_record.h"
#include "server/library/blocking_store.h"
#include "server/offline/stopped_store.h"

#include <dirent.h>
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

enum { VERSION_AT = 8, CHECKSUM_AT = 12 };

/* The only manifest, open. */
static int open_manifest(const struct test_cluster *cluster) {
    char path[2 * TEST_PATH_SIZE];
    snprintf(path, sizeof path, "%s/n1", cluster->directory);
    DIR *listing = opendir(path);
    assert_non_null(listing);
    const struct dirent *found;
    while ((found = readdir(listing)) != NULL && strstr(found->d_name, ".manifest") == NULL)
        continue;
    assert_non_null(found);
    int descriptor = openat(dirfd(listing), found->d_name, O_RDWR);
    assert_true(descriptor >= 0);
    closedir(listing);
    return descriptor;
}

/* docs/formats/log.md tells where these lie, in every version to come. */
static void change_version(const struct test_cluster *cluster, uint8_t version) {
    uint8_t header[RECORD_FILE_HEADER_SIZE];
    int descriptor = open_manifest(cluster);
    assert_int_equal(pread(descriptor, header, sizeof header, 0), sizeof header);
    header[VERSION_AT] = version;
    memset(header + CHECKSUM_AT, 0, 4);
    uint32_t checksum = (uint32_t)hash64(bytes_of(header, sizeof header));
    memcpy(header + CHECKSUM_AT, &checksum, sizeof checksum);
    assert_int_equal(pwrite(descriptor, header, sizeof header, 0), sizeof header);
    close(descriptor);
}

static void start_and_stop_with_a_key(struct test_cluster *cluster, char path[2 * TEST_PATH_SIZE]) {
    cluster_start(cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n");
    redisContext *client = cluster_connect(cluster, 0);
    await_answer(client, "OK", "SET fruit apple");
    redisFree(client);
    cluster_end_node(cluster, 0, SIGTERM);
    snprintf(path, 2 * TEST_PATH_SIZE, "%s/n1", cluster->directory);
}

static void assert_ends_with(char *const arguments[], int code, const char *words) {
    char output[4096];
    assert_int_equal(run_program(arguments, output, sizeof output), code);
    if (strstr(output, words) == NULL)
        fail_msg("no \"%s\" in: %s", words, output);
}

static uint64_t hash_of_files(const char *path) {
    uint64_t hash = 0;
    DIR *listing = opendir(path);
    assert_non_null(listing);
    for (const struct dirent *found; (found = readdir(listing)) != NULL;) {
        if (found->d_name[0] != '0')
            continue;
        uint8_t start[4096];
        int descriptor = openat(dirfd(listing), found->d_name, O_RDONLY);
        ssize_t size = read(descriptor, start, sizeof start);
        assert_true(size >= 0);
        hash ^= hash64_seeded(bytes_of(start, (size_t)size), hash64(bytes_of_text(found->d_name)));
        close(descriptor);
    }
    closedir(listing);
    return hash;
}

/* The node and the tools end with these words, and the directory keeps its files. */
static void assert_refused(struct test_cluster *cluster, char *path, const char *words) {
    char *dunlin = (char *)(uintptr_t)dunlin_program();
    uint64_t before = hash_of_files(path);
    cluster_start_node(cluster, 0);
    int status;
    assert_int_equal(waitpid(cluster->processes[0], &status, 0), cluster->processes[0]);
    cluster->processes[0] = 0;
    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), 1);
    assert_true(cluster_has_noted(cluster, 0, words));
    assert_ends_with((char *[]){dunlin, "store", "check", path, NULL}, 1, words);
    assert_ends_with((char *[]){dunlin, "store", "repair", "--yes", path, NULL}, 1, words);
    assert_int_equal(hash_of_files(path), before);
}

static void assert_key_is_there(struct test_cluster *cluster) {
    cluster_start_node(cluster, 0);
    redisContext *client = cluster_connect(cluster, 0);
    await_answer(client, "apple", "GET fruit");
    redisFree(client);
    cluster_stop(cluster);
}

static void a_node_ends_on_a_later_format_and_loses_nothing(void **state) {
    (void)state;
    struct test_cluster cluster;
    char path[2 * TEST_PATH_SIZE];
    start_and_stop_with_a_key(&cluster, path);
    change_version(&cluster, MANIFEST_FORMAT_VERSION + 1);
    assert_refused(&cluster, path, "was written by a later version");
    change_version(&cluster, MANIFEST_FORMAT_PLAIN);
    assert_key_is_there(&cluster);
}

/* Appends an edit with another list of formats, and returns where the manifest ended before. */
static off_t claim_formats(const struct test_cluster *cluster, const char *path, const char *list) {
    enum { TAG_FORMATS = 10 };
    struct stopped_store stopped;
    struct found_manifest found;
    struct buffer frame = {0};
    assert_true(stopped_store_open(&stopped, path, false, &frame));
    stopped_store_manifest(&stopped, &found);
    assert_true(found.state.facts.formats.size > 0);
    record_begin(&frame);
    buffer_put_u8(&frame, TAG_FORMATS);
    buffer_put_bytes(&frame, bytes_of_text(list));
    struct record edit = {
        .kind = RECORD_EDIT, .count = 1, .sequence = found.records + 1, .synced = found.records};
    struct bytes bytes = record_end(&frame, &edit, record_file_identity(found.file));
    int descriptor = open_manifest(cluster);
    assert_int_equal(pwrite(descriptor, bytes.data, bytes.size, (off_t)found.end), bytes.size);
    close(descriptor);
    buffer_deinit(&frame);
    manifest_state_deinit(&found.state);
    stopped_store_close(&stopped);
    return (off_t)found.end;
}

static void later_objects_and_records_are_refused_by_name(void **state) {
    (void)state;
    static const char *const CASES[][2] = {
        {"\6object\100", "\"object\" in format 64, and this program reads up to format"},
        {"\6object\1\5clock\100", "\"clock\" in format 64"},
        {"\7feather\1", "\"feather\" in format 1, which this program does not know"},
    };
    struct test_cluster cluster;
    char path[2 * TEST_PATH_SIZE];
    start_and_stop_with_a_key(&cluster, path);
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        off_t end = claim_formats(&cluster, path, CASES[i][0]);
        assert_refused(&cluster, path, CASES[i][1]);
        int descriptor = open_manifest(&cluster);
        assert_int_equal(ftruncate(descriptor, end), 0);
        close(descriptor);
    }
    assert_key_is_there(&cluster);
}

static void spoil_object(const char *path) {
    struct store_config config = store_config_default();
    config.tally_count = 8 * 16384 * STORE_TALLIES_PER_PAGE;
    struct buffer key = {0};
    struct store_entry entry;
    struct blocking_store *store = blocking_store_open(path, &config, &key);
    assert_non_null(store);
    struct bytes data = bytes_of_text("d");
    assert_int_equal(blocking_store_scan(store, data, data, false, &entry), STORE_OK);
    buffer_append(&key, entry.key);
    assert_int_equal(blocking_store_put(store, buffer_bytes(&key), bytes_of_text("\2?"), true),
                     STORE_OK);
    assert_true(blocking_store_close(store, &key));
    buffer_deinit(&key);
}

static void an_object_that_cannot_be_decoded_is_reported(void **state) {
    (void)state;
    struct test_cluster cluster;
    char path[2 * TEST_PATH_SIZE], *dunlin = (char *)(uintptr_t)dunlin_program();
    start_and_stop_with_a_key(&cluster, path);
    spoil_object(path);
    assert_ends_with((char *[]){dunlin, "store", "check", path, NULL}, 1,
                     "1 object(s) cannot be decoded");
    cluster_start_node(&cluster, 0);
    redisContext *client = cluster_connect(&cluster, 0);
    redisReply *reply = redisCommand(client, "GET fruit");
    assert_int_equal(reply->type, REDIS_REPLY_ERROR);
    freeReplyObject(reply);
    redisFree(client);
    cluster_await_note(&cluster, 0, "cannot read a stored object");
    assert_ends_with(
        (char *[]){dunlin, "cluster", "status", "--address", cluster_address(&cluster, 0), NULL}, 3,
        "n1: it cannot read some of its keys");
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_ends_on_a_later_format_and_loses_nothing),
        cmocka_unit_test(later_objects_and_records_are_refused_by_name),
        cmocka_unit_test(an_object_that_cannot_be_decoded_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
