#include "engine/redis/command_names.h"

enum { NAME_BYTES = 24, NAME_WORDS = NAME_BYTES / sizeof(uint64_t) };

/* Padded with zeros, and sorted within each of the two parts. */
#define NAME_OF(NAME, ...) #NAME,
static const char NAMES[COMMAND_PLACES][NAME_BYTES] = {
    COMMANDS(NAME_OF, NAME_OF, NAME_OF, NAME_OF, NAME_OF) REFUSED_COMMANDS(NAME_OF)};

/* Eight bytes of a name, as a number that sorts as they do. */
static uint64_t word_of(const char *name, size_t index) {
    return __builtin_bswap64(load_u64((const uint8_t *)name + index * sizeof(uint64_t)));
}

static uint32_t find_among(uint32_t low, uint32_t high, const char *name) {
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        size_t i = 0;
        while (word_of(NAMES[middle], i) == word_of(name, i)) {
            if (++i == NAME_WORDS)
                return middle;
        }
        if (word_of(NAMES[middle], i) < word_of(name, i))
            low = middle + 1;
        else
            high = middle;
    }
    return COMMAND_PLACES;
}

uint32_t command_place(struct bytes name) {
    char upper[NAME_BYTES] = {0};
    if (name.size > NAME_BYTES)
        return COMMAND_PLACES;
    for (size_t i = 0; i < name.size; i++) {
        uint8_t byte = name.data[i];
        if (byte == 0)
            return COMMAND_PLACES;
        upper[i] = (char)(byte >= 'a' && byte <= 'z' ? byte - ('a' - 'A') : byte);
    }
    uint32_t place = find_among(0, COMMAND_COUNT, upper);
    return place < COMMAND_PLACES ? place : find_among(COMMAND_COUNT, COMMAND_PLACES, upper);
}

const char *command_name_at(uint32_t place) {
    return place < COMMAND_PLACES ? NAMES[place] : "?";
}
