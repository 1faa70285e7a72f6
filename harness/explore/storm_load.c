/* The load of a storm: a main write, a read, and a few other rows of CLIENT_ACTIONS. */
#include "harness/explore/storm_parts.h"
#include "harness/scenario/scenario_words.h"

enum { OPERATIONS_MIN = 80, OPERATIONS_MAX = 300, OTHER_COMMANDS_MAX = 4 };

static enum client_action any_command(const struct draft *draft) {
    return (enum client_action)draft_below(draft, ACTION_COUNT);
}

static bool is_causal(enum client_action command) {
    return command == ACTION_READ ||
           (command < ACTION_FIRST_OF_TYPES && action_is(command, ACTION_MINTS) &&
            !action_is(command, ACTION_BLIND));
}

/* Only linearizable keyspaces offer WATCH, and only the others take contexts. */
static bool suits_keyspace(const struct draft *draft, enum client_action command) {
    return draft_wants(draft, THEME_CONSENSUS) ? !is_causal(command) : command != ACTION_WATCH;
}

/* Several oracles judge only keys that are written in one way. */
static bool goes_with(enum client_action write, enum client_action other) {
    if (!action_is(other, ACTION_WRITES))
        return true;
    if (write < ACTION_FIRST_OF_TYPES)
        return other < ACTION_FIRST_OF_TYPES && is_causal(other) == is_causal(write);
    unsigned foreign = action_is(write, ACTION_TEXT) ? ACTION_NUMBER | ACTION_ADDS : ACTION_TEXT;
    return !is_causal(other) && !action_is(other, foreign);
}

/* It must be able to create a key. Most guarantees are about SET and DSET, so they come often. */
static enum client_action draw_main_write(const struct draft *draft) {
    bool is_conditional = draft_wants(draft, THEME_CONDITIONS);
    if (!draft_wants(draft, THEME_CONSENSUS) && !is_conditional && !draft_one_in(draft, 3))
        return !draft_wants(draft, THEME_STRICT) && draft_one_in(draft, 2) ? ACTION_PUT
                                                                           : ACTION_SET;
    for (;;) {
        enum client_action write = any_command(draft);
        if (action_is(write, ACTION_VALUE | ACTION_ADDS) && write != ACTION_MERGE &&
            write != ACTION_SETXX && suits_keyspace(draft, write) &&
            (!is_conditional || action_is(write, ACTION_CONDITIONAL)))
            return write;
    }
}

static enum client_action draw_other_command(const struct draft *draft, enum client_action write) {
    bool may_be_any = draft_one_in(draft, 5);
    for (;;) {
        enum client_action other = any_command(draft);
        if (may_be_any || (goes_with(write, other) && suits_keyspace(draft, other)))
            return other;
    }
}

/* A command that walks over all keys is costly, and a flush leaves nothing to lose. */
static void add_command(struct storm *storm, struct tree *mix, enum client_action command,
                        const char *weights) {
    draft_set(&storm->draft, mix, ACTION_WORDS[command],
              command == ACTION_FLUSH            ? "1"
              : action_is(command, ACTION_WALKS) ? "4|8"
                                                 : weights);
    storm->choices.has[STORM_FIRST_COMMAND + (int)command] = true;
    storm->draft.has_updates |= command >= ACTION_FIRST_OF_TYPES;
}

struct tree *storm_draw_mix(struct storm *storm) {
    struct draft *draft = &storm->draft;
    struct tree *mix = tree_new(TREE_MAPPING, NULL, NULL);
    enum client_action write = draw_main_write(draft);
    draft->has_updates = draft_wants(draft, THEME_UPDATES);
    for (uint32_t left = storm_between(storm, 1, OTHER_COMMANDS_MAX); left > 0; left--)
        add_command(storm, mix, draw_other_command(draft, write), "10|20|40");
    if (draft_one_in(draft, 3))
        add_command(storm, mix, is_causal(write) ? ACTION_DELETE : ACTION_REMOVE, "10|40");
    add_command(storm, mix, is_causal(write) ? ACTION_READ : ACTION_GET, "20|40|80");
    add_command(storm, mix, write, "60");
    return mix;
}

static void set_pace(const struct storm *storm, struct tree *group, uint64_t operations) {
    if (draft_wants(&storm->draft, THEME_BURSTS)) {
        tree_set_number(group, "rate", 1 + operations * SECOND / storm->end / storm->stretch);
        return;
    }
    uint64_t pause = storm->end * tree_number(group, "count", 1) / operations;
    tree_set_nanoseconds(group, "think_time.low", MILLISECOND);
    /* This is below twice the pause, because the requests take time too. */
    tree_set_nanoseconds(group, "think_time.high", 3 * pause / 2 / MILLISECOND * MILLISECOND);
}

/* Each group has a client for each node, so both sides of a network partition get requests. Few
 * keys make requests race, and many keep a lost write from being overwritten. */
void storm_add_load(const struct storm *storm, struct tree *mix) {
    static const struct {
        const char *count, *distribution;
    } KEYS[] = {{"1", NULL},    {"4", NULL},  {"12", NULL},
                {"60", "zipf"}, {"80", NULL}, {"200", "fresh"}};
    const struct draft *draft = &storm->draft;
    const struct tree *groups = tree_find(draft->tree, "clients");
    bool races = draft_wants(draft, THEME_STRICT | THEME_CONSENSUS | THEME_CONDITIONS) &&
                 draft_one_in(draft, 2);
    uint32_t keys = draft_below(draft, races ? 2 : sizeof KEYS / sizeof KEYS[0]);
    uint32_t operations = storm_between(storm, OPERATIONS_MIN, OPERATIONS_MAX) / groups->count;
    bool expires = draft_one_in(draft, draft->has_updates ? 3 : 8);
    for (uint32_t i = 0; i < groups->count; i++) {
        struct tree *group = groups->children[i];
        draft_put(group, "mix", tree_copy(mix));
        tree_set(group, "keys", KEYS[keys].count);
        tree_set(group, "distribution", KEYS[keys].distribution);
        tree_set_number(group, "count", shrink_node_count(draft->tree));
        draft_set(draft, group, "failover", "false|false|true");
        draft_set(draft, group, "values", "~|~|random");
        draft_set(draft, group, "ttl", expires ? "40ms..1600ms" : "~");
        draft_set(draft, group, "pipelined",
                  draft_wants(draft, THEME_CONSENSUS) ? "~|~|true" : "~");
        set_pace(storm, group, operations);
    }
    tree_free(mix);
}
