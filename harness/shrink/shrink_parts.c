/* Takes away entries and keys of the file, many at a time. */
#include "harness/scenario/scenario_words.h"
#include "harness/shrink/reducer.h"
#include "harness/shrink/shrink.h"

#include <ctype.h>
#include <stdlib.h>

#define NO_ITEM UINT32_MAX

/* The nodes of a tree, sorted into items that go together. */
struct items {
    struct shrinking *shrinking;
    struct tree *from;
    uint32_t size;     /* nodes */
    uint32_t *item_of; /* of each node */
    uint32_t count;    /* items */
    bool *marked;      /* for tree_drop() */
};

static bool holds_without(void *context, const bool *gone) {
    struct items *items = context;
    if (shrink_is_over(items->shrinking))
        return false;
    for (uint32_t i = 0; i < items->size; i++)
        items->marked[i] = items->item_of[i] != NO_ITEM && gone[items->item_of[i]];
    struct tree *less = tree_copy(items->from);
    tree_drop(less, items->marked);
    return shrink_try(items->shrinking, less);
}

static void begin(struct items *items, struct shrinking *shrinking) {
    *items = (struct items){.shrinking = shrinking, .from = tree_copy(shrinking->tree)};
    items->size = tree_size(items->from);
    items->item_of = malloc(items->size * sizeof *items->item_of);
    items->marked = calloc(items->size, sizeof *items->marked);
    CHECK(items->item_of != NULL && items->marked != NULL);
    for (uint32_t i = 0; i < items->size; i++)
        items->item_of[i] = NO_ITEM;
}

/* Takes away what it can of the items, and forgets them. */
static void end(struct items *items) {
    bool *gone = calloc(items->count + 1, sizeof *gone);
    CHECK(gone != NULL);
    (void)reduce(items->count, gone, items, holds_without);
    free(gone);
    free(items->item_of);
    free(items->marked);
    tree_free(items->from);
}

/* The number of a node that is reached from `tree`, whose own number is `at`. */
static uint32_t number_of(const struct tree *tree, const struct tree *node, uint32_t at) {
    if (tree == node)
        return at;
    at++;
    for (uint32_t i = 0; i < tree->count; i++) {
        uint32_t size = tree_size(tree->children[i]);
        uint32_t found = number_of(tree->children[i], node, at);
        if (found != NO_ITEM)
            return found;
        at += size;
    }
    return NO_ITEM;
}

/* --- operations and faults -------------------------------------------------------------------- */

const struct tree *shrink_key_of(const struct tree *operation) {
    for (size_t i = 0; ACTION_WORDS[i] != NULL; i++) {
        const struct tree *key = tree_find(operation, ACTION_WORDS[i]);
        if (key != NULL)
            return key;
    }
    CHECK_UNREACHABLE("each operation has a key");
}

bool shrink_action_is(const struct tree *operation, unsigned traits) {
    return action_is(action_of_word(shrink_key_of(operation)->key), traits);
}

bool shrink_has_value(const struct tree *operation) {
    return shrink_action_is(operation, ACTION_TEXT) && tree_find(operation, "merge") == NULL;
}

static const char *key_of(const struct tree *operation) {
    return shrink_key_of(operation)->text;
}

static const char *client_of(const struct tree *operation) {
    return tree_text(operation, "client");
}

/* Entries of a list with the same name go together; without names each goes alone. */
static void reduce_list(struct shrinking *shrinking, const char *path,
                        const char *(*name_of)(const struct tree *entry)) {
    const struct tree *list = tree_find(shrinking->tree, path);
    struct items items;
    if (list == NULL || list->count == 0 || list->kind != TREE_LIST || shrink_is_over(shrinking))
        return;
    begin(&items, shrinking);
    list = tree_find(items.from, path);
    uint32_t at = number_of(items.from, list, 0) + 1;
    const char **names = calloc(list->count, sizeof *names);
    CHECK(names != NULL);
    for (uint32_t i = 0; i < list->count; i++) {
        uint32_t item = name_of == NULL ? items.count : 0;
        const char *name = name_of == NULL ? "" : name_of(list->children[i]);
        while (item < items.count && strcmp(names[item], name) != 0)
            item++;
        names[item] = name;
        items.count += item == items.count;
        items.item_of[at] = item;
        at += tree_size(list->children[i]);
    }
    free(names);
    end(&items);
}

bool shrink_says(const char *text, const char *word) {
    size_t size = strlen(word);
    for (const char *at = text; size > 0 && (at = strstr(at, word)) != NULL; at += size) {
        if ((at == text || !isalnum((unsigned char)at[-1])) && !isalnum((unsigned char)at[size]))
            return true;
    }
    return false;
}

/* One guess that often spares most of the work: nothing matters but the key of the verdict. */
void shrink_to_named_keys(struct shrinking *shrinking) {
    struct tree *less = tree_copy(shrinking->tree);
    struct tree *operations = tree_find(less, "operations");
    uint32_t before = operations == NULL ? 0 : operations->count;
    for (uint32_t i = before; i > 0; i--) {
        if (strcmp(shrinking->outcome.result.violation.key_name,
                   key_of(operations->children[i - 1])) != 0)
            tree_remove(operations, i - 1);
    }
    if (before > 0 && operations->count > 0 && operations->count < before)
        (void)shrink_try(shrinking, less);
    else
        tree_free(less);
}

void shrink_parts(struct shrinking *shrinking) {
    shrink_to_named_keys(shrinking);
    /* One by one they would take all the time that there is. */
    if (tree_count(shrinking->tree, "operations") > SHRINK_OPERATIONS_BULK)
        return;
    reduce_list(shrinking, "operations", key_of);
    reduce_list(shrinking, "operations", client_of);
    reduce_list(shrinking, "faults", NULL);
    reduce_list(shrinking, "operations", NULL);
}

/* --- settings --------------------------------------------------------------------------------- */

/* A crash without them takes the power away, and a fault never ends: that is more than the run had,
 * and may break what is sound. So may a client that goes through another node. */
static bool spares_cluster(const struct items *items, const char *key) {
    return (items->shrinking->passes_with == NULL && shrink_says("how for", key)) ||
           (strcmp(key, "node") == 0 && !shrink_may(items->shrinking, LIBERTY_PLACES));
}

/* Each key and each entry so deep below this node that may be missing. */
static void add_keys(struct items *items, const struct tree *tree, uint32_t at, uint32_t depth) {
    static const char NEEDED[] = "at kind client nodes groups from to name count figure at_least "
                                 "at_most mark low get read put delete set remove merge "
                                 "latency read_latency write_latency sync_latency unsynced";
    at++;
    for (uint32_t i = 0; i < tree->count; i++) {
        const struct tree *child = tree->children[i];
        bool may_go = child->key == NULL
                          ? child->kind == TREE_MAPPING
                          : !shrink_says(NEEDED, child->key) && !spares_cluster(items, child->key);
        if (depth == 1 && may_go)
            items->item_of[at] = items->count++;
        if (depth > 1)
            add_keys(items, child, at, depth - 1);
        at += tree_size(child);
    }
}

/* What the file says of the cluster and its surroundings decides what clients are promised. With
 * less of it a failure may be none, so it goes only when another build can tell. */
void shrink_settings(struct shrinking *shrinking) {
    static const char *const PARTS[] = {"clients", "faults", "operations", "cluster",
                                        "network", "disk",   "expect"};
    if (tree_count(shrinking->tree, "operations") > SHRINK_OPERATIONS_MANY)
        return;
    size_t count = shrinking->passes_with == NULL ? 3 : sizeof PARTS / sizeof PARTS[0];
    for (uint32_t depth = 1; depth <= 3 && !shrink_is_over(shrinking); depth++) {
        struct items items;
        begin(&items, shrinking);
        for (size_t i = 0; i < count; i++) {
            const struct tree *part = tree_find(items.from, PARTS[i]);
            /* The entries of a list are no keys. */
            if (part != NULL && (part->kind == TREE_MAPPING || depth > 1))
                add_keys(&items, part, number_of(items.from, part, 0), depth);
        }
        end(&items);
    }
}
