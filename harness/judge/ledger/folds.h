/* folds: which steps (generations.h) are in the base of a body.
 *
 * A base is only a time and a sum. The judge takes it for the shares that ended by that time, as
 * the node that made it held them. An update that this node lacked is in no base, and so is lost.
 *
 *     folds_add(generation, holding, body.base.until, &memory);     // where the base is made
 *     holding->fold = folds_find(generation, &body);                // wherever it is stored
 */
#ifndef DUNLIN_HARNESS_FOLDS_H
#define DUNLIN_HARNESS_FOLDS_H

#include "harness/judge/ledger/generations.h"

void folds_deinit(struct generation *generation);
/* Notes the base that a fold of the holding up to `until` must give. */
void folds_add(struct generation *generation, const struct holding *holding, struct timestamp until,
               struct arena *memory);
/* Null when the body has no base, or one that no fold gives. */
const struct fold *folds_find(const struct generation *generation, const struct body *body);

/* In all of these, a null fold stands for no base. */
bool fold_is_base(const struct fold *fold, struct body_base base);
/* Whether a join with the base drops the step's share, even if the base does not include it. */
bool fold_covers(const struct fold *fold, const struct step *step);
/* A join keeps the deadline of a share that it drops. Dates the holding by the update at `at`, if
 * that update set a deadline and the holding's base covers it. */
void fold_take_dating(const struct key_generations *key, const struct generation *generation,
                      struct timestamp at, struct holding *holding);

#endif
