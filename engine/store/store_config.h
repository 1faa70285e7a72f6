/* store_config: what a store is created with, and the rows of its settings.
 *
 * A setting is a row below, which also makes its field in struct store_config. The daemon, the
 * simulator and docs/reference/settings.md walk the rows (engine/base/setting.h explains them).
 */
#ifndef DUNLIN_STORE_STORE_CONFIG_H
#define DUNLIN_STORE_STORE_CONFIG_H

#include "engine/base/setting.h"
#include "engine/base/units.h"
#include "engine/store/table/block_compression.h"

enum { STORE_LEVELS = 7, STORE_LOG_SPARES_MAX = 4 };

enum store_sync { STORE_SYNC_ALWAYS, STORE_SYNC_INTERVAL, STORE_SYNC_NEVER };

#define STORE_SETTINGS(X)                                                                          \
    X(store, sync, SETTING_CHOICE(store_sync, "always, interval, never"), sync, "interval",        \
      "when the log is synced although no write asks for it. What is not synced may be lost with " \
      "the power")                                                                                 \
    X(store, sync_interval, SETTING_DURATION(0), sync_interval, "1s",                              \
      "the interval for `sync: interval`")                                                         \
    X(store, memtable, SETTING_SIZE(1, UINT64_MAX), memtable_bytes, "32MiB",                       \
      "size at which a memtable is flushed. A larger one saves compaction work; recovery has "     \
      "more log to read")                                                                          \
    X(store, cache, SETTING_SIZE(0, UINT64_MAX), cache_bytes, "64MiB",                             \
      "holds a node's rows, blocks, and indexes and filters of open tables, which take half of "   \
      "it at most. However small it is, every read is answered; a small one costs more reads of "  \
      "the disk. A node whose file leaves it out takes an eighth of the memory that it may use")   \
    X(store, block, SETTING_SIZE(1, UINT64_MAX), block_bytes, "4KiB",                              \
      "size of a table's blocks before compression. Larger ones compress better and need less "    \
      "index, but a read that misses the cache decompresses a whole one")                          \
    X(store, table, SETTING_SIZE(0, UINT64_MAX), table_bytes, "0",                                 \
      "size of a compacted table, the unit in which compaction moves data. 0: 4 MiB, and up to "   \
      "64 MiB in levels of more than 8 GiB")                                                       \
    X(store, log_segment, SETTING_SIZE(1, UINT64_MAX), log_segment_bytes, "32MiB",                 \
      "size of a file of the log. One that holds a whole memtable is used again and again")        \
    X(store, log_allocate, SETTING_SWITCH, log_allocates, "true",                                  \
      "gives a log segment all its space before its first record, which makes syncs quicker")      \
    X(store, log_spares, SETTING_NUMBER(0, STORE_LOG_SPARES_MAX), log_spares, "1",                 \
      "how many old log segments are kept to be used again")                                       \
    X(store, compaction_rate, SETTING_SIZE(0, UINT64_MAX), compaction_rate, "0",                   \
      "bytes a second that compaction may work off, for disks that others use too; 0: no limit. "  \
      "The limit does not hold while compaction cannot keep up with the writes")                   \
    X(store, filter_bits_per_key, SETTING_NUMBER(0, 64), filter_bits_per_key, "10",                \
      "size of the Bloom filters. With 10, less than 1 % of absent keys pass; 0: no filters")      \
    X(store, compression, SETTING_LIST(block_compression, STORE_LEVELS, BLOCK_COMPRESSION_NAMES),  \
      compression, "lz4",                                                                          \
      "compresses blocks that become smaller by it. A list has a word for each level from 0 on, "  \
      "and its last word holds for all deeper levels")

struct store_texts {
    STORE_SETTINGS(SETTING_AS_TEXT)
};
extern const struct setting_table STORE_TABLE;

/* Every budget works, however small, but those that store_config_is_valid() refuses. Memory is
 * taken as it is needed: up to 5 memtables, the cache, and a few tables that are being written. The
 * rows above explain their fields; the defaults of the others are in brackets. */
struct store_config {
    STORE_SETTINGS(SETTING_AS_FIELD)
    /* Bytes of edits behind the snapshot; then a new manifest is written [1 MiB] */
    uint64_t manifest_bytes;
    /* Bytes: a table whose index and filter take more has them in partitions, which are read like
     * blocks. 0: 16 KiB [0] */
    uint64_t partition_above;
    /* Number of tallies, a multiple of STORE_TALLIES_PER_PAGE; 16 bytes of memory each, by pages
     * that are used. 0: a store that keeps none. [1024 pages] */
    uint32_t tally_count;
    /* Tickets are drawn upwards from here [1] */
    uint64_t first_ticket;
    /* Serves what is left of a damaged directory, see below; else recovery fails with a sentence.
     * [false] */
    bool salvages;
};

/* The simulator lowers these, so that a small store does what a large or busy one does. 0 leaves a
 * limit as it is. They stand apart because the library has released the layout above. */
struct store_fixed_limits {
    uint64_t piece_bytes_min;
    uint32_t block_waiters_max;
};

/* What a production node uses. */
struct store_config store_config_default(void);
/* Whether a store can be created with these settings; otherwise the problem says why not. */
MUST_USE bool store_config_is_valid(const struct store_config *config,
                                    struct setting_problem *problem);
/* The same check with a constant sentence as its answer; null when the settings are valid. */
const char *store_config_problem(const struct store_config *config);

#endif
