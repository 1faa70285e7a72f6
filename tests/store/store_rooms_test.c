/* Each room notices when what it keeps contradicts itself. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "engine/store/memtable/memtables.h"
#include "engine/store/read/read_state.h"
#include "engine/store/work/work.h"
#include "tests/store/support/store_host.h"

enum { KEYS = 300, VALUE = 200 };

struct manual_disk disk;
static struct store_host host;

static struct table_file *any_table(struct store *store) {
    for (uint32_t level = 0; level < VERSION_LEVELS; level++) {
        if (store->live->version->levels[level].count > 0)
            return store->live->version->levels[level].tables[0];
    }
    fail_msg("the store has no table");
    return NULL;
}

/* Wrong in one thing each: X(room, what is changed) */
#define CONTRADICTIONS(X)                                                                          \
    X(table, any_table(store)->references = 0)                                                     \
    X(table, any_table(store)->removed_count = any_table(store)->entry_count + 1)                  \
    X(table, any_table(store)->tail_size = any_table(store)->size + 1)                             \
    X(cache, store->cache->reads.waiter_count++)                                                   \
    X(memtable, store->memtables->open->last_sequence = 0)                                         \
    X(memtable, store->memtables->tallies.total++)                                                 \
    X(log, store->log->durable = store->log->written + 1)                                          \
    X(log, store->log->filling_count++)                                                            \
    X(live, store->live->version->all_runs++)                                                      \
    X(live, store->live->facts.flushed_sequence = store->log->next_sequence)                       \
    X(live, store->live->facts.log_first = store->live->facts.next_file + 1)                       \
    X(live, store->live->quarantine.durable = store->live->quarantine.carried + 1)                 \
    X(read, store->read->cursors->previous = store->read->cursors)                                 \
    X(read, store->read->cursors->attached = !store->read->cursors->attached)                      \
    X(work, store->work->compaction.phase = COMPACTION_MERGING)                                    \
    X(work, store->work->flush.phase = FLUSH_BUILDING;                                             \
      store->work->flush.count = store->memtables->frozen_count + 1)                               \
    X(work, store->work->checkpoints.under_way++)                                                  \
    X(recovery, store->live->started = false)

#define AS_CASE(room, change)                                                                      \
    if (number-- == 0) {                                                                           \
        change;                                                                                    \
        return #room ": " #change;                                                                 \
    }
/* Makes one of them, and returns it in words. */
static const char *contradict(struct store *store, int number) {
    CONTRADICTIONS(AS_CASE)
    return NULL;
}

#define AS_ONE(room, change) +1
enum { CONTRADICTION_COUNT = 0 CONTRADICTIONS(AS_ONE) };

/* True when the check stops a process that contradicts itself so. */
static bool is_noticed(int number) {
    fflush(NULL);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        (void)!freopen("/dev/null", "w", stderr);
        (void)contradict(host.store, number);
        store_check_rooms(host.store);
        _exit(0);
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    return WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
}

static void every_room_notices_what_contradicts_itself(void **state) {
    (void)state;
    struct store_config config = store_host_small_config();
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    for (uint32_t i = 0; i < 2 * KEYS; i++) {
        while (store_host_write(&host, i % KEYS, VALUE) == STORE_BUSY)
            assert_true(store_host_step(&host));
        store_host_pump(&host);
    }
    store_host_settle(&host);
    assert_int_equal(store_host_write(&host, 1, VALUE), STORE_OK);
    struct store_cursor *cursor = store_cursor_open(host.store, &(struct store_range){0}, NULL);
    store_check_rooms(host.store);
    for (int number = 0; number < CONTRADICTION_COUNT; number++) {
        if (!is_noticed(number))
            fail_msg("not noticed: %s", contradict(host.store, number));
    }
    store_cursor_close(cursor);
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_room_notices_what_contradicts_itself),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
