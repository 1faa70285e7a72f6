#include "engine/node/replica/records.h"

#include "engine/base/bits.h"

static_assert((int)NODE_RECORD_COUNT - 1 <= (int)STORE_BATCH_MAX, "all others fit into one batch");

/* No other record depends on the positions, so they can wait for the next batch. */
static uint32_t next_batch(const struct records *records) {
    bool fits = bits_count(records->staged) <= STORE_BATCH_MAX;
    return fits ? records->staged : records->staged & ~(1U << NODE_RECORD_POSITIONS);
}

static bool is_in(uint32_t kinds, uint32_t kind) {
    return (kinds >> kind & 1) != 0;
}

void records_deinit(struct records *records) {
    for (uint32_t kind = 0; kind < NODE_RECORD_COUNT; kind++) {
        buffer_deinit(&records->list[kind].key);
        buffer_deinit(&records->list[kind].value);
    }
}

void records_stage_removal(struct records *records, enum node_record_kind kind) {
    CHECK(kind < NODE_RECORD_COUNT);
    struct staged_record *record = &records->list[kind];
    if (record->key.size == 0)
        node_record_key(kind, &record->key);
    buffer_clear(&record->value);
    records->staged |= 1u << kind;
}

void records_stage(struct records *records, enum node_record_kind kind, struct bytes body) {
    records_stage_removal(records, kind);
    node_record_encode(kind, body, &records->list[kind].value);
    CHECK(records->list[kind].value.size > 0);
}

void records_want_sync(struct records *records) {
    CHECK(records->staged != 0);
    records->wants_sync = true;
}

void records_fill_batch(const struct records *records, struct store_batch *batch) {
    uint32_t kinds = next_batch(records);
    *batch = (struct store_batch){0};
    for (uint32_t kind = 0; kind < NODE_RECORD_COUNT; kind++) {
        const struct staged_record *record = &records->list[kind];
        if (is_in(kinds, kind))
            batch->entries[batch->count++] =
                (struct store_entry){.key = buffer_bytes(&record->key),
                                     .value = buffer_bytes(&record->value),
                                     .removed = record->value.size == 0};
    }
}

bool records_note_written(struct records *records, uint64_t sequence) {
    uint32_t kinds = next_batch(records);
    CHECK(kinds != 0);
    for (uint32_t kind = 0; kind < NODE_RECORD_COUNT; kind++) {
        CHECK(records->list[kind].sequence < sequence);
        if (!is_in(kinds, kind))
            continue;
        records->list[kind].sequence = sequence;
        buffer_deinit(&records->list[kind].value);
    }
    bool wants_sync = records->wants_sync;
    records->staged &= ~kinds;
    records->wants_sync &= records->staged != 0;
    return wants_sync;
}

bool records_is_durable(const struct records *records, enum node_record_kind kind,
                        uint64_t durable) {
    return !is_in(records->staged, kind) && records->list[kind].sequence <= durable;
}
