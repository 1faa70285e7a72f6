#include "harness/explore/corpus.h"

#include "engine/base/list.h"
#include "harness/explore/corpus_files.h"

#include <stdlib.h>

enum {
    SIGHTINGS_KEPT = 32,
    CONTESTANTS_MAX = 16,
    RUNS_PER_TURN = 4, /* a turn makes a feature as much less rare as so many runs that have it */
};

struct slot {
    struct corpus_entry *keeper;
    uint64_t runs;
};

struct corpus {
    const char *directory;
    bool is_broken;
    uint32_t size;
    uint64_t mark_hits[MARK_COUNT];
    LIST_OF(uint32_t) seen[FEATURE_FAMILIES];
    struct slot slots[FEATURE_SLOTS];
};

struct corpus *corpus_create(const char *directory) {
    struct corpus *corpus = calloc(1, sizeof *corpus);
    CHECK(corpus != NULL);
    corpus->directory = directory;
    return corpus;
}

/* The entry keeps one feature less. */
static void release(struct corpus *corpus, struct corpus_entry *entry) {
    if (--entry->kept > 0)
        return;
    if (corpus->directory != NULL)
        corpus_file_remove(corpus->directory, buffer_bytes(&entry->text));
    corpus->size--;
    buffer_deinit(&entry->text);
    free(entry->sightings);
    free(entry);
}

void corpus_destroy(struct corpus *corpus) {
    corpus->directory = NULL; /* the files stay */
    for (uint32_t family = 0; family < FEATURE_FAMILIES; family++) {
        for (uint32_t i = 0; i < corpus->seen[family].count; i++)
            release(corpus, corpus->slots[corpus->seen[family].items[i]].keeper);
        LIST_DEINIT(&corpus->seen[family]);
    }
    free(corpus);
}

/* --- admission -------------------------------------------------------------------------------- */

void corpus_count_marks(struct corpus *corpus, const struct features *features) {
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++)
        corpus->mark_hits[mark] += features->has_mark[mark];
}

/* By the runs that had the mark, and then by those that had it after the same fault. */
static int compare_rarity(const void *left, const void *right, void *context) {
    const struct sighting *a = left, *b = right;
    const struct corpus *corpus = context;
    const uint64_t keys[][2] = {{corpus->mark_hits[a->mark], corpus->mark_hits[b->mark]},
                                {a->mark, b->mark},
                                {corpus->slots[a->feature].runs, corpus->slots[b->feature].runs},
                                {a->feature, b->feature}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (keys[i][0] != keys[i][1])
            return keys[i][0] < keys[i][1] ? -1 : 1;
    }
    return 0;
}

/* Returns how many: one for each of the rarest marks. */
static uint32_t sort_sightings(struct corpus *corpus, const struct features *features,
                               struct sighting sorted[FEATURE_SIGHTINGS_MAX]) {
    uint32_t count = 0;
    memcpy(sorted, features->sightings, features->sighting_count * sizeof *sorted);
    qsort_r(sorted, features->sighting_count, sizeof *sorted, compare_rarity, corpus);
    for (uint32_t i = 0; i < features->sighting_count && count < SIGHTINGS_KEPT; i++) {
        if (count == 0 || sorted[i].mark != sorted[count - 1].mark)
            sorted[count++] = sorted[i];
    }
    return count;
}

static struct corpus_entry *add_entry(struct corpus *corpus, struct bytes text,
                                      const struct features *features, uint64_t cost) {
    struct sighting sorted[FEATURE_SIGHTINGS_MAX];
    uint32_t count = sort_sightings(corpus, features, sorted);
    struct corpus_entry *entry = malloc(sizeof *entry);
    struct sighting *kept = calloc(count + 1, sizeof *kept);
    CHECK(entry != NULL && kept != NULL);
    memcpy(kept, sorted, count * sizeof *kept);
    *entry = (struct corpus_entry){.cost = cost, .sighting_count = count, .sightings = kept};
    buffer_append(&entry->text, text);
    corpus->size++;
    if (corpus->directory != NULL && !corpus->is_broken)
        corpus->is_broken = !corpus_file_save(corpus->directory, text);
    return entry;
}

bool corpus_offer(struct corpus *corpus, struct bytes text, const struct features *features,
                  uint64_t cost) {
    struct corpus_entry *entry = NULL;
    bool is_known = false;
    for (uint32_t i = 0; i < features->count; i++) {
        uint32_t feature = features->items[i];
        struct slot *slot = &corpus->slots[feature];
        struct corpus_entry *former = slot->keeper;
        slot->runs++;
        /* For a small saving a keeper is not replaced: the corpus would never rest. */
        if (former != NULL && former->cost < 2 * cost) {
            is_known = is_known ||
                       (former->cost == cost && bytes_equal(buffer_bytes(&former->text), text));
            continue;
        }
        entry = entry != NULL ? entry : add_entry(corpus, text, features, cost);
        entry->kept++;
        slot->keeper = entry;
        if (former != NULL)
            release(corpus, former);
        else
            *LIST_ADD(&corpus->seen[feature / FEATURE_SLOTS_PER_FAMILY]) = feature;
    }
    return entry != NULL || is_known;
}

/* --- turns ------------------------------------------------------------------------------------ */

/* Each family gets as many turns, however many features it has. Mutants of a keeper mostly have its
 * feature too, so no feature stays the rarest for long. */
const struct corpus_entry *corpus_choose(struct corpus *corpus, struct prng *prng) {
    CHECK(corpus->size > 0);
    uint32_t family = prng_below(prng, FEATURE_FAMILIES);
    while (corpus->seen[family].count == 0)
        family = (family + 1) % FEATURE_FAMILIES;
    struct slot *best = NULL;
    for (uint32_t left = 2 + prng_below(prng, CONTESTANTS_MAX - 1); left > 0; left--) {
        uint32_t feature = corpus->seen[family].items[prng_below(prng, corpus->seen[family].count)];
        struct slot *slot = &corpus->slots[feature];
        if (best == NULL || slot->runs * slot->keeper->cost < best->runs * best->keeper->cost)
            best = slot;
    }
    CHECK(best != NULL);
    best->runs += RUNS_PER_TURN;
    return best->keeper;
}

/* --- figures ---------------------------------------------------------------------------------- */

uint32_t corpus_size(const struct corpus *corpus) {
    return corpus->size;
}

uint32_t corpus_feature_count(const struct corpus *corpus) {
    uint32_t count = 0;
    for (uint32_t family = 0; family < FEATURE_FAMILIES; family++)
        count += corpus->seen[family].count;
    return count;
}

uint64_t corpus_runs_with_mark(const struct corpus *corpus, enum mark mark) {
    return corpus->mark_hits[mark];
}

uint32_t corpus_mark_count(const struct corpus *corpus) {
    uint32_t count = 0;
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++)
        count += corpus->mark_hits[mark] > 0;
    return count;
}

bool corpus_is_broken(const struct corpus *corpus) {
    return corpus->is_broken;
}
