#include "harness/scenario/yaml_tree.h"

#include "engine/base/text.h"
#include "harness/scenario/scenario_file.h"

#include <stdlib.h>
#include <yaml.h>

enum { PART_MAX = 63, DEPTH_MAX = 256, ALIASED_NODES_MAX = 1000000 };

static char *copy_text(const char *text) {
    char *copy = text == NULL ? NULL : strdup(text);
    CHECK(text == NULL || copy != NULL);
    return copy;
}

struct tree *tree_new(enum tree_kind kind, const char *key, const char *text) {
    struct tree *tree = calloc(1, sizeof *tree);
    CHECK(tree != NULL);
    *tree = (struct tree){.kind = kind, .key = copy_text(key), .text = copy_text(text)};
    return tree;
}

void tree_append(struct tree *parent, struct tree *child) {
    /* Room for 1, 2, 4, 8 ... */
    if ((parent->count & (parent->count - 1)) == 0) {
        size_t room = parent->count == 0 ? 1 : 2 * (size_t)parent->count;
        parent->children = realloc(parent->children, room * sizeof *parent->children);
        CHECK(parent->children != NULL);
    }
    parent->children[parent->count++] = child;
}

void tree_free(struct tree *tree) {
    if (tree == NULL)
        return;
    for (uint32_t i = 0; i < tree->count; i++)
        tree_free(tree->children[i]);
    free(tree->children);
    free(tree->key);
    free(tree->text);
    free(tree);
}

struct tree *tree_copy(const struct tree *tree) {
    struct tree *copy = tree_new(tree->kind, tree->key, tree->text);
    copy->origin = tree->origin;
    for (uint32_t i = 0; i < tree->count; i++)
        tree_append(copy, tree_copy(tree->children[i]));
    return copy;
}

void tree_remove(struct tree *parent, uint32_t index) {
    struct tree *child = parent->children[index];
    struct tree **after = parent->children + index + 1;
    memmove(parent->children + index, after, (parent->count - index - 1) * sizeof *after);
    parent->count--;
    tree_free(child);
}

/* --- reading ---------------------------------------------------------------------------------- */

static struct tree *read_node(yaml_document_t *document, int id, const char *key) {
    const yaml_node_t *node = yaml_document_get_node(document, id);
    struct tree *tree =
        node->type == YAML_SCALAR_NODE
            ? tree_new(TREE_TEXT, key, (const char *)node->data.scalar.value)
            : tree_new(node->type == YAML_MAPPING_NODE ? TREE_MAPPING : TREE_LIST, key, NULL);
    tree->origin = id;
    if (node->type == YAML_SCALAR_NODE)
        return tree;
    if (node->type == YAML_SEQUENCE_NODE) {
        for (const yaml_node_item_t *item = node->data.sequence.items.start;
             item < node->data.sequence.items.top; item++)
            tree_append(tree, read_node(document, *item, NULL));
        return tree;
    }
    for (const yaml_node_pair_t *pair = node->data.mapping.pairs.start;
         pair < node->data.mapping.pairs.top; pair++) {
        const yaml_node_t *name = yaml_document_get_node(document, pair->key);
        tree_append(tree, read_node(document, pair->value, (const char *)name->data.scalar.value));
    }
    return tree;
}

struct tree *tree_of_document(yaml_document_t *document) {
    const yaml_node_t *root = yaml_document_get_root_node(document);
    return root != NULL && root->type == YAML_MAPPING_NODE ? read_node(document, 1, NULL) : NULL;
}

/* An alias may name a node that contains it, or double the tree in each line, and a key may be a
 * list. `room` is how many nodes the tree may still get. */
static bool fits_in_tree(yaml_document_t *document, int id, uint32_t depth, size_t *room) {
    const yaml_node_t *node = yaml_document_get_node(document, id);
    if (depth == DEPTH_MAX || (*room)-- == 0)
        return false;
    bool fits = true;
    if (node->type == YAML_SEQUENCE_NODE) {
        for (const yaml_node_item_t *item = node->data.sequence.items.start;
             fits && item < node->data.sequence.items.top; item++)
            fits = fits_in_tree(document, *item, depth + 1, room);
    } else if (node->type == YAML_MAPPING_NODE) {
        for (const yaml_node_pair_t *pair = node->data.mapping.pairs.start;
             fits && pair < node->data.mapping.pairs.top; pair++)
            fits = yaml_document_get_node(document, pair->key)->type == YAML_SCALAR_NODE &&
                   fits_in_tree(document, pair->value, depth + 1, room);
    }
    return fits;
}

struct tree *tree_read(struct bytes text) {
    yaml_parser_t parser;
    yaml_document_t document;
    if (yaml_parser_initialize(&parser) == 0)
        CHECK_UNREACHABLE("there is memory for a parser");
    yaml_parser_set_input_string(&parser, text.data, text.size);
    struct tree *tree = NULL;
    if (yaml_parser_load(&parser, &document) != 0) {
        size_t nodes = (size_t)(document.nodes.top - document.nodes.start);
        size_t room = nodes + ALIASED_NODES_MAX;
        if (nodes > 0 && fits_in_tree(&document, 1, 0, &room))
            tree = tree_of_document(&document);
        yaml_document_delete(&document);
    }
    yaml_parser_delete(&parser);
    return tree;
}

struct tree *tree_read_scenario(struct bytes text) {
    struct buffer clean = {0};
    bool is_clean = scenario_file_clean(text, &clean);
    CHECK(is_clean);
    struct tree *tree = tree_read(buffer_bytes(&clean));
    buffer_deinit(&clean);
    return tree;
}

/* --- finding and changing --------------------------------------------------------------------- */

/* Cuts the first part off a path; returns the rest, or null behind the last one. */
static const char *cut_part(const char *path, char part[PART_MAX + 1]) {
    size_t size = strcspn(path, ".");
    CHECK(size <= PART_MAX);
    memcpy(part, path, size);
    part[size] = 0;
    return path[size] == 0 ? NULL : path + size + 1;
}

/* Its place among the children, or their number. */
static uint32_t place_of(const struct tree *tree, const char *key) {
    uint32_t i = 0;
    while (i < tree->count &&
           (tree->children[i]->key == NULL || strcmp(tree->children[i]->key, key) != 0))
        i++;
    return i;
}

struct tree *tree_find(const struct tree *tree, const char *path) {
    char part[PART_MAX + 1];
    const char *rest = cut_part(path, part);
    uint32_t place = place_of(tree, part);
    if (place == tree->count)
        return NULL;
    return rest == NULL ? tree->children[place] : tree_find(tree->children[place], rest);
}

const char *tree_text(const struct tree *tree, const char *path) {
    const struct tree *found = tree_find(tree, path);
    return found == NULL ? NULL : found->text;
}

uint32_t tree_count(const struct tree *tree, const char *path) {
    const struct tree *found = tree_find(tree, path);
    return found == NULL ? 0 : found->count;
}

bool tree_has_entry(const struct tree *tree, const char *path, const char *key, const char *text) {
    const struct tree *list = tree_find(tree, path);
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const char *found = tree_text(list->children[i], key);
        if (found != NULL && strcmp(found, text) == 0)
            return true;
    }
    return false;
}

void tree_rename(struct tree *tree, const char *key) {
    char *before = tree->key;
    tree->key = copy_text(key);
    free(before);
}

void tree_set(struct tree *tree, const char *path, const char *text) {
    char part[PART_MAX + 1];
    const char *rest = cut_part(path, part);
    uint32_t place = place_of(tree, part);
    if (rest != NULL) {
        if (place == tree->count && text == NULL)
            return;
        if (place == tree->count)
            tree_append(tree, tree_new(TREE_MAPPING, part, NULL));
        tree_set(tree->children[place], rest, text);
    } else if (place == tree->count) {
        if (text != NULL)
            tree_append(tree, tree_new(TREE_TEXT, part, text));
    } else if (text == NULL) {
        tree_remove(tree, place);
    } else {
        tree_free(tree->children[place]);
        tree->children[place] = tree_new(TREE_TEXT, part, text);
    }
}

uint32_t tree_size(const struct tree *tree) {
    uint32_t size = 1;
    for (uint32_t i = 0; i < tree->count; i++)
        size += tree_size(tree->children[i]);
    return size;
}

/* `marked` points at the tree's own mark. */
void tree_drop(struct tree *tree, const bool *marked) {
    uint32_t kept = 0;
    marked++;
    for (uint32_t i = 0; i < tree->count; i++) {
        struct tree *child = tree->children[i];
        uint32_t size = tree_size(child);
        if (*marked) {
            tree_free(child);
        } else {
            tree_drop(child, marked);
            tree->children[kept++] = child;
        }
        marked += size;
    }
    tree->count = kept;
}
