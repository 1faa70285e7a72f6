/* The merges of flush and compaction are pure jobs. The model test and the crash points check what
 * the store answers while they are out. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/base/hash.h"
#include "tests/store/support/trial.h"

enum { SEEDS = 6, OPERATIONS = 800 };

struct outcome {
    uint64_t hash; /* of all tables after each operation */
    bool had_jobs;
};

static struct outcome run(uint64_t seed, enum trial_jobs jobs) {
    struct trial_options options;
    struct trial_history history = {0};
    struct outcome outcome = {0};
    assert_true(trial_options_parse(
        bytes_of_text("options keys=60 values=300 memtable=3000 inline=150 in_order=0"), &options));
    options.values[TRIAL_JOBS] = jobs;
    trial_history_draw(&history, &options, seed, OPERATIONS);
    struct trial *trial = trial_create(&options);
    bool is_sound = trial_start(trial);
    for (size_t i = 0; is_sound && i < history.count; i++) {
        is_sound = trial_perform(trial, &history.operations[i]);
        outcome.had_jobs |= trial->job_count > 0;
        for (size_t k = 0; k < manual_disk_count(&trial->disk, FILE_TABLE); k++) {
            struct file_id file = manual_disk_file(&trial->disk, FILE_TABLE, k);
            outcome.hash =
                hash_mix(outcome.hash ^ file.number, hash64(manual_disk_bytes(&trial->disk, file)));
        }
    }
    if (!is_sound)
        fail_msg("%s", trial_failure(trial));
    trial_destroy(trial);
    trial_history_deinit(&history);
    return outcome;
}

static void the_tables_do_not_depend_on_when_a_job_runs(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct outcome early = run(seed, TRIAL_JOBS_EARLY), late = run(seed, TRIAL_JOBS_LATE);
        assert_true(early.had_jobs);
        assert_int_equal(early.hash, late.hash);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_tables_do_not_depend_on_when_a_job_runs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
