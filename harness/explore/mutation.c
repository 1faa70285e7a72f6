/* Changes of a scenario of the corpus. Those that add nothing are the shrinker's variations. */
#include "harness/explore/draft.h"
#include "harness/shrink/renaming.h"
#include "harness/shrink/variation.h"

struct mutation {
    struct draft *draft;
    const struct tree *donor;
    struct variation variation;
};

static uint32_t draw_victim(const struct draft *draft) {
    return draft_one_in(draft, 2) ? draft->focus : draft_node(draft);
}

/* A fault does harm only to data that is there, and shows only to a client that asks. */
static void operate_around(struct draft *draft, uint64_t at) {
    for (uint32_t left = draft_below(draft, 4); left > 0; left--) {
        uint64_t gap = draft_gap(draft);
        draft_add_operation(draft, draft_one_in(draft, 3) && gap < at ? at - gap : at + gap,
                            (struct operation_wish){0});
    }
}

/* --- adding ----------------------------------------------------------------------------------- */

static void add_fault(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    uint64_t at = draft_moment(draft);
    draft_add_fault(draft, at, draft_kind(draft), draw_victim(draft));
    operate_around(draft, at);
}

static const struct sighting *draw_sighting(const struct draft *draft) {
    return draft->sighting_count == 0
               ? NULL
               : &draft->sightings[draft_below(draft, draft->sighting_count)];
}

static void add_fault_at_mark(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    const struct sighting *seen = draw_sighting(draft);
    if (seen == NULL)
        return;
    draft_add_fault_at_mark(draft, seen);
    if (draft_one_in(draft, 4))
        draft_add_operations_at_mark(draft, seen);
    operate_around(draft, seen->at);
}

static void add_operations_at_mark(struct mutation *mutation) {
    const struct sighting *seen = draw_sighting(mutation->draft);
    if (seen != NULL)
        draft_add_operations_at_mark(mutation->draft, seen);
}

static void add_operations(struct mutation *mutation) {
    for (uint32_t left = 1 + draft_below(mutation->draft, 4); left > 0; left--)
        draft_add_burst(mutation->draft, draft_moment(mutation->draft));
}

static void add_history(struct mutation *mutation) {
    (void)draft_add_history(mutation->draft, draft_moment(mutation->draft));
}

static void add_load(struct mutation *mutation) {
    (void)draft_add_load(mutation->draft, draft_moment(mutation->draft));
}

static void repeat_fault(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    const struct tree *fault = draft_pick(draft, draft->tree, "faults");
    if (fault == NULL)
        return;
    struct tree *again = tree_copy(fault);
    tree_set_nanoseconds(again, "at", entry_last_moment(fault) + draft_gap(draft));
    tree_append(draft_list(draft->tree, "faults"), again);
}

/* --- changing --------------------------------------------------------------------------------- */

static void remove_child(struct tree *list, const struct tree *child) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->children[i] == child) {
            tree_remove(list, i);
            return;
        }
    }
}

static void drop_fault(struct mutation *mutation) {
    struct tree *tree = mutation->draft->tree;
    remove_child(draft_list(tree, "faults"), draft_pick(mutation->draft, tree, "faults"));
}

static void replace_fault(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    const struct tree *old = draft_pick(draft, draft->tree, "faults");
    if (old == NULL)
        return;
    struct tree *fault =
        draft_add_fault(draft, tree_nanoseconds(old, "at"), draft_kind(draft), draw_victim(draft));
    if (tree_text(old, "for") != NULL && tree_text(fault, "for") != NULL)
        tree_set(fault, "for", tree_text(old, "for"));
    remove_child(draft_list(draft->tree, "faults"), old);
}

static void replace_operation(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    const struct tree *old = draft_pick(draft, draft->tree, "operations");
    if (old == NULL)
        return;
    struct operation_wish wish = {.key_of = old};
    wish.action = draft_one_in(draft, 2) ? shrink_key_of(old)->key : NULL;
    draft_add_operation(draft, tree_nanoseconds(old, "at"), wish);
    remove_child(draft_list(draft->tree, "operations"), old);
}

static void swap_victims(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    struct tree *fault = draft_pick(draft, draft->tree, "faults");
    if (fault == NULL)
        return;
    struct node_name one = shrink_node_name(draft->tree, draft_node(draft));
    struct node_name other = shrink_node_name(draft->tree, draft_node(draft));
    struct renaming *renaming = renaming_new();
    renaming_add_name(renaming, one.text, other.text);
    renaming_add_name(renaming, other.text, one.text);
    renaming_end_in_entry(renaming, fault);
}

static void change_node_count(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    uint32_t count = shrink_node_count(draft->tree);
    /* A group that speaks only to the node that goes would go with it. */
    for (uint32_t i = 0; i < tree_count(draft->tree, "clients"); i++)
        tree_set(tree_find(draft->tree, "clients")->children[i], "nodes", NULL);
    if (count > 2 && draft_one_in(draft, 2))
        shrink_drop_node(draft->tree, draft_node(draft));
    else if (count < DRAFT_NODES_MAX && tree_count(draft->tree, "cluster.names") == 0)
        tree_set_number(draft->tree, "cluster.nodes", count + 1);
    draft->focus = draft_node(draft);
}

static void change_setting(struct mutation *mutation) {
    draft_change_setting(mutation->draft);
}

static void apply_theme(struct mutation *mutation) {
    draft_apply_theme(mutation->draft);
}

static void change_keyspace(struct mutation *mutation) {
    draft_change_keyspace(mutation->draft);
}

static void change_seed(struct mutation *mutation) {
    tree_set_number(mutation->draft->tree, "seed_offset", draft_below(mutation->draft, 1000000));
}

static void change_end(struct mutation *mutation) {
    struct draft *draft = mutation->draft;
    uint64_t rest = draft_one_in(draft, 3) ? draft_long_gap(draft) : draft_gap(draft);
    tree_set_nanoseconds(draft->tree, "duration", draft_last_moment(draft) + rest);
}

static void vary(struct mutation *mutation) {
    static void (*const VARIATIONS[])(const struct variation *) = {
        variation_move_entry,     variation_move_entry,     variation_move_entry,
        variation_change_lasting, variation_change_lasting, variation_change_gap,
        variation_scale_gaps,     variation_drop_entries,   variation_drop_entries,
        variation_drop_idle_time, variation_move_operations};
    timeline_mend(mutation->draft->tree);
    if (entry_count(mutation->draft->tree) > 1)
        VARIATIONS[draft_below(mutation->draft, sizeof VARIATIONS / sizeof VARIATIONS[0])](
            &mutation->variation);
}

/* --- splicing --------------------------------------------------------------------------------- */

/* Some faults that follow each other in the donor, with the operations among them. */
static void splice_entries(struct mutation *mutation) {
    enum { OPERATIONS_MAX = 12 };
    struct draft *draft = mutation->draft;
    const struct tree *faults = tree_find(mutation->donor, "faults");
    if (faults == NULL || faults->count == 0)
        return;
    uint32_t first = draft_below(draft, faults->count), end = first + 1 + draft_below(draft, 4);
    uint64_t from = tree_nanoseconds(faults->children[first], "at"), until = from;
    uint64_t to = draft_moment(draft);
    for (uint32_t i = first; i < end && i < faults->count; i++) {
        struct tree *fault = tree_copy(faults->children[i]);
        until = entry_last_moment(fault) > until ? entry_last_moment(fault) : until;
        tree_set_nanoseconds(fault, "at", tree_nanoseconds(fault, "at") - from + to);
        tree_append(draft_list(draft->tree, "faults"), fault);
    }
    for (uint32_t i = 0, taken = 0;
         i < tree_count(mutation->donor, "operations") && taken < OPERATIONS_MAX; i++) {
        const struct tree *operation = entry_at(mutation->donor, i);
        uint64_t at = tree_nanoseconds(operation, "at");
        if (at < from || at > until || tree_find(operation, "when") != NULL)
            continue;
        draft_add_operation(draft, at - from + to,
                            (struct operation_wish){.action = shrink_key_of(operation)->key,
                                                    .node = tree_text(operation, "node")});
        taken++;
    }
    uint32_t nodes = shrink_node_count(mutation->donor), own = shrink_node_count(draft->tree);
    if (own < nodes && nodes <= DRAFT_NODES_MAX && tree_count(draft->tree, "cluster.names") == 0)
        tree_set_number(draft->tree, "cluster.nodes", nodes);
}

static void splice_settings(struct mutation *mutation) {
    static const char *const PARTS[] = {"cluster.store", "cluster.keyspace", "disk"};
    const char *path = PARTS[draft_below(mutation->draft, sizeof PARTS / sizeof PARTS[0])];
    const struct tree *part = tree_find(mutation->donor, path);
    if (part != NULL)
        draft_put(mutation->draft->tree, path, tree_copy(part));
}

/* --- choosing --------------------------------------------------------------------------------- */

void draft_mutate(struct draft *draft, const struct tree *donor) {
    static const struct {
        void (*apply)(struct mutation *);
        uint32_t weight;
    } KINDS[] = {
        {add_fault, 10},        {add_fault_at_mark, 10},
        {add_operations, 10},   {add_history, 4},
        {add_load, 1},          {repeat_fault, 2},
        {drop_fault, 4},        {replace_fault, 4},
        {swap_victims, 3},      {replace_operation, 4},
        {change_node_count, 1}, {change_setting, 8},
        {change_keyspace, 3},   {change_seed, 2},
        {change_end, 2},        {vary, 14},
        {splice_entries, 4},    {splice_settings, 1},
        {apply_theme, 2},       {add_operations_at_mark, 6},
    };
    struct mutation mutation = {
        .draft = draft, .donor = donor, .variation = {.prng = draft->prng, .tree = draft->tree}};
    uint32_t sum = 0;
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++)
        sum += KINDS[i].weight;
    for (uint32_t left = 1 + draft_below(draft, 1u << draft_below(draft, 4)); left > 0; left--) {
        uint32_t kind = 0;
        for (uint32_t lot = draft_below(draft, sum); lot >= KINDS[kind].weight; kind++)
            lot -= KINDS[kind].weight;
        KINDS[kind].apply(&mutation);
    }
}
