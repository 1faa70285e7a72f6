/* yaml_tree: a scenario file as something that can be changed, and written again for people.
 *
 *     struct tree *tree = tree_read(text);                    // null: it is no YAML mapping
 *     tree_set(tree, "cluster.nodes", "3");                   // makes the mappings on the way
 *     tree_drop(tree, marks);                                 // every node that is marked
 *     tree_write(tree, &text);
 *     tree_free(tree);
 *
 * It knows no key of a scenario. What fits on one line is written on one line:
 *
 *     cluster: {nodes: 3, handoff_interval: 0}
 *     operations:
 *       - {at: 1.2s, client: client1, set: k3}
 */
#ifndef DUNLIN_HARNESS_YAML_TREE_H
#define DUNLIN_HARNESS_YAML_TREE_H

#include "engine/base/bytes.h"

enum tree_kind { TREE_TEXT, TREE_LIST, TREE_MAPPING };

struct tree {
    enum tree_kind kind;
    char *key;  /* inside a mapping; otherwise null */
    char *text; /* of a text; otherwise null */
    struct tree **children;
    uint32_t count;
    int origin; /* its number in the document that it was read from, or 0 */
};

struct tree *tree_read(struct bytes text);
/* Null unless its root is a mapping. */
struct yaml_document_s;
struct tree *tree_of_document(struct yaml_document_s *document);
/* Of a scenario without problems, with its numbers, switches and lists in their clean forms. */
struct tree *tree_read_scenario(struct bytes text);
struct tree *tree_copy(const struct tree *tree);
void tree_free(struct tree *tree);

/* `key` may be null, and `text` too unless it is one. */
struct tree *tree_new(enum tree_kind kind, const char *key, const char *text);
/* Takes the child. */
void tree_append(struct tree *parent, struct tree *child);
void tree_remove(struct tree *parent, uint32_t index);

/* The value under a key such as "cluster.nodes", or null. */
struct tree *tree_find(const struct tree *tree, const char *path);
/* The text under a key, or null. */
const char *tree_text(const struct tree *tree, const char *path);
/* How many entries or keys are under a key; 0 when it is missing. */
uint32_t tree_count(const struct tree *tree, const char *path);
/* Whether an entry of the list under `path` has this text under this key. */
bool tree_has_entry(const struct tree *tree, const char *path, const char *key, const char *text);
/* Gives a value of a mapping another key. */
void tree_rename(struct tree *tree, const char *key);
/* In the place of what was there; a null text removes it. */
void tree_set(struct tree *tree, const char *path, const char *text);

/* How many nodes there are; each has a number, itself first, then its children's, in order. */
uint32_t tree_size(const struct tree *tree);
/* Removes every node whose number is marked. */
void tree_drop(struct tree *tree, const bool *marked);

void tree_write(const struct tree *tree, struct buffer *to);

#endif
