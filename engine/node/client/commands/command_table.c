#include "engine/node/client/commands/command_table.h"

#include "engine/node/client/commands/command_internal.h"

enum {
    READS = COMMAND_READS,
    WRITES = COMMAND_WRITES,
    WAITS = COMMAND_WAITS,
    OPEN = COMMAND_BEFORE_AUTH,
    SECRET = COMMAND_SECRET,
    NEVER_QUEUED = COMMAND_NEVER_QUEUED,
    COLLECTION = COMMAND_COLLECTION,
    SCRIPT = COMMAND_SCRIPT,
    ONE_KEY = COMMAND_ONE_KEY,
};

/* clang-format off */
#define ANY {.rights = 0}
#define READ {.rights = RIGHT_READ}
#define WRITE {.rights = RIGHT_WRITE}
#define READ_WRITE {.rights = RIGHT_READ | RIGHT_WRITE}
#define SCRIPTING {.rights = RIGHT_SCRIPTING}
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
#define WORD_KEY 2, 2, 1, 0
#define COUNTED_KEYS 3, 0, 1, 0

#define ANSWERS(NAME, ANSWER, ...)                                                                 \
    {#NAME, PLACE_OF_##NAME, ANSWER, NULL, NULL, NULL, NULL, __VA_ARGS__},
#define ASKS(NAME, ASK, PUT, ...) {#NAME, PLACE_OF_##NAME, NULL, ASK, PUT, NULL, NULL, __VA_ARGS__},
#define GATHERS(NAME, PUT, ...)                                                                    \
    {#NAME, PLACE_OF_##NAME, NULL, command_gather, PUT, NULL, NULL, __VA_ARGS__},
#define STEPS(NAME, PARSE, SHOW, ...)                                                              \
    {#NAME, PLACE_OF_##NAME, NULL, command_step, command_put_step, PARSE, SHOW, __VA_ARGS__},
#define CALLS(NAME, RUN, ...)                                                                      \
    {#NAME, PLACE_OF_##NAME, NULL, command_call, command_put_call, NULL, NULL, __VA_ARGS__},

/* clang-format off */
#define REFUSED(NAME, why) {#NAME, PLACE_OF_##NAME, .summary = (why)},
/* clang-format on */

/* By place, so any row leads to all others. */
static const struct command TABLE[COMMAND_PLACES] = {COMMANDS(ANSWERS, ASKS, GATHERS, STEPS, CALLS)
                                                         REFUSED_COMMANDS(REFUSED)};

enum { REFUSAL_COUNT = COMMAND_PLACES - COMMAND_COUNT };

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
    return &TABLE[COMMAND_COUNT + index];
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
    const struct command *frequent = find_frequent(name);
    if (frequent != NULL)
        return frequent;
    uint32_t place = command_place(name);
    return place < COMMAND_PLACES ? &TABLE[place] : NULL;
}
