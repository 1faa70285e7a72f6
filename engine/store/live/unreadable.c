#include "engine/store/live/unreadable.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/store/live/live.h"

enum {
    /* A further block is kept too, but only the reads that need it try it again. */
    BLOCKS_MAX = 256,
    /* If errors strike at random, at whatever rate, a sound block gets so many once in 2^24. */
    STRIKES_OF_BAD = 24,
    ROUND_MILLISECONDS = 50,
    ROUND_OF_BAD_MILLISECONDS = 1000,
    MANIFEST_BYTES_READ = 16,
    /* A store fails if it cannot write its manifest, so a brief outage is spared the attempt. */
    ROUNDS_OF_BAD_MANIFEST = 512,
};

static struct unreadable *state_of(const struct store *store) {
    return &store->live->unreadable;
}

static void forget(struct unreadable *unreadable, uint32_t index) {
    CHECK(index < unreadable->blocks.count);
    struct unreadable_block *block = &unreadable->blocks.items[index];
    buffer_deinit(&block->range.from);
    buffer_deinit(&block->range.to);
    *block = unreadable->blocks.items[--unreadable->blocks.count];
    unreadable->left = min_u32(unreadable->left, unreadable->blocks.count);
    unreadable->changes++;
}

void unreadable_deinit(struct unreadable *unreadable) {
    while (unreadable->blocks.count > 0)
        forget(unreadable, 0);
    LIST_DEINIT(&unreadable->blocks);
}

/* Returns the number of blocks if it is none of them. */
static uint32_t find(const struct unreadable *unreadable, uint64_t table, uint64_t offset) {
    uint32_t i = 0;
    while (i < unreadable->blocks.count && (unreadable->blocks.items[i].table != table ||
                                            unreadable->blocks.items[i].handle.offset != offset))
        i++;
    return i;
}

static void tell(const struct table_file *file, uint64_t offset, struct effects *effects) {
    struct buffer sentence = {0};
    trouble_describe(&sentence, "read", table_file_id(file), DISK_ERROR);
    text_append(&sentence, "; the block at offset ");
    text_append_u64(&sentence, offset);
    text_append(&sentence, " is kept and tried again");
    effects_note(effects, NOTE_WARNING, arena_copy(&effects->arena, buffer_bytes(&sentence)));
    buffer_deinit(&sentence);
}

bool unreadable_keep(struct store *store, const struct table_file *file,
                     const struct block_handle *handle, struct bytes key, struct effects *effects) {
    struct unreadable *unreadable = state_of(store);
    if (unreadable->patience == STORE_GIVES_UP_AT_ONCE || store->live->phase != STORE_PHASE_SERVING)
        return false;
    CHECK(handle->size > 0);
    store->live->troubles.count++;
    unreadable->refusals++;
    if (unreadable->blocks.count == BLOCKS_MAX ||
        find(unreadable, file->number, handle->offset) < unreadable->blocks.count)
        return true;
    MARK(store, BLOCK_UNREADABLE);
    if (unreadable->blocks.count == 0) {
        tell(file, handle->offset, effects);
        unreadable->round_at =
            instant_after(store->now, duration_of_milliseconds(ROUND_MILLISECONDS));
    }
    struct unreadable_block *block = LIST_ADD(&unreadable->blocks);
    *block = (struct unreadable_block){
        .table = file->number, .handle = *handle, .is_value = key.size > 0};
    if (quarantine_concerns_keys(file, handle))
        quarantine_find_range(store, file, handle->offset, key, &block->range);
    unreadable->changes++;
    return true;
}

/* --- rounds ----------------------------------------------------------------------------------- */

static void on_manifest(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                        struct effects *effects) {
    (void)wait, (void)effects;
    struct unreadable *unreadable = state_of(store);
    uint64_t failed = done->status == DISK_OK ? 0 : unreadable->failed_rounds + 1;
    bool has_doubled = (failed & (failed - 1)) == 0;
    if (failed >= ROUNDS_OF_BAD_MANIFEST && has_doubled)
        unreadable->bad_manifest = store->live->manifest.file.number;
    unreadable->failed_rounds = failed;
    unreadable->left = unreadable->blocks.count;
}

/* Whoever needs the block reads it again, and verifies its checksum. */
static void on_block(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                     struct effects *effects) {
    (void)wait;
    struct unreadable *unreadable = state_of(store);
    uint32_t index = find(unreadable, unreadable->asked_table, unreadable->asked_offset);
    if (index == unreadable->blocks.count)
        return;
    if (done->status != DISK_ERROR) {
        MARK_IF(store, done->status == DISK_OK, BLOCK_READABLE_AGAIN);
        forget(unreadable, index);
        trouble_hurry(&store->live->troubles, TROUBLE_COMPACTION);
        if (unreadable->blocks.count == 0 && done->status == DISK_OK)
            effects_note(effects, NOTE_INFO, bytes_of_text("the disk can be read again"));
        return;
    }
    uint32_t *strikes = &unreadable->blocks.items[index].strikes;
    if (unreadable->failed_rounds == 0 && *strikes < STRIKES_OF_BAD)
        unreadable->changes += ++*strikes == STRIKES_OF_BAD;
    if (*strikes == STRIKES_OF_BAD && unreadable->patience != STORE_GIVES_UP_WHEN_TOLD)
        store_give_up_unreadable(store, index, effects);
}

static void begin_round(struct store *store, struct effects *effects) {
    struct unreadable *unreadable = state_of(store);
    uint32_t pause = ROUND_OF_BAD_MILLISECONDS;
    for (uint32_t i = 0; i < unreadable->blocks.count; i++) {
        if (unreadable->blocks.items[i].strikes < STRIKES_OF_BAD)
            pause = ROUND_MILLISECONDS;
    }
    unreadable->round_at = instant_after(store->now, duration_of_milliseconds(pause));
    unreadable->wait.complete = on_manifest;
    effects_read(effects, tickets_draw(&store->tickets, &unreadable->wait),
                 store->live->manifest.file, 0, MANIFEST_BYTES_READ);
}

/* Null when the store no longer needs the block. */
static struct table_file *table_of(const struct store *store,
                                   const struct unreadable_block *block) {
    struct table_file *file = version_table(store->live->version, block->table);
    return file == NULL || table_file_lacks(file, block->handle.offset) ? NULL : file;
}

static void read_next(struct store *store, struct effects *effects) {
    struct unreadable *unreadable = state_of(store);
    const struct unreadable_block *block = &unreadable->blocks.items[--unreadable->left];
    const struct table_file *file = table_of(store, block);
    if (file == NULL) {
        forget(unreadable, unreadable->left);
        return;
    }
    unreadable->asked_table = block->table;
    unreadable->asked_offset = block->handle.offset;
    unreadable->wait.complete = on_block;
    effects_read(effects, tickets_draw(&store->tickets, &unreadable->wait), table_file_id(file),
                 block->handle.offset, block->handle.size);
    /* A cache may still have a block that a scrub could not read. */
    effects->items[effects->count - 1].is_uncached = true;
}

struct instant unreadable_deadline(const struct store *store) {
    const struct unreadable *unreadable = state_of(store);
    if (unreadable->blocks.count == 0 || unreadable->wait.pending ||
        store->live->closing != CLOSE_NOT_ASKED)
        return INSTANT_NEVER;
    return unreadable->left > 0 ? store->now : unreadable->round_at;
}

void unreadable_pump(struct store *store, struct effects *effects) {
    while (instant_reached(store->now, unreadable_deadline(store))) {
        if (state_of(store)->left > 0)
            read_next(store, effects);
        else
            begin_round(store, effects);
    }
}

void unreadable_check(const struct unreadable *unreadable) {
    CHECK(unreadable->left <= unreadable->blocks.count && unreadable->blocks.count <= BLOCKS_MAX);
    for (uint32_t i = 0; i < unreadable->blocks.count; i++)
        CHECK(unreadable->blocks.items[i].strikes <= STRIKES_OF_BAD);
}

/* --- what the store's owner sees -------------------------------------------------------------- */

void store_set_patience(struct store *store, enum store_patience patience) {
    state_of(store)->patience = patience;
}

uint32_t store_unreadable_count(const struct store *store) {
    return state_of(store)->blocks.count;
}

struct store_unreadable store_unreadable_at(const struct store *store, uint32_t index) {
    CHECK(index < store_unreadable_count(store));
    const struct unreadable_block *block = &state_of(store)->blocks.items[index];
    return (struct store_unreadable){.range = {.file.number = block->table,
                                               .offset = block->handle.offset,
                                               .from = buffer_bytes(&block->range.from),
                                               .to = buffer_bytes(&block->range.to)},
                                     .has_keys = block->range.to.size > 0,
                                     .is_bad = block->strikes == STRIKES_OF_BAD};
}

void store_give_up_unreadable(struct store *store, uint32_t index, struct effects *effects) {
    CHECK(store_unreadable_at(store, index).is_bad);
    const struct unreadable_block *block = &state_of(store)->blocks.items[index];
    struct table_file *file = table_of(store, block);
    if (file != NULL) {
        MARK(store, BAD_BLOCK_GIVEN_UP);
        file->is_kept = true;
        if (block->is_value)
            quarantine_value(store, file, &block->handle, buffer_bytes(&block->range.to), effects);
        else
            quarantine_block(store, file, &block->handle, effects);
    }
    forget(state_of(store), index);
    trouble_hurry(&store->live->troubles, TROUBLE_COMPACTION);
}

uint64_t store_unreadable_changes(const struct store *store) {
    return state_of(store)->changes;
}

uint64_t store_unreadable_refusals(const struct store *store) {
    return state_of(store)->refusals;
}

bool store_start_is_stuck(const struct store *store) {
    bool is_stuck = store->live->troubles.of[TROUBLE_RECOVERY].failures > TROUBLE_ATTEMPTS_MAX;
    for (uint32_t i = 0; i < store_unreadable_count(store); i++)
        is_stuck |= store_unreadable_at(store, i).is_bad;
    return is_stuck;
}
