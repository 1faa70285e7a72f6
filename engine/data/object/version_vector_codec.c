#include "engine/data/object/causal.h"

static size_t varint_size(uint64_t value) {
    size_t size = 1;
    while (value >= 0x80) {
        value >>= 7;
        size++;
    }
    return size;
}

/* A gap of several dots has its actor's place raised by the number of entries, and says how many
 * more there are. */
static uint64_t place_of(const struct version_vector *vector, struct dots gap) {
    uint64_t place = 0;
    while (vector->dots[place].actor != gap.actor)
        place++;
    return gap.last > gap.first ? place + vector->count : place;
}

static size_t gap_size(const struct version_vector *vector, struct dots gap) {
    size_t size = varint_size(place_of(vector, gap)) + varint_size(gap.first);
    return gap.last == gap.first ? size : size + varint_size(gap.last - gap.first);
}

size_t vector_size(const struct version_vector *vector) {
    size_t size = varint_size((uint64_t)vector->count << 2);
    for (uint32_t i = 0; i < vector->count; i++)
        size += sizeof(uint64_t) + varint_size(vector->dots[i].counter);
    if (vector->gap_count > 0)
        size += varint_size(vector->gap_count);
    for (uint32_t i = 0; i < vector->gap_count; i++)
        size += gap_size(vector, vector->gaps[i]);
    return vector->reach.value == 0 ? size : size + sizeof(uint64_t);
}

void vector_encode(const struct version_vector *vector, struct buffer *to) {
    uint64_t has_gaps = vector->gap_count > 0;
    uint64_t has_reach = vector->reach.value > 0;
    buffer_put_varint(to, (uint64_t)vector->count << 2 | has_reach << 1 | has_gaps);
    for (uint32_t i = 0; i < vector->count; i++) {
        struct dot dot = vector->dots[i];
        uint8_t *at = buffer_reserve(to, sizeof dot.actor + VARINT_BYTES_MAX);
        memcpy(at, &dot.actor, sizeof dot.actor);
        to->size += (size_t)(varint_put(at + sizeof dot.actor, dot.counter) - at);
    }
    if (vector->gap_count > 0)
        buffer_put_varint(to, vector->gap_count);
    for (uint32_t i = 0; i < vector->gap_count; i++) {
        struct dots gap = vector->gaps[i];
        buffer_put_varint(to, place_of(vector, gap));
        buffer_put_varint(to, gap.first);
        if (gap.last > gap.first)
            buffer_put_varint(to, gap.last - gap.first);
    }
    if (has_reach)
        buffer_put_u64(to, vector->reach.value);
}

static bool decode_gaps(struct reader *from, struct version_vector *vector) {
    uint64_t count = reader_varint(from);
    if (from->failed || count == 0 || count > VECTOR_GAPS_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        uint64_t place = reader_varint(from);
        bool has_several = place >= vector->count;
        uint64_t position = has_several ? place - vector->count : place;
        uint64_t first = reader_varint(from);
        uint64_t more = has_several ? reader_varint(from) : 0;
        if (from->failed || position >= vector->count || first == 0 || has_several != (more > 0))
            return false;
        struct dot top = vector->dots[position];
        if (first >= top.counter || more >= top.counter - first)
            return false;
        const struct dots *last = i > 0 ? &vector->gaps[i - 1] : NULL;
        if (last != NULL &&
            (last->actor > top.actor || (last->actor == top.actor && last->last + 1 >= first)))
            return false;
        vector->gaps[i] = (struct dots){top.actor, first, first + more};
        vector->gap_count = i + 1;
    }
    return true;
}

bool vector_decode_entries(struct reader *from, uint64_t count, struct version_vector *vector) {
    vector_clear(vector);
    if (from->failed || count > VECTOR_ENTRIES_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        struct dot dot = {.actor = reader_u64(from)};
        dot.counter = reader_varint(from);
        bool ascending = i == 0 || vector->dots[i - 1].actor < dot.actor;
        if (from->failed || dot.counter == 0 || !ascending)
            return false;
        vector->dots[i] = dot;
        vector->count = i + 1;
    }
    return true;
}

bool vector_decode(struct reader *from, struct version_vector *vector) {
    uint64_t head = reader_varint(from);
    if (!vector_decode_entries(from, head >> 2, vector))
        return false;
    if ((head & 1) != 0 && !decode_gaps(from, vector))
        return false;
    if ((head & 2) == 0)
        return true;
    vector->reach.value = reader_u64(from);
    return vector->reach.value != 0;
}
