/* value_reference: where a value lies that is kept apart from its key, and how much of each value
 * table the references of one table take up.
 *
 *     table of keys    | a: small value | b: table 7, offset 0 | c: table 9, offset 4120 |
 *     value table 7    | b: large value | ...      one entry in each block
 *
 * Compaction copies the reference and leaves the value where it is. A reference has what the index
 * of the value table says of the block, so a read needs no index.
 *
 *     value_reference_encode(&reference, &bytes);
 *     value_uses_add(&draft, &reference);         // for each reference of a table, then
 *     value_uses_pack(&draft, &packed);
 *     for (struct value_uses uses = value_uses_of(packed); value_uses_next(&uses);)
 *         count(uses.table, uses.bytes);
 *
 * Source: L. Lu et al., "WiscKey: Separating Keys from Values in SSD-conscious Storage", FAST 2016.
 */
#ifndef DUNLIN_STORE_VALUE_REFERENCE_H
#define DUNLIN_STORE_VALUE_REFERENCE_H

#include "engine/base/list.h"
#include "engine/store/table/table.h"

struct value_reference {
    uint64_t table; /* The number of the value table. */
    struct block_handle block;
};

void value_reference_encode(const struct value_reference *reference, struct buffer *to);
MUST_USE bool value_reference_is_sound(struct bytes bytes);
/* The bytes are sound. */
struct value_reference value_reference_of(struct bytes bytes);
/* What follows the reference in these bytes: store_summary.h. Empty when there is none. */
struct bytes value_reference_summary(struct bytes bytes);

/* The references that follow a cursor's entry in its block, `most` at most. Returns how many. */
uint32_t value_references_after(const struct block_cursor *cursor,
                                struct value_reference *references, uint32_t most);

struct value_use {
    uint64_t table, bytes;
};

/* The zero value is empty. */
struct value_uses_draft {
    struct value_use *items;
    uint32_t count, capacity;
};

void value_uses_add(struct value_uses_draft *draft, const struct value_reference *reference);
/* Appends the sum for each value table, by ascending number, and frees the draft. */
void value_uses_pack(struct value_uses_draft *draft, struct buffer *to);

/* Walks packed uses. They stay packed in memory, because a table may use every value table. */
struct value_uses {
    struct reader rest;
    uint64_t table, bytes;
};

static inline struct value_uses value_uses_of(struct bytes packed) {
    return (struct value_uses){.rest = reader_of(packed)};
}
/* False at the end, and with `rest.failed` at a malformed use. */
bool value_uses_next(struct value_uses *uses);

#endif
