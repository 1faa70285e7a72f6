#include "engine/store/read/lookup_notes.h"

#include "engine/base/list.h"

static void leave_order(struct lookup_notes *notes, struct lookup_note *note) {
    if (note->older != NULL)
        note->older->newer = note->newer;
    else
        notes->oldest = note->newer;
    if (note->newer != NULL)
        note->newer->older = note->older;
    else
        notes->newest = note->older;
}

static void join_order(struct lookup_notes *notes, struct lookup_note *note) {
    note->older = notes->newest;
    note->newer = NULL;
    if (note->older != NULL)
        note->older->newer = note;
    else
        notes->oldest = note;
    notes->newest = note;
}

static void free_note(struct lookup_note *note) {
    memory_release(note->excluded);
    memory_release(note);
}

void lookup_notes_deinit(struct lookup_notes *notes) {
    while (notes->oldest != NULL)
        lookup_notes_forget(notes, notes->oldest->waiter);
    id_map_deinit(&notes->by_waiter);
}

void lookup_notes_forget(struct lookup_notes *notes, uint64_t waiter) {
    struct lookup_note *note = id_map_remove(&notes->by_waiter, waiter);
    if (note == NULL)
        return;
    leave_order(notes, note);
    free_note(note);
}

bool lookup_note_excludes(const struct lookup_note *note, uint64_t table) {
    for (uint32_t i = 0; i < note->excluded_count; i++) {
        if (note->excluded[i] == table)
            return true;
    }
    return false;
}

/* The waiter's note about this key, as the newest. */
static struct lookup_note *note_of(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash) {
    struct lookup_note *note = lookup_notes_find(notes, waiter, key_hash);
    if (note != NULL) {
        leave_order(notes, note);
        join_order(notes, note);
        return note;
    }
    lookup_notes_forget(notes, waiter);
    if (notes->by_waiter.count == LOOKUP_NOTES_MAX)
        lookup_notes_forget(notes, notes->oldest->waiter);
    note = memory_allocate_zeroed(1, sizeof *note);
    note->waiter = waiter;
    note->key_hash = key_hash;
    id_map_put(&notes->by_waiter, waiter, note);
    join_order(notes, note);
    return note;
}

void lookup_notes_exclude(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                          uint64_t table) {
    struct lookup_note *note = note_of(notes, waiter, key_hash);
    if (lookup_note_excludes(note, table))
        return;
    if (note->excluded_count == note->excluded_capacity)
        note->excluded =
            list_grow(note->excluded, sizeof *note->excluded, &note->excluded_capacity);
    note->excluded[note->excluded_count++] = table;
}

static void locate(struct lookup_note *note, uint64_t table, const struct block_handle *block) {
    note->table = table;
    note->block = block == NULL ? (struct block_handle){0} : *block;
    note->value.table = 0;
    note->youngest = NULL;
}

void lookup_notes_locate(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                         uint64_t table, const struct block_handle *block) {
    locate(note_of(notes, waiter, key_hash), table, block);
}

void lookup_notes_stop(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                       uint64_t generation, struct table_file *file,
                       const struct block_handle *block) {
    struct lookup_note *note = note_of(notes, waiter, key_hash);
    locate(note, file->number, block);
    note->youngest = file;
    note->generation = generation;
}

void lookup_notes_refer(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                        const struct value_reference *value, struct wall_time expires) {
    struct lookup_note *note = note_of(notes, waiter, key_hash);
    note->value = *value;
    note->expires = expires;
}
