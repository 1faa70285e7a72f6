#include "tests/server/support/sample_store.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/store/table/table_format.h"
#include "server/offline/store_view.h"
#include "server/subcommand.h"
#include "server/tools/store/store_check.h"
#include "server/tools/store/subcommand_store.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static const uint64_t FAR_AHEAD = 4000000000000; /* in the year 2096 */

static char sample_store_base[PATH_SIZE];

int sample_store_make_base(void **state) {
    (void)state;
    strcpy(sample_store_base, "/tmp/dunlin-store-tools-XXXXXX");
    return mkdtemp(sample_store_base) != NULL ? 0 : -1;
}

int sample_store_remove_base(void **state) {
    char command[PATH_SIZE + 16];
    (void)state;
    snprintf(command, sizeof command, "rm -rf %s", sample_store_base);
    return system(command);
}

const char *sample_store_path_of(const char *name) {
    static char paths[32][2 * PATH_SIZE];
    char path[2 * PATH_SIZE];
    size_t i = 0;
    snprintf(path, sizeof path, "%s/%s", sample_store_base, name);
    while (paths[i][0] != 0 && strcmp(paths[i], path) != 0)
        i++;
    return strcpy(paths[i], path);
}

struct store_config sample_store_small_config(void) {
    struct store_config config = store_config_default();
    config.memtable_bytes = 1024;
    config.block_bytes = 300;
    config.table_bytes = 1024;
    config.log_segment_bytes = 2048;
    config.tally_count = 4 * STORE_TALLIES_PER_PAGE;
    return config;
}

void sample_store_put(struct blocking_store *store, uint32_t key, uint32_t round) {
    char name[32], value[64];
    snprintf(name, sizeof name, "%c%06u", key % 2 == 0 ? 'x' : 'y', key);
    snprintf(value, sizeof value, "round %u of key %u, %u", round, key, key * 77);
    struct store_batch batch = {
        .count = 1, .entries = {{.key = bytes_of_text(name), .value = bytes_of_text(value)}}};
    /* Some expire, but not soon. */
    if (key % 7 == 3)
        batch.entries[0].expires.milliseconds = FAR_AHEAD + key;
    assert_int_equal(blocking_store_write(store, &batch, true), STORE_OK);
}

void sample_store_make(const char *path, bool closes) {
    struct buffer problem = {0};
    struct store_config config = sample_store_small_config();
    struct blocking_store *store = blocking_store_open(path, &config, &problem);
    assert_non_null(store);
    for (uint32_t round = 0; round < 2; round++) {
        for (uint32_t key = 0; key < KEYS; key++)
            sample_store_put(store, key, round);
    }
    for (uint32_t key = 0; key < 5; key++)
        sample_store_put(store, key, 9);
    if (closes)
        assert_true(blocking_store_close(store, &problem));
    else
        blocking_store_drop(store);
    buffer_deinit(&problem);
}

static void add_entries(const struct stopped_store *stopped, struct verdict *verdict) {
    struct buffer problem = {0};
    struct store_entry entry;
    enum store_status status;
    struct store_view *view = store_view_open(stopped, &problem);
    buffer_deinit(&problem);
    if (view == NULL)
        return;
    verdict->hash = 1;
    while ((status = store_view_next(view, (struct bytes){0}, &entry)) == STORE_OK) {
        verdict->hash = hash64_seeded(entry.key, verdict->hash);
        verdict->hash = hash64_seeded(entry.value, verdict->hash);
        verdict->entries++;
    }
    if (status != STORE_ABSENT)
        verdict->hash = 0;
    store_view_close(view);
}

struct verdict sample_store_judge(const char *path) {
    struct verdict verdict = {0};
    struct stopped_store stopped;
    struct found_manifest found;
    struct store_report report;
    struct buffer problem = {0};
    assert_true(stopped_store_open(&stopped, path, false, &problem));
    stopped_store_manifest(&stopped, &found);
    store_report_init(&report, false, true, stopped.file_count);
    store_check(&stopped, &found, &report);
    verdict.problems = report.problems;
    if (report.problems == 0)
        add_entries(&stopped, &verdict);
    store_report_deinit(&report);
    manifest_state_deinit(&found.state);
    stopped_store_close(&stopped);
    return verdict;
}

int sample_store_run(const char *what, const char *first, const char *second, const char *option) {
    char *words[] = {(char *)"store", (char *)what, (char *)first, NULL, NULL, NULL};
    int count = 3;
    if (second != NULL)
        words[count++] = (char *)second;
    if (option != NULL)
        words[count++] = (char *)option;
    fflush(stdout);
    fflush(stderr);
    int nowhere = open("/dev/null", O_WRONLY), out = dup(1), error = dup(2);
    dup2(nowhere, 1);
    dup2(nowhere, 2);
    int code = subcommand_store(count, words);
    fflush(stdout);
    fflush(stderr);
    dup2(out, 1);
    dup2(error, 2);
    close(nowhere);
    close(out);
    close(error);
    return code;
}

void sample_store_flip(const char *path, struct file_id file, uint64_t offset) {
    char name[FILE_NAME_SIZE], whole[4 * PATH_SIZE];
    uint8_t byte;
    file_name(file, name);
    snprintf(whole, sizeof whole, "%s/%s", path, name);
    int descriptor = open(whole, O_RDWR);
    assert_true(descriptor >= 0);
    assert_int_equal(pread(descriptor, &byte, 1, (off_t)offset), 1);
    byte = (uint8_t)(byte ^ 1u << (offset * 5 + 3) % 8);
    assert_int_equal(pwrite(descriptor, &byte, 1, (off_t)offset), 1);
    close(descriptor);
}
