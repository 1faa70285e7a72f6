/* Many operations are often there only to fill something, or to keep something busy. A lever lets
 * each of them weigh more, so that a few do the same:
 *
 *     64 writes fill a memtable          1 write, and a value 64 times as large
 *                                        1 write, and a memtable 64 times as small
 *     writes keep a disk busy for 2 s    every 16th of them, and a disk 16 times as slow
 */
#include "engine/base/quantity.h"
#include "harness/shrink/guess.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

#include <stdio.h>

/* What a scenario has when it says nothing. */
enum { VALUE_BYTES = 100, VALUE_BYTES_MAX = 1 << 20, PARTITIONS = 64 };
#define REQUEST_TIMEOUT (2000 * MILLISECOND)
#define SAMPLE_EVERY (100 * MILLISECOND)

/* With a shorter request_timeout the oracle of availability expects nothing. */
#define JUDGED_TIMEOUT_MIN (200 * MILLISECOND)

/* No time grows beyond this. Oracles give a node one second for the several writes and syncs that
 * make a write durable, so these stay shorter. */
#define SLOWEST (2 * SECOND)
#define SLOWEST_WRITING (100 * MILLISECOND)

/* With more, a trial is slow. */
enum { ALL_VALUES_BYTES_MAX = 8 << 20 };

/* A few operations fill nothing that is larger. */
enum { STORE_BYTES_MAX = 16 << 10 };

/* A block of this size holds one entry, so a smaller one would change nothing. */
enum { BLOCK_BYTES_MIN = 32 };

static uint64_t size_under(const struct tree *tree, const char *path, uint64_t otherwise) {
    const char *text = tree_text(tree, path);
    uint64_t size;
    return text != NULL && quantity_parse_size(bytes_of_text(text), &size) ? size : otherwise;
}

static bool divide(struct tree *tree, const char *path, uint64_t before, uint32_t factor) {
    if (before > 1)
        tree_set_number(tree, path, before > factor ? before / factor : 1);
    return before > 1;
}

/* --- what clients do -------------------------------------------------------------------------- */

static bool enlarge_values(struct tree *tree, uint32_t factor) {
    const struct tree *operations = tree_find(tree, "operations");
    uint64_t most = size_under(tree, "cluster.limits.value", VALUE_BYTES_MAX);
    bool changes = false;
    if (operations != NULL && operations->count > ALL_VALUES_BYTES_MAX / most)
        most = ALL_VALUES_BYTES_MAX / operations->count;
    for (uint32_t i = 0; operations != NULL && i < operations->count; i++) {
        struct tree *operation = operations->children[i];
        uint64_t size = size_under(operation, "size", VALUE_BYTES);
        bool writes = shrink_has_value(operation);
        if (writes && size < most)
            tree_set_number(operation, "size", size * factor < most ? size * factor : most);
        changes |= writes && size < most;
    }
    /* What clients write repeats itself, and would take hardly any room in a table. */
    if (changes)
        tree_set(tree, "cluster.store.compression", "none");
    return changes;
}

/* --- room ------------------------------------------------------------------------------------- */

static bool divide_size(struct tree *tree, const char *path, uint32_t factor) {
    uint64_t size = size_under(tree, path, STORE_BYTES_MAX);
    return divide(tree, path, size < STORE_BYTES_MAX ? size : STORE_BYTES_MAX, factor);
}

static bool shrink_store(struct tree *tree, uint32_t factor) {
    bool changes = divide_size(tree, "cluster.store.memtable", factor);
    changes |= divide_size(tree, "cluster.store.cache", factor);
    changes |= divide_size(tree, "cluster.store.block", factor);
    if (size_under(tree, "cluster.store.block", 0) < BLOCK_BYTES_MIN)
        tree_set_number(tree, "cluster.store.block", BLOCK_BYTES_MIN);
    return changes;
}

/* A failure can hang on this limit only where the scenario has lowered it. */
static bool allow_fewer_requests(struct tree *tree, uint32_t factor) {
    static const char PATH[] = "cluster.limits.requests";
    return divide(tree, PATH, size_under(tree, PATH, 0), factor);
}

/* So more of the keys that are left share a tree. */
static bool join_partitions(struct tree *tree, uint32_t factor) {
    static const char PATH[] = "cluster.partitions";
    return divide(tree, PATH, size_under(tree, PATH, PARTITIONS), factor);
}

/* --- time ------------------------------------------------------------------------------------- */

static bool multiply(struct tree *tree, const char *path, uint32_t factor, uint64_t most) {
    uint64_t before = tree_nanoseconds(tree, path);
    bool grows = before > 0 && before * factor <= most;
    if (grows)
        tree_set_nanoseconds(tree, path, before * factor);
    return grows;
}

/* A mixture stays as it is: shrink_prolong_latency() makes a constant of it. */
static bool slow_down(struct tree *tree, const char *path, uint32_t factor, uint64_t most) {
    struct tree *latency = tree_find(tree, path);
    if (latency == NULL)
        return false;
    return (tree_text(latency, "high") == NULL || multiply(latency, "high", factor, most)) &&
           multiply(latency, "low", factor, most);
}

static bool slow_reads(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "disk.read_latency", factor, SLOWEST);
}

static bool slow_writes(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "disk.write_latency", factor, SLOWEST_WRITING);
}

static bool slow_syncs(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "disk.sync_latency", factor, SLOWEST_WRITING);
}

static bool slow_links(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "network.link.latency", factor, SLOWEST);
}

static bool sync_less_often(struct tree *tree, uint32_t factor) {
    return multiply(tree, "cluster.store.sync_interval", factor, SLOWEST);
}

static bool shorten(struct tree *tree, const char *path, uint64_t usual, uint32_t factor) {
    uint64_t before = tree_find(tree, path) == NULL ? usual : tree_nanoseconds(tree, path);
    if (before / factor < MILLISECOND)
        return false;
    tree_set_nanoseconds(tree, path, before / factor);
    return true;
}

/* A load that must outlast a request may be shorter then. */
static bool give_up_sooner(struct tree *tree, uint32_t factor) {
    return shorten(tree, "cluster.request_timeout", REQUEST_TIMEOUT, factor);
}

/* Some oracles know what a replica holds only from samples, and a short run has few of them. */
static bool sample_more_often(struct tree *tree, uint32_t factor) {
    return shorten(tree, "expect.sample_every", SAMPLE_EVERY, factor < 64 ? factor : 64);
}

/* --- latencies -------------------------------------------------------------------------------- */

static const char *const LATENCIES[LATENCY_COUNT] = {"disk.read_latency", "disk.write_latency",
                                                     "disk.sync_latency", "network.link.latency"};

void shrink_set_latency(struct tree *tree, enum latency which, uint64_t nanoseconds) {
    char low[64];
    snprintf(low, sizeof low, "%s.low", LATENCIES[which]);
    tree_set(tree, LATENCIES[which], NULL);
    tree_set_nanoseconds(tree, low, nanoseconds);
}

/* The longest time that is named in a distribution. */
static uint64_t longest_in(const struct tree *tree) {
    struct duration longest = {0};
    if (tree->kind == TREE_TEXT && !quantity_parse_duration(bytes_of_text(tree->text), &longest))
        return 0;
    for (uint32_t i = 0; i < tree->count; i++) {
        uint64_t inside = longest_in(tree->children[i]);
        longest.nanoseconds = inside > longest.nanoseconds ? inside : longest.nanoseconds;
    }
    return longest.nanoseconds;
}

void shrink_prolong_latency(struct tree *tree, enum latency which, uint64_t part) {
    const struct tree *drawn = tree_find(tree, LATENCIES[which]);
    if (drawn != NULL && (drawn->count > 1 || tree_text(drawn, "low") == NULL))
        shrink_set_latency(tree, which, longest_in(drawn) / part);
}

/* --- pulling ---------------------------------------------------------------------------------- */

bool shrink_may(const struct shrinking *shrinking, enum liberty liberty) {
    const struct reason *reason = &shrinking->outcome.reason;
    if (shrinking->passes_with != NULL || reason->is_check)
        return true;
    const struct tree *expect =
        shrinking->tree == NULL ? NULL : tree_find(shrinking->tree, "expect");
    bool is_asked_for = expect != NULL && tree_find(expect, oracle_name(reason->oracle)) != NULL;
    return reason->oracle != ORACLE_FIGURES && reason->oracle != ORACLE_OBJECTIVES &&
           !(liberty == LIBERTY_PLACES && is_asked_for) &&
           !(liberty == LIBERTY_SLOWNESS && reason->oracle == ORACLE_CONVERGENCE) &&
           !(liberty == LIBERTY_BURDEN && reason->oracle == ORACLE_AVAILABILITY);
}

bool shrink_pull(const struct shrinking *shrinking, struct tree *tree, enum lever lever,
                 uint32_t factor) {
    static const struct {
        bool (*pull)(struct tree *tree, uint32_t factor);
        enum liberty needs;
    } LEVERS[LEVER_COUNT] = {[LEVER_VALUES] = {enlarge_values, LIBERTY_BURDEN},
                             [LEVER_STORE] = {shrink_store, LIBERTY_BURDEN},
                             [LEVER_REQUESTS] = {allow_fewer_requests, LIBERTY_CIRCUMSTANCES},
                             [LEVER_PARTITIONS] = {join_partitions, LIBERTY_CIRCUMSTANCES},
                             [LEVER_READS] = {slow_reads, LIBERTY_SLOWNESS},
                             [LEVER_WRITES] = {slow_writes, LIBERTY_SLOWNESS},
                             [LEVER_SYNCS] = {slow_syncs, LIBERTY_SLOWNESS},
                             [LEVER_LINKS] = {slow_links, LIBERTY_SLOWNESS},
                             [LEVER_SYNC_INTERVAL] = {sync_less_often, LIBERTY_SLOWNESS},
                             [LEVER_TIMEOUT] = {give_up_sooner, LIBERTY_SLOWNESS},
                             [LEVER_SAMPLES] = {sample_more_often, LIBERTY_CIRCUMSTANCES}};
    enum oracle oracle = shrinking->outcome.reason.oracle;
    if (lever == LEVER_SAMPLES && oracle != ORACLE_FALSE_ABSENCE &&
        oracle != ORACLE_REPLICA_MONOTONE)
        return false;
    if (!shrink_may(shrinking, LEVERS[lever].needs) || !LEVERS[lever].pull(tree, factor))
        return false;
    if (lever == LEVER_TIMEOUT && oracle == ORACLE_AVAILABILITY &&
        tree_nanoseconds(tree, "cluster.request_timeout") < JUDGED_TIMEOUT_MIN)
        tree_set_nanoseconds(tree, "cluster.request_timeout", JUDGED_TIMEOUT_MIN);
    return true;
}

void shrink_shorten_log(const struct shrinking *shrinking, struct tree *tree) {
    if (shrink_may(shrinking, LIBERTY_CIRCUMSTANCES) &&
        tree_find(tree, "cluster.store.log_segment") == NULL)
        tree_set(tree, "cluster.store.log_segment", "256KiB");
}

/* --- releasing -------------------------------------------------------------------------------- */

static void release_settings(struct shrinking *shrinking) {
    static const char *const PATHS[] = {"cluster.store.log_segment", "cluster.store.compression",
                                        "cluster.store.block",       "cluster.store.cache",
                                        "cluster.store.memtable",    "cluster.store.sync_interval",
                                        "cluster.limits.requests",   "cluster.partitions",
                                        "cluster.request_timeout",   "expect.sample_every"};
    for (size_t i = 0; i < sizeof PATHS / sizeof PATHS[0] && !shrink_is_over(shrinking); i++) {
        const char *first = tree_text(shrinking->first_run->frame, PATHS[i]);
        const char *now = tree_text(shrinking->tree, PATHS[i]);
        if (now == NULL || (first != NULL && strcmp(first, now) == 0))
            continue;
        struct tree *changed = tree_copy(shrinking->tree);
        tree_set(changed, PATHS[i], first);
        if (tree_count(changed, "cluster.store") == 0)
            tree_set(changed, "cluster.store", NULL);
        (void)shrink_try(shrinking, changed);
    }
}

static void release_latencies(struct shrinking *shrinking) {
    static const uint64_t USUAL[LATENCY_COUNT] = {100000, 50000, MILLISECOND, 300000};
    for (uint32_t i = 0; i < LATENCY_COUNT && !shrink_is_over(shrinking); i++) {
        const struct tree *latency = tree_find(shrinking->tree, LATENCIES[i]);
        if (latency != NULL && latency->count == 1 && longest_in(latency) == USUAL[i])
            continue;
        struct tree *changed = tree_copy(shrinking->tree);
        shrink_set_latency(changed, (enum latency)i, USUAL[i]);
        (void)shrink_try(shrinking, changed);
    }
}

void shrink_release_levers(struct shrinking *shrinking) {
    release_settings(shrinking);
    release_latencies(shrinking);
}
