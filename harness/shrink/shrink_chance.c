/* Writes out what the world would draw: constants in the place of latencies, and crashes that leave
 * nothing to chance. */
#include "harness/shrink/shrink.h"

#include <stdio.h>

enum { PATH_MAX_BYTES = 64 };

static bool is_constant(const struct tree *tree, const char *path) {
    const struct tree *found = tree_find(tree, path);
    return found != NULL && found->count == 1 && tree_text(found, "low") != NULL;
}

/* Returns whether that changes anything. */
static bool set_constant(struct tree *tree, const char *path, const char *low) {
    char inside[PATH_MAX_BYTES];
    if (is_constant(tree, path))
        return false;
    tree_set(tree, path, NULL);
    snprintf(inside, sizeof inside, "%s.low", path);
    tree_set(tree, inside, low);
    return true;
}

/* What a disk and the links take when they draw nothing. */
struct calm {
    const char *latency, *sync;
};

static bool calm_links(struct tree *tree, const struct calm *calm) {
    bool changes = tree_find(tree, "network.link.messages") != NULL;
    tree_set(tree, "network.link.messages", NULL);
    return set_constant(tree, "network.link.latency", calm->latency) || changes;
}

static bool calm_disks(struct tree *tree, const struct calm *calm) {
    bool changes = set_constant(tree, "disk.read_latency", "100us");
    changes |= set_constant(tree, "disk.write_latency", "50us");
    changes |= set_constant(tree, "disk.sync_latency", calm->sync);
    return changes;
}

static bool has_crash(const struct tree *tree) {
    const struct tree *faults = tree_find(tree, "faults");
    for (uint32_t i = 0; faults != NULL && i < faults->count; i++) {
        const char *kind = tree_text(faults->children[i], "kind");
        if (strcmp(kind, "crash") == 0 || strncmp(kind, "disk_", 5) == 0)
            return true;
    }
    return false;
}

static bool calm_crashes(struct tree *tree, const struct calm *calm) {
    (void)calm;
    if (tree_text(tree, "disk.unsynced") != NULL || !has_crash(tree))
        return false;
    tree_set(tree, "disk.unsynced", "lost");
    return true;
}

/* Seed 1 is what a case is run with when nothing is said. */
static void try_first_seed(struct shrinking *shrinking) {
    uint64_t before = shrinking->seed;
    shrinking->seed = 1;
    if (before != 1 && !shrink_try(shrinking, tree_copy(shrinking->tree)))
        shrinking->seed = before;
}

typedef bool calm_part(struct tree *tree, const struct calm *calm);

/* True as well when these parts are calm already. */
static bool try_calm(struct shrinking *shrinking, const struct calm *calm, calm_part *const *parts,
                     size_t count) {
    struct tree *tree = tree_copy(shrinking->tree);
    bool changes = false;
    for (size_t i = 0; i < count; i++)
        changes |= parts[i](tree, calm);
    if (changes && !shrink_is_over(shrinking))
        return shrink_try(shrinking, tree);
    tree_free(tree);
    return !changes;
}

void shrink_chance(struct shrinking *shrinking) {
    static calm_part *const PARTS[] = {calm_links, calm_disks, calm_crashes};
    enum { PART_COUNT = sizeof PARTS / sizeof PARTS[0] };
    /* The slower the disk, the more is under way when a node crashes. */
    static const struct calm CALM[] = {
        {"300us", "20ms"}, {"300us", "1ms"}, {"1ms", "1ms"}, {"5ms", "1ms"}};
    enum { CALM_COUNT = sizeof CALM / sizeof CALM[0] };
    bool is_calm = false;
    for (size_t i = !has_crash(shrinking->tree); i < CALM_COUNT && !is_calm; i++)
        is_calm = try_calm(shrinking, &CALM[i], PARTS, PART_COUNT);
    for (size_t i = 0; i < PART_COUNT && !is_calm; i++)
        (void)try_calm(shrinking, &CALM[1], &PARTS[i], 1);
    try_first_seed(shrinking);
}
