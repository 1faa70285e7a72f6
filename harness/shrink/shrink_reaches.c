/* What a case is about: what its run must do again for a pass to mean anything. */
#include "harness/shrink/shrink.h"

#include <stdio.h>

enum { MARKS_NOTED_MAX = 3 };

void shrink_add_reach(struct tree *tree, enum figure figure, uint64_t least) {
    struct tree *reach = tree_new(TREE_MAPPING, NULL, NULL);
    char number[24];
    (void)snprintf(number, sizeof number, "%llu", (unsigned long long)least);
    tree_set(reach, "figure", figure_name(figure));
    tree_set(reach, "at_least", number);
    if (tree_find(tree, "reaches") == NULL)
        tree_append(tree, tree_new(TREE_LIST, "reaches", NULL));
    tree_append(tree_find(tree, "reaches"), reach);
}

/* Takes the changed tree, and keeps it if the other build passes it. */
static bool keep_if_others_pass(struct shrinking *shrinking, struct tree *changed) {
    bool is_kept = shrink_others_pass(shrinking, changed);
    tree_free(is_kept ? shrinking->tree : changed);
    shrinking->tree = is_kept ? changed : shrinking->tree;
    return is_kept;
}

/* An engine without the bug may do less of it, or nothing. Another build can tell how much. */
static void note_figure(struct shrinking *shrinking, enum figure figure) {
    uint64_t value = shrinking->outcome.result.figures[figure];
    /* With a small memtable any other record of the engine changes the number of flushes. */
    bool is_exact = shrinking->passes_with != NULL && figure != FIGURE_FLUSHES;
    for (uint64_t least = !is_exact && value > 1 ? 1 : value; least > 0; least = least > 1) {
        struct tree *tree = tree_copy(shrinking->tree);
        shrink_add_reach(tree, figure, least);
        if (keep_if_others_pass(shrinking, tree))
            return;
    }
}

/* A run ends at its violation, so these are the marks that came before it. */
static struct trial_marks marks_of(struct shrinking *shrinking, const struct tree *tree) {
    struct outcome outcome;
    shrinking->counts_marks = true;
    (void)shrink_fails_alike(shrinking, tree, &outcome);
    shrinking->counts_marks = false;
    return *trial_marks(shrinking->laboratory);
}

/* What the cluster also does without the case's faults, or without its requests if it has no
 * faults, has not led to the failure. */
static struct trial_marks telling_marks(struct shrinking *shrinking) {
    struct tree *calm = tree_copy(shrinking->tree);
    if (tree_count(calm, "faults") > 0) {
        tree_set(calm, "faults", NULL);
    } else {
        tree_set(calm, "operations", NULL);
        tree_set(calm, "clients", NULL);
    }
    struct trial_marks usual = marks_of(shrinking, calm);
    struct trial_marks marks = marks_of(shrinking, shrinking->tree);
    tree_free(calm);
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++)
        marks.hits[mark] = usual.hits[mark] > 0 ? 0 : marks.hits[mark];
    return marks;
}

/* Of equally rare ones, the last before the failure. MARK_COUNT: none is left. */
static uint32_t take_rarest(struct trial_marks *marks) {
    uint32_t best = MARK_COUNT;
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++) {
        if (marks->hits[mark] > 0 && (best == MARK_COUNT || marks->hits[mark] < marks->hits[best] ||
                                      (marks->hits[mark] == marks->hits[best] &&
                                       instant_before(marks->last_at[best], marks->last_at[mark]))))
            best = mark;
    }
    if (best != MARK_COUNT)
        marks->hits[best] = 0;
    return best;
}

static void note_marks(struct shrinking *shrinking) {
    struct trial_marks marks = telling_marks(shrinking);
    uint32_t mark = take_rarest(&marks);
    for (; mark != MARK_COUNT && tree_count(shrinking->tree, "expect.marks") < MARKS_NOTED_MAX;
         mark = take_rarest(&marks)) {
        struct tree *tree = tree_copy(shrinking->tree);
        if (tree_find(tree, "expect") == NULL)
            tree_append(tree, tree_new(TREE_MAPPING, "expect", NULL));
        if (tree_find(tree, "expect.marks") == NULL)
            tree_append(tree_find(tree, "expect"), tree_new(TREE_LIST, "marks", NULL));
        tree_append(tree_find(tree, "expect.marks"),
                    tree_new(TREE_TEXT, NULL, mark_name((enum mark)mark)));
        (void)keep_if_others_pass(shrinking, tree);
    }
}

/* Whether the run broke only what its file demands, and no promise of the engine. */
static bool refutes_a_belief(const struct reason *reason) {
#define IS_DEFAULT(enumerator, name, mode) [ORACLE_##enumerator] = ORACLE_##mode == ORACLE_CHECKED,
    static const bool IS_CHECKED_BY_DEFAULT[ORACLE_COUNT] = {[ORACLE_PROGRESS] = true,
                                                             ORACLES(IS_DEFAULT)};
    return !reason->is_check && !IS_CHECKED_BY_DEFAULT[reason->oracle];
}

void shrink_note_reaches(struct shrinking *shrinking) {
    static const enum figure MECHANISMS[] = {FIGURE_HINTS_STORED, FIGURE_FLUSHES, FIGURE_RESTARTS,
                                             FIGURE_DISK_ERRORS};
    note_figure(shrinking, FIGURE_WRITES);
    note_figure(shrinking, FIGURE_READS);
    /* A false belief is put right by other settings, with which the engine takes other paths. */
    if (shrinking->passes_with == NULL && refutes_a_belief(&shrinking->outcome.reason))
        return;
    for (size_t i = 0; i < sizeof MECHANISMS / sizeof MECHANISMS[0]; i++)
        note_figure(shrinking, MECHANISMS[i]);
    if (shrinking->is_written)
        note_marks(shrinking);
}
