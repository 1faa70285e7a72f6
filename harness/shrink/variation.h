/* variation: changes a case by chance, as a person does who wonders whether less would do. Most
 * variations spoil the failure. Some make it likelier, and then fewer operations show it.
 *
 *     who      an operation goes through another node or client; a fault hits another node
 *     what     an operation gets another key or size, or does what another one does
 *     when     an entry comes close to another one; gaps grow or shrink
 *     where    fewer nodes; other latencies; a lever is pulled (shrink_levers.c)
 *
 * None adds an entry. What comes out need not be a scenario: then its trial does not fail.
 *
 *     struct variation variation = {.shrinking = shrinking, .prng = &prng, .tree = tree};
 *     variation_crop(&variation);
 *     variation_apply(&variation);
 *     timeline_mend(tree);
 */
#ifndef DUNLIN_HARNESS_VARIATION_H
#define DUNLIN_HARNESS_VARIATION_H

#include "engine/base/prng.h"
#include "harness/shrink/shrink.h"

struct variation {
    const struct shrinking *shrinking;
    struct prng *prng;
    struct tree *tree;         /* is changed */
    const struct tree *models; /* operations of the first run */
};

/* One of the changes above. */
void variation_apply(const struct variation *variation);
/* Makes a case cheap to try: faults far from the operations go, and idle time, and some nodes. */
void variation_crop(const struct variation *variation);
/* Several levers at once, each by about this factor. */
void variation_pull_levers(const struct variation *variation, uint32_t about);

uint32_t variation_draw(const struct variation *variation, uint32_t choices);

/* --- of times (variation_times.c) ------------------------------------------------------------- */

/* From 50 us to some seconds, each order of magnitude as often as the others. */
uint64_t variation_draw_span(const struct variation *variation);
void variation_move_entry(const struct variation *variation);
void variation_move_operations(const struct variation *variation);
void variation_change_gap(const struct variation *variation);
void variation_scale_gaps(const struct variation *variation);
void variation_change_lasting(const struct variation *variation);
/* One entry, or some that follow each other. */
void variation_drop_entries(const struct variation *variation);
void variation_drop_far_faults(const struct variation *variation);
void variation_drop_idle_time(const struct variation *variation);

#endif
