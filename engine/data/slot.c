#include "engine/data/slot.h"

#include "engine/data/object/full_key.h"

/* CRC16[k][b] is the checksum of the byte b followed by k zero bytes. That is the XOR of the
 * checksums of its bits, so a table follows from eight numbers, the highest bit's first. Each macro
 * gives the entries without that bit, then those with it. */
#define BITS_1(sum, bit) sum, sum ^ bit
#define BITS_2(sum, bit, ...) BITS_1(sum, __VA_ARGS__), BITS_1(sum ^ bit, __VA_ARGS__)
#define BITS_3(sum, bit, ...) BITS_2(sum, __VA_ARGS__), BITS_2(sum ^ bit, __VA_ARGS__)
#define BITS_4(sum, bit, ...) BITS_3(sum, __VA_ARGS__), BITS_3(sum ^ bit, __VA_ARGS__)
#define BITS_5(sum, bit, ...) BITS_4(sum, __VA_ARGS__), BITS_4(sum ^ bit, __VA_ARGS__)
#define BITS_6(sum, bit, ...) BITS_5(sum, __VA_ARGS__), BITS_5(sum ^ bit, __VA_ARGS__)
#define BITS_7(sum, bit, ...) BITS_6(sum, __VA_ARGS__), BITS_6(sum ^ bit, __VA_ARGS__)
#define BITS_8(sum, bit, ...) BITS_7(sum, __VA_ARGS__), BITS_7(sum ^ bit, __VA_ARGS__)
static const uint16_t CRC16[4][256] = {
    {BITS_8(0, 0x9188, 0x48c4, 0x2462, 0x1231, 0x8108, 0x4084, 0x2042, 0x1021)},
    {BITS_8(0, 0x1b98, 0x0dcc, 0x06e6, 0x0373, 0x89a9, 0xccc4, 0x6662, 0x3331)},
    {BITS_8(0, 0x3b5a, 0x1dad, 0x86c6, 0x4363, 0xa9a1, 0xdcc0, 0x6e60, 0x3730)},
    {BITS_8(0, 0xdd38, 0x6e9c, 0x374e, 0x1ba7, 0x85c3, 0xcaf1, 0xed68, 0x76b4)},
};

/* Four bytes at a time: their lookups do not wait for each other. */
uint16_t slot_crc16(struct bytes bytes) {
    const uint8_t *at = bytes.data;
    size_t left = bytes.size;
    uint16_t crc = 0;
    for (; left >= 4; left -= 4, at += 4)
        crc = CRC16[3][at[0] ^ crc >> 8] ^ CRC16[2][at[1] ^ (crc & 0xff)] ^ CRC16[1][at[2]] ^
              CRC16[0][at[3]];
    for (; left > 0; left--, at++)
        crc = (uint16_t)(crc << 8 ^ CRC16[0][*at ^ crc >> 8]);
    return crc;
}

/* Where `byte` first stands at or after `from`; the size when it does not. */
static size_t find_byte(struct bytes bytes, size_t from, uint8_t byte) {
    const uint8_t *found =
        from == bytes.size ? NULL : memchr(bytes.data + from, byte, bytes.size - from);
    return found == NULL ? bytes.size : (size_t)(found - bytes.data);
}

uint16_t slot_of_name(struct bytes key) {
    size_t open = find_byte(key, 0, '{');
    if (open < key.size) {
        size_t close = find_byte(key, open + 1, '}');
        if (close < key.size && close > open + 1)
            key = bytes_slice(key, open + 1, close - open - 1);
    }
    return slot_crc16(key) % SLOT_COUNT;
}

uint16_t slot_of_key(struct bytes key) {
    return slot_of_name(full_key_split(key).name);
}

uint16_t partition_of_slot(uint16_t slot, uint32_t partition_count) {
    CHECK(slot < SLOT_COUNT && partition_count > 0 && partition_count <= SLOT_COUNT);
    return (uint16_t)(slot * partition_count / SLOT_COUNT);
}

uint16_t slot_of_partition(uint16_t partition, uint32_t partition_count) {
    CHECK(partition < partition_count && partition_count <= SLOT_COUNT);
    return (uint16_t)(partition * (SLOT_COUNT / partition_count));
}
