/* Checks every choice of the file before a seed draws from it. */
#include "harness/scenario/choices/choice_internal.h"

#include <stdlib.h>

static bool is_list(const yaml_node_t *node) {
    return node != NULL && node->type == YAML_SEQUENCE_NODE &&
           node->data.sequence.items.top > node->data.sequence.items.start;
}

static bool is_text(const yaml_node_t *node) {
    return node != NULL && node->type == YAML_SCALAR_NODE;
}

static bool check_weights(yaml_document_t *document, const yaml_node_t *weights,
                          const yaml_node_t *list, struct config_problem *problem) {
    size_t count = (size_t)(list->data.sequence.items.top - list->data.sequence.items.start);
    if (!is_list(weights) ||
        (size_t)(weights->data.sequence.items.top - weights->data.sequence.items.start) != count)
        return choice_refuse(problem, weights, "weights: needs one number for each alternative");
    free(choice_weights(document, weights, (uint32_t)count, problem));
    return !problem->found;
}

static bool check_word(yaml_document_t *document, const yaml_node_t *node, enum choice_word word,
                       struct config_problem *problem) {
    size_t keys = (size_t)(node->data.mapping.pairs.top - node->data.mapping.pairs.start);
    const yaml_node_t *one_of = choice_field(document, node, "one_of"),
                      *weights = choice_field(document, node, "weights");
    switch (word) {
    case WORD_ONE_OF:
        if (!is_list(one_of) || keys != (weights == NULL ? 1u : 2u))
            return choice_refuse(problem, node,
                                 "write {one_of: [this, that]}, or with weights: [3, 1]");
        return weights == NULL || check_weights(document, weights, one_of, problem);
    case WORD_SOME_OF:
        if (!is_list(choice_field(document, node, "some_of")) || keys != 1)
            return choice_refuse(problem, node, "write {some_of: [this, that, another]}");
        return true;
    case WORD_BETWEEN:
        if (!is_text(choice_field(document, node, "between")) || keys != 1)
            return choice_refuse(problem, node, "write {between: 1..5}");
        return true;
    case WORD_REPEAT:
        if (!is_text(choice_field(document, node, "repeat")) ||
            choice_field(document, node, "of") == NULL || keys != 2)
            return choice_refuse(problem, node, "write {repeat: 0..3, of: ...}");
        return true;
    case WORD_NONE:
        break;
    }
    return true;
}

bool choice_is_open(yaml_document_t *document) {
    for (const yaml_node_t *node = document->nodes.start; node < document->nodes.top; node++) {
        if (choice_word_of(document, node) != WORD_NONE ||
            config_find_field(document, node, "<<") != NULL)
            return true;
    }
    return false;
}

bool choice_examine(yaml_document_t *document, struct config_problem *problem) {
    for (const yaml_node_t *node = document->nodes.start; node < document->nodes.top; node++) {
        if (!check_word(document, node, choice_word_of(document, node), problem))
            return false;
    }
    return true;
}
