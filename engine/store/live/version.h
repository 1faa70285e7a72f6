/* version: which tables live, at which level. Never changed once made; a change makes the next one.
 *
 *     level 0    whole flushes, youngest first: [run 9: a..k l..z] [run 7: a..z] ...   they overlap
 *     level 1    a..c  d..h  i..p  q..z        ascending, none overlaps another
 *     level 2    ...                           ten times as much
 *
 * Value tables (value_reference.h) form one more level, by ascending number. No read searches it.
 *
 * A reader that takes several steps holds a reference, and so the tables of its version.
 *
 *     struct version *next = version_apply(store->version, &edit);
 *     version_release(store->version, &dead);     // tables without a user come back in `dead`
 */
#ifndef DUNLIN_STORE_VERSION_H
#define DUNLIN_STORE_VERSION_H

#include "engine/base/id_map.h"
#include "engine/store/store.h"
#include "engine/store/table/tables.h"

enum {
    VERSION_LEVELS = STORE_LEVELS, /* of the tree */
    VERSION_VALUES = VERSION_LEVELS,
    VERSION_ALL_LEVELS,
};

struct version_level {
    struct table_file **tables;
    uint32_t count;
    uint64_t bytes;
    uint64_t referred_bytes; /* in value tables */
};

/* With its values, wherever they lie. Levels are sized by this, so that what younger entries hide
 * is as small a part of the store as without value tables. */
static inline uint64_t version_level_weight(const struct version_level *level) {
    return level->bytes + level->referred_bytes;
}

struct version {
    uint64_t generation; /* one more than that of the version that it was made from */
    uint32_t references;
    uint32_t run_count; /* flushes that make up level 0 */
    struct version_level levels[VERSION_ALL_LEVELS];
    struct table_run *runs; /* all tables: those of level 0 from young to old, then by level */
    uint32_t all_runs;
    struct id_map by_number; /* empty until version_table() needs it */
};

struct version_edit {
    uint32_t added_level;
    struct table_list added; /* to added_level */
    struct table_list values; /* new value tables that those refer to */
    struct table_list removed;
};

struct version *version_create(void);
static inline void version_acquire(struct version *version) {
    version->references++;
}
/* Tables whose last reference this was are appended to `dead`, for the caller to destroy. */
void version_release(struct version *version, struct table_list *dead);
/* The version after the edit, with one reference. It takes references of its own to its tables. */
struct version *version_apply(const struct version *version, const struct version_edit *edit);

/* Once the tables of a recovered version are open: counts what they use of each value table. */
void version_count_uses(struct version *version);
/* Keeps these counts right for the version that the edit has made. */
void version_follow_uses(struct version *version, const struct version_edit *edit);
static inline bool version_has_value_tables(const struct version *version) {
    return version->levels[VERSION_VALUES].count > 0;
}

/* The index of the first table of a level above 0 that reaches `key`; count when none. */
uint32_t version_find(const struct version_level *level, struct bytes key);
/* Of all tables together. */
uint64_t version_bytes(const struct version *version);
/* Of all tables of keys. */
uint64_t version_entries(const struct version *version);
/* The table with this number, or null. The first call on a version makes its index. */
struct table_file *version_table(struct version *version, uint64_t number);
/* The value table of a reference; null when the value is lost. */
struct table_file *version_value_table(struct version *version,
                                       const struct value_reference *reference);
/* The tables of one run of level 0, which begin at `from`: how many there are. */
uint32_t version_run_length(const struct version *version, uint32_t from);
/* True when a level below `level` (of a larger number) may hold `key`. */
bool version_is_deeper(const struct version *version, uint32_t level, struct bytes key);
/* True when a level below `level` may hold any key from `from` up to `to`. */
bool version_range_is_deeper(const struct version *version, uint32_t level, struct bytes from,
                             struct bytes to);
/* The tables of a level are in order, and none overlaps another. */
void version_check(const struct version *version);
/* Counts the `used_bytes` of the current version's value tables again: at zero, one is deleted. */
void version_check_uses(const struct version *version);

#endif
