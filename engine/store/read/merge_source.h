/* merge_source: moves one source of a merge, be it a memtable or a run of tables. merge.c orders
 * the sources. These functions are inline because they run for each entry.
 *
 *     for (source_seek(merge, source, from); source_stands(source); source_advance(merge, source))
 *         use(source->key);
 */
#ifndef DUNLIN_STORE_MERGE_SOURCE_H
#define DUNLIN_STORE_MERGE_SOURCE_H

#include "engine/base/prefetch.h"
#include "engine/store/read/merge.h"

enum { CACHE_LINE_BYTES = 64, PREFETCH_BYTES = 256, PREFETCH_AHEAD_BYTES = 2048 };

/* Entries in key order lie all over a memtable: the next one comes while this one is worked on.
 * Followers lie one behind the other, so those far ahead can come already. */
static inline void stand_on(struct merge_source *source, const struct memtable_entry *entry,
                            const struct memtable_entry *next) {
    source->entry = entry;
    if (next != NULL) {
        size_t ahead =
            entry->is_follower && entry->value_size < PREFETCH_BYTES ? PREFETCH_AHEAD_BYTES : 0;
        for (size_t at = 0; at < PREFETCH_BYTES; at += CACHE_LINE_BYTES)
            prefetch((const uint8_t *)next + ahead + at);
    }
}

static inline void source_advance(const struct merge *merge, struct merge_source *source) {
    const struct memtable_entry *entry = source->entry;
    if (source->memtable == NULL) {
        if (merge->descends)
            run_cursor_previous(&source->run);
        else
            run_cursor_next(&source->run);
    } else if (merge->descends) {
        entry = entry->previous;
        stand_on(source, entry, entry == NULL ? NULL : entry->previous);
    } else {
        entry = entry->next;
        stand_on(source, entry, entry == NULL ? NULL : entry->next);
    }
}

static inline void source_seek(const struct merge *merge, struct merge_source *source,
                               struct bytes floor) {
    if (source->memtable != NULL)
        source->entry = merge->descends ? memtable_seek_below(source->memtable, floor)
                                        : memtable_seek(source->memtable, floor);
    else if (merge->descends)
        run_cursor_seek_below(&source->run, floor);
    else
        run_cursor_seek(&source->run, floor);
}

static inline void source_seek_end(struct merge_source *source) {
    if (source->memtable != NULL)
        source->entry = source->memtable->last;
    else
        run_cursor_seek_end(&source->run);
}

/* True when the source stands on an entry, whose key is then at hand. */
static inline bool source_stands(struct merge_source *source) {
    if (source->memtable != NULL) {
        if (source->entry == NULL)
            return false;
        source->key = memtable_entry_key(source->entry);
        return true;
    }
    source->key = source->run.block.key;
    return source->run.state == RUN_READY;
}

static inline const struct removed_range *find_in_source(const struct merge_source *source,
                                                         struct bytes key) {
    if (source->memtable != NULL)
        return removed_ranges_find(&source->memtable->removed, key);
    return run_cursor_find_range(&source->run, key);
}

#endif
