/* Takes away clients: lets one do what another did, and drops those that do nothing. */
#include "harness/shrink/renaming.h"
#include "harness/shrink/shrink.h"

#include <stdio.h>
#include <stdlib.h>

/* Those that do nothing. A group without a client goes as a whole. */
bool shrink_drop_idle_clients(struct tree *tree) {
    struct tree *clients = tree_find(tree, "clients");
    bool changed = false;
    for (uint32_t i = 0; clients != NULL && i < clients->count; i++) {
        struct tree *group = clients->children[i];
        const char *name = tree_text(group, "name"), *number = tree_text(group, "count");
        uint32_t count = number == NULL ? 1 : (uint32_t)strtoul(number, NULL, 10), kept = 0;
        struct renaming *renaming = renaming_new();
        CHECK(name != NULL);
        for (uint32_t j = 1; j <= count; j++) {
            char client[2 * SCENARIO_NAME_MAX];
            snprintf(client, sizeof client, "%s%u", name, j);
            renaming_add(renaming, name, j,
                         tree_has_entry(tree, "operations", "client", client) ? ++kept : 0);
        }
        renaming_end(renaming, tree);
        char text[16];
        snprintf(text, sizeof text, "%u", kept);
        tree_set(group, "count", text);
        changed |= kept < count;
        if (kept == 0)
            tree_remove(clients, i--);
    }
    return changed;
}

static bool try_merge(struct shrinking *shrinking, uint32_t group, uint32_t from, uint32_t into) {
    const struct tree *clients = tree_find(shrinking->tree, "clients");
    struct tree *merged = tree_copy(shrinking->tree);
    struct renaming *renaming = renaming_new();
    renaming_add(renaming, tree_text(clients->children[group], "name"), from, into);
    renaming_end(renaming, merged);
    return shrink_try(shrinking, merged);
}

/* Lets the first client of a group do what another one does, or else the second: many failures
 * need one client that reads while another writes. */
static void merge_clients(struct shrinking *shrinking) {
    for (uint32_t i = 0; i < tree_count(shrinking->tree, "clients"); i++) {
        const char *number = tree_text(tree_find(shrinking->tree, "clients")->children[i], "count");
        uint32_t count = number == NULL ? 1 : (uint32_t)strtoul(number, NULL, 10);
        for (uint32_t j = count; j > 1 && !shrink_is_over(shrinking); j--) {
            if (!try_merge(shrinking, i, j, 1) && j > 2)
                (void)try_merge(shrinking, i, j, 2);
        }
    }
}

void shrink_clients(struct shrinking *shrinking) {
    if (tree_count(shrinking->tree, "operations") <= SHRINK_OPERATIONS_BULK)
        merge_clients(shrinking);
    struct tree *less = tree_copy(shrinking->tree);
    if (shrink_drop_idle_clients(less))
        (void)shrink_try_seeds(shrinking, less, SHRINK_SEEDS);
    else
        tree_free(less);
}
