#include "server/daemon/config/tiny_settings.h"

#include "server/text/quoting.h"

#include <inttypes.h>

enum { KIB = 1024, MILLISECOND = 1000000 };

/* For settings in which 0 means automatic or unlimited. */
static uint64_t unless_zero(uint64_t value) {
    return value == 0 ? UINT64_MAX : value;
}

void tiny_settings_warn(const struct node_config *node, struct buffer *warnings) {
    const struct store_config *store = &node->store;
    const struct {
        const char *key;
        uint64_t value, least;
        const char *unit, *effect;
    } settings[] = {
        {"store.memtable", store->memtable_bytes / KIB, 64, "KiB", "writes wait for flushes"},
        {"store.cache", store->cache_bytes / KIB, 64, "KiB", "reads and repairs wait for the disk"},
        {"store.block", store->block_bytes, 256, " bytes", "indexes grow as large as the data"},
        {"store.table", unless_zero(store->table_bytes) / KIB, 64, "KiB", "files pile up"},
        {"store.log_segment", store->log_segment_bytes / KIB, 64, "KiB", "files pile up"},
        {"store.compaction_rate", unless_zero(store->compaction_rate) / KIB, 64, "KiB",
         "compaction falls behind"},
        {"limits.requests", node->requests_max, 16, "", "clients and repairs block each other"},
        {"limits.repair_rate", unless_zero(node->repair_rate) / KIB, 64, "KiB",
         "repairs and moves hardly advance"},
        {"limits.scrub_rate", node->scrub_rate / KIB, 64, "KiB", "a scrub hardly advances"},
        {"timing.request_timeout", node->request_timeout.nanoseconds / MILLISECOND, 10, "ms",
         "requests time out on healthy nodes"},
    };
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        if (settings[i].value < settings[i].least)
            append_format(warnings, "%s: is below %" PRIu64 "%s, so %s\n", settings[i].key,
                          settings[i].least, settings[i].unit, settings[i].effect);
    }
}
