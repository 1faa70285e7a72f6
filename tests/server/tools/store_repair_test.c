/* A repair of one bad block, or of a file that is gone, costs the keys that were there, which it
 * names, and no others. Once they are given up, they count as absent. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include <fcntl.h>
#include <unistd.h>

#include "engine/base/text.h"
#include "server/library/blocking_store.h"
#include "server/offline/stopped_store.h"
#include "server/subcommand.h"
#include "server/tools/store/store_give_up.h"
#include "server/tools/store/subcommand_store.h"

enum { KEYS = 400, PATH_SIZE = 128, SAID_SIZE = 65536, FLIP_STEP = 293 };

static char base[PATH_SIZE], sound[2 * PATH_SIZE], grown[2 * PATH_SIZE], broken[2 * PATH_SIZE];
static char said[SAID_SIZE]; /* by the last command */

static int make_base(void **state) {
    (void)state;
    strcpy(base, "/tmp/dunlin-store-repair-XXXXXX");
    if (mkdtemp(base) == NULL)
        return -1;
    snprintf(sound, sizeof sound, "%s/sound", base);
    snprintf(grown, sizeof grown, "%s/grown", base);
    snprintf(broken, sizeof broken, "%s/broken", base);
    return 0;
}

static int remove_base(void **state) {
    char command[PATH_SIZE + 16];
    (void)state;
    snprintf(command, sizeof command, "rm -rf %s", base);
    return system(command);
}

static struct store_config config_of(bool salvages) {
    struct store_config config = store_config_default();
    config.block_bytes = 400;
    config.tally_count = 4 * STORE_TALLIES_PER_PAGE;
    config.compression[0] = COMPRESSION_NONE;
    config.partition_above = 1000; /* an index and a filter in partitions */
    config.salvages = salvages;
    return config;
}

static struct blocking_store *open_with(const char *path, const struct store_config *config) {
    struct buffer problem = {0};
    struct blocking_store *store = blocking_store_open(path, config, &problem);
    if (store == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    return store;
}

static struct blocking_store *open_store(const char *path, bool salvages) {
    struct store_config config = config_of(salvages);
    return open_with(path, &config);
}

static void close_store(struct blocking_store *store) {
    struct buffer problem = {0};
    assert_true(blocking_store_close(store, &problem));
    buffer_deinit(&problem);
}

static void name_key(uint32_t key, char name[32], char value[64]) {
    snprintf(name, 32, "key-%05u", key * 7);
    snprintf(value, 64, "the value of key %u, which is %u", key, key * key);
}

static void fill(struct blocking_store *store) {
    for (uint32_t key = 0; key < KEYS; key++) {
        char name[32], value[64];
        name_key(key, name, value);
        struct store_batch batch = {
            .count = 1, .entries = {{.key = bytes_of_text(name), .value = bytes_of_text(value)}}};
        assert_int_equal(blocking_store_write(store, &batch, false), STORE_OK);
    }
}

static void copy_store(const char *from, const char *to) {
    char command[8 * PATH_SIZE];
    snprintf(command, sizeof command, "rm -rf %s && cp -a %s %s", to, from, to);
    assert_int_equal(system(command), 0);
}

/* One table. */
static void make_store(void) {
    struct blocking_store *store = open_store(sound, false);
    fill(store);
    close_store(store);
}

/* As a kill leaves it. With small memtables: many tables, the last writes in the log alone, and
 * older logs gone. With a large one everything is in logs. */
static void make_grown_store(uint64_t memtable_bytes) {
    struct store_config config = config_of(false);
    config.memtable_bytes = memtable_bytes;
    config.table_bytes = 4000;
    config.log_segment_bytes = 3000;
    char live[3 * PATH_SIZE];
    snprintf(live, sizeof live, "%s/live%u", base, (unsigned)memtable_bytes);
    struct blocking_store *store = open_with(live, &config);
    fill(store);
    copy_store(live, grown);
    close_store(store);
}

static struct file_entry table_of(const char *path) {
    struct stopped_store stopped;
    struct buffer problem = {0};
    struct file_entry table = {0};
    assert_true(stopped_store_open(&stopped, path, false, &problem));
    for (size_t i = 0; i < stopped.file_count; i++) {
        if (stopped.files[i].file.kind == FILE_TABLE)
            table = stopped.files[i];
    }
    stopped_store_close(&stopped);
    assert_true(table.size > 0);
    return table;
}

static void flip_bit(struct file_id file, uint64_t offset) {
    char whole[4 * PATH_SIZE], name[FILE_NAME_SIZE];
    uint8_t byte;
    file_name(file, name);
    snprintf(whole, sizeof whole, "%s/%s", broken, name);
    int descriptor = open(whole, O_RDWR);
    assert_int_equal(pread(descriptor, &byte, 1, (off_t)offset), 1);
    byte ^= 0x10;
    assert_int_equal(pwrite(descriptor, &byte, 1, (off_t)offset), 1);
    close(descriptor);
}

static void break_copy(uint64_t offset) {
    copy_store(sound, broken);
    flip_bit(table_of(broken).file, offset);
}

static int repair(const char *first, const char *second) {
    char path[2 * PATH_SIZE];
    char *words[] = {(char *)"store", (char *)"repair", broken,
                     (char *)first,   (char *)second,   NULL};
    snprintf(path, sizeof path, "%s/said", base);
    fflush(stdout);
    int to = open(path, O_RDWR | O_CREAT | O_TRUNC, 0600), out = dup(1);
    dup2(to, 1);
    int code = subcommand_store(second == NULL ? 4 : 5, words);
    fflush(stdout);
    dup2(out, 1);
    ssize_t size = pread(to, said, SAID_SIZE - 1, 0);
    said[size < 0 ? 0 : size] = 0;
    close(out);
    close(to);
    return code;
}

static bool is_named(struct store *store, const char *name) {
    struct store_damage damage = {0};
    while (store_next_damage(store, damage.id, &damage)) {
        int behind = bytes_compare(bytes_of_text(name), damage.from);
        bool before = damage.to.size > 0 && bytes_compare(bytes_of_text(name), damage.to) > 0;
        if ((behind > 0 || (behind == 0 && !damage.after)) && !before)
            return true;
    }
    return false;
}

/* How many keys are answered by `lost`; the others have their values, and are not named. */
static uint32_t count_lost(bool salvages, enum store_status lost) {
    uint32_t count = 0;
    struct blocking_store *store = open_store(broken, salvages);
    for (uint32_t key = 0; key < KEYS; key++) {
        char name[32], expected[64];
        struct bytes value;
        name_key(key, name, expected);
        enum store_status status = blocking_store_get(store, bytes_of_text(name), &value);
        if (status != STORE_OK) {
            assert_int_equal(status, lost);
            assert_true(lost == STORE_ABSENT || is_named(blocking_store_engine(store), name));
            count++;
            continue;
        }
        assert_true(bytes_equal(value, bytes_of_text(expected)));
    }
    close_store(store);
    return count;
}

/* A bit of each block in turn, of index and filter partitions too. */
static void a_bad_block_costs_its_keys_and_no_others(void **state) {
    (void)state;
    uint64_t size = table_of(sound).size;
    uint32_t kept = 0, all = 0;
    for (uint64_t at = 5; at < size; at += FLIP_STEP) {
        break_copy(at);
        assert_int_equal(repair("--yes", NULL), EXIT_DONE);
        assert_non_null(strstr(said, "repaired"));
        uint32_t lost = count_lost(true, STORE_CORRUPT);
        all += lost == KEYS;
        kept += lost < KEYS / 8;
        assert_true(lost == 0 || strstr(said, "may be lost: by 0000") != NULL);
    }
    /* When a part is bad that a table needs to be opened, the whole table is lost. */
    assert_true(kept > 50 && all < 8);
}

/* So many keys the store lacks without this file, once that is given up. */
static uint32_t count_lost_with(struct file_id file) {
    char whole[4 * PATH_SIZE], name[FILE_NAME_SIZE];
    copy_store(grown, broken);
    file_name(file, name);
    snprintf(whole, sizeof whole, "%s/%s", broken, name);
    assert_int_equal(unlink(whole), 0);
    assert_int_equal(repair("--yes", NULL), EXIT_DONE);
    assert_int_equal(repair("--yes", "--give-up"), EXIT_DONE);
    return count_lost(true, STORE_ABSENT);
}

/* Without its manifest the store is put together from all that is there: each key was written once,
 * so none is missing. */
static void a_file_that_is_gone_costs_its_keys_and_no_others(void **state) {
    (void)state;
    struct stopped_store stopped;
    struct buffer problem = {0};
    uint32_t manifests = 0, lost = 0;
    make_grown_store(4000);
    assert_true(stopped_store_open(&stopped, grown, false, &problem));
    for (size_t i = 0; i < stopped.file_count; i++) {
        struct file_id file = stopped.files[i].file;
        uint32_t lost_with = file.kind == FILE_LOG ? 0 : count_lost_with(file);
        manifests += file.kind == FILE_MANIFEST;
        assert_true(lost_with < KEYS / 2 && (file.kind == FILE_TABLE || lost_with == 0));
        lost += lost_with;
    }
    assert_true(manifests == 1 && lost > KEYS / 2 && lost < KEYS);
    stopped_store_close(&stopped);
}

/* Each log was synced before the next one was begun. What came before the bad byte is there; what
 * came after it may be lost, and is said to be. */
static void a_bad_byte_in_a_log_costs_what_came_after_it(void **state) {
    (void)state;
    struct stopped_store stopped;
    struct buffer problem = {0};
    uint32_t lost_before = KEYS, repairs = 0;
    make_grown_store(1 << 20);
    assert_true(stopped_store_open(&stopped, grown, false, &problem));
    for (size_t i = 0; i + 2 < stopped.file_count; i++) {
        const struct file_entry *log = &stopped.files[i];
        /* The last one is made ahead of need, and what the one before it has need not be synced. */
        if (log->file.kind != FILE_LOG || log[2].file.kind != FILE_LOG)
            continue;
        for (uint64_t at = 5; at < log->size; at += FLIP_STEP) {
            copy_store(grown, broken);
            flip_bit(log->file, at);
            assert_int_equal(repair("--yes", NULL), EXIT_DONE);
            bool was_bad = strstr(said, "there is nothing to repair") == NULL;
            uint32_t lost = count_lost(true, STORE_CORRUPT);
            assert_int_equal(strstr(said, ".log               DAMAGED   at") != NULL, was_bad);
            assert_true(was_bad ? lost > 0 && lost <= lost_before : lost == 0);
            lost_before = was_bad ? lost : lost_before;
            repairs += was_bad;
        }
    }
    assert_true(repairs > 50);
    stopped_store_close(&stopped);
}

static void what_is_given_up_counts_as_absent(void **state) {
    (void)state;
    break_copy(700);
    assert_int_equal(repair("--yes", "--give-up"), EXIT_DONE);
    uint32_t lost = count_lost(true, STORE_CORRUPT);
    assert_true(lost > 0 && lost < KEYS / 8);
    /* Kept in quarantine until that is said of a store that needs no other repair. */
    assert_int_equal(repair("--yes", NULL), EXIT_DONE);
    assert_non_null(strstr(said, "--give-up"));
    struct buffer problem = {0};
    assert_false(store_give_up(broken, 0, &problem)); /* as if no damage had been shown */
    assert_true(bytes_start_with(buffer_bytes(&problem), bytes_of_text("new damage")));
    buffer_deinit(&problem);
    assert_int_equal(count_lost(true, STORE_CORRUPT), lost);
    assert_int_equal(repair("--yes", "--give-up"), EXIT_DONE);
    assert_non_null(strstr(said, "given up"));
    assert_int_equal(count_lost(true, STORE_ABSENT), lost);
    assert_int_equal(repair("--yes", NULL), EXIT_DONE);
    assert_non_null(strstr(said, "there is nothing to repair"));
}

static void programs_are_told_the_ranges(void **state) {
    (void)state;
    break_copy(700);
    assert_int_equal(repair("--yes", "--json"), EXIT_DONE);
    assert_int_equal(strncmp(said, "{\"lost\":[", 9), 0);
    assert_non_null(strstr(said, "\"offset\":"));
    assert_non_null(strstr(said, "\"after\":true,\"from\":\"key-"));
    assert_non_null(strstr(said, "\"to\":\"key-"));
    assert_non_null(strstr(said, "\"aside\":["));
    assert_non_null(strstr(said, "\"done\":true}"));
}

/* --- value tables ----------------------------------------------------------------------------- */

/* Writes all keys once more, and returns the new value table, which is the largest file. */
static struct file_entry add_value_table(void) {
    struct store_config config = config_of(false);
    config.memtable_bytes = 100000;
    struct blocking_store *store = open_with(broken, &config);
    store_separate_values(blocking_store_engine(store), 20);
    fill(store);
    close_store(store);
    struct stopped_store stopped;
    struct buffer problem = {0};
    struct file_entry values = {0};
    assert_true(stopped_store_open(&stopped, broken, false, &problem));
    for (size_t i = 0; i < stopped.file_count; i++) {
        if (stopped.files[i].file.kind == FILE_TABLE && stopped.files[i].size >= values.size)
            values = stopped.files[i];
    }
    stopped_store_close(&stopped);
    assert_int_not_equal(values.file.number, table_of(sound).file.number);
    return values;
}

static void a_value_table_without_its_index_loses_only_values_that_are_damaged(void **state) {
    (void)state;
    copy_store(sound, broken);
    struct file_entry values = add_value_table();
    flip_bit(values.file, values.size - 100);
    flip_bit(values.file, 1000);
    assert_int_equal(repair("--yes", NULL), EXIT_DONE);
    assert_non_null(strstr(said, "key-00"));
    assert_int_equal(count_lost(true, STORE_CORRUPT), 1);
}

/* As a crash in garbage collection leaves it: the new keys are whole, and their values are not. */
static void without_a_manifest_an_unfinished_value_table_hides_no_sound_copy(void **state) {
    (void)state;
    copy_store(sound, broken);
    struct file_entry values = add_value_table();
    char command[8 * PATH_SIZE], name[FILE_NAME_SIZE];
    file_name(values.file, name);
    snprintf(command, sizeof command, "cd %s && rm -f *.manifest *.log && truncate -s 3000 %s",
             broken, name);
    assert_int_equal(system(command), 0);
    assert_int_equal(repair("--yes", NULL), EXIT_DONE);
    assert_int_equal(repair("--yes", "--give-up"), EXIT_DONE);
    assert_int_equal(count_lost(true, STORE_ABSENT), 0);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bad_block_costs_its_keys_and_no_others),
        cmocka_unit_test(a_file_that_is_gone_costs_its_keys_and_no_others),
        cmocka_unit_test(a_bad_byte_in_a_log_costs_what_came_after_it),
        cmocka_unit_test(what_is_given_up_counts_as_absent),
        cmocka_unit_test(a_value_table_without_its_index_loses_only_values_that_are_damaged),
        cmocka_unit_test(without_a_manifest_an_unfinished_value_table_hides_no_sound_copy),
        cmocka_unit_test(programs_are_told_the_ranges),
    };
    if (make_base(NULL) != 0)
        return 1;
    make_store();
    int failures = cmocka_run_group_tests(tests, NULL, NULL);
    return failures + (remove_base(NULL) != 0);
}
