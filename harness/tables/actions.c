#include "harness/tables/actions.h"

#include "engine/base/check.h"

#include <string.h>

static const struct {
    const char *word, *command;
    unsigned traits;
} ROWS[ACTION_COUNT] = {
#define ACTION_ROW(enumerator, word, command, traits) {#word, command, traits},
    CLIENT_ACTIONS(ACTION_ROW)};

const struct ttl_spelling *ttl_spelling_of(enum ttl_form form) {
    static const struct ttl_spelling SPELLINGS[TTL_ANY] = {
        [TTL_PX] = {"PX", NULL, "PEXPIRE", "PTTL", 1, false},
        [TTL_EX] = {"EX", NULL, "EXPIRE", "TTL", 1000, false},
        [TTL_PXAT] = {"PXAT", NULL, "PEXPIREAT", "PEXPIRETIME", 1, true},
        [TTL_EXAT] = {"EXAT", NULL, "EXPIREAT", "EXPIRETIME", 1000, true},
        [TTL_PSETEX] = {"PX", "PSETEX", "PEXPIRE", "PTTL", 1, false},
        [TTL_SETEX] = {"EX", "SETEX", "EXPIRE", "TTL", 1000, false}};
    CHECK(form < TTL_ANY);
    return &SPELLINGS[form];
}

const char *expire_if_option(enum expire_if condition) {
    static const char *const OPTIONS[EXPIRE_ANY] = {NULL, "NX", "XX", "GT", "LT"};
    CHECK(condition < EXPIRE_ANY);
    return OPTIONS[condition];
}

bool action_is(enum client_action action, unsigned traits) {
    return (ROWS[action].traits & traits) != 0;
}

const char *action_command(enum client_action action) {
    return ROWS[action].command;
}

enum client_action action_of_word(const char *word) {
    for (enum client_action action = 0; action < ACTION_COUNT; action++) {
        if (strcmp(ROWS[action].word, word) == 0)
            return action;
    }
    CHECK_UNREACHABLE("the word is that of an action");
}
