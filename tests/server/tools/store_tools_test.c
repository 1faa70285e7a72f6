/* What `dunlin store` says of sound directories, and how it restores a checkpoint. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "server/library/blocking_store.h"
#include "server/offline/stopped_store.h"
#include "server/subcommand.h"
#include "tests/server/support/processes.h"
#include "tests/server/support/sample_store.h"

static void a_store_is_sound_whether_it_was_closed_or_killed(void **state) {
    (void)state;
    for (int closes = 0; closes < 2; closes++) {
        const char *path = sample_store_path_of(closes ? "closed" : "killed");
        sample_store_make(path, closes);
        struct verdict verdict = sample_store_judge(path);
        assert_int_equal(verdict.problems, 0);
        assert_int_equal(verdict.entries, KEYS);
        assert_int_equal(sample_store_run("check", path, NULL, NULL), EXIT_DONE);
        assert_int_equal(sample_store_run("check", path, NULL, "--json"), EXIT_DONE);
        assert_int_equal(sample_store_run("stats", path, NULL, NULL), EXIT_DONE);
        assert_int_equal(sample_store_run("stats", path, NULL, "--json"), EXIT_DONE);
        assert_int_equal(sample_store_run("dump", path, NULL, NULL), EXIT_DONE);
        assert_int_equal(sample_store_run("dump", path, NULL, "--json"), EXIT_DONE);
        assert_int_equal(sample_store_run("repair", path, NULL, "--yes"), EXIT_DONE);
        assert_int_equal(sample_store_judge(path).hash, verdict.hash);
    }
}

/* The last number of this name is that of the whole store, those before it are of its levels. */
static void expect_sum(const char *output, const char *name) {
    uint64_t sum = 0, whole = 0;
    char words[32];
    int size = snprintf(words, sizeof words, "\"%s\":", name);
    for (const char *at = output; (at = strstr(at, words)) != NULL;) {
        sum += whole;
        whole = strtoull(at += size, NULL, 10);
    }
    if (sum != whole || whole == 0)
        fail_msg("%s: %llu in levels, %llu in all:\n%s", name, (unsigned long long)sum,
                 (unsigned long long)whole, output);
}

/* Of twenty keys, five were removed one by one, five as a range, and three have expired. */
static void stats_tell_what_is_live(void **state) {
    (void)state;
    char *path = (char *)(uintptr_t)sample_store_path_of("counted");
    static char output[1 << 14];
    struct buffer problem = {0};
    struct store_config config = sample_store_small_config();
    struct blocking_store *store = blocking_store_open(path, &config, &problem);
    assert_non_null(store);
    /* To the store it is 1970, so it keeps what has expired since. */
    blocking_store_set_wall(store, (struct wall_time){1});
    for (uint32_t key = 0; key < 20; key++) {
        char name[8];
        struct bytes text =
            bytes_of(name, (size_t)snprintf(name, sizeof name, "%u/%02u", key / 5, key));
        struct store_batch batch = {.count = 1, .entries = {{.key = text, .value = text}}};
        if (key >= 17)
            batch.entries[0].expires.milliseconds = 1000;
        assert_int_equal(blocking_store_write(store, &batch, false), STORE_OK);
    }
    assert_int_equal(blocking_store_flush(store), STORE_OK);
    for (uint32_t key = 0; key < 5; key++) {
        char name[8];
        snprintf(name, sizeof name, "0/%02u", key);
        assert_int_equal(blocking_store_remove(store, bytes_of_text(name), false), STORE_OK);
    }
    assert_int_equal(blocking_store_remove_prefix(store, bytes_of_text("1/"), false), STORE_OK);
    assert_int_equal(blocking_store_flush(store), STORE_OK);
    blocking_store_drop(store);
    char *stats[] = {"dunlin", "store", "stats", path, "--json", NULL};
    assert_int_equal(run_program(stats, output, sizeof output), EXIT_DONE);
    if (strstr(output, "\"live_entries\":7,\"live_bytes\":56,") == NULL)
        fail_msg("%s", output);
    static const char *const SUMS[] = {"tables",      "bytes",      "entries",       "removed",
                                       "expiring",    "expired",    "ranges",        "key_bytes",
                                       "value_bytes", "data_bytes", "metadata_bytes"};
    for (size_t i = 0; i < sizeof SUMS / sizeof SUMS[0]; i++)
        expect_sum(output, SUMS[i]);
}

static void a_store_in_use_is_refused(void **state) {
    (void)state;
    const char *path = sample_store_path_of("used");
    struct buffer problem = {0};
    struct store_config config = sample_store_small_config();
    struct blocking_store *store = blocking_store_open(path, &config, &problem);
    assert_non_null(store);
    assert_int_equal(sample_store_run("check", path, NULL, NULL), EXIT_FAILED);
    assert_int_equal(sample_store_run("repair", path, NULL, "--yes"), EXIT_FAILED);
    assert_true(blocking_store_close(store, &problem));
    assert_int_equal(sample_store_run("check", sample_store_path_of("nowhere"), NULL, NULL),
                     EXIT_FAILED);
    assert_int_equal(sample_store_run("check", path, path, NULL), EXIT_USAGE);
}

/* Makes a checkpoint as a node does; its directory is below the store's. */
static void make_checkpoint(const char *path, char checkpoint[4 * PATH_SIZE]) {
    struct buffer problem = {0};
    struct store_config config = sample_store_small_config();
    uint32_t number = 0;
    char name[CHECKPOINT_NAME_SIZE];
    sample_store_make(path, false);
    struct blocking_store *store = blocking_store_open(path, &config, &problem);
    assert_non_null(store);
    struct store *engine = blocking_store_engine(store);
    assert_int_equal(store_checkpoint(engine, &number), STORE_OK);
    while (store_checkpoint_state(engine, number) == CHECKPOINT_MAKING)
        (void)blocking_store_work(store);
    assert_int_equal(store_checkpoint_state(engine, number), CHECKPOINT_COMPLETE);
    for (uint32_t key = 0; key < KEYS; key++)
        sample_store_put(store, key, 20);
    assert_true(blocking_store_close(store, &problem));
    checkpoint_name(number, name);
    snprintf(checkpoint, 4 * PATH_SIZE, "%s/%s", path, name);
}

static void a_checkpoint_is_restored_whole_or_not_at_all(void **state) {
    (void)state;
    char checkpoint[4 * PATH_SIZE];
    make_checkpoint(sample_store_path_of("source"), checkpoint);
    struct verdict verdict = sample_store_judge(checkpoint);
    assert_int_equal(verdict.problems, 0);
    assert_int_equal(verdict.entries, KEYS);
    assert_int_not_equal(verdict.hash, sample_store_judge(sample_store_path_of("source")).hash);
    assert_int_equal(
        sample_store_run("restore", checkpoint, sample_store_path_of("restored"), NULL), EXIT_DONE);
    assert_int_equal(sample_store_judge(sample_store_path_of("restored")).hash, verdict.hash);
    assert_int_equal(
        sample_store_run("restore", checkpoint, sample_store_path_of("restored"), NULL), EXIT_DONE);
    assert_int_equal(sample_store_run("restore", checkpoint, sample_store_path_of("source"), NULL),
                     EXIT_FAILED);
    assert_int_equal(sample_store_run("restore", sample_store_path_of("source"),
                                      sample_store_path_of("other"), NULL),
                     EXIT_FAILED);
    struct stopped_store stopped;
    struct buffer problem = {0};
    assert_true(stopped_store_open(&stopped, checkpoint, false, &problem));
    struct file_entry damaged = stopped.files[0];
    stopped_store_close(&stopped);
    sample_store_flip(checkpoint, damaged.file, damaged.size / 3);
    assert_int_equal(sample_store_run("restore", checkpoint, sample_store_path_of("other"), NULL),
                     EXIT_FAILED);
    struct stat facts;
    assert_int_equal(stat(sample_store_path_of("other"), &facts), -1);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_store_is_sound_whether_it_was_closed_or_killed),
        cmocka_unit_test(stats_tell_what_is_live),
        cmocka_unit_test(a_store_in_use_is_refused),
        cmocka_unit_test(a_checkpoint_is_restored_whole_or_not_at_all),
    };
    return cmocka_run_group_tests(tests, sample_store_make_base, sample_store_remove_base);
}
