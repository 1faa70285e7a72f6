#include "engine/base/bytes.h"
#include "engine/base/memory.h"

enum { BUFFER_CAPACITY_MIN = 64 };

int bytes_compare(struct bytes left, struct bytes right) {
    size_t shorter = left.size < right.size ? left.size : right.size;
    int order = shorter == 0 ? 0 : memcmp(left.data, right.data, shorter);
    if (order != 0)
        return order;
    return (left.size > right.size) - (left.size < right.size);
}

bool bytes_start_with(struct bytes bytes, struct bytes prefix) {
    return bytes.size >= prefix.size &&
           (prefix.size == 0 || memcmp(bytes.data, prefix.data, prefix.size) == 0);
}

void buffer_deinit(struct buffer *buffer) {
    memory_release(buffer->data);
    *buffer = (struct buffer){0};
}

void buffer_grow(struct buffer *buffer, size_t more) {
    CHECK(buffer->size <= buffer->capacity && more <= SIZE_MAX / 4);
    size_t capacity =
        buffer->capacity < BUFFER_CAPACITY_MIN ? BUFFER_CAPACITY_MIN : buffer->capacity;
    while (capacity - buffer->size < more)
        capacity *= 2;
    buffer->data = memory_resize(buffer->data, capacity);
    buffer->capacity = capacity;
}

uint8_t *buffer_reserve_exactly(struct buffer *buffer, size_t size) {
    if (buffer->data != NULL || size == 0)
        return buffer_reserve(buffer, size);
    buffer->data = memory_allocate(size);
    buffer->capacity = size;
    return buffer->data;
}

void buffer_consume(struct buffer *buffer, size_t size) {
    CHECK(size <= buffer->size);
    buffer->size -= size;
    if (buffer->size > 0 && size > 0)
        memmove(buffer->data, buffer->data + size, buffer->size);
}

void buffer_put_varint(struct buffer *buffer, uint64_t value) {
    uint8_t *to = buffer_reserve(buffer, VARINT_BYTES_MAX);
    buffer->size += (size_t)(varint_put(to, value) - to);
}

void buffer_put_bytes(struct buffer *buffer, struct bytes bytes) {
    buffer_put_varint(buffer, bytes.size);
    buffer_append(buffer, bytes);
}

static void reader_copy(struct reader *reader, void *to, size_t size) {
    struct bytes taken = reader_take(reader, size);
    if (taken.size == size)
        memcpy(to, taken.data, size);
}

uint16_t reader_u16(struct reader *reader) {
    uint16_t value = 0;
    reader_copy(reader, &value, sizeof value);
    return value;
}

uint32_t reader_u32(struct reader *reader) {
    uint32_t value = 0;
    reader_copy(reader, &value, sizeof value);
    return value;
}

__attribute__((flatten)) uint64_t reader_u64(struct reader *reader) {
    uint64_t value = 0;
    reader_copy(reader, &value, sizeof value);
    return value;
}

/* Joins the low seven bits of each byte. */
static uint64_t join_septets(uint64_t word) {
    word = (word & 0x007f007f007f007f) | (word & 0x7f007f007f007f00) >> 1;
    word = (word & 0x00003fff00003fff) | (word & 0x3fff00003fff0000) >> 2;
    return (word & 0x000000000fffffff) | (word & 0x0fffffff00000000) >> 4;
}

/* Without a loop, where nine bytes may be read. Returns the size, or 0 for a varint that is longer
 * or not in its shortest form. */
static size_t take_varint_at_once(const uint8_t *from, uint64_t *value) {
    uint64_t word = load_u64(from), ends = ~word & 0x8080808080808080;
    size_t size = ends != 0 ? (size_t)__builtin_ctzll(ends) / 8 + 1 : sizeof word + 1;
    *value = ends != 0 ? join_septets(word & (ends ^ (ends - 1)))
                       : join_septets(word) | (uint64_t)from[sizeof word] << 56;
    return from[size - 1] != 0 && from[size - 1] < 0x80 ? size : 0;
}

/* A number that is cut short leaves nothing to read: so the log tells it from a damaged one. */
uint64_t reader_varint_long(struct reader *reader) {
    uint64_t value;
    size_t size = reader->failed || reader->left <= sizeof value
                      ? 0
                      : take_varint_at_once(reader->data, &value);
    if (size > 0) {
        reader->data += size;
        reader->left -= size;
        return value;
    }
    size_t most = reader->left < VARINT_BYTES_MAX ? reader->left : VARINT_BYTES_MAX;
    if (reader->failed || most == 0) {
        reader->failed = true;
        return 0;
    }
    uint64_t byte;
    value = 0;
    do {
        byte = reader->data[size];
        value |= (byte & 0x7f) << 7 * size++;
    } while (byte >= 0x80 && size < most);
    reader->data += size;
    reader->left -= size;
    bool overflows = size == VARINT_BYTES_MAX && byte > 1;
    bool needless = size > 1 && byte == 0;
    reader->failed = byte >= 0x80 || overflows || needless;
    return reader->failed ? 0 : value;
}

struct bytes reader_bytes(struct reader *reader) {
    uint64_t size = reader_varint(reader);
    if (size > reader->left) {
        reader->failed = true;
        return (struct bytes){0};
    }
    return reader_take(reader, (size_t)size);
}
