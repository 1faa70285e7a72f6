#include "harness/tables/faults.h"

#include "engine/base/check.h"

#define FAULT_TRAITS(enumerator, name, needs, may, actions, traits) [FAULT_##enumerator] = (traits),
static const unsigned TRAITS_OF_FAULTS[FAULT_KINDS] = {FAULTS(FAULT_TRAITS)};

#define CHECK_DRAWN(enumerator, name, needs, may_have, actions, traits)                            \
    static_assert(((traits) & IS_DRAWN) == 0 || FAULT_##enumerator < 64, "a bit of `kinds`");
FAULTS(CHECK_DRAWN)

#define ACTION_ROW(enumerator, function, undo, traits, sentence)                                   \
    [ACT_##enumerator] = {ACT_##undo, (traits)},
static const struct {
    enum action_kind undo;
    unsigned traits;
} ACTIONS[ACT_NONE] = {PAIR_ACTIONS(ACTION_ROW) NODE_ACTIONS(ACTION_ROW)};

bool fault_has(enum fault_kind kind, unsigned fault_traits) {
    CHECK(kind < FAULT_KINDS);
    return (TRAITS_OF_FAULTS[kind] & fault_traits) != 0;
}

bool action_has(enum action_kind kind, unsigned action_traits) {
    CHECK(kind < ACT_NONE);
    return (ACTIONS[kind].traits & action_traits) != 0;
}

enum action_kind action_undo(enum action_kind kind) {
    CHECK(kind < ACT_NONE);
    return ACTIONS[kind].undo;
}
