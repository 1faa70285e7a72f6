/* A failure that is a broken limit of a figure. The limit was made for the whole run: a run of
 * three writes cannot sync more than 1,440 keys, whatever is wrong. So where another build tells
 * what is sound, the limit shrinks with the run.
 *
 *     the run     tree_keys_synced is 1,800     at_most: 1440
 *     a case      tree_keys_synced is 2         at_most: 1       and the other build keeps to that
 */
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#include <stdio.h>

bool shrink_is_about_a_limit(const struct shrinking *shrinking) {
    const struct reason *reason = &shrinking->outcome.reason;
    return !reason->is_check && reason->oracle == ORACLE_FIGURES;
}

/* Whether the verdict is about this entry of expect.figures, and this bound of it. */
static bool is_broken(const struct shrinking *shrinking, const struct tree *limit,
                      enum broken_bound bound) {
    const struct broken_limit *broken = &shrinking->outcome.result.violation.limit;
    const char *clients = tree_text(limit, "clients");
    return shrink_is_about_a_limit(shrinking) && broken->bound == bound &&
           strcmp(broken->figure, tree_text(limit, "figure")) == 0 &&
           strcmp(broken->clients, clients == NULL ? "" : clients) == 0 &&
           tree_text(limit, bound == BOUND_AT_MOST ? "at_most" : "at_least") != NULL;
}

/* A limit that asks for so many operations would be broken first, and hide the failure. */
void shrink_drop_other_limits(const struct shrinking *shrinking, struct tree *tree) {
    if (shrinking->outcome.reason.is_check || shrinking->outcome.reason.oracle != ORACLE_OBJECTIVES)
        tree_set(tree, "expect.objectives", NULL);
    struct tree *limits = tree_find(tree, "expect.figures");
    if (limits == NULL)
        return;
    for (uint32_t i = limits->count; i-- > 0;) {
        if (is_broken(shrinking, limits->children[i], BOUND_AT_MOST))
            tree_set(limits->children[i], "at_least", NULL);
        else if (is_broken(shrinking, limits->children[i], BOUND_AT_LEAST))
            tree_set(limits->children[i], "at_most", NULL);
        else
            tree_remove(limits, i);
    }
    if (limits->count == 0)
        tree_set(tree, "expect.figures", NULL);
}

bool shrink_limit_moves(const struct shrinking *shrinking) {
    return shrinking->passes_with != NULL && shrink_is_about_a_limit(shrinking) &&
           shrinking->outcome.result.violation.limit.bound == BOUND_AT_MOST &&
           shrinking->first.limit > 0;
}

/* A figure that breaks the first limit needs no other. A smaller one must be as far above its limit
 * as in the first run, or twice as high. */
static uint64_t limit_for(const struct excess *first, uint64_t figure) {
    if (figure > first->limit)
        return first->limit;
    uint64_t in_proportion = figure * first->limit / first->figure;
    return in_proportion > figure / 2 ? in_proportion : figure / 2;
}

bool shrink_fit_limit(struct shrinking *shrinking, struct tree *tree, struct outcome *outcome) {
    const struct tree *limits = tree_find(tree, "expect.figures");
    if (limits == NULL || limits->count != 1)
        return shrink_fails_alike(shrinking, tree, outcome);
    /* With a limit of 0 the verdict tells the figure. */
    tree_set(limits->children[0], "at_most", "0");
    if (!shrink_fails_alike(shrinking, tree, outcome))
        return false;
    tree_set_number(limits->children[0], "at_most",
                    limit_for(&shrinking->first, outcome->excess.figure));
    return true;
}
