/* value_gc: frees the space of values that no table refers to any more, the *garbage* of value
 * tables.
 *
 *     table of keys    | a: 7 | b: 9 | c: 7 |       -->   | a: 12 | b: 9 | c: 12 |
 *     value table 7    | a | . | . | c | . |  victim      value table 12   | a | c |
 *
 * Every table says how much of each value table it uses, so the garbage is known without a read,
 * and nothing about it is stored. A value table without a use is dropped. When too much of the
 * store is garbage, a pass chooses the value tables with the most as its *victims*. It rewrites
 * each table that uses one, in its own level, and moves those values to a new value table
 * (relocation.h). Then the victims are without a use.
 *
 *     if (value_gc_pick_unused(version, &pick) || value_gc_pick(store, &pick)) ...
 *     if (value_gc_moves(gc, &entry)) ...        // in the merge
 *
 * Source: the garbage collection of RocksDB's blob files, which also runs within compaction.
 */
#ifndef DUNLIN_STORE_VALUE_GC_H
#define DUNLIN_STORE_VALUE_GC_H

#include "engine/base/id_order.h"
#include "engine/store/work/compaction_pick.h"

/* In thousandths of all tables: garbage at which a pass is due. Under random overwrites a quarter
 * costs about one more write of each value. */
enum { VALUE_GC_BUSY = 250, VALUE_GC_WHOLE = 1000 };

struct value_gc {
    struct id_order victims; /* by number; none: there is no pass */
    uint64_t pass;           /* Counts the passes. */
    bool gathers;            /* the victims are those of gathering.h */
};

void value_gc_deinit(struct value_gc *gc);
/* Bytes of garbage in all value tables. */
uint64_t value_gc_garbage(const struct version *version);
/* Drops all value tables without a use. False when there is none. */
bool value_gc_pick_unused(const struct version *version, struct compaction_pick *pick);
void value_gc_list_unused(const struct version *version, struct table_list *list);
/* The next table of the pass, which begins if it is due. */
bool value_gc_pick(struct store *store, struct compaction_pick *pick);
/* The same for a pass that gathers, after value_gc_pick() and all other work have found nothing. */
bool value_gc_pick_gathering(struct store *store, struct compaction_pick *pick);
/* A backup begins or ends to keep the present tables. Nothing is gathered in between. */
void value_gc_note_backup(struct store *store, bool begins);

static inline bool value_gc_is_under_way(const struct value_gc *gc) {
    return gc->victims.list.count > 0;
}
/* Whether the entry refers to a victim. */
bool value_gc_moves(const struct value_gc *gc, const struct table_entry *entry);

#endif
