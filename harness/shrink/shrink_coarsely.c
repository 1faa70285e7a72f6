/* Takes away large shares of the operations at once. A long run is costly to try, and a share of it
 * is cheap: all sixteenths together cost about as much as the whole. Where the failure hangs on
 * what the world draws, each share is tried with other seeds too. */
#include "engine/base/hash.h"
#include "harness/shrink/shrink.h"

enum { SEEDS_FEW = 4, SEEDS_MANY = 32 };

/* The operations are divided by their time, or by their key. One share stays, or goes. */
struct division {
    bool by_key;
    uint32_t shares;
    bool goes;
};

/* What leaves least comes first. */
static const struct division DIVISIONS[] = {
    {.shares = 16},
    {.shares = 4},
    {.by_key = true, .shares = 4},
    {.shares = 2},
    {.by_key = true, .shares = 2},
    {.shares = 4, .goes = true},
    {.shares = 8, .goes = true},
};

/* Null when that leaves all operations, or none. */
static struct tree *divided(const struct tree *tree, const struct division *division,
                            uint32_t share) {
    struct tree *less = tree_copy(tree);
    struct tree *operations = tree_find(less, "operations");
    uint32_t count = operations->count;
    for (uint32_t i = count; i-- > 0;) {
        struct bytes key = bytes_of_text(shrink_key_of(operations->children[i])->text);
        uint64_t own = division->by_key ? hash64_seeded(key, count) % division->shares
                                        : (uint64_t)i * division->shares / count;
        if ((own == share) == division->goes)
            tree_remove(operations, i);
    }
    if (operations->count > 0 && operations->count < count)
        return less;
    tree_free(less);
    return NULL;
}

/* The last share first: the failure is at the end. */
static bool try_divisions(struct shrinking *shrinking, uint64_t seeds) {
    for (size_t i = 0; i < sizeof DIVISIONS / sizeof DIVISIONS[0]; i++) {
        for (uint32_t share = DIVISIONS[i].shares; share-- > 0 && !shrink_is_over(shrinking);) {
            struct tree *less = divided(shrinking->tree, &DIVISIONS[i], share);
            if (less != NULL && shrink_try_seeds(shrinking, less, seeds))
                return true;
        }
    }
    return false;
}

/* Other seeds make the divisions several times as costly. So guesses come between, and get twice
 * the time that the divisions took. */
static bool divide(struct shrinking *shrinking, uint64_t left, uint64_t seeds) {
    uint64_t begun = shrinking->cpu_nanoseconds;
    return shrink_size(shrinking).operations > left &&
           (try_divisions(shrinking, 0) ||
            shrink_guess_anew(shrinking, 2 * (shrinking->cpu_nanoseconds - begun)) ||
            try_divisions(shrinking, SEEDS_FEW) ||
            (seeds > SEEDS_FEW && try_divisions(shrinking, seeds)));
}

void shrink_coarsely(struct shrinking *shrinking) {
    shrink_to_named_keys(shrinking, SEEDS_FEW);
    while (divide(shrinking, SHRINK_OPERATIONS_MANY, SEEDS_FEW)) {
        shrink_faults(shrinking);
        shrink_long_gaps(shrinking);
    }
}

void shrink_by_other_seeds(struct shrinking *shrinking) {
    while (divide(shrinking, SHRINK_OPERATIONS_FEW, SEEDS_MANY))
        shrink_long_gaps(shrinking);
}
