/* Which alternatives fit into some scenario, found by trying: one that never does is a mistake in
 * the file. */
#include "harness/scenario/choices/choice_internal.h"

#include <stdio.h>
#include <stdlib.h>

/* What is known of one node of the document. */
struct proof {
    bool is_alternative, fits;
    bool taken;                     /* in the draw under way */
    struct config_problem *against; /* the last draw with it that made no scenario */
};

struct choice_proofs {
    struct proof *proofs; /* by node */
    const yaml_node_t *nodes;
    uint32_t count;
};

struct choice_proofs *choice_proofs_create(const struct scenario_choices *choices) {
    struct choice_proofs *proofs = calloc(1, sizeof *proofs);
    yaml_document_t document = choices->document;
    CHECK(proofs != NULL);
    proofs->nodes = document.nodes.start;
    proofs->count = (uint32_t)(document.nodes.top - document.nodes.start);
    proofs->proofs = calloc(proofs->count, sizeof *proofs->proofs);
    CHECK(proofs->proofs != NULL);
    for (uint32_t i = 0; i < proofs->count; i++) {
        const yaml_node_pair_t *pair = config_find_field(&document, &proofs->nodes[i], "one_of");
        if (pair == NULL)
            continue;
        const yaml_node_t *list = &proofs->nodes[pair->value - 1];
        const yaml_node_item_t *item = list->data.sequence.items.start;
        for (; item < list->data.sequence.items.top; item++)
            proofs->proofs[*item - 1].is_alternative = true;
    }
    return proofs;
}

void choice_proofs_destroy(struct choice_proofs *proofs) {
    for (uint32_t i = 0; i < proofs->count; i++)
        free(proofs->proofs[i].against);
    free(proofs->proofs);
    free(proofs);
}

/* Whether this node or one within it has not fitted yet. Nodes are in the order of the text. */
static bool has_misfit(const struct choice_proofs *proofs, uint32_t node) {
    size_t end = proofs->nodes[node].end_mark.index;
    for (uint32_t i = node; i < proofs->count && proofs->nodes[i].start_mark.index <= end; i++) {
        if (proofs->proofs[i].is_alternative && !proofs->proofs[i].fits)
            return true;
    }
    return false;
}

uint32_t choice_proofs_prefer(const struct choice_proofs *proofs, const yaml_node_t *list,
                              struct prng *prng) {
    const yaml_node_item_t *items = list->data.sequence.items.start;
    uint32_t count = (uint32_t)(list->data.sequence.items.top - items);
    uint32_t from = prng_below(prng, count);
    /* Half of the time chance decides, because one alternative may keep another from fitting. */
    bool prefers = prng_chance(prng, 1, 2);
    for (uint32_t i = 0; prefers && i < count; i++) {
        uint32_t index = (from + i) % count;
        if (has_misfit(proofs, (uint32_t)items[index] - 1))
            return index;
    }
    return count;
}

void choice_proofs_take(struct choice_proofs *proofs, const yaml_node_t *alternative) {
    proofs->proofs[alternative - proofs->nodes].taken = true;
}

void choice_proofs_settle(struct choice_proofs *proofs, bool fits,
                          const struct config_problem *problem) {
    for (uint32_t i = 0; i < proofs->count; i++) {
        struct proof *proof = &proofs->proofs[i];
        if (!proof->taken)
            continue;
        proof->taken = false;
        proof->fits |= fits;
        if (proof->fits)
            continue;
        if (proof->against == NULL)
            proof->against = malloc(sizeof *proof->against);
        CHECK(proof->against != NULL);
        *proof->against = *problem;
    }
}

/* The first alternative that has not fitted yet; `count` when there is none. */
static uint32_t first_misfit(const struct choice_proofs *proofs) {
    uint32_t i = 0;
    while (i < proofs->count && (!proofs->proofs[i].is_alternative || proofs->proofs[i].fits))
        i++;
    return i;
}

bool choice_proofs_are_whole(const struct choice_proofs *proofs) {
    return first_misfit(proofs) == proofs->count;
}

void choice_proofs_describe(const struct choice_proofs *proofs, struct config_problem *problem) {
    uint32_t misfit = first_misfit(proofs);
    CHECK(misfit < proofs->count);
    const struct config_problem *against = proofs->proofs[misfit].against;
    *problem =
        (struct config_problem){.found = true, .line = proofs->nodes[misfit].start_mark.line + 1};
    if (against == NULL)
        snprintf(problem->why, sizeof problem->why, "this alternative is never drawn");
    else
        snprintf(problem->why, sizeof problem->why,
                 "this alternative fits into no scenario; the last one failed for line %llu: "
                 "%.250s%s%.250s",
                 (unsigned long long)against->line, against->key, against->key[0] != 0 ? ": " : "",
                 against->why);
}
