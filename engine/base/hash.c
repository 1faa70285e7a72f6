#include "engine/base/hash.h"

/* Compiled here rather than called in the library: most of what is hashed is short. */
#define XXH_INLINE_ALL
#include <xxhash.h>

uint64_t hash64(struct bytes bytes) {
    return XXH3_64bits(bytes.data, bytes.size);
}

/* Apart, so that a key or a dot does not pay for saving the registers that longer input needs. */
__attribute__((noinline)) static uint64_t hash_long(struct bytes bytes, uint64_t seed) {
    return XXH3_64bits_withSeed(bytes.data, bytes.size, seed);
}

__attribute__((flatten)) uint64_t hash64_seeded(struct bytes bytes, uint64_t seed) {
    enum { SHORT_BYTES_MAX = 32 };
    return bytes.size > SHORT_BYTES_MAX ? hash_long(bytes, seed)
                                        : XXH3_64bits_withSeed(bytes.data, bytes.size, seed);
}

uint32_t checksum32(struct bytes bytes) {
    return (uint32_t)hash64(bytes);
}

uint64_t hash_mix(uint64_t left, uint64_t right) {
    uint64_t pair[2] = {left, right};
    return XXH3_64bits(pair, sizeof pair);
}
