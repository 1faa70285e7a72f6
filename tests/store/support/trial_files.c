/* What lies on the disk of a store that rests: nothing else would tell that its files pile up. */
#include "engine/store/live/live.h"
#include "tests/store/support/trial.h"

static uint64_t count_live(const struct manual_disk *disk, enum file_kind kind) {
    uint64_t count = 0;
    for (size_t i = 0; i < manual_disk_count(disk, kind); i++)
        count += manual_disk_file(disk, kind, i).checkpoint == 0;
    return count;
}

/* Segments with records, those that will be used again, and the next one. */
static uint64_t logs_in_use(const struct store *store) {
    const struct log_supply *supply = &store->log->supply;
    return store->live->facts.sealed_count + store->log->segment_count + supply->spare_count +
           (supply->phase != LOG_SUPPLY_EMPTY);
}

static void compare(struct trial *trial, const char *what, enum file_kind kind, uint64_t in_use) {
    uint64_t found = count_live(&trial->disk, kind);
    TRIAL_REQUIRE(trial, found == in_use, "%llu %s on the disk, and %llu in use",
                  (unsigned long long)found, what, (unsigned long long)in_use);
}

void trial_compare_files(struct trial *trial) {
    trial_cursors_close(trial);
    trial_settle(trial);
    /* A removal that failed is made up for at the next start. */
    if (trial->faulted)
        return;
    struct store_figures figures;
    store_figures(trial->store, &figures);
    compare(trial, "tables", FILE_TABLE, figures.table_count);
    compare(trial, "logs", FILE_LOG, logs_in_use(trial->store));
    compare(trial, "manifests", FILE_MANIFEST, 1);
}
