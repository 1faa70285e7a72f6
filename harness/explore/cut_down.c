/* Turns somebody's scenario into a draft. Its faults are spelled out, and a workload that clients
 * draw becomes a few operations around them. What stays must be survivable under any other workload
 * and any other faults, because mutation will bring those. */
#include "harness/explore/draft.h"
#include "harness/scenario/scenario_words.h"

enum { FAULTS_KEPT = 12, KEYS_KEPT = 20 };

/* Disks and links that never recover, and limits that were chosen for one workload. */
static const char *const HARDSHIPS[] = {"capacity",
                                        "read_error",
                                        "write_error",
                                        "sync_error",
                                        "refusal",
                                        "bit_rot",
                                        "rot_every",
                                        "lost_write",
                                        "slow_factor",
                                        "misdirected_write",
                                        "slow_every",
                                        "slow_lasting",
                                        "bandwidth",
                                        "work_cost",
                                        "preload",
                                        "segment",
                                        "loss",
                                        "flip",
                                        "limits",
                                        "block_waiters",
                                        "client_idle_timeout",
                                        "client_patience",
                                        "expect",
                                        "reply",
                                        "read_after",
                                        "stall_chance",
                                        "stall"};

static void drop_hardships(struct tree *tree) {
    for (size_t i = 0; tree->kind == TREE_MAPPING && i < sizeof HARDSHIPS / sizeof *HARDSHIPS; i++)
        tree_set(tree, HARDSHIPS[i], NULL);
    for (uint32_t i = 0; i < tree->count; i++) {
        if (tree->children[i]->key == NULL || strcmp(tree->children[i]->key, "faults") != 0)
            drop_hardships(tree->children[i]);
    }
}

/* Nodes whose files disagree about where keys lie promise nothing in general. */
static bool is_survivable(const struct tree *fault) {
    const char *kind = tree_text(fault, "kind");
    const struct tree *cluster = tree_find(fault, "cluster");
    if (strcmp(kind, fault_kind_name(FAULT_SETTINGS)) != 0)
        return strcmp(kind, fault_kind_name(FAULT_LIE)) != 0;
    for (uint32_t i = 0; cluster != NULL && i < cluster->count; i++) {
        if (!shrink_says("store read_repair request_timeout", cluster->children[i]->key))
            return false;
    }
    return true;
}

static void cut_faults(struct tree *faults) {
    for (uint32_t i = faults->count; i-- > 0;) {
        if (i >= FAULTS_KEPT || !is_survivable(faults->children[i]))
            tree_remove(faults, i);
    }
}

static void keep_operations(struct draft *draft, const struct scenario *scenario) {
    struct tree *from = tree_read_scenario(buffer_bytes(&scenario->text));
    struct tree *clients = tree_copy(tree_find(from, "clients"));
    for (uint32_t i = 0; i < clients->count; i++)
        tree_set(clients->children[i], "name", scenario->groups[i].name);
    draft_put(draft->tree, "clients", clients);
    draft_put(draft->tree, "operations", tree_copy(tree_find(from, "operations")));
    tree_free(from);
}

/* A few of the actions that the clients would have drawn. */
static void draw_operations(struct draft *draft, const struct scenario *scenario) {
    struct tree *clients = draft_list(draft->tree, "clients");
    for (uint32_t i = 0; i < clients->count; i++) {
        if (scenario->groups[i].keys > KEYS_KEPT)
            tree_set_number(clients->children[i], "keys", KEYS_KEPT);
    }
    if (clients->count == 0) {
        tree_append(clients, tree_read(bytes_of_text("{name: a, count: 3, keys: 20}")));
        (void)draft_add_load(draft, draft_moment(draft));
        return;
    }
    uint64_t end = draft_last_moment(draft) + SECOND;
    for (uint32_t left = 24 + draft_below(draft, 48); left > 0; left--) {
        const struct client_group *group = &scenario->groups[draft_below(draft, clients->count)];
        uint32_t action = draft_below(draft, ACTION_COUNT);
        while (group->mix[action] == 0)
            action = draft_below(draft, ACTION_COUNT);
        draft_add_operation(draft, draft_moment_within(draft, end),
                            (struct operation_wish){.action = ACTION_WORDS[action]});
    }
    tree_set_nanoseconds(draft->tree, "duration", end);
}

struct draft draft_of_scenario(struct prng *prng, const struct scenario *scenario, uint64_t seed) {
    struct written_operations none = {0};
    struct draft draft = draft_begin(prng, written_run(scenario, seed, &none, INSTANT_NEVER));
    tree_set_number(draft.tree, "seed_offset", scenario->seed_offset + seed - 1);
    draft.has_updates = scenario_has_updates(scenario);
    timeline_mend(draft.tree);
    cut_faults(draft_list(draft.tree, "faults"));
    if (scenario->operation_count > 0 && scenario->operation_count <= DRAFT_OPERATIONS_MAX) {
        keep_operations(&draft, scenario);
    } else {
        draw_operations(&draft, scenario);
        draft_set(&draft, draft.tree, "cluster.partitions", "4|8|16");
    }
    drop_hardships(draft.tree);
    /* A node reads a whole segment of its log when it starts. */
    if (scenario->cluster.node.store.log_segment_bytes > 64 << 10)
        tree_set(draft.tree, "cluster.store.log_segment", "64KiB");
    return draft;
}
