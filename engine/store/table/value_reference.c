#include "engine/store/table/value_reference.h"

enum { DIGIT_BITS = 8, DIGITS = 1 << DIGIT_BITS };

/* No number or offset is larger, so that sums cannot wrap. */
static const uint64_t NUMBER_MAX = (uint64_t)1 << 48;

void value_reference_encode(const struct value_reference *reference, struct buffer *to) {
    buffer_put_varint(to, reference->table);
    buffer_put_varint(to, reference->block.offset);
    buffer_put_varint(to, reference->block.size);
    buffer_put_u32(to, reference->block.checksum);
}

static struct value_reference take_reference(struct reader *from) {
    struct value_reference reference = {.table = reader_varint(from), .block.kind = BLOCK_DATA};
    reference.block.offset = reader_varint(from);
    reference.block.size = reader_varint(from);
    reference.block.checksum = reader_u32(from);
    return reference;
}

bool value_reference_is_sound(struct bytes bytes) {
    struct reader reader = reader_of(bytes);
    struct value_reference reference = take_reference(&reader);
    return !reader.failed && reference.table > 0 && reference.table <= NUMBER_MAX &&
           reference.block.offset <= NUMBER_MAX && reference.block.size >= BLOCK_TRAILER_SIZE &&
           reference.block.size <= BLOCK_CONTENTS_MAX + BLOCK_TRAILER_SIZE;
}

struct value_reference value_reference_of(struct bytes bytes) {
    struct reader reader = reader_of(bytes);
    struct value_reference reference = take_reference(&reader);
    CHECK(!reader.failed);
    return reference;
}

struct bytes value_reference_summary(struct bytes bytes) {
    struct reader reader = reader_of(bytes);
    (void)take_reference(&reader);
    return reader_take(&reader, reader.left);
}

/* --- uses ------------------------------------------------------------------------------------- */

void value_uses_add(struct value_uses_draft *draft, const struct value_reference *reference) {
    if (draft->count == 0 || draft->items[draft->count - 1].table != reference->table)
        *LIST_ADD(draft) = (struct value_use){.table = reference->table};
    draft->items[draft->count - 1].bytes += reference->block.size;
}

/* One pass of a radix sort. */
static void sort_by_digit(struct value_uses_draft *draft, uint32_t shift) {
    uint32_t begins[DIGITS + 1] = {0};
    for (uint32_t i = 0; i < draft->count; i++)
        begins[(draft->items[i].table >> shift) % DIGITS + 1]++;
    for (uint32_t digit = 1; digit < DIGITS; digit++)
        begins[digit] += begins[digit - 1];
    struct value_use *sorted = memory_allocate(draft->count * sizeof *sorted);
    for (uint32_t i = 0; i < draft->count; i++)
        sorted[begins[(draft->items[i].table >> shift) % DIGITS]++] = draft->items[i];
    memory_release(draft->items);
    *draft = (struct value_uses_draft){sorted, draft->count, draft->count};
}

void value_uses_pack(struct value_uses_draft *draft, struct buffer *to) {
    uint64_t differing = 0, before = 0, bytes = 0;
    for (uint32_t i = 0; i < draft->count; i++)
        differing |= draft->items[i].table ^ draft->items[0].table;
    for (uint32_t shift = 0; differing >> shift != 0; shift += DIGIT_BITS)
        sort_by_digit(draft, shift);
    for (uint32_t i = 0; i < draft->count; i++) {
        const struct value_use *use = &draft->items[i];
        bytes += use->bytes;
        if (i + 1 < draft->count && use[1].table == use->table)
            continue;
        buffer_put_varint(to, use->table - before);
        buffer_put_varint(to, bytes);
        before = use->table;
        bytes = 0;
    }
    LIST_DEINIT(draft);
}

bool value_uses_next(struct value_uses *uses) {
    if (uses->rest.left == 0)
        return false;
    uint64_t distance = reader_varint(&uses->rest);
    uses->bytes = reader_varint(&uses->rest);
    if (distance == 0 || distance > NUMBER_MAX - uses->table || uses->bytes == 0 ||
        uses->bytes > NUMBER_MAX)
        uses->rest.failed = true;
    uses->table += distance;
    return !uses->rest.failed;
}
