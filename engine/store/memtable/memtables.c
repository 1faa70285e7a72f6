#include "engine/store/memtable/memtables.h"

#include "engine/base/list.h"

struct memtables *memtables_create(uint64_t budget, uint32_t tally_count) {
    struct memtables *memtables = memory_allocate_zeroed(1, sizeof *memtables);
    memtables->budget = budget;
    tallies_init(&memtables->tallies, tally_count);
    return memtables;
}

void memtables_destroy(struct memtables *memtables) {
    for (uint32_t i = 0; i < memtables->frozen_count; i++)
        memtable_release(memtables->frozen[i]);
    memory_release(memtables->frozen);
    memtable_release(memtables->open);
    memtable_queue_deinit(&memtables->unheld);
    tallies_deinit(&memtables->tallies);
    memory_release(memtables);
}

void memtables_freeze(struct memtables *memtables) {
    if (memtables->open == NULL)
        return;
    tallies_freeze(&memtables->tallies, memtables->open);
    if (memtables->frozen_count == memtables->frozen_capacity)
        memtables->frozen =
            list_grow(memtables->frozen, sizeof *memtables->frozen, &memtables->frozen_capacity);
    memtables->frozen[memtables->frozen_count++] = memtables->open;
    memtables->open = NULL;
    memtables->log_bytes = 0;
    memtables->changes++;
}

static struct memtable *open_memtable(struct memtables *memtables) {
    if (memtables->open == NULL) {
        memtables->open = memtable_create(memtables->budget);
        memtables->changes++;
    }
    return memtables->open;
}

bool memtables_apply(struct memtables *memtables, const struct store_batch *batch,
                     struct subtotal_change subtotal, uint64_t sequence, uint64_t logged) {
    if (batch->has_tally && !tallies_apply(&memtables->tallies, batch, subtotal))
        return false;
    struct memtable *memtable = open_memtable(memtables);
    memtable_put_batch(memtable, batch);
    for (uint32_t i = 0; i < batch->count; i++)
        memtables->removals += batch->entries[i].removed;
    memtable->last_sequence = sequence;
    memtables->log_bytes += logged;
    memtables->writes++;
    return true;
}

void memtables_note_large(struct memtables *memtables, uint64_t bytes) {
    memtables->open->large_bytes += bytes;
}

/* In one memtable with the range, these entries would count as younger than it. */
bool memtables_must_freeze(const struct memtables *memtables, struct bytes prefix) {
    if (memtables->open == NULL)
        return false;
    const struct memtable_entry *entry = memtable_seek(memtables->open, prefix);
    return entry != NULL && bytes_start_with(memtable_entry_key(entry), prefix);
}

bool memtables_remove(struct memtables *memtables, struct bytes prefix, uint32_t page,
                      uint64_t sequence, uint64_t logged) {
    struct buffer end = {0};
    bool possible = removed_ranges_prefix_end(prefix, &end);
    if (possible && memtables_must_freeze(memtables, prefix))
        memtables_freeze(memtables);
    /* After the freeze, which notes the tallies as they stand before the removal. */
    possible = possible && (page == STORE_NO_PAGE || tallies_reset(&memtables->tallies, page));
    if (possible) {
        struct memtable *memtable = open_memtable(memtables);
        removed_ranges_add(&memtable->removed, prefix, buffer_bytes(&end));
        memtable->last_sequence = sequence;
        memtables->log_bytes += logged;
        memtables->writes++;
        memtables->changes++;
    }
    buffer_deinit(&end);
    return possible;
}

void memtables_drop(struct memtables *memtables, uint32_t count) {
    for (uint32_t i = 0; i < count; i++)
        memtable_release_later(&memtables->unheld, memtables->frozen[i]);
    memtables->frozen_count -= count;
    memmove(memtables->frozen, memtables->frozen + count,
            memtables->frozen_count * sizeof(struct memtable *));
}

bool memtables_have_expiring(const struct memtables *memtables) {
    bool found = memtables->open != NULL && memtables->open->has_expiring;
    for (uint32_t i = 0; !found && i < memtables->frozen_count; i++)
        found = memtables->frozen[i]->has_expiring;
    return found;
}

void memtables_check(const struct memtables *memtables) {
    uint64_t last = 0;
    for (uint32_t i = 0; i < memtables->frozen_count; i++) {
        CHECK(memtables->frozen[i]->references > 0);
        CHECK(memtables->frozen[i]->last_sequence > last);
        last = memtables->frozen[i]->last_sequence;
    }
    if (memtables->open != NULL)
        CHECK(memtables->open->last_sequence > last);
    else
        CHECK(memtables->log_bytes == 0);
    tallies_check(&memtables->tallies);
}
