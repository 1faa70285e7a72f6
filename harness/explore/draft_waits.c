/* Faults and operations that wait for a mark. They stay with their mark when later mutations move
 * it. A mutant knows which marks its parent reached; a dense scenario guesses from its themes. */
#include "harness/explore/draft.h"
#include "harness/tables/mark_names.h"

static uint64_t just_before(const struct sighting *seen) {
    return seen->at - seen->at % MILLISECOND;
}

static void wait_for(const struct draft *draft, struct tree *entry, const struct sighting *seen) {
    tree_set(entry, "when.mark", mark_name((enum mark)seen->mark));
    draft_set(draft, entry, "when.delay", "~|~|50us..6400us|50us..6400us|6ms..200ms");
}

void draft_add_fault_at_mark(struct draft *draft, const struct sighting *seen) {
    bool is_there = seen->node < shrink_node_count(draft->tree) && !draft_one_in(draft, 3);
    enum fault_kind kind = draft_one_in(draft, 4) ? FAULT_CRASH : draft_kind(draft);
    struct tree *fault =
        draft_add_fault(draft, just_before(seen), kind, is_there ? seen->node : draft_node(draft));
    wait_for(draft, fault, seen);
    const char *nodes = tree_text(fault, "nodes");
    if (is_there && nodes != NULL && kind != FAULT_DISK_ROLLBACK &&
        strcmp(nodes, shrink_node_name(draft->tree, seen->node).text) == 0)
        tree_set(fault, "nodes", "marked");
}

/* A client's later operations wait behind this one, for ever if the mark does not come. */
static bool holds_others_up(const struct draft *draft, const struct tree *operation) {
    const struct tree *operations = tree_find(draft->tree, "operations");
    for (uint32_t i = 0; i < operations->count; i++) {
        const struct tree *other = operations->children[i];
        if (other != operation &&
            strcmp(tree_text(other, "client"), tree_text(operation, "client")) == 0 &&
            tree_nanoseconds(other, "at") >= tree_nanoseconds(operation, "at"))
            return true;
    }
    return false;
}

/* It is the last of the list, and its client has nothing else to do if such a one is found. */
static struct tree *add_operation_of_idle_client(struct draft *draft, uint64_t at,
                                                 struct operation_wish wish) {
    enum { TRIES = 8 };
    for (uint32_t left = TRIES;; left--) {
        struct tree *operation = draft_add_operation(draft, at, wish);
        if (left == 0 || !holds_others_up(draft, operation))
            return operation;
        tree_remove(draft_list(draft->tree, "operations"),
                    tree_count(draft->tree, "operations") - 1);
    }
}

/* The key that a mark is about is most likely that of the last operation before it. */
static const struct tree *last_operation_before(const struct draft *draft, uint64_t at) {
    const struct tree *last = NULL;
    for (uint32_t i = 0; i < tree_count(draft->tree, "operations"); i++) {
        const struct tree *operation = entry_at(draft->tree, i);
        uint64_t begin = tree_nanoseconds(operation, "at");
        if (begin <= at && (last == NULL || begin >= tree_nanoseconds(last, "at")))
            last = operation;
    }
    return last;
}

void draft_add_operations_at_mark(struct draft *draft, const struct sighting *seen) {
    struct operation_wish wish = {
        .key_of = draft_one_in(draft, 3) ? NULL : last_operation_before(draft, seen->at)};
    for (uint32_t left = 1 + draft_below(draft, 3); left > 0; left--) {
        wish.node = draft_one_in(draft, 2) ? "marked" : NULL;
        struct tree *operation = add_operation_of_idle_client(draft, just_before(seen), wish);
        wait_for(draft, operation, seen);
        wish.key_of = operation;
    }
}

/* One of the marks whose names begin like this. */
static bool draw_mark(const struct draft *draft, struct bytes beginning, enum mark *drawn) {
    uint32_t count = 0;
    for (enum mark mark = 0; mark < MARK_COUNT; mark++) {
        if (bytes_start_with(bytes_of_text(mark_name(mark)), beginning) &&
            draft_one_in(draft, ++count))
            *drawn = mark;
    }
    return count > 0;
}

void draft_add_waits_of_theme(struct draft *draft) {
    const struct tree *cause =
        draft_pick(draft, draft->tree, draft_one_in(draft, 2) ? "faults" : "operations");
    enum mark mark = 0;
    const char *marks = DRAFT_THEME_TEXT(draft, marks, "write_");
    if (cause == NULL || !draw_mark(draft, draft_alternative(draft, bytes_of_text(marks)), &mark))
        return;
    struct sighting guess = {.at = tree_nanoseconds(cause, "at"), .mark = (uint16_t)mark};
    guess.node = (uint16_t)draft_node(draft);
    uint32_t lot = draft_below(draft, 3);
    if (lot != 0)
        draft_add_fault_at_mark(draft, &guess);
    if (lot != 1)
        draft_add_operations_at_mark(draft, &guess);
}
