/* trial: a store on a manual_disk and the model of what it must hold, driven by operations.
 *
 *     history --operation--> trial --> store <--> manual_disk
 *                              \-----> model         what they say must agree
 *
 * The first disagreement ends the trial with a sentence. A check that fails in the engine ends the
 * process.
 *
 *     struct trial *trial = trial_create(&options);
 *     bool sound = trial_start(trial) && trial_perform(trial, &operation);
 *     if (!sound) puts(trial_failure(trial));
 *     trial_destroy(trial);
 *
 *     bool sound = trial_run(&history, failure);   // all of it, and a check at the end
 */
#ifndef DUNLIN_TESTS_TRIAL_H
#define DUNLIN_TESTS_TRIAL_H

#include "engine/base/mark.h"
#include "tests/store/support/trial_cursors.h"
#include "tests/store/support/trial_model.h"
#include "tests/store/support/trial_operation.h"
#include "tests/support/manual_disk.h"

#include <setjmp.h>

enum { TRIAL_CHECKPOINTS = 64, TRIAL_FAILURE_SIZE = 600 };

struct trial {
    struct trial_options options;
    struct store_config config;
    struct manual_disk disk;
    struct store *store;
    struct mark_log *marks; /* may be null */
    struct effects effects;
    uint64_t jobs[2]; /* tickets of those under way */
    uint32_t job_count;
    struct instant now;
    struct trial_model model;
    struct trial_cursors cursors;
    uint64_t last; /* sequence of the last write */
    uint64_t acknowledged_durable, acknowledged_written;
    /* By the checkpoint's number, modulo TRIAL_CHECKPOINTS: the last write when it was asked
     * for. */
    uint64_t checkpoint_asked[TRIAL_CHECKPOINTS];
    uint32_t promised[TRIAL_CHECKPOINTS],
        promised_count; /* numbers of those that a crash may not take */
    bool faulted;       /* an operation may have failed in this life */
    uint64_t next_waiter;
    /* When set, is called after each operation of the disk. When it returns false, the trial stops
     * there, as if it was cut off. */
    bool (*after_operation)(struct trial *trial, void *watcher);
    void *watcher;
    bool stopped;
    bool tolerates_damage;                 /* STORE_CORRUPT is an answer */
    uint32_t corrupt;                      /* such answers */
    struct buffer values[TRIAL_BATCH_MAX]; /* of the batch that is being written */
    jmp_buf door;                          /* where trial_fail() jumps to */
    char failure[TRIAL_FAILURE_SIZE];
};

struct trial *trial_create(const struct trial_options *options);
void trial_destroy(struct trial *trial);
/* Starts a store on the disk as it is. False when it does not serve, or when the trial was
 * `stopped`. */
bool trial_start(struct trial *trial);
bool trial_perform(struct trial *trial, const struct trial_operation *operation);
const char *trial_failure(const struct trial *trial);
/* Ends the store without closing it. The trial remembers what the store had acknowledged: as
 * written when only the process ends, else as durable. */
void trial_abandon(struct trial *trial, bool process_only);
/* After a start on what a crash left: everything that was acknowledged must be there, and nothing
 * else. Sets the model back to what was recovered. */
bool trial_check_recovered(struct trial *trial);
/* Compares all that the store holds with the model, by gets, scans and cursors. */
bool trial_check(struct trial *trial);
bool trial_run(const struct trial_history *history, char failure[TRIAL_FAILURE_SIZE]);
/* The same, and it adds how often the store has passed each mark. */
bool trial_run_counting(const struct trial_history *history, char failure[TRIAL_FAILURE_SIZE],
                        uint64_t passed[MARK_COUNT]);

/* For the files that implement trials. */
[[noreturn]] void trial_fail(struct trial *trial, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Performs one disk operation, or lets time pass when only that helps. False when there is nothing
 * to do. */
bool trial_step(struct trial *trial);
void trial_settle(struct trial *trial);
/* Lets the disk work until this waiter is ready to ask again. */
void trial_await(struct trial *trial, uint64_t waiter);
void trial_begin(struct trial *trial);
void trial_get(struct trial *trial, uint32_t key);
void trial_scan(struct trial *trial, const uint64_t numbers[TRIAL_NUMBERS_MAX]);
void trial_compare_all(struct trial *trial);
/* Closes all cursors, and lets the store come to rest: no file is left that it does not need. */
void trial_compare_files(struct trial *trial);
void trial_take_effects(struct trial *trial);

void trial_recover(struct trial *trial);
/* Lets the store go on after a call, and checks it. */
void trial_end_step(struct trial *trial);
enum { TRIAL_STEPS_MAX = 2000000 }; /* for which anything is waited for */

/* trial_writes.c */
void trial_write_one(struct trial *trial, const uint64_t *numbers, bool removed);
void trial_put_expiring(struct trial *trial, const uint64_t *numbers);
void trial_write_drawn(struct trial *trial, uint64_t count, uint64_t seed);
void trial_remove_range(struct trial *trial, const uint64_t *numbers);

/* trial_checkpoints.c */
/* Every checkpoint that is listed holds what it should. */
void trial_checkpoints_compare(struct trial *trial);
/* Notes the checkpoints that `from` lists. The trial is about to start on a crashed copy of that
 * disk, and must list them then. */
void trial_checkpoints_promise(struct trial *trial, const struct trial *from);
/* After that start: the promised checkpoints must be listed, and each listed one must hold what it
 * should. */
bool trial_check_checkpoints(struct trial *trial);
void trial_checkpoint_make(struct trial *trial);
void trial_checkpoint_forget(struct trial *trial, uint64_t which);
void trial_checkpoint_restore(struct trial *trial, uint64_t which);

#define TRIAL_REQUIRE(trial, condition, ...)                                                       \
    do {                                                                                           \
        if (!(condition))                                                                          \
            trial_fail(trial, __VA_ARGS__);                                                        \
    } while (0)

#endif
