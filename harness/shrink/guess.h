/* guess: draws some of the operations of a run that failed, as those that may matter.
 *
 *     the run     k1 k7 k3 k9 k3 k2 k5 k3 k8 k1     k3 has failed, or the verdict names it
 *     focused           k3          k5 k3           it, an earlier one of its key, a neighbour
 *     thin        k1       k9       k5       k1     every third, and each weighs more
 *     window               k2 k5 k3 k8              all of some time
 *     most        k1 k7 k3       k2 k5 k3 k8 k1     all but a share
 *
 *     struct source source;
 *     source_init(&source, written, log, violation);
 *     variation.tree = tree_copy(source.frame);
 *     guess_focused(&source, &variation);
 *     source_deinit(&source);
 */
#ifndef DUNLIN_HARNESS_GUESS_H
#define DUNLIN_HARNESS_GUESS_H

#include "engine/base/list.h"
#include "harness/shrink/variation.h"

/* What guesses are drawn from. */
struct source {
    struct tree *frame; /* all but the operations */
    struct tree *operations;
    LIST_OF(uint32_t) suspects; /* places of operations */
};

/* The log and the violation are those of the tree's trial. */
void source_init(struct source *source, const struct tree *tree,
                 const struct written_operations *log, const struct violation *violation);
void source_deinit(struct source *source);

/* Each adds operations to the variation's tree, which is a copy of the frame. The first four need
 * a source that has some. */
void guess_focused(const struct source *source, const struct variation *variation);
void guess_thin(const struct source *source, const struct variation *variation);
void guess_window(const struct source *source, const struct variation *variation);
void guess_most(const struct source *source, const struct variation *variation);
void guess_all(const struct source *source, const struct variation *variation);

#endif
