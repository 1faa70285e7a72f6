/* Makes the rule of what is rare. A failure that needs a full disk or a rare draw keeps many
 * operations; with less room, larger values or longer latencies a few of them do. */
#include "engine/base/quantity.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#include <stdio.h>

/* Keeps the changed tree only when operations can go afterwards. */
static void try_detour(struct shrinking *shrinking, struct tree *changed, uint64_t seeds) {
    uint64_t operations = shrink_size(shrinking).operations;
    if (operations <= SHRINK_OPERATIONS_FEW || shrink_is_over(shrinking)) {
        tree_free(changed);
        return;
    }
    struct shrink_stand before = shrink_stand(shrinking);
    if (shrink_try_seeds(shrinking, changed, seeds)) {
        shrink_coarsely(shrinking);
        if (shrink_size(shrinking).operations <= SHRINK_OPERATIONS_MANY)
            shrink_parts(shrinking);
    }
    if (shrink_size(shrinking).operations < operations)
        tree_free(before.tree);
    else
        shrink_go_back(shrinking, &before);
}

/* --- levers ----------------------------------------------------------------------------------- */

/* What needs a flush or a full queue needs many writes, or less room, or a few large ones. Less
 * room comes first: large values make each trial slow. */
void shrink_by_levers(struct shrinking *shrinking) {
    static const enum lever LEVERS[] = {LEVER_REQUESTS, LEVER_STORE, LEVER_VALUES};
    for (size_t i = 0; i < sizeof LEVERS / sizeof LEVERS[0]; i++) {
        for (uint32_t factor = 64; factor > 1; factor /= 4) {
            struct tree *changed = tree_copy(shrinking->tree);
            if (shrink_pull(shrinking, changed, LEVERS[i], factor))
                try_detour(shrinking, changed, 0);
            else
                tree_free(changed);
        }
    }
}

/* --- longer latencies ------------------------------------------------------------------------- */

/* The longest time that is named in a distribution. */
static uint64_t longest_in(const struct tree *tree) {
    struct duration longest = {0};
    if (tree->kind == TREE_TEXT && !quantity_parse_duration(bytes_of_text(tree->text), &longest))
        return 0;
    for (uint32_t i = 0; i < tree->count; i++) {
        uint64_t inside = longest_in(tree->children[i]);
        longest.nanoseconds = inside > longest.nanoseconds ? inside : longest.nanoseconds;
    }
    return longest.nanoseconds;
}

bool shrink_prolong_latency(struct tree *tree, uint32_t which, uint64_t part) {
    static const char *const PATHS[SHRINK_LATENCIES] = {
        "disk.read_latency", "disk.write_latency", "disk.sync_latency", "network.link.latency"};
    const struct tree *drawn = tree_find(tree, PATHS[which]);
    if (drawn == NULL || (drawn->count == 1 && tree_text(drawn, "low") != NULL))
        return false;
    struct duration latency = {longest_in(drawn) / part};
    char low[64];
    snprintf(low, sizeof low, "%s.low", PATHS[which]);
    tree_set(tree, PATHS[which], NULL);
    tree_set_duration(tree, low, latency);
    return true;
}

void shrink_by_longer_latencies(struct shrinking *shrinking) {
    for (uint32_t i = 0; i < SHRINK_LATENCIES; i++) {
        for (uint64_t part = 1; part <= 16; part *= 4) {
            struct tree *changed = tree_copy(shrinking->tree);
            if (shrink_prolong_latency(changed, i, part))
                try_detour(shrinking, changed, SHRINK_SEEDS);
            else
                tree_free(changed);
        }
    }
}
