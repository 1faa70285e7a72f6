#include "engine/store/work/value_gc.h"

#include "engine/base/min_max.h"
#include "engine/store/work/gathering.h"
#include "engine/store/work/level_targets.h"
#include "engine/store/work/work.h"

enum {
    MOVED_ONE_IN = 16, /* of the store: what a pass moves, and has twice until its end */
    SHARE_STEP = 25,   /* thousandths: victims are ranked by their garbage no finer than this */
    SMALL_PER_GATHERED = 4, /* A gathering takes small tables along, up to a quarter more. */
};

void value_gc_deinit(struct value_gc *gc) {
    id_order_deinit(&gc->victims);
}

/* While level 0 goes down in pieces, two tables may have the same reference. */
static uint64_t garbage_of(const struct table_file *file) {
    uint64_t bytes = table_data_end(file->table);
    return bytes > file->used_bytes ? bytes - file->used_bytes : 0;
}

uint64_t value_gc_garbage(const struct version *version) {
    const struct version_level *values = &version->levels[VERSION_VALUES];
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < values->count; i++)
        bytes += garbage_of(values->tables[i]);
    return bytes;
}

void value_gc_list_unused(const struct version *version, struct table_list *list) {
    const struct version_level *values = &version->levels[VERSION_VALUES];
    for (uint32_t i = 0; i < values->count; i++) {
        if (values->tables[i]->used_bytes == 0)
            table_list_add(list, values->tables[i]);
    }
}

bool value_gc_pick_unused(const struct version *version, struct compaction_pick *pick) {
    struct table_list unused = {0};
    value_gc_list_unused(version, &unused);
    bool is_due = unused.count > 0;
    table_list_deinit(&unused);
    *pick = (struct compaction_pick){
        .level = VERSION_VALUES, .to = VERSION_VALUES, .kind = COMPACTION_DROP};
    return is_due;
}

/* --- the victims of a pass -------------------------------------------------------------------- */

static bool is_victim(const struct value_gc *gc, uint64_t number) {
    return id_order_find(&gc->victims, number) != ID_ORDER_NONE;
}

bool value_gc_moves(const struct value_gc *gc, const struct table_entry *entry) {
    return entry->is_reference && is_victim(gc, value_reference_of(entry->value).table);
}

static bool is_worth_a_pass(const struct store *store, uint64_t garbage) {
    uint64_t all = version_bytes(store->live->version);
    uint64_t least = reclaim_garbage_tolerated(store) + reclaim_allowance(store);
    uint64_t busy = all * VALUE_GC_BUSY / VALUE_GC_WHOLE;
    return garbage > reclaim_least_worth(store, least < busy ? least : busy);
}

static bool lacked_space(const struct store *store) {
    return trouble_is_full(&store->live->troubles, TROUBLE_COMPACTION);
}

static uint64_t space_for_pass(const struct store *store) {
    return lacked_space(store) ? 0 : store->work->reclaim.compaction_bytes_max / 2;
}

/* A pass may have to rewrite the whole tree, so it moves at least as much, if there is space. */
static uint64_t bytes_to_move(const struct store *store) {
    const struct version *version = store->live->version;
    uint64_t all = version_bytes(version);
    uint64_t wanted = max_u64(all / MOVED_ONE_IN, all - version->levels[VERSION_VALUES].bytes);
    return min_u64(wanted, space_for_pass(store));
}

/* Takes the tables with at least this share of garbage, as far as `*room` lasts; the first one in
 * any case. Small ones always count, so that they become fewer. */
static void take_victims(struct store *store, uint64_t share, uint64_t small_bytes,
                         uint64_t *room) {
    struct value_gc *gc = &store->work->value_gc;
    const struct version_level *values = &store->live->version->levels[VERSION_VALUES];
    for (uint32_t i = 0; i < values->count; i++) {
        const struct table_file *file = values->tables[i];
        uint64_t garbage = garbage_of(file);
        bool is_due = file->size < small_bytes ||
                      (garbage > 0 && garbage * VALUE_GC_WHOLE / file->size >= share);
        if (!is_due || is_victim(gc, file->number) ||
            (file->used_bytes > *room && value_gc_is_under_way(gc)))
            continue;
        id_order_add(&gc->victims, file->number, 0);
        *room -= file->used_bytes < *room ? file->used_bytes : *room;
    }
}

static void take_small_victims(struct store *store, uint64_t room) {
    const struct version *version = store->live->version;
    uint64_t whole = level_table_bytes(store->config.table_bytes, version, VERSION_VALUES);
    whole = whole < store->config.memtable_bytes ? whole : store->config.memtable_bytes;
    take_victims(store, VALUE_GC_WHOLE, whole / VALUE_TABLE_SMALL_ONE_IN, &room);
}

/* Those with the most garbage first, and none with less than the mean. */
static void begin_pass(struct store *store, uint64_t garbage) {
    const struct version *version = store->live->version;
    uint64_t mean = garbage * VALUE_GC_WHOLE / version->levels[VERSION_VALUES].bytes;
    uint64_t room = bytes_to_move(store);
    store->work->value_gc.pass++;
    for (uint64_t share = VALUE_GC_WHOLE; share > mean; share -= SHARE_STEP)
        take_victims(store, share, 0, &room);
    take_victims(store, mean, 0, &room);
    take_small_victims(store, room);
}

static const struct table_file *first_without_index(const struct version *version) {
    const struct version_level *values = &version->levels[VERSION_VALUES];
    for (uint32_t i = 0; i < values->count; i++) {
        if (values->tables[i]->lacks_index)
            return values->tables[i];
    }
    return NULL;
}

/* Checks and backups need a table's index, so one without it is replaced at once. */
static void begin_rescue(struct value_gc *gc, const struct version *version) {
    const struct table_file *file = first_without_index(version);
    if (file == NULL)
        return;
    id_order_add(&gc->victims, file->number, 0);
    gc->pass++;
}

static void begin_gathering(struct store *store) {
    struct value_gc *gc = &store->work->value_gc;
    uint64_t bytes = gathering_choose(store, space_for_pass(store), &gc->victims);
    if (bytes == 0)
        return;
    take_small_victims(store, bytes / SMALL_PER_GATHERED);
    gc->gathers = true;
    gc->pass++;
}

/* --- the next table --------------------------------------------------------------------------- */

static bool uses_a_victim(const struct value_gc *gc, struct table_file *file) {
    if (file->collected_in == gc->pass)
        return false;
    for (struct value_uses uses = value_uses_of(table_value_uses(file->table));
         value_uses_next(&uses);) {
        if (is_victim(gc, uses.table))
            return true;
    }
    file->collected_in = gc->pass;
    return false;
}

/* Values that younger entries hide need not be moved. But what a damaged table hides may be all
 * that is left of its keys, and level 0 counts on the copies that a sweep has put below it. */
static void choose_hiders(const struct store *store, const struct table_file *file,
                          struct compaction_pick *pick) {
    const struct version *version = store->live->version;
    if (store->live->quarantine.damages.count > 0)
        return;
    pick->hiders_end = reclaim_younger_runs(version, pick->level, file);
    if (pick->level > 0 && sweep_is_under_way(version))
        pick->hiders_at = version->run_count;
}

static bool pick_user(struct store *store, struct compaction_pick *pick) {
    const struct version *version = store->live->version;
    for (uint32_t level = VERSION_LEVELS; level-- > 0;) {
        for (uint32_t at = 0; at < version->levels[level].count; at++) {
            struct table_file *file = version->levels[level].tables[at];
            if (!uses_a_victim(&store->work->value_gc, file))
                continue;
            *pick = (struct compaction_pick){.level = level,
                                             .to = level,
                                             .upper_at = at,
                                             .upper_count = 1,
                                             .kind = COMPACTION_RELOCATE};
            choose_hiders(store, file, pick);
            return true;
        }
    }
    return false;
}

void value_gc_note_backup(struct store *store, bool begins) {
    CHECK(begins || store->work->backup_pins > 0);
    store->work->backup_pins = begins ? store->work->backup_pins + 1 : store->work->backup_pins - 1;
}

/* Gathering frees nothing, so a disk that is full or damaged is spared it. Beside a checkpoint
 * or a backup, which keeps the old tables, it would take their space a second time. */
static bool may_gather(const struct store *store) {
    const struct live *live = store->live;
    return !reclaim_is_urgent(store) && store->work->checkpoints.list.count == 0 &&
           store->work->backup_pins == 0 && live->quarantine.damages.count == 0 &&
           live->unreadable.blocks.count == 0 && first_without_index(live->version) == NULL;
}

/* A pass that has met a full disk begins again, with one victim. A gathering has the last turn,
 * unless it keeps a pass from beginning that writers would soon wait for. */
bool value_gc_pick(struct store *store, struct compaction_pick *pick) {
    struct value_gc *gc = &store->work->value_gc;
    bool goes_on =
        value_gc_is_under_way(gc) && (gc->gathers ? may_gather(store) : !lacked_space(store));
    if (goes_on && pick_user(store, pick))
        return !gc->gathers || store->work->backlog.garbage_score >= BACKLOG_ONE;
    id_order_deinit(&gc->victims);
    gc->gathers = false;
    uint64_t garbage = value_gc_garbage(store->live->version);
    if (garbage > 0 && is_worth_a_pass(store, garbage))
        begin_pass(store, garbage);
    else if (!reclaim_is_short_of_space(store))
        begin_rescue(gc, store->live->version);
    return value_gc_is_under_way(gc) && pick_user(store, pick);
}

bool value_gc_pick_gathering(struct store *store, struct compaction_pick *pick) {
    struct value_gc *gc = &store->work->value_gc;
    if (!value_gc_is_under_way(gc) && may_gather(store))
        begin_gathering(store);
    return gc->gathers && pick_user(store, pick);
}
