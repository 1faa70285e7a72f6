/* candidates: what the search runs next. There are seven streams, and each has a share of the work:
 *
 *     kept       entries of earlier searches, each once
 *     given      the given scenarios on fresh seeds, with their own expectations, if they are cheap
 *     drawn      those of them in a folder named `drawn`, each in turn, whatever they cost
 *     cut down   the given scenarios as drafts
 *     dense      tiny scenarios that are drawn anew
 *     mutants    of the corpus
 *     storms     a steady load and many short faults, drawn anew (storm.h)
 *
 * The next candidate is from the stream that is furthest behind its share. Work is counted in
 * events, so an expensive scenario waits long for its next turn, on every machine alike.
 *
 *     candidates_next(candidates, &candidate);
 *     ... run candidate.text with seed 1 ...
 *     candidates_charge(candidates, &candidate, cost);
 */
#ifndef DUNLIN_HARNESS_CANDIDATES_H
#define DUNLIN_HARNESS_CANDIDATES_H

#include "harness/explore/corpus.h"
#include "harness/explore/inputs.h"
#include "harness/explore/storm.h"

enum stream {
    STREAM_KEPT,
    STREAM_GIVEN,
    STREAM_DRAWN,
    STREAM_CUT_DOWN,
    STREAM_DENSE,
    STREAM_MUTANTS,
    STREAM_STORMS,
    STREAMS,
};

const char *stream_name(enum stream stream);

struct candidate {
    struct buffer text;
    enum stream stream;
    const char *path;             /* the file that the candidate comes from; null: none */
    struct storm_choices choices; /* of a storm */
};

struct candidates;

/* Borrows `corpus` and `inputs`, which it shuffles. Other streams share what the storms leave. */
struct candidates *candidates_create(struct inputs *inputs, struct corpus *corpus, uint64_t seed,
                                     uint64_t shard, uint64_t storm_percent);
void candidates_destroy(struct candidates *candidates);
void candidates_next(struct candidates *candidates, struct candidate *candidate);
void candidates_charge(struct candidates *candidates, const struct candidate *candidate,
                       uint64_t cost);
/* The number of kept entries that were damaged. */
uint32_t candidates_damaged(const struct candidates *candidates);

#endif
