#include "harness/judge/ledger/folds.h"

/* NOLINTBEGIN(bugprone-sizeof-expression): the items of the lists are pointers. */

void folds_deinit(struct generation *generation) {
    for (uint32_t i = 0; i < generation->folds.count; i++)
        LIST_DEINIT(&generation->folds.items[i]->tips);
    LIST_DEINIT(&generation->folds);
}

bool fold_is_base(const struct fold *fold, struct body_base base) {
    struct body_base own = fold == NULL ? (struct body_base){0} : fold->base;
    return own.until.value == base.until.value && own.sum == base.sum;
}

bool fold_covers(const struct fold *fold, const struct step *step) {
    struct timestamp end = step->until.value != 0 ? step->until : actor_birth(step->actor);
    return fold != NULL && !timestamp_is_later(end, fold->base.until);
}

void folds_add(struct generation *generation, const struct holding *holding, struct timestamp until,
               struct arena *memory) {
    const struct fold *before = holding->fold;
    if (!timestamp_is_later(until, before == NULL ? (struct timestamp){0} : before->base.until))
        return;
    struct fold *fold = arena_allocate(memory, sizeof *fold);
    *fold = (struct fold){.base = {.until = until, .sum = before == NULL ? 0 : before->base.sum},
                          .before = before,
                          .dating = before == NULL ? (struct dating){0} : before->dating};
    for (uint32_t i = 0; i < holding->tips.count; i++) {
        const struct step *tip = holding->tips.items[i];
        if (!fold_covers(fold, tip))
            continue;
        *LIST_ADD(&fold->tips) = tip;
        fold->base.sum += tip->sum;
        if (dating_is_later(tip->dating, fold->dating))
            fold->dating = tip->dating;
    }
    *LIST_ADD(&generation->folds) = fold;
}

/* NOLINTEND(bugprone-sizeof-expression) */

/* Two folds give one base if they differ only in updates that add nothing. A body that lacks the
 * deadline of one has the other. */
const struct fold *folds_find(const struct generation *generation, const struct body *body) {
    const struct fold *found = NULL;
    for (uint32_t i = generation->folds.count; i-- > 0;) {
        if (!fold_is_base(generation->folds.items[i], body->base))
            continue;
        found = generation->folds.items[i];
        if (!timestamp_is_later(found->dating.at, body->deadline_at))
            break;
    }
    return found;
}

void fold_take_dating(const struct key_generations *key, const struct generation *generation,
                      struct timestamp at, struct holding *holding) {
    if (holding->fold == NULL)
        return;
    for (uint32_t i = 0; i < key->effects.count; i++) {
        for (const struct step *step = key->effects.items[i].steps; step; step = step->beside) {
            if (step->generation == generation && step->dating.at.value == at.value &&
                fold_covers(holding->fold, step) && dating_is_later(step->dating, holding->dating))
                holding->dating = step->dating;
        }
    }
}
