/* Many operations are often there only to fill something, or to keep something busy. A lever lets
 * each of them weigh more, so that a few do the same:
 *
 *     64 writes fill a memtable          1 write, and a value 64 times as large
 *                                        1 write, and a memtable 64 times as small
 *     writes keep a disk busy for 2 s    every 16th of them, and a disk 16 times as slow
 */
#include "engine/base/quantity.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#define MILLISECOND ((uint64_t)1000000)

/* What a scenario has when it says nothing. */
enum { VALUE_BYTES = 100, VALUE_BYTES_MAX = 1 << 20, PARTITIONS = 64 };
#define REQUEST_TIMEOUT (2000 * MILLISECOND)
#define SAMPLE_EVERY (100 * MILLISECOND)

/* A few operations fill nothing that is larger. */
enum { STORE_BYTES_MAX = 16 << 10 };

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
    for (uint32_t i = 0; operations != NULL && i < operations->count; i++) {
        struct tree *operation = operations->children[i];
        uint64_t size = size_under(operation, "size", VALUE_BYTES);
        bool writes = tree_text(operation, "put") != NULL || tree_text(operation, "set") != NULL;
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

static bool multiply(struct tree *tree, const char *path, uint32_t factor) {
    uint64_t before = tree_nanoseconds(tree, path);
    if (before > 0)
        tree_set_duration(tree, path, (struct duration){before * factor});
    return before > 0;
}

/* A mixture stays as it is: shrink_prolong_latency() makes a constant of it. */
static bool slow_down(struct tree *tree, const char *path, uint32_t factor) {
    struct tree *latency = tree_find(tree, path);
    if (latency == NULL)
        return false;
    (void)multiply(latency, "high", factor);
    return multiply(latency, "low", factor);
}

static bool slow_reads(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "disk.read_latency", factor);
}

static bool slow_writes(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "disk.write_latency", factor);
}

static bool slow_syncs(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "disk.sync_latency", factor);
}

static bool slow_links(struct tree *tree, uint32_t factor) {
    return slow_down(tree, "network.link.latency", factor);
}

static bool sync_less_often(struct tree *tree, uint32_t factor) {
    return multiply(tree, "cluster.store.sync_interval", factor);
}

static bool shorten(struct tree *tree, const char *path, uint64_t usual, uint32_t factor) {
    uint64_t before = tree_find(tree, path) == NULL ? usual : tree_nanoseconds(tree, path);
    if (before / factor < MILLISECOND)
        return false;
    tree_set_duration(tree, path, (struct duration){before / factor});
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

/* --- pulling ---------------------------------------------------------------------------------- */

bool shrink_pull(const struct shrinking *shrinking, struct tree *tree, enum lever lever,
                 uint32_t factor) {
    static bool (*const PULLS[LEVER_COUNT])(struct tree *,
                                            uint32_t) = {[LEVER_VALUES] = enlarge_values,
                                                         [LEVER_STORE] = shrink_store,
                                                         [LEVER_REQUESTS] = allow_fewer_requests,
                                                         [LEVER_PARTITIONS] = join_partitions,
                                                         [LEVER_READS] = slow_reads,
                                                         [LEVER_WRITES] = slow_writes,
                                                         [LEVER_SYNCS] = slow_syncs,
                                                         [LEVER_LINKS] = slow_links,
                                                         [LEVER_SYNC_INTERVAL] = sync_less_often,
                                                         [LEVER_TIMEOUT] = give_up_sooner,
                                                         [LEVER_SAMPLES] = sample_more_often};
    /* Oracles know what a cluster promises with any settings. A limit of a figure does not: a
     * sound cluster breaks it when it is slowed down enough, and only another build can tell. */
    bool is_limit = shrink_is_about_a_limit(shrinking);
    if (lever != LEVER_VALUES && is_limit && shrinking->passes_with == NULL)
        return false;
    enum oracle oracle = shrinking->outcome.reason.oracle;
    if (lever == LEVER_SAMPLES && oracle != ORACLE_FALSE_ABSENCE &&
        oracle != ORACLE_REPLICA_MONOTONE)
        return false;
    return PULLS[lever](tree, factor);
}
