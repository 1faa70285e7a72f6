#include "harness/explore/branches.h"

#include "harness/tables/mark_names.h"

#include <stdio.h>

struct strike {
    const char *key, *value;
    enum fault_kind kind;
    bool is_long;
    bool ends_in_power_loss;
};

static const struct strike STRIKES[BRANCH_STRIKES] = {
    {"how", "power", FAULT_CRASH, false, false},
    {NULL, NULL, FAULT_PARTITION, true, false},
    {"disk", "{sync_latency: {low: 1s..4s}}", FAULT_DISK, false, true},
    {NULL, NULL, FAULT_PAUSE, true, false},
    {"how", "kill", FAULT_CRASH, false, false},
    {NULL, NULL, FAULT_CUT, false, false},
    {NULL, NULL, FAULT_STOP, false, false},
    {"disk", "{sync_latency: {low: 1s..4s}}|{write_latency: {low: 1s..4s}}", FAULT_DISK, true,
     false},
};

enum victims { THE_NODE, ITS_PARTNER, BOTH };

struct branch {
    struct draft *draft;
    const struct sighting *step;
    struct node_name node;
    char victims[2 * sizeof(struct node_name)];
    uint64_t at; /* from when the faults wait for the step */
};

/* Of equal ones the first, which is the rarest. */
static const struct sighting *least_tried(const struct branches *branches,
                                          const struct draft *draft) {
    const struct sighting *least = draft->sightings;
    for (uint32_t i = 1; i < draft->sighting_count; i++) {
        if (branches->turns[draft->sightings[i].mark] < branches->turns[least->mark])
            least = &draft->sightings[i];
    }
    return least;
}

static void name_victims(struct branch *branch, enum victims victims) {
    struct node_name partner = shrink_node_name(branch->draft->tree, branch->step->partner);
    if (victims == BOTH && branch->step->partner != branch->step->node)
        (void)snprintf(branch->victims, sizeof branch->victims, "%s %s", branch->node.text,
                       partner.text);
    else
        (void)snprintf(branch->victims, sizeof branch->victims, "%s",
                       victims == THE_NODE ? branch->node.text : partner.text);
}

static void add_fault(const struct branch *branch, const struct strike *strike, uint64_t delay,
                      uint64_t lasting) {
    struct tree *fault = tree_new(TREE_MAPPING, NULL, NULL);
    tree_set_nanoseconds(fault, "at", branch->at);
    tree_set(fault, "when.mark", mark_name((enum mark)branch->step->mark));
    tree_set(fault, "when.node", branch->node.text);
    if (delay > 0)
        tree_set_nanoseconds(fault, "when.delay", delay);
    tree_set(fault, "kind", fault_kind_name(strike->kind));
    if (strike->kind == FAULT_PARTITION) {
        tree_append(draft_list(fault, "groups"), tree_new(TREE_TEXT, NULL, branch->victims));
        tree_append(draft_list(fault, "groups"), tree_new(TREE_TEXT, NULL, "rest"));
    } else {
        tree_set(fault, strike->kind == FAULT_CUT ? "from" : "nodes", branch->victims);
    }
    if (strike->kind == FAULT_CUT)
        tree_set(fault, "to", "all");
    else
        tree_set_nanoseconds(fault, "for", lasting);
    if (strike->key != NULL)
        draft_set(branch->draft, fault, strike->key, strike->value);
    tree_append(draft_list(branch->draft->tree, "faults"), fault);
}

/* Returns when it is over. Without a delay, the step's messages and writes are not out yet. */
static uint64_t add_strike(const struct branch *branch, const struct strike *strike) {
    const struct draft *draft = branch->draft;
    uint64_t delay = draft_one_in(draft, 2) || strike->kind == FAULT_DISK
                         ? 0
                         : draft_span(draft, MILLISECOND / 20, 8 * MILLISECOND);
    uint64_t lasting = draft_span(draft, 16 * MILLISECOND, 512 * MILLISECOND);
    if (strike->is_long || draft_one_in(draft, 4))
        lasting +=
            draft_one_in(draft, 4) ? draft_long_gap(draft) : draft_timing(draft, "request_timeout");
    add_fault(branch, strike, delay, lasting);
    if (strike->ends_in_power_loss) {
        delay = lasting;
        lasting = draft_span(draft, 16 * MILLISECOND, 512 * MILLISECOND);
        add_fault(branch, &STRIKES[0], delay, lasting);
    }
    return branch->step->at + delay + lasting;
}

bool branches_add(struct branches *branches, struct draft *draft) {
    if (draft->sighting_count == 0)
        return false;
    const struct sighting *step = least_tried(branches, draft);
    struct branch branch = {.draft = draft,
                            .step = step,
                            .node = shrink_node_name(draft->tree, step->node),
                            .at = step->at - step->at % (MILLISECOND / 10)};
    /* The numbers of strikes and victims have no common divisor, so the turns meet every pair. */
    uint32_t turn = branches->turns[step->mark]++;
    name_victims(&branch, (enum victims)(turn % BRANCH_VICTIMS));
    uint64_t end = add_strike(&branch, &STRIKES[turn % BRANCH_STRIKES]);
    draft_add_burst(draft, prng_between(draft->prng, step->at, end));
    end += draft_span(draft, MILLISECOND, 128 * MILLISECOND);
    draft_add_burst(draft, end);
    if (draft_one_in(draft, 2)) {
        draft_add_fault(draft, end, FAULT_AUDIT, step->node);
        end += draft_timing(draft, "request_timeout");
    }
    if (end > tree_nanoseconds(draft->tree, "duration"))
        tree_set_nanoseconds(draft->tree, "duration", end);
    return true;
}
