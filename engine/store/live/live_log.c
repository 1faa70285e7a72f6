/* The log as the store sees it: when it is pumped, and what follows when the disk refuses. */
#include "engine/base/mark.h"
#include "engine/store/live/live.h"
#include "engine/store/memtable/memtables.h"
#include "engine/store/store_receipts.h"
#include "engine/store/store_turns.h"

static void go_on(struct store *store, struct effects *effects) {
    MARK(store, LOG_RESTARTED);
    log_writer_restart(store->log, store->log->next_sequence - 1);
    store->figures.log_restarts++;
    trouble_over(store, TROUBLE_LOG, effects);
}

/* Everything that was ever appended lies in memtables, whatever became of the log: they go into new
 * tables, and the log goes on once these are durable. */
static void restart(struct store *store, struct effects *effects) {
    struct log_writer *log = store->log;
    memtables_freeze(store->memtables);
    if (store->memtables->frozen_count == 0 && log_writer_is_idle(log) &&
        !trouble_waits(&store->live->troubles, TROUBLE_LOG))
        go_on(store, effects);
}

void live_pump_log(struct store *store, struct effects *effects) {
    struct log_writer *log = store->log;
    log_supply_pause(&log->supply, trouble_waits(&store->live->troubles, TROUBLE_SEGMENT));
    if (log->abandoned)
        restart(store, effects);
    if (log->abandoned)
        return;
    if (log->unwritten && !trouble_waits(&store->live->troubles, TROUBLE_LOG))
        log_writer_repeat(log, effects);
    log_writer_pump(log, store->now, &store->live->facts.next_file, effects);
}

void store_pump_log(struct store *store, struct instant now, struct effects *effects) {
    if (store->live->phase != STORE_PHASE_SERVING || !store->live->started ||
        store->live->closing == CLOSE_DONE)
        return;
    store->now = now;
    trouble_pass_time(&store->live->troubles, now);
    live_pump_log(store, effects);
}

void store_hold_log(struct store *store, bool holds) {
    log_writer_hold(store->log, holds);
}

struct duration store_sync_time(const struct store *store) {
    return store->log->sync_timing.least;
}

bool store_has_held_log(const struct store *store) {
    return store->log->has_held;
}

static const char *verb_of(const struct log_writer *log, const struct disk_wait *wait) {
    if (wait == &log->write_wait)
        return "write";
    return wait == &log->directory_wait ? "sync the name of" : "sync";
}

void live_on_log(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                 struct effects *effects) {
    struct log_writer *log = store->log;
    bool was_abandoned = log->abandoned;
    switch (log_writer_on_done(log, wait, done->status, store->now)) {
    case LOG_GOES_ON:
        if (wait == &log->write_wait && !was_abandoned)
            trouble_over(store, TROUBLE_LOG, effects);
        return;
    case LOG_HAS_NO_SPACE:
    case LOG_ABANDONED:
        MARK(store, LOG_WRITE_FAILED);
        trouble_note(store, TROUBLE_LOG, verb_of(log, wait), log->file, done->status, effects);
        return;
    }
    CHECK_UNREACHABLE("the log goes on or it does not");
}

static void remove_segment(struct store *store, uint64_t number) {
    live_remove_file(store, (struct file_id){.kind = FILE_LOG, .number = number});
}

void live_on_segment(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                     struct effects *effects) {
    struct log_supply *supply = &store->log->supply;
    if (done->status != DISK_OK)
        trouble_note(store, TROUBLE_SEGMENT, wait == &supply->make_wait ? "make" : "sync",
                     supply->file, done->status, effects);
    if (log_supply_on_done(supply, wait, done->status, effects) == LOG_SUPPLY_FAILED) {
        remove_segment(store, supply->file.number);
        if (supply->made_of != 0)
            remove_segment(store, supply->made_of);
    } else if (supply->phase == LOG_SUPPLY_READY) {
        trouble_over(store, TROUBLE_SEGMENT, effects);
    }
}

void live_retire_log(struct store *store) {
    struct manifest_facts *facts = &store->live->facts;
    for (uint32_t i = 0; i < facts->sealed_count; i++) {
        if (facts->sealed[i].last_sequence <= facts->flushed_sequence)
            remove_segment(store, facts->sealed[i].number);
    }
    manifest_facts_unseal(facts, facts->flushed_sequence);
    struct log_segment retired;
    while (log_writer_retire(store->log, facts->flushed_sequence, &retired)) {
        MARK(store, LOG_SEGMENT_RETIRED);
        if (!log_supply_keep(&store->log->supply, retired.number, retired.size))
            remove_segment(store, retired.number);
    }
}

void live_give_spares_back(struct store *store) {
    uint64_t number;
    while (log_supply_give_back(&store->log->supply, &number))
        remove_segment(store, number);
}

void store_set_boot(struct store *store, uint64_t boot) {
    log_receipt_set_boot(&store->log->receipt, boot);
}

void store_keep_receipts(struct store *store, bool keeps) {
    log_receipt_keep(&store->log->receipt, keeps);
}

void live_doubt_log_end(struct store *store) {
    store->live->log_end_is_in_doubt = true;
}

bool store_log_end_is_in_doubt(const struct store *store) {
    return store->live->log_end_is_in_doubt;
}
