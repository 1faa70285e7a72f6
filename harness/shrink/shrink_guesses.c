/* Guesses at a small case, many times. Where a failure hangs on a race, no share of a long run
 * fails: each operation that goes shifts the others. But a run of a few operations costs almost
 * nothing, so hundreds of them can be tried, at other times and with other seeds.
 *
 *     the run     k1 k7 k3 k9 k3 k2 k5 k3 k8 k1        k3 has failed, or the verdict names it
 *     a guess           k3          k5 k3              it, an earlier one of its key, a neighbour
 *     another                       k3 --> k3          the last one a little later
 */
#include "engine/base/list.h"
#include "engine/base/prng.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#include <stdlib.h>

#define SECOND ((uint64_t)1000000000)

enum { SEEDS = 64, GUESSED_MAX = 48, SHIFT_LEAST = 50000, SHIFT_DOUBLINGS = 14 };

struct guessing {
    struct shrinking *shrinking;
    struct tree *frame; /* all but the operations */
    const struct tree *operations;
    LIST_OF(uint32_t) suspects; /* places of operations */
    bool is_bold;               /* values may grow, and latencies */
    struct prng prng;
};

static uint32_t draw(struct guessing *guessing, uint32_t choices) {
    return prng_below(&guessing->prng, choices);
}

static const char *key_at(const struct guessing *guessing, uint32_t place) {
    return shrink_key_of(guessing->operations->children[place])->text;
}

/* --- which operations ------------------------------------------------------------------------- */

/* Those that failed, and those whose key the verdict names. */
static void find_suspects(struct guessing *guessing) {
    const struct written_operations *log = trial_operations(guessing->shrinking->laboratory);
    for (uint32_t i = 0; i < log->failed_count; i++)
        *LIST_ADD(&guessing->suspects) = log->failed[i];
    for (uint32_t i = 0; i < guessing->operations->count; i++) {
        if (shrink_says(guessing->shrinking->outcome.sentence, key_at(guessing, i)))
            *LIST_ADD(&guessing->suspects) = i;
    }
}

/* A suspect, one of the last operations, or any. */
static uint32_t draw_focus(struct guessing *guessing) {
    uint32_t count = guessing->operations->count, kind = draw(guessing, 4);
    if (kind < 2 && guessing->suspects.count > 0)
        return guessing->suspects.items[draw(guessing, guessing->suspects.count)];
    return count - 1 - draw(guessing, kind == 3 ? count : 1 + (count >> draw(guessing, 10)) / 2);
}

static int compare_places(const void *left, const void *right) {
    uint32_t a = *(const uint32_t *)left, b = *(const uint32_t *)right;
    return (a > b) - (a < b);
}

/* The focus, earlier operations on its key and on others, and its neighbours in time.
 * Returns how many; some may be there twice. */
static uint32_t draw_places(struct guessing *guessing, uint32_t places[GUESSED_MAX]) {
    uint32_t focus = draw_focus(guessing), count = 0;
    uint32_t of_key = 1u << draw(guessing, 5), one_in = 1u << 2 * draw(guessing, 2);
    places[count++] = focus;
    for (uint32_t i = focus; i-- > 0 && count < of_key;) {
        if (strcmp(key_at(guessing, i), key_at(guessing, focus)) == 0 &&
            draw(guessing, one_in) == 0)
            places[count++] = i;
    }
    uint32_t before = draw(guessing, 2) << draw(guessing, 5);
    for (uint32_t i = 1; i <= before && i <= focus; i++)
        places[count++] = focus - i;
    for (uint32_t i = 1; i <= before / 2 && focus + i < guessing->operations->count; i++)
        places[count++] = focus + i;
    for (uint32_t others = draw(guessing, 2) << draw(guessing, 3); others > 0; others--)
        places[count++] = draw(guessing, focus + 1);
    qsort(places, count, sizeof *places, compare_places);
    return count;
}

/* --- when, and in which world ----------------------------------------------------------------- */

/* From 50 us to about a second, each order of magnitude as often as the others. */
static int64_t draw_span(struct guessing *guessing) {
    uint64_t least = (uint64_t)SHIFT_LEAST << draw(guessing, SHIFT_DOUBLINGS);
    return (int64_t)prng_between(&guessing->prng, least, 2 * least);
}

static int64_t draw_either_way(struct guessing *guessing) {
    return draw(guessing, 2) == 0 ? -draw_span(guessing) : draw_span(guessing);
}

/* Earlier, later, or so that the last operation comes shortly before a fault or after it. */
static int64_t draw_shift(struct guessing *guessing, const struct tree *last) {
    const struct tree *faults = tree_find(guessing->frame, "faults");
    int64_t shift = draw_either_way(guessing);
    if (faults == NULL || faults->count == 0 || draw(guessing, 3) > 0)
        return shift;
    const struct tree *fault = faults->children[draw(guessing, faults->count)];
    return shift + (int64_t)tree_nanoseconds(fault, "at") - (int64_t)tree_nanoseconds(last, "at");
}

/* All operations from one of them on. They keep their order. */
static void shift_some(struct guessing *guessing, struct tree *operations) {
    int64_t shift = draw_shift(guessing, operations->children[operations->count - 1]);
    uint32_t first = draw(guessing, 2) * draw(guessing, operations->count);
    int64_t least =
        first == 0 ? 0 : (int64_t)tree_nanoseconds(operations->children[first - 1], "at");
    for (uint32_t i = first; i < operations->count; i++) {
        int64_t at = (int64_t)tree_nanoseconds(operations->children[i], "at") + shift;
        tree_set_duration(operations->children[i], "at",
                          (struct duration){(uint64_t)(at > least ? at : least)});
    }
}

/* Fewer operations make repairs and moves end sooner, so a fault may have to come sooner, too. */
static void shift_fault(struct guessing *guessing, struct tree *guess) {
    const struct tree *faults = tree_find(guess, "faults");
    if (faults == NULL || faults->count == 0)
        return;
    struct tree *fault = faults->children[draw(guessing, faults->count)];
    int64_t at = (int64_t)tree_nanoseconds(fault, "at") + draw_either_way(guessing);
    tree_set_duration(fault, "at", (struct duration){at > 0 ? (uint64_t)at : 0});
}

static struct tree *draw_guess(struct guessing *guessing) {
    uint32_t places[GUESSED_MAX], count = draw_places(guessing, places);
    struct tree *guess = tree_copy(guessing->frame), *operations = tree_find(guess, "operations");
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || places[i] != places[i - 1])
            tree_append(operations, tree_copy(guessing->operations->children[places[i]]));
    }
    if (draw(guessing, 2) == 0)
        shift_some(guessing, operations);
    if (draw(guessing, 3) == 0)
        shift_fault(guessing, guess);
    if (guessing->is_bold && draw(guessing, 2) == 0)
        shrink_enlarge_values(guess, 16u << 2 * draw(guessing, 3));
    for (uint32_t i = 0; guessing->is_bold && i < SHRINK_LATENCIES; i++) {
        if (draw(guessing, 2) == 0)
            (void)shrink_prolong_latency(guess, i, 1u << 2 * draw(guessing, 2));
    }
    return guess;
}

/* --- guessing --------------------------------------------------------------------------------- */

static bool try_guess(struct guessing *guessing) {
    struct shrinking *shrinking = guessing->shrinking;
    struct tree *guess = draw_guess(guessing);
    if (tree_find(guess, "operations")->count >= guessing->operations->count) {
        tree_free(guess);
        return false;
    }
    uint64_t seed = shrinking->seed;
    shrinking->seed = draw(guessing, 2) == 0 ? seed : 1 + draw(guessing, SEEDS);
    if (shrink_try(shrinking, guess))
        return true;
    shrinking->seed = seed;
    return false;
}

bool shrink_guess(struct shrinking *shrinking, const struct tree *written, uint64_t mild,
                  uint64_t bold) {
    struct guessing guessing = {.shrinking = shrinking,
                                .operations = tree_find(written, "operations")};
    if (guessing.operations->count <= SHRINK_OPERATIONS_FEW)
        return false;
    prng_init(&guessing.prng, shrinking->runs, 0);
    find_suspects(&guessing);
    guessing.frame = tree_copy(written);
    shrink_drop_other_limits(shrinking, guessing.frame);
    for (struct tree *list = tree_find(guessing.frame, "operations"); list->count > 0;)
        tree_remove(list, list->count - 1);
    uint64_t begun = shrinking->cpu_nanoseconds;
    bool holds = false;
    while (!holds && shrinking->cpu_nanoseconds - begun < mild + bold &&
           !shrink_is_over(shrinking)) {
        guessing.is_bold = shrinking->cpu_nanoseconds - begun >= mild;
        holds = try_guess(&guessing);
    }
    tree_free(guessing.frame);
    LIST_DEINIT(&guessing.suspects);
    return holds;
}

/* The operations keep the times at which they really begin. One that waited for its client would
 * come earlier whenever another one goes. */
void shrink_by_guesses(struct shrinking *shrinking) {
    if (shrink_size(shrinking).operations <= SHRINK_OPERATIONS_FEW)
        return;
    struct tree *written = shrink_write_anew(shrinking);
    uint64_t share = shrinking->cpu_seconds_max * SECOND / 8;
    if (shrink_guess(shrinking, written, share / 2, share))
        tree_free(written);
    else
        (void)shrink_try(shrinking, written);
}
