/* lookup_notes: what a lookup that waits for a block has learnt from earlier blocks.
 *
 *     store_get(key)   filter of table 9: not there  \
 *                      filter of table 7: perhaps     > noted
 *                      index of table 7: block 3     /
 *                      block 3: is being read --> STORE_NEED_BLOCK
 *     store_get(key)   block 3 --> the value
 *
 * A lookup begins anew when its block has come. When the cache is small and many read at once, the
 * earlier blocks are gone by then. If a lookup needed all its blocks at the same time, all readers
 * would read for ever, and none would get an answer. Tables never change, so what a block has said
 * stays true, and each block brings its reader one step further.
 *
 * Only blocks that were just read are noted. A block from the cache is likely to be there again.
 * The table in which a lookup stops is noted too, which spares it the filters of the younger ones.
 *
 *     struct lookup_note *note = lookup_notes_find(&notes, waiter, key_hash);  // null: none
 *     if (note != NULL && lookup_note_excludes(note, file)) -> the next table
 *     lookup_notes_exclude(&notes, waiter, key_hash, file);
 *     lookup_notes_locate(&notes, waiter, key_hash, file, &handle);
 *     lookup_notes_forget(&notes, waiter);                                     // it has its answer
 */
#ifndef DUNLIN_STORE_LOOKUP_NOTES_H
#define DUNLIN_STORE_LOOKUP_NOTES_H

#include "engine/base/id_map.h"
#include "engine/store/table/tables.h"

/* As many as may wait for blocks at once. Beyond it, the notes of the lookup that has not come back
 * for longest are forgotten, because its caller has most likely given up. */
enum { LOOKUP_NOTES_MAX = 65536 };

struct lookup_note {
    uint64_t waiter, key_hash;
    struct lookup_note *older, *newer;
    uint64_t *excluded; /* numbers of tables that do not have the key */
    uint32_t excluded_count, excluded_capacity;
    uint64_t table;            /* whose filter lets the key pass; 0: none yet */
    struct block_handle block; /* of it, which alone can have the key; size 0: not known yet */
    struct value_reference value; /* that this block has for the key; table 0: none is known */
    struct wall_time expires;     /* of that value */
    /* That table, if no younger one in this generation's version knows the key. Else null. */
    struct table_file *youngest;
    uint64_t generation;
};

/* The zero value is empty. */
struct lookup_notes {
    struct id_map by_waiter;
    struct lookup_note *oldest, *newest;
};

void lookup_notes_deinit(struct lookup_notes *notes);
/* Null when nothing is known, or the waiter has turned to another key. */
static inline struct lookup_note *lookup_notes_find(const struct lookup_notes *notes,
                                                    uint64_t waiter, uint64_t key_hash) {
    struct lookup_note *note = id_map_get(&notes->by_waiter, waiter);
    return note != NULL && note->key_hash == key_hash ? note : NULL;
}
bool lookup_note_excludes(const struct lookup_note *note, uint64_t table);

void lookup_notes_exclude(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                          uint64_t table);
/* The filter lets the key pass; `block` is null until the index was looked into. */
void lookup_notes_locate(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                         uint64_t table, const struct block_handle *block);
/* As lookup_notes_locate(), for a lookup that has passed all younger tables of a version. */
void lookup_notes_stop(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                       uint64_t generation, struct table_file *file,
                       const struct block_handle *block);
/* The block that was located last has this reference for the key. */
void lookup_notes_refer(struct lookup_notes *notes, uint64_t waiter, uint64_t key_hash,
                        const struct value_reference *value, struct wall_time expires);
void lookup_notes_forget(struct lookup_notes *notes, uint64_t waiter);

#endif
