/* A node's commit log, memtables and SSTables, and the way of each lookup through them. */
#include "engine/store/live/live.h"
#include "engine/store/log/log.h"
#include "engine/store/memtable/memtables.h"
#include "harness/observe/observer_internal.h"

enum {
    TABLES_SHOWN = 40, /* of a level */
    /* The caller of a lookup that waits may never come back. */
    WAITING_STEPS_MAX = 4096,
};

static void put_log(struct state_log *log, const struct node_look *look) {
    const struct store *store = look->node->store;
    const struct memtable *open = store->memtables->open;
    const uint64_t numbers[] = {
        store_next_sequence(store) - 1,
        store_written(store),
        store_durable(store),
        store->live->facts.flushed_sequence,
        store->log->segment_count,
        open == NULL ? 0 : open->count,
        open == NULL ? 0 : memtable_bytes(open) - arena_room(&open->arena),
        store->memtables->budget,
        store->memtables->frozen_count,
    };
    if (!observed_change(&look->seen->log, hash64(bytes_of(numbers, sizeof numbers))))
        return;
    state_log_put(log, (struct track_name){TRACK_LOG, 0, look->host, 0}, look->at,
                  json_of_counts(numbers, sizeof numbers / sizeof *numbers));
}

static void put_tables(struct state_log *log, const struct node_look *look) {
    const struct version *version = look->node->store->live->version;
    if (!observed_change(&look->seen->tables, version->generation + 1))
        return;
    json_t *levels = json_array();
    for (uint32_t i = 0; i < VERSION_ALL_LEVELS; i++) {
        const struct version_level *level = &version->levels[i];
        if (level->count == 0)
            continue;
        json_t *tables = json_array();
        for (uint32_t j = 0; j < level->count && j < TABLES_SHOWN; j++) {
            const uint64_t table[] = {level->tables[j]->number, level->tables[j]->size};
            json_add(tables, json_of_counts(table, 2));
        }
        json_add(levels,
                 JSON_OBJECT_OF({"level", json_integer(i == VERSION_VALUES ? -1 : (int)i)},
                                {"count", json_integer(level->count)},
                                {"bytes", json_of_count(level->bytes)}, {"tables", tables}));
    }
    state_log_put(log, (struct track_name){TRACK_TABLES, 0, look->host, 0}, look->at, levels);
}

static json_t *json_of_step(const struct lookup_step *step) {
    const uint64_t numbers[] = {step->kind,       step->yes,          step->table,
                                step->block.kind, step->block.offset, step->block.size};
    return json_of_counts(numbers, step->kind == TRACED_BLOCK ? 6 : 3);
}

/* Takes the steps of this lookup out of the first `count`, and returns how many are left. */
static uint32_t put_lookup(struct observer *observer, const struct node_look *look,
                           struct lookup_step end, uint32_t count) {
    struct lookup_step *steps = look->seen->trace.items;
    struct state_log *log = &observer->log;
    struct entry_key entry;
    bool is_data = entry_key_decode(end.key, &entry) && entry.space == ENTRY_DATA;
    uint32_t key = is_data ? observer_place_key(observer, entry.key) : UINT32_MAX, left = 0;
    json_t *taken = json_array();
    for (uint32_t i = 0; i < count; i++) {
        if (steps[i].key_hash != end.key_hash ||
            (steps[i].waiter != end.waiter && steps[i].waiter != 0))
            steps[left++] = steps[i];
        else if (key != UINT32_MAX)
            json_add(taken, json_of_step(&steps[i]));
    }
    if (key != UINT32_MAX)
        state_log_put(log, (struct track_name){TRACK_LOOKUP, key, look->host, 0}, look->at,
                      JSON_OBJECT_OF({"at", json_of_count(look->at)},
                                     {"found", json_integer(end.yes)},
                                     {"steps", json_incref(taken)}));
    json_decref(taken);
    return left;
}

static void put_lookups(struct observer *observer, const struct node_look *look) {
    struct lookup_trace *trace = &look->seen->trace;
    uint32_t open = 0;
    for (uint32_t i = 0; i < trace->count; i++) {
        if (trace->items[i].kind == TRACED_END)
            open = put_lookup(observer, look, trace->items[i], open);
        else
            trace->items[open++] = trace->items[i];
    }
    trace->count = 0;
    for (uint32_t i = 0; i < open; i++) {
        if (trace->items[i].waiter != 0 && open - i <= WAITING_STEPS_MAX)
            trace->items[trace->count++] = trace->items[i];
    }
    arena_clear(&trace->keys);
}

void observe_storage(struct observer *observer, const struct node_look *look) {
    store_lend_lookup_trace(look->node->store, &look->seen->trace);
    put_log(&observer->log, look);
    put_tables(&observer->log, look);
    put_lookups(observer, look);
}
