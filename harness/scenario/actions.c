#include "harness/scenario/actions.h"

#include "engine/base/check.h"

#include <string.h>

static const struct {
    const char *word, *command;
    unsigned traits;
} ROWS[ACTION_COUNT] = {
#define ACTION_ROW(enumerator, word, command, traits) {#word, command, traits},
    CLIENT_ACTIONS(ACTION_ROW)};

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
