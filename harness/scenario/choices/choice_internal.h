/* choice_internal: what the sources of scenario_choices.h share. Choices are settled in
 * choice_settle.c, the plain file is written in scenario_choices.c. */
#ifndef DUNLIN_HARNESS_CHOICE_INTERNAL_H
#define DUNLIN_HARNESS_CHOICE_INTERNAL_H

#include "engine/base/prng.h"
#include "harness/scenario/choices/scenario_choices.h"
#include "server/yaml/config_marks.h"

/* A name may lead to a range that has names again. More steps than this in one draw mean that the
 * names form a circle. */
enum { CHOICE_LOOKUPS_MAX = 1000 };

struct scenario_choices {
    yaml_document_t document;
};

enum choice_word { WORD_NONE, WORD_ONE_OF, WORD_SOME_OF, WORD_BETWEEN, WORD_REPEAT };

/* The plain file that a seed makes of the file, while it is made. */
struct drawing {
    yaml_document_t *from;
    const struct choice_draw *draw;
    struct config_problem *problem;
    uint32_t lookups;
    uint32_t steps; /* nodes and entries of lists, also those that are left out */
};

/* A node as written, and the hash over the keys that lead to it: what keys its stream. */
struct place {
    yaml_node_t *node;
    uint64_t path;
};

/* The mappings around a choice, the nearest first: where the names in a range are looked up. */
struct scope {
    const struct scope *outer;
    struct place mapping;
};

static inline yaml_node_t *choice_node(const struct drawing *drawing, int id) {
    return yaml_document_get_node(drawing->from, id);
}

/* The value under a key of a mapping, or null. */
static inline const yaml_node_t *choice_field(yaml_document_t *document, const yaml_node_t *node,
                                              const char *key) {
    const yaml_node_pair_t *pair = config_find_field(document, node, key);
    return pair == NULL ? NULL : yaml_document_get_node(document, pair->value);
}

/* Notes the first problem; always false. */
__attribute__((format(printf, 3, 4))) bool
choice_refuse(struct config_problem *problem, const yaml_node_t *node, const char *format, ...);
/* Whether the file leaves anything to the seed, or merges mappings. */
bool choice_is_open(yaml_document_t *document);
/* False with a problem when a choice is written wrongly. */
bool choice_examine(yaml_document_t *document, struct config_problem *problem);
enum choice_word choice_word_of(yaml_document_t *document, const yaml_node_t *node);
struct place choice_inside(struct place from, yaml_node_t *node, const char *key);
struct place choice_entry(struct place from, yaml_node_t *node, uint64_t index);
void choice_stream(const struct drawing *drawing, struct place place, struct prng *prng);
/* Takes one alternative after the other until what is left is no one_of; a null node: left out. */
struct place choice_settle(const struct drawing *drawing, struct place place);
/* The value of a `between` or a `repeat`: "1..5", "2s..request_timeout", "3". False with a
 * problem. */
bool choice_draw_range(struct drawing *drawing, const struct scope *scope, struct place place,
                       const char *text, struct buffer *to);

/* Of so many alternatives; even when none are written. The caller frees them. */
uint32_t *choice_weights(yaml_document_t *document, const yaml_node_t *written, uint32_t count,
                         struct config_problem *problem);

/* Which of the alternatives in a list a proof wants to see; their number when chance decides. */
uint32_t choice_proofs_prefer(const struct choice_proofs *proofs, const yaml_node_t *list,
                              struct prng *prng);
void choice_proofs_take(struct choice_proofs *proofs, const yaml_node_t *alternative);

#endif
