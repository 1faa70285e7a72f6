/* How a tree is written: short things on one line, lists of things one by one. */
#include "engine/base/text.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"

#include <string.h>

enum { WIDTH = 100, STEP = 2 };

/* {a: 1, b: [2, 3]} */
static void append_line(const struct tree *tree, struct buffer *to) {
    if (tree->kind == TREE_TEXT) {
        append_yaml_text(to, tree->text);
        return;
    }
    text_append(to, tree->kind == TREE_LIST ? "[" : "{");
    for (uint32_t i = 0; i < tree->count; i++) {
        text_append(to, i == 0 ? "" : ", ");
        if (tree->kind == TREE_MAPPING) {
            append_yaml_text(to, tree->children[i]->key);
            text_append(to, ": ");
        }
        append_line(tree->children[i], to);
    }
    text_append(to, tree->kind == TREE_LIST ? "]" : "}");
}

static void indent(uint32_t width, struct buffer *to) {
    for (uint32_t i = 0; i < width; i++)
        text_append(to, " ");
}

static bool is_list_of_mappings(const struct tree *tree) {
    return tree->kind == TREE_LIST && tree->count > 0 && tree->children[0]->kind == TREE_MAPPING;
}

static void append_block(const struct tree *tree, uint32_t width, bool begun, struct buffer *to);

/* The cursor stands behind what names the value: on one line when it fits, else below. */
static void append_value(const struct tree *tree, uint32_t column, uint32_t width, bool is_entry,
                         struct buffer *to) {
    size_t before = to->size;
    append_line(tree, to);
    bool fits = column + to->size - before <= WIDTH;
    if (tree->kind == TREE_TEXT || tree->count == 0 || (fits && !is_list_of_mappings(tree))) {
        text_append(to, "\n");
        return;
    }
    to->size = before;
    if (!is_entry) {
        to->size -= to->data[to->size - 1] == ' ';
        text_append(to, "\n");
    }
    append_block(tree, width, is_entry, to);
}

/* The children, each from column `width` on; with `begun` the first needs no indent. */
static void append_block(const struct tree *tree, uint32_t width, bool begun, struct buffer *to) {
    for (uint32_t i = 0; i < tree->count; i++) {
        const struct tree *child = tree->children[i];
        if (!begun || i > 0)
            indent(width, to);
        if (tree->kind == TREE_MAPPING)
            append_yaml_text(to, child->key);
        text_append(to, tree->kind == TREE_LIST ? "- " : ": ");
        uint32_t column = width + STEP + (child->key == NULL ? 0 : (uint32_t)strlen(child->key));
        append_value(child, column, width + STEP, tree->kind == TREE_LIST, to);
    }
}

void tree_write(const struct tree *tree, struct buffer *to) {
    append_block(tree, 0, false, to);
}
