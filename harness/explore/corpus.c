#include "harness/explore/corpus.h"

#include "engine/base/list.h"
#include "harness/explore/corpus_files.h"

#include <stdlib.h>

enum { SIGHTINGS_KEPT = 32 };

struct corpus {
    const char *directory;
    bool is_broken;
    uint32_t size;
    uint64_t mark_hits[MARK_COUNT];
    LIST_OF(uint32_t) seen; /* features */
    struct corpus_entry *keepers[FEATURE_SLOTS];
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
    for (uint32_t i = 0; i < corpus->seen.count; i++)
        release(corpus, corpus->keepers[corpus->seen.items[i]]);
    LIST_DEINIT(&corpus->seen);
    free(corpus);
}

/* --- admission -------------------------------------------------------------------------------- */

void corpus_count_marks(struct corpus *corpus, const struct features *features) {
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++)
        corpus->mark_hits[mark] += features->hits[mark] > 0;
}

static int compare_rarity(const void *left, const void *right, void *context) {
    const struct sighting *a = left, *b = right;
    const uint64_t *runs = context;
    if (runs[a->mark] != runs[b->mark])
        return runs[a->mark] < runs[b->mark] ? -1 : 1;
    return a->mark - b->mark;
}

/* Returns how many are kept: those of the rarest marks. */
static uint32_t sort_sightings(struct corpus *corpus, const struct features *features,
                               struct sighting sorted[MARK_COUNT]) {
    uint32_t count = 0;
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++) {
        if (features->sightings[mark].at > 0)
            sorted[count++] = features->sightings[mark];
    }
    qsort_r(sorted, count, sizeof *sorted, compare_rarity, corpus->mark_hits);
    return count < SIGHTINGS_KEPT ? count : SIGHTINGS_KEPT;
}

static struct corpus_entry *add_entry(struct corpus *corpus, struct bytes text,
                                      const struct features *features, uint64_t cost) {
    struct sighting sorted[MARK_COUNT];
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
        struct corpus_entry *former = corpus->keepers[feature];
        /* For a small saving a keeper is not replaced: the corpus would never rest. */
        if (former != NULL && former->cost < 2 * cost) {
            is_known = is_known ||
                       (former->cost == cost && bytes_equal(buffer_bytes(&former->text), text));
            continue;
        }
        entry = entry != NULL ? entry : add_entry(corpus, text, features, cost);
        entry->kept++;
        corpus->keepers[feature] = entry;
        if (former != NULL)
            release(corpus, former);
        else
            *LIST_ADD(&corpus->seen) = feature;
    }
    return entry != NULL || is_known;
}

const struct corpus_entry *corpus_choose(const struct corpus *corpus, struct prng *prng) {
    CHECK(corpus->size > 0);
    return corpus->keepers[corpus->seen.items[prng_below(prng, corpus->seen.count)]];
}

/* --- figures ---------------------------------------------------------------------------------- */

uint32_t corpus_size(const struct corpus *corpus) {
    return corpus->size;
}

uint32_t corpus_feature_count(const struct corpus *corpus) {
    return corpus->seen.count;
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
