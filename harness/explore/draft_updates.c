/* Expiry, counters, conditional writes and transactions in a draft. They take the place of most
 * plain operations, so every history of every theme is also told with them. A key with an even
 * number is mostly a counter, and one with an odd number a session. */
#include "harness/explore/draft.h"

#include "harness/scenario/scenario_words.h"

bool draft_has_updates(const struct tree *tree) {
    for (uint32_t i = 0; i < tree_count(tree, "operations"); i++) {
        const struct tree *operation = tree_find(tree, "operations")->children[i];
        if (action_of_word(shrink_key_of(operation)->key) >= ACTION_FIRST_OF_TYPES ||
            tree_text(operation, "ttl") != NULL)
            return true;
    }
    return false;
}

static const char *pick(const struct draft *draft, const char *const *words, size_t size) {
    return words[draft_below(draft, (uint32_t)(size / sizeof *words))];
}

const char *draft_update_for(const struct draft *draft, const char *action, uint64_t key) {
    static const char *const COUNTER[] = {"incr",  "incr",  "incr",  "incr",   "incr",    "decr",
                                          "multi", "multi", "reset", "expire", "persist", "batch"};
    static const char *const SESSION[] = {
        "set",   "set",   "set",   "set",    "expire", "expire",  "expire", "persist",
        "setnx", "setnx", "setxx", "getset", "put",    "keepttl", "getex",  "getpersist"};
    static const char *const ERASING[] = {"remove", "remove",  "remove",
                                          "getdel", "delifeq", "expire"};
    static const char *const LOOKING[] = {"get", "get", "get", "pttl", "read"};
    static const char *const CONDITIONAL[] = {"setnx", "setnx",  "setnx", "setxx",
                                              "setxx", "getset", "cas"};
    static const char *const COMPARING[] = {"cas", "cas", "watch", "delifeq", "incr"};
    if (strcmp(action, "set") == 0 && draft_wants(draft, THEME_CONSENSUS) && draft_one_in(draft, 2))
        return pick(draft, COMPARING, sizeof COMPARING);
    if (strcmp(action, "set") == 0 && draft_wants(draft, THEME_CONDITIONS) &&
        !draft_one_in(draft, 4))
        return pick(draft, CONDITIONAL, sizeof CONDITIONAL);
    bool is_counter = (key % 2 == 0) != draft_one_in(draft, 16);
    if (strcmp(action, "set") == 0)
        return is_counter ? pick(draft, COUNTER, sizeof COUNTER)
                          : pick(draft, SESSION, sizeof SESSION);
    if (strcmp(action, "remove") == 0)
        return pick(draft, ERASING, sizeof ERASING);
    return strcmp(action, "get") == 0 ? pick(draft, LOOKING, sizeof LOOKING) : action;
}

/* A deadline comes within a request, within a fault, after a round of GC, or never. */
static uint64_t draw_ttl(const struct draft *draft) {
    uint32_t lot = draft_below(draft, 8);
    if (lot == 0)
        return draft_span(draft, 60 * SECOND, SECOND << 31);
    return MILLISECOND + (lot < 3 ? draft_long_gap(draft) : draft_gap(draft) + draft_gap(draft));
}

void draft_add_terms(const struct draft *draft, struct tree *operation) {
    if (shrink_action_is(operation, ACTION_TTL) &&
        (shrink_action_is(operation, ACTION_DATES) || !draft_one_in(draft, 3)))
        tree_set_nanoseconds(operation, "ttl", draw_ttl(draft) / MILLISECOND * MILLISECOND);
    if (shrink_action_is(operation, ACTION_TTL_FORM) && draft_one_in(draft, 3))
        tree_set(operation, "ttl_form", TTL_FORM_WORDS[draft_below(draft, TTL_ANY)]);
    if (shrink_action_is(operation, ACTION_EXPIRE_IF) && draft_one_in(draft, 3))
        tree_set(operation, "expire_if", EXPIRE_IF_WORDS[draft_below(draft, EXPIRE_ANY)]);
    if (shrink_action_is(operation, ACTION_ADDS) && !draft_one_in(draft, 4))
        tree_set_number(operation, "by", 2 + draft_below(draft, 998));
}

void draft_spelling(const struct draft *draft) {
    if (draft_wants(draft, THEME_CONSENSUS | THEME_CONDITIONS))
        draft_set(draft, draft->tree, "spelling", "~|~|~|~|scripts|hashes|sets|sorted_sets");
    else if (draft->has_updates)
        draft_set(draft, draft->tree, "spelling", "~|~|~|~|~|~|~|~|~|~|scripts|hashes");
}
