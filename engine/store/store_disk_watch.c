#include "engine/store/store_disk_watch.h"

#include "engine/store/live/live.h"

/* Writers wait for the log. The sync of a large table may take long on a sound disk. */
enum { LOG_STALL_SECONDS = 5, OTHER_STALL_SECONDS = 30 };

static bool is_of_log(const struct log_writer *log, const struct disk_wait *wait) {
    return wait == &log->write_wait || wait == &log->sync_wait || wait == &log->directory_wait;
}

struct duration store_watch_disk(struct store *store, struct duration interval) {
    uint64_t ticket, of_log = 0, of_any = 0;
    size_t position = 0;
    struct disk_wait *wait;
    while ((wait = id_map_next(&store->tickets.waiting, &position, &ticket)) != NULL) {
        uint64_t waited = interval.nanoseconds * wait->looks++;
        of_any = waited > of_any ? waited : of_any;
        of_log = waited > of_log && is_of_log(store->log, wait) ? waited : of_log;
    }
    uint64_t patience = duration_of_seconds(LOG_STALL_SECONDS).nanoseconds;
    uint64_t *left = &store->stalled_for.nanoseconds;
    /* The state lasts a while, or a disk that answers once a minute would seem sound each time. */
    if (of_log >= patience || of_any >= duration_of_seconds(OTHER_STALL_SECONDS).nanoseconds)
        *left = patience;
    else if (of_log == 0)
        *left -= *left < interval.nanoseconds ? *left : interval.nanoseconds;
    return (struct duration){of_log};
}

bool store_has_any_space(const struct store *store) {
    return store->live->started && !trouble_refuses_writes(&store->live->troubles);
}

bool store_can_flush(const struct store *store) {
    return store->stalled_for.nanoseconds == 0 &&
           (store_has_any_space(store) ||
            store->live->facts.flushed_sequence + 1 >= store->log->next_sequence);
}
