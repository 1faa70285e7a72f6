/* corpus: for each feature that any run had, the cheapest scenario that has it.
 *
 * A scenario stays as long as it keeps some feature. Costs are counted in events, never in time, so
 * the same runs make the same corpus.
 *
 *     struct corpus *corpus = corpus_create("out/corpus");        // null: nothing is written
 *     corpus_offer(corpus, text, features, cost);
 *     const struct corpus_entry *parent = corpus_choose(corpus, &prng);
 */
#ifndef DUNLIN_HARNESS_CORPUS_H
#define DUNLIN_HARNESS_CORPUS_H

#include "engine/base/prng.h"
#include "harness/explore/features.h"

struct corpus_entry {
    struct buffer text;
    uint64_t cost;
    uint32_t kept; /* number of features for which this entry is the cheapest */
    uint32_t sighting_count;
    struct sighting *sightings; /* of its rarest marks */
};

struct corpus;

struct corpus *corpus_create(const char *directory);
void corpus_destroy(struct corpus *corpus);

/* Counts the marks of a run, whatever becomes of its scenario. */
void corpus_count_marks(struct corpus *corpus, const struct features *features);
/* Copies the scenario if it has a new feature, or reaches a known one at a much lower cost. True
 * when a scenario with this text is in the corpus now. */
bool corpus_offer(struct corpus *corpus, struct bytes text, const struct features *features,
                  uint64_t cost);
/* The entry for a random feature; valid until the next offer. The corpus must not be empty. */
const struct corpus_entry *corpus_choose(const struct corpus *corpus, struct prng *prng);

uint32_t corpus_size(const struct corpus *corpus);
uint32_t corpus_feature_count(const struct corpus *corpus);
uint64_t corpus_runs_with_mark(const struct corpus *corpus, enum mark mark);
uint32_t corpus_mark_count(const struct corpus *corpus);
/* Whether a file could not be written. After that, no more files are written. */
bool corpus_is_broken(const struct corpus *corpus);

#endif
