#include "harness/shrink/renaming.h"

#include "harness/scenario/scenario.h"

#include <stdio.h>
#include <stdlib.h>

enum { NAME_MAX = 2 * SCENARIO_NAME_MAX, TEXT_MAX = 4096 };

struct renaming {
    uint32_t count;
    struct {
        char from[NAME_MAX], to[NAME_MAX]; /* to nothing: the host is gone */
    } names[WORLD_HOSTS_MAX];
};

struct renaming *renaming_new(void) {
    struct renaming *renaming = calloc(1, sizeof *renaming);
    CHECK(renaming != NULL);
    return renaming;
}

void renaming_add(struct renaming *renaming, const char *prefix, uint32_t from, uint32_t to) {
    CHECK(renaming->count < WORLD_HOSTS_MAX);
    uint32_t i = renaming->count++;
    snprintf(renaming->names[i].from, NAME_MAX, "%s%u", prefix, from);
    if (to != 0)
        snprintf(renaming->names[i].to, NAME_MAX, "%s%u", prefix, to);
}

void renaming_add_name(struct renaming *renaming, const char *from, const char *to) {
    CHECK(renaming->count < WORLD_HOSTS_MAX);
    uint32_t i = renaming->count++;
    snprintf(renaming->names[i].from, NAME_MAX, "%s", from);
    snprintf(renaming->names[i].to, NAME_MAX, "%s", to);
}

static bool has_word(const char *text, const char *word, size_t size) {
    while (*text != 0) {
        size_t length = strcspn(text, " ");
        if (length == size && memcmp(text, word, size) == 0)
            return true;
        text += length + strspn(text + length, " ");
    }
    return false;
}

/* Word by word, each once. */
static void rename_text(const struct renaming *renaming, struct tree *tree) {
    char text[TEXT_MAX] = "";
    size_t size = 0;
    for (const char *at = tree->text; *at != 0;) {
        size_t length = strcspn(at, " ");
        const char *word = at;
        int shown = (int)length;
        for (uint32_t i = 0; i < renaming->count; i++) {
            if (strlen(renaming->names[i].from) == length &&
                memcmp(renaming->names[i].from, at, length) == 0) {
                word = renaming->names[i].to;
                shown = (int)strlen(word);
                break;
            }
        }
        if (shown > 0 && !has_word(text, word, (size_t)shown))
            size += (size_t)snprintf(text + size, sizeof text - size, "%s%.*s", size > 0 ? " " : "",
                                     shown, word);
        CHECK(size < sizeof text);
        at += length + strspn(at + length, " ");
    }
    free(tree->text);
    tree->text = strdup(text);
    CHECK(tree->text != NULL);
}

static bool names_hosts(const struct tree *tree) {
    static const char *const KEYS[] = {"client", "node", "nodes", "from", "to"};
    for (size_t i = 0; i < sizeof KEYS / sizeof KEYS[0]; i++) {
        if (tree->key != NULL && strcmp(tree->key, KEYS[i]) == 0)
            return true;
    }
    return false;
}

/* False when a host that is gone leaves nothing behind: whoever names it must go too. */
static bool rename_hosts(const struct renaming *renaming, struct tree *tree) {
    bool is_whole = true;
    for (uint32_t i = 0; i < tree->count; i++) {
        struct tree *child = tree->children[i];
        bool is_group = tree->key != NULL && strcmp(tree->key, "groups") == 0;
        if (child->kind == TREE_TEXT && (is_group || names_hosts(child))) {
            rename_text(renaming, child);
            is_whole &= child->text[0] != 0;
        } else if (!rename_hosts(renaming, child)) {
            if (tree->kind != TREE_LIST)
                return false;
            tree_remove(tree, i--);
        }
    }
    return is_whole;
}

void renaming_end(struct renaming *renaming, struct tree *tree) {
    static const char *const PARTS[] = {"cluster.node_settings", "clients", "operations", "faults"};
    for (size_t i = 0; i < sizeof PARTS / sizeof PARTS[0]; i++) {
        struct tree *part = tree_find(tree, PARTS[i]);
        if (part != NULL)
            (void)rename_hosts(renaming, part);
    }
    free(renaming);
}

void renaming_end_in_entry(struct renaming *renaming, struct tree *entry) {
    (void)rename_hosts(renaming, entry);
    free(renaming);
}
