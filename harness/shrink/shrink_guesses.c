/* Guesses at a small case, many times. Where a failure hangs on a race, no share of a long run
 * fails: each operation that goes shifts the others. But a run of a few operations costs almost
 * nothing, so hundreds of them can be tried, at other times and with other seeds.
 *
 *     the run     k1 k7 k3 k9 k3 k2 k5 k3 k8 k1        k3 has failed, or the verdict names it
 *     a guess           k3          k5 k3              it, an earlier one of its key, a neighbour
 *     another                       k3 --> k3          the last one a little later
 *     a thin one  k1       k9       k5 k3    k1        every third, and each weighs more
 */
#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/prng.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#include <stdlib.h>

#define SECOND ((uint64_t)1000000000)

enum { SEEDS = 64, GUESSED_MAX = 48, SHIFT_LEAST = 50000, SHIFT_DOUBLINGS = 14 };

/* A thin guess has 2 operations or more, and up to so many doublings of that. */
enum { THIN_DOUBLINGS = 8, FACTOR_MAX = 1024 };

struct guessing {
    struct shrinking *shrinking;
    struct tree *frame; /* all but the operations */
    const struct tree *operations;
    LIST_OF(uint32_t) suspects; /* places of operations */
    bool is_bold;               /* levers are pulled, and latencies grow */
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
    for (uint32_t i = 0; i < log->failed_count; i++) {
        if (log->failed[i] < guessing->operations->count)
            *LIST_ADD(&guessing->suspects) = log->failed[i];
    }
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
    uint32_t earliest = places[count - 1];
    uint32_t before = draw(guessing, 2) << draw(guessing, 5);
    for (uint32_t i = 1; i <= before && i <= focus; i++)
        places[count++] = focus - i;
    for (uint32_t i = 1; i <= before / 2 && focus + i < guessing->operations->count; i++)
        places[count++] = focus + i;
    /* Others between the first and the focus push the first out of a memtable or a cache. */
    uint32_t first = draw(guessing, 2) * earliest;
    for (uint32_t others = draw(guessing, 2) << draw(guessing, 4); others > 0; others--)
        places[count++] = first + draw(guessing, focus - first + 1);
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

/* --- the two kinds of guesses ----------------------------------------------------------------- */

/* Each lever in one of so many guesses, and about so far. Those that help most often, in every
 * other. */
static void pull_levers(struct guessing *guessing, struct tree *guess, uint32_t one_in,
                        uint32_t about) {
    for (uint32_t lever = 0; lever < LEVER_COUNT; lever++) {
        uint32_t factor = about << draw(guessing, 3) >> draw(guessing, 3);
        bool is_likely = lever == LEVER_VALUES || lever == LEVER_STORE || lever == LEVER_REQUESTS ||
                         lever == LEVER_SAMPLES;
        if (draw(guessing, is_likely ? 2 : one_in) == 0 && factor > 1)
            (void)shrink_pull(guessing->shrinking, guess, (enum lever)lever, factor);
    }
}

static void add_operation(const struct guessing *guessing, struct tree *guess, uint32_t place) {
    tree_append(tree_find(guess, "operations"), tree_copy(guessing->operations->children[place]));
}

/* Whether two keys are of one group of clients. */
static bool have_one_prefix(const char *left, const char *right) {
    size_t prefix = strcspn(left, "0123456789");
    return prefix == strcspn(right, "0123456789") && strncmp(left, right, prefix) == 0;
}

/* In a long run many operations are needed for two of them to meet by chance. Here another client
 * does what the last operation does, at the same time, through its own node. */
static void add_twin(struct guessing *guessing, struct tree *guess) {
    struct tree *operations = tree_find(guess, "operations");
    const struct tree *last = operations->children[operations->count - 1];
    uint32_t other = draw(guessing, guessing->operations->count);
    if (!have_one_prefix(key_at(guessing, other), shrink_key_of(last)->text))
        return;
    struct tree *twin = tree_copy(last);
    tree_set(twin, "client", tree_text(guessing->operations->children[other], "client"));
    tree_set(twin, "node", tree_text(guessing->operations->children[other], "node"));
    tree_append(operations, twin);
}

/* Much of a small run's cost is the time in which nothing happens any more. */
static void end_early(struct guessing *guessing, struct tree *guess) {
    const struct tree *operations = tree_find(guess, "operations");
    uint64_t end = tree_nanoseconds(operations->children[operations->count - 1], "at") +
                   (uint64_t)draw_span(guessing);
    if (end >= tree_nanoseconds(guess, "duration"))
        return;
    tree_set_duration(guess, "duration", (struct duration){end});
    struct tree *faults = tree_find(guess, "faults");
    for (uint32_t i = faults == NULL ? 0 : faults->count; i-- > 0;) {
        uint64_t at = tree_nanoseconds(faults->children[i], "at");
        if (at >= end)
            tree_remove(faults, i);
        else if (at + tree_nanoseconds(faults->children[i], "for") > end)
            tree_set_duration(faults->children[i], "for", (struct duration){end - at});
    }
}

/* For a race: a few operations that belong together. */
static void draw_around_focus(struct guessing *guessing, struct tree *guess) {
    uint32_t places[GUESSED_MAX], count = draw_places(guessing, places);
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || places[i] != places[i - 1])
            add_operation(guessing, guess, places[i]);
    }
    for (uint32_t twins = guessing->is_bold ? draw(guessing, 2) << draw(guessing, 3) : 0; twins > 0;
         twins--)
        add_twin(guessing, guess);
    if (draw(guessing, 2) == 0)
        shift_some(guessing, tree_find(guess, "operations"));
    if (draw(guessing, 3) == 0)
        shift_fault(guessing, guess);
    for (uint32_t i = 0; guessing->is_bold && i < SHRINK_LATENCIES; i++) {
        if (draw(guessing, 2) == 0)
            (void)shrink_prolong_latency(guess, i, 1u << 2 * draw(guessing, 2));
    }
    if (guessing->is_bold)
        pull_levers(guessing, guess, 6, 4u << draw(guessing, 7));
}

/* For a load: the focus, and others at even distances or all on some keys, of the whole run or of
 * what leads up to the focus. The more of them go, the further the levers are pulled. */
static void draw_thin(struct guessing *guessing, struct tree *guess) {
    uint32_t focus = draw_focus(guessing), first = 0, end = guessing->operations->count;
    if (draw(guessing, 2) == 0) {
        first = focus - (focus >> draw(guessing, 4));
        end = focus + 1;
    }
    uint32_t factor = 2, kept = 2u << draw(guessing, THIN_DOUBLINGS);
    uint32_t step = (end - first) / (kept + draw(guessing, kept)) + 1 + draw(guessing, 2);
    bool by_key = draw(guessing, 3) == 0;
    uint64_t salt = draw(guessing, UINT32_MAX);
    uint64_t share = hash64_seeded(bytes_of_text(key_at(guessing, focus)), salt) % step;
    for (uint32_t i = first; i < end; i++) {
        if (by_key ? hash64_seeded(bytes_of_text(key_at(guessing, i)), salt) % step == share
                   : i % step == focus % step)
            add_operation(guessing, guess, i);
    }
    while (factor < step && factor < FACTOR_MAX)
        factor *= 2;
    pull_levers(guessing, guess, 4, factor);
}

static struct tree *draw_guess(struct guessing *guessing) {
    struct tree *guess = tree_copy(guessing->frame);
    if (guessing->is_bold && draw(guessing, 3) == 0)
        draw_thin(guessing, guess);
    else
        draw_around_focus(guessing, guess);
    if (draw(guessing, 2) == 0)
        end_early(guessing, guess);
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
    if (guessing.operations->count <= SHRINK_OPERATIONS_HANDFUL)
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
bool shrink_guess_anew(struct shrinking *shrinking, uint64_t nanoseconds) {
    if (shrink_size(shrinking).operations <= SHRINK_OPERATIONS_HANDFUL || shrink_is_over(shrinking))
        return false;
    struct tree *written = shrink_write_anew(shrinking);
    bool holds = shrink_guess(shrinking, written, nanoseconds / 4, nanoseconds - nanoseconds / 4);
    if (holds)
        tree_free(written);
    else
        (void)shrink_try(shrinking, written);
    return holds;
}

/* Where few are left there is little to gain, and little time goes to it. */
void shrink_by_guesses(struct shrinking *shrinking) {
    for (bool holds = true; holds;) {
        bool are_few = shrink_size(shrinking).operations <= SHRINK_OPERATIONS_FEW;
        holds =
            shrink_guess_anew(shrinking, shrinking->cpu_seconds_max * SECOND / (are_few ? 32 : 6));
    }
}
