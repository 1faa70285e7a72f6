/* What may be demanded of a draft. It follows from the draft alone, so that nothing is inherited
 * which held only for a parent. */
#include "harness/explore/draft.h"

#include "engine/base/hash.h"

/* When the writes that begin before `at` are surely over, with the hints that they leave. Each
 * client may have to wait for all its operations to time out, one after the other. */
static uint64_t writes_over(const struct draft *draft, uint64_t at) {
    uint64_t timeout = draft_timing(draft, "request_timeout"), over = 0;
    uint64_t ends[DRAFT_OPERATIONS_MAX];
    const struct tree *operations = tree_find(draft->tree, "operations");
    if (operations == NULL || draft_has_flow(draft->tree) ||
        tree_has_entry(draft->tree, "faults", "kind", "audit"))
        return UINT64_MAX;
    for (uint32_t i = 0; i < operations->count; i++) {
        const struct tree *operation = operations->children[i];
        uint64_t begin = tree_nanoseconds(operation, "at");
        if (begin > at)
            break;
        if (tree_find(operation, "when") != NULL)
            return UINT64_MAX;
        for (uint32_t j = 0; j < i; j++) {
            if (ends[j] > begin && strcmp(tree_text(operations->children[j], "client"),
                                          tree_text(operation, "client")) == 0)
                begin = ends[j];
        }
        ends[i] = begin + 2 * timeout;
        if (!shrink_says("get read", shrink_key_of(operation)->key) && ends[i] > over)
            over = ends[i];
    }
    return over;
}

static bool is_sloppy(const struct tree *keyspace) {
    const char *sloppy = keyspace == NULL ? NULL : tree_text(keyspace, "sloppy");
    const char *linearizable = keyspace == NULL ? NULL : tree_text(keyspace, "linearizable");
    return (sloppy == NULL || strcmp(sloppy, "true") == 0) &&
           (linearizable == NULL || strcmp(linearizable, "true") != 0);
}

static bool keeps_all_hints(const struct tree *tree) {
    return is_sloppy(tree_find(tree, "cluster.keyspace")) &&
           tree_count(tree, "cluster.keyspaces") == 0 && tree_count(tree, "cluster.limits") == 0;
}

/* Hints alone make replicas agree if none is refused or lost, and no coordinator ends before it has
 * stored its own. */
static bool hints_suffice(const struct draft *draft) {
    const struct tree *tree = draft->tree, *faults = tree_find(tree, "faults");
    const char *sync = tree_text(tree, "cluster.store.sync");
    bool has_delays = false, has_crashes = false;
    if (!keeps_all_hints(tree))
        return false;
    for (uint32_t i = 0; i < tree_count(tree, "clients"); i++) {
        const struct tree *group = tree_find(tree, "clients")->children[i];
        if (tree_text(group, "timeout") != NULL || tree_text(group, "retries") != NULL)
            has_delays = true;
    }
    for (uint32_t i = 0; faults != NULL && i < faults->count; i++) {
        const struct tree *fault = faults->children[i];
        const char *kind = tree_text(fault, "kind");
        uint64_t at = tree_nanoseconds(fault, "at");
        bool is_crash = shrink_says("crash stop", kind);
        if (is_crash && (sync == NULL || strcmp(sync, "always") != 0 ||
                         tree_find(fault, "when") != NULL || writes_over(draft, at) > at))
            return false;
        if (!is_crash && !shrink_says("partition heal cut flap link pause audit", kind))
            return false;
        has_crashes |= is_crash;
        has_delays |= shrink_says("link pause", kind);
    }
    return !has_crashes || !has_delays;
}

/* A move ends only with both repairs. */
static void let_moves_end(const struct draft *draft) {
    static const char *const REPAIRS[] = {"anti_entropy_interval", "handoff_interval"};
    const struct tree *faults = tree_find(draft->tree, "faults");
    bool moves = false;
    for (uint32_t i = 0; faults != NULL && i < faults->count; i++)
        moves |= shrink_says("join leave lose reweigh keyspaces replace",
                             tree_text(faults->children[i], "kind"));
    for (size_t i = 0; moves && i < sizeof REPAIRS / sizeof REPAIRS[0]; i++) {
        if (draft_timing(draft, REPAIRS[i]) == 0)
            tree_set(tree_find(draft->tree, "cluster"), REPAIRS[i], "1s");
    }
}

/* No step does more than a few of the scheduler's largest slices. */
static void bound_steps(const struct draft *draft) {
    enum { ENTRIES_MAX = 4000, KIBIBYTES_MAX = 4000 };
    const struct tree *cost = tree_find(draft->tree, "cluster.work_cost");
    if (cost == NULL)
        tree_set(draft->tree, "expect.longest_step", NULL);
    else
        tree_set_nanoseconds(draft->tree, "expect.longest_step",
                             ENTRIES_MAX * tree_nanoseconds(cost, "entry") +
                                 KIBIBYTES_MAX * tree_nanoseconds(cost, "kibibyte"));
}

/* The daemon warns of such a cache. With a slow disk or processor, work that waits for one block at
 * a time then has no useful deadline. */
static bool has_tiny_cache(const struct draft *draft) {
    const char *cache = tree_text(draft->tree, "cluster.store.cache");
    return cache != NULL && shrink_says("0 1KiB 16KiB", cache);
}

/* A few drafts may leave the fault model, because no assertion may fail there either. */
static void choose_fault_model(const struct draft *draft) {
    enum { LEAVES_ONE_IN = 20 };
    const char *offset = tree_text(draft->tree, "seed_offset");
    bool may_leave = offset != NULL && hash64(bytes_of_text(offset)) % LEAVES_ONE_IN == 0;
    bool goes_back = tree_has_entry(draft->tree, "faults", "kind", "disk_rollback") ||
                     tree_has_entry(draft->tree, "faults", "kind", "disk_absent");
    tree_set(draft->tree, "expect.within_fault_model",
             !goes_back  ? NULL
             : may_leave ? "false"
                         : "true");
}

/* Replicas get time for many rounds of the slowest repair. Where the repairs that are switched on
 * are not enough, they need not agree at all, and the run does not wait for it. */
void draft_set_expectations(const struct draft *draft) {
    enum { ROUNDS = 60 };
    let_moves_end(draft);
    bound_steps(draft);
    choose_fault_model(draft);
    uint64_t exchange = draft_timing(draft, "anti_entropy_interval");
    uint64_t handoff = draft_timing(draft, "handoff_interval");
    uint64_t patience = 180 * SECOND + ROUNDS * (exchange > handoff ? exchange : handoff);
    bool converges = handoff > 0 && (exchange > 0 || hints_suffice(draft));
    tree_set_nanoseconds(draft->tree, "converge_within", converges ? patience : SECOND);
    tree_set(draft->tree, "expect.convergence", converges ? NULL : "off");
    tree_set(draft->tree, "expect.progress_suffices", has_tiny_cache(draft) ? "true" : NULL);
    tree_set(draft->tree, "expect.activity", "off");
}
