#include "engine/node/client/commands/command_table.h"

#include "engine/base/text.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/redis/refused_commands.h"

enum {
    READS = COMMAND_READS,
    WRITES = COMMAND_WRITES,
    WAITS = COMMAND_WAITS,
    OPEN = COMMAND_BEFORE_AUTH,
    SECRET = COMMAND_SECRET,
    NEVER_QUEUED = COMMAND_NEVER_QUEUED,
};

/* clang-format off */
#define ANY {.rights = 0}
#define READ {.rights = RIGHT_READ}
#define WRITE {.rights = RIGHT_WRITE}
#define READ_WRITE {.rights = RIGHT_READ | RIGHT_WRITE}
#define ADMIN {.rights = RIGHT_ADMIN}
#define ADMIN_BUT(open) {.rights = RIGHT_ADMIN, .for_all = (open)}
#define ADMIN_POLLED(which) {.rights = RIGHT_ADMIN, .polled = (which)}
#define ADMIN_POLLED_BUT(which, open) {.rights = RIGHT_ADMIN, .for_all = (open), .polled = (which)}
#define ADMIN_OF_ALL_KEYS(which) \
    {.rights = RIGHT_ADMIN | RIGHT_READ, .needs_every_key = true, .polled = (which)}
/* clang-format on */

/* The first key, the last one (-1: the last word), how far it is from one to the next, the first
 * value. */
#define NO_KEYS 0, 0, 0, 0
#define KEY 1, 1, 1, 0
#define KEYS 1, -1, 1, 0
#define KEY_VALUE 1, 1, 1, 2
#define KEY_WORD_VALUE 1, 1, 1, 3
#define KEYS_AND_VALUES 1, -1, 2, 2

#define PLACE(NAME, ...) PLACE_OF_##NAME,
enum { COMMANDS(PLACE, PLACE, PLACE, PLACE) COMMAND_COUNT };
enum { LAST_OFFERED = COMMAND_COUNT - 1, REFUSED_COMMANDS(PLACE, PLACE) };

#define ANSWERS(NAME, ANSWER, ...)                                                                 \
    {#NAME, PLACE_OF_##NAME, ANSWER, NULL, NULL, NULL, NULL, __VA_ARGS__},
#define ASKS(NAME, ASK, PUT, ...)                                                                  \
    {#NAME, PLACE_OF_##NAME, NULL, ASK, PUT, NULL, NULL, __VA_ARGS__},
#define GATHERS(NAME, PUT, ...)                                                                    \
    {#NAME, PLACE_OF_##NAME, NULL, command_gather, PUT, NULL, NULL, __VA_ARGS__},
#define STEPS(NAME, PARSE, SHOW, ...)                                                              \
    {#NAME, PLACE_OF_##NAME, NULL, command_step, command_put_step, PARSE, SHOW, __VA_ARGS__},

/* Sorted by name: command_find() halves its way through. */
static const struct command TABLE[] = {COMMANDS(ANSWERS, ASKS, GATHERS, STEPS)};

/* clang-format off */
#define REFUSED(NAME, why) {#NAME, PLACE_OF_##NAME, .summary = (why)},
#define UNKNOWN(NAME, why)                                                                         \
    {#NAME, PLACE_OF_##NAME, .summary = (why), .flags = COMMAND_CALLED_UNKNOWN},
/* clang-format on */
static const struct command REFUSALS[] = {REFUSED_COMMANDS(REFUSED, UNKNOWN)};

enum {
    REFUSAL_COUNT = sizeof REFUSALS / sizeof REFUSALS[0],
    NAME_MAX = 20,
};

uint32_t command_count(void) {
    return COMMAND_COUNT;
}

const struct command *command_at(uint32_t index) {
    CHECK(index < COMMAND_COUNT);
    return &TABLE[index];
}

uint32_t command_refused_count(void) {
    return REFUSAL_COUNT;
}

const struct command *command_refused_at(uint32_t index) {
    CHECK(index < REFUSAL_COUNT);
    return &REFUSALS[index];
}

static const struct command *find_among(const struct command *rows, uint32_t count,
                                        const char *name) {
    uint32_t low = 0;
    while (count > 0) {
        uint32_t half = count / 2;
        const char *left = rows[low + half].name;
        const char *right = name;
        while (*left != 0 && *left == *right) {
            left++;
            right++;
        }
        if (*left == *right)
            return &rows[low + half];
        if (*left < *right) {
            low += half + 1;
            count -= half + 1;
        } else {
            count = half;
        }
    }
    return NULL;
}

/* Clearing one bit makes a letter upper case, and makes no other byte a letter. */
static bool spells(const uint8_t *name, const char *upper, size_t size) {
    for (size_t i = 0; i < size; i++) {
        if ((name[i] & 0xdf) != upper[i])
            return false;
    }
    return true;
}

/* The commands that come by the hundred thousand need no search. */
static const struct command *find_frequent(struct bytes name) {
    if (name.size == 3) {
        if (spells(name.data, "GET", 3))
            return &TABLE[PLACE_OF_GET];
        if (spells(name.data, "SET", 3))
            return &TABLE[PLACE_OF_SET];
    } else if (name.size == 4) {
        if (spells(name.data, "DGET", 4))
            return &TABLE[PLACE_OF_DGET];
        if (spells(name.data, "DSET", 4))
            return &TABLE[PLACE_OF_DSET];
    }
    return NULL;
}

const struct command *command_find(struct bytes name) {
    if (name.size == 0 || name.size > NAME_MAX)
        return NULL;
    const struct command *frequent = find_frequent(name);
    if (frequent != NULL)
        return frequent;
    char upper[NAME_MAX + 1];
    for (size_t i = 0; i < name.size; i++) {
        uint8_t byte = name.data[i];
        if (byte == 0)
            return NULL;
        upper[i] = (char)(byte >= 'a' && byte <= 'z' ? byte - ('a' - 'A') : byte);
    }
    upper[name.size] = 0;
    const struct command *found = find_among(TABLE, COMMAND_COUNT, upper);
    return found != NULL ? found : find_among(REFUSALS, REFUSAL_COUNT, upper);
}
