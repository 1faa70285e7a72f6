/* corrected_file: a copy of a refused scenario, in which one mistake after another is corrected.
 *
 *     struct mistake mistake;
 *     while (corrected_file_find_mistake(&file, &mistake))
 *         mistake_replace(&mistake, "link: {latency: $}");
 *
 * Only the loader decides what a mistake is. Values that the user wrote keep their `origin` when
 * they move, and those that a correction has invented have none.
 */
#ifndef DUNLIN_HARNESS_CORRECTED_FILE_H
#define DUNLIN_HARNESS_CORRECTED_FILE_H

#include "harness/scenario/yaml_tree.h"
#include "server/yaml/config_problem.h"

#include <cyaml/cyaml.h>

enum { SECTION_NAME_SIZE = 128 };

struct corrected_file {
    struct tree *root;
    const char *path, *node_file;
    size_t bytes_loaded; /* by all attempts together */
};

struct mistake {
    struct corrected_file *file;
    struct config_problem problem;
    struct tree *node;            /* the wrong value, or the mapping that lacks a key */
    struct tree *parent;          /* null for the root, and so are the next two */
    struct tree *section, *entry; /* the node's ancestors at levels 1 and 2, or the node itself */
    const char *mapping;          /* the key above the node: "faults" in a fault, or "top" */
    const cyaml_schema_field_t *fields; /* the keys allowed beside the node; may be null */
    /* A correction sets these. */
    const char *explanation;
    char other_section[SECTION_NAME_SIZE]; /* a top-level key that the correction has written to */
    bool is_arbitrary;                     /* the correction changes what the user said */
};

/* Replaces aliases, so that corrections need to know only one name for each key. */
void corrected_file_use_usual_keys(struct corrected_file *file);
/* False when the file loads. */
bool corrected_file_find_mistake(struct corrected_file *file, struct mistake *mistake);
/* Appends the value without its key, as one line of YAML. */
void corrected_file_append_value(const struct tree *value, struct buffer *to);

/* `mappings` and `keys` are lists of words. */
bool mistake_is_at(const struct mistake *mistake, const char *mappings, const char *keys);
bool mistake_is_unknown_key(const struct mistake *mistake);
/* Whether the mistake is about a whole entry of a list, or the whole file. */
bool mistake_is_of_entry(const struct mistake *mistake);

/* Merges keys in YAML into a mapping, or with a leading / into the root. A value $ stands for the
 * wrong value. Values that the mapping has already stay, and lists grow. */
__attribute__((format(printf, 3, 4))) void mistake_add(struct mistake *mistake,
                                                       struct tree *mapping, const char *keys, ...);
/* Like mistake_add(), but the keys replace the wrong key, which is freed. */
__attribute__((format(printf, 2, 3))) void mistake_replace(struct mistake *mistake,
                                                           const char *keys, ...);
void mistake_remove(struct mistake *mistake);

#endif
