/* Searches for a smaller case by chance. Where a failure hangs on a race or on a load, no part of
 * the run fails as it stands: each operation that goes shifts the others. But a run of a few
 * operations costs almost nothing, so thousands can be tried.
 *
 *     the first run, or the foothold --guess--> fewer operations --variations--> a trial
 *                           ^                                                      |
 *                           +------------------- it fails, and is no larger -------+
 *
 * The foothold is the last trial that failed and was no larger than the one before. It may fail by
 * mere luck. A step to another one of the same size often lets an entry go later. Now and then the
 * search offers the foothold to shrink_try(), which decides whether it becomes the case.
 */
#include "harness/shrink/guess.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

enum { SEEDS = 64, ANY = INT32_MAX };

/* A way to the next trial. */
struct way {
    void (*guess)(const struct source *source, const struct variation *variation);
    uint32_t above, most; /* it is open while the foothold has so many operations */
    bool is_from_first;   /* the first run may fail in other ways than the foothold */
    bool is_long_shot;    /* it keeps little, and is given up early when it is slow */
    bool drops_entries;
    uint32_t crops_one_in, pulls_one_in; /* of its trials; 0: none */
    uint32_t variations_least;
};

#define LONG_SHOT .most = ANY, .is_long_shot = true, .crops_one_in = 1
static const struct way WAYS[] = {
    {guess_focused, .above = 0, .is_from_first = true, LONG_SHOT},
    {guess_thin, .above = SHRINK_OPERATIONS_FEW, .is_from_first = true, LONG_SHOT},
    {guess_focused, .above = SHRINK_OPERATIONS_HANDFUL, LONG_SHOT},
    {guess_thin, .above = SHRINK_OPERATIONS_FEW, LONG_SHOT},
    {guess_window, .above = SHRINK_OPERATIONS_FEW, .most = ANY, .crops_one_in = 2,
     .pulls_one_in = 3},
    {guess_most, .above = SHRINK_OPERATIONS_FEW, .most = ANY, .crops_one_in = 2, .pulls_one_in = 3},
    {guess_all, .most = SHRINK_OPERATIONS_BULK, .drops_entries = true},
    {guess_all, .most = SHRINK_OPERATIONS_BULK, .drops_entries = true, .pulls_one_in = 3,
     .variations_least = 1},
    {guess_all, .most = ANY, .pulls_one_in = 6, .variations_least = 1}, /* sideways */
};
enum { WAY_COUNT = sizeof WAYS / sizeof WAYS[0] };

struct search {
    struct shrinking *shrinking;
    struct prng prng;
    struct source foothold; /* without a frame: the first run stands for it */
    uint64_t seed, cost;    /* of the foothold */
    uint32_t entries;
    struct tree *offer; /* the foothold as it was tried, until shrink_try() has seen it */
    /* These and the cost are processor time. All ways get about the same, so the cheap ones get
     * more trials. */
    uint64_t offered_at, gained_at, spent[WAY_COUNT];
};

/* --- the foothold ----------------------------------------------------------------------------- */

static const struct source *foothold_of(const struct search *search) {
    return search->foothold.frame == NULL ? search->shrinking->first_run : &search->foothold;
}

/* A copy of the last trial's tree whose operations have the times at which they began. */
static struct tree *write_anew(const struct shrinking *shrinking, const struct tree *last) {
    struct buffer text = {0}, problem = {0};
    tree_write(last, &text);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "case", &problem);
    CHECK(scenario != NULL);
    struct tree *tree = tree_copy(last);
    written_operations_put(scenario, trial_operations(shrinking->laboratory),
                           tree_find(tree, "operations"));
    scenario_destroy(scenario);
    buffer_deinit(&text);
    buffer_deinit(&problem);
    return tree;
}

/* The tree was the last trial. Many operations get the times at which they really began: one that
 * waited for its client would come earlier whenever another one goes. */
static void stand_on(struct search *search, const struct tree *tree,
                     const struct outcome *outcome) {
    struct shrinking *shrinking = search->shrinking;
    struct tree *written = tree_count(tree, "operations") > SHRINK_OPERATIONS_MANY
                               ? write_anew(shrinking, tree)
                               : tree_copy(tree);
    source_deinit(&search->foothold);
    source_init(&search->foothold, written, trial_operations(shrinking->laboratory),
                &outcome->result.violation);
    search->seed = shrinking->seed;
    search->entries = entry_count(tree);
    tree_free(written);
}

static void stand_on_first_run(struct search *search) {
    const struct shrinking *shrinking = search->shrinking;
    source_deinit(&search->foothold);
    search->seed = shrinking->first_seed;
    search->cost = shrinking->first_cpu_nanoseconds;
    search->entries = (uint32_t)(shrinking->before.operations + shrinking->before.faults);
    search->gained_at = shrinking->cpu_nanoseconds;
}

static void stand_on_case(struct search *search) {
    struct shrinking *shrinking = search->shrinking;
    struct outcome outcome;
    stand_on_first_run(search);
    if (shrinking->is_written && shrink_fails_alike(shrinking, shrinking->tree, &outcome)) {
        stand_on(search, shrinking->tree, &outcome);
        search->cost = outcome.cpu_nanoseconds;
        search->gained_at = shrinking->cpu_nanoseconds;
    }
}

/* Takes the offer. At one size the case is changed only for one that fails in more worlds. */
static void try_offer(struct search *search, struct tree *offer, bool is_smaller) {
    struct shrinking *shrinking = search->shrinking;
    uint64_t seed = shrinking->seed;
    uint32_t held = shrinking->held;
    shrinking->seed = search->seed;
    shrinking->held += !is_smaller;
    if (!shrink_try(shrinking, offer)) {
        shrinking->seed = seed;
        shrinking->held = held;
    }
}

/* An offer is run with the whole of converge_within. When an impatient search has its offer
 * refused, the replicas may only have been slow. Then it returns to the case, and waits longer. */
static void make_offer(struct search *search) {
    struct shrinking *shrinking = search->shrinking;
    uint64_t patience = shrinking->patience;
    bool is_smaller = !shrinking->is_written || search->entries < entry_count(shrinking->tree);
    shrinking->patience = 0;
    bool may_be_firmer = search->entries == entry_count(shrinking->tree) &&
                         shrinking->held < SHRINK_WORLDS &&
                         search->entries <= SHRINK_OPERATIONS_FEW;
    if (is_smaller || may_be_firmer)
        try_offer(search, search->offer, is_smaller);
    else
        tree_free(search->offer);
    search->offer = NULL;
    search->offered_at = shrinking->cpu_nanoseconds;
    bool is_refused = !shrinking->is_written || search->entries < entry_count(shrinking->tree);
    shrinking->patience = is_refused ? 4 * patience : patience;
    if (is_refused && patience > 0)
        stand_on_case(search);
}

/* --- one trial -------------------------------------------------------------------------------- */

static bool happens(struct search *search, uint32_t one_in) {
    return one_in > 0 && prng_below(&search->prng, one_in) == 0;
}

static struct tree *draw_trial(struct search *search, const struct way *way) {
    const struct source *first = search->shrinking->first_run;
    const struct source *source = way->is_from_first ? first : foothold_of(search);
    struct variation variation = {.shrinking = search->shrinking,
                                  .prng = &search->prng,
                                  .tree = tree_copy(source->frame),
                                  .models = first->operations};
    way->guess(source, &variation);
    if (way->drops_entries)
        variation_drop_entries(&variation);
    if (happens(search, way->crops_one_in))
        variation_crop(&variation);
    if (happens(search, way->pulls_one_in))
        variation_pull_levers(&variation, 4);
    uint32_t more = variation_draw(&variation, 1u << variation_draw(&variation, 4));
    for (uint32_t i = 0; i < way->variations_least + more; i++)
        variation_apply(&variation);
    if (!happens(search, 4))
        shrink_shorten_log(search->shrinking, variation.tree);
    timeline_mend(variation.tree);
    return variation.tree;
}

/* A trial of the same size counts only when it is not much slower than the foothold. */
static bool is_progress(struct search *search, struct tree *tree, struct outcome *outcome) {
    uint32_t entries = entry_count(tree);
    return entries <= search->entries && shrink_shows_failure(search->shrinking, tree, outcome) &&
           (entries < search->entries || outcome->cpu_nanoseconds < search->cost / 2 * 3);
}

static void try_way(struct search *search, const struct way *way) {
    struct shrinking *shrinking = search->shrinking;
    struct tree *tree = draw_trial(search, way);
    uint64_t seed = shrinking->seed;
    struct outcome outcome;
    shrinking->seed = happens(search, 2) ? search->seed : 1 + prng_below(&search->prng, SEEDS);
    shrinking->trial_nanoseconds_max =
        50 * MILLISECOND + (way->is_long_shot ? search->cost / 2 : 2 * search->cost);
    if (is_progress(search, tree, &outcome)) {
        bool is_gain = entry_count(tree) < search->entries;
        if (is_gain || outcome.cpu_nanoseconds < search->cost)
            search->cost = outcome.cpu_nanoseconds;
        search->gained_at = is_gain ? shrinking->cpu_nanoseconds : search->gained_at;
        stand_on(search, tree, &outcome);
        tree_free(search->offer);
        search->offer = tree;
    } else {
        tree_free(tree);
    }
    shrinking->seed = seed;
    shrinking->trial_nanoseconds_max = 0;
    shrink_count_own_time(shrinking);
}

/* --- searching -------------------------------------------------------------------------------- */

static bool is_open(const struct search *search, const struct way *way) {
    uint32_t operations = foothold_of(search)->operations->count;
    if (way->is_from_first && search->shrinking->first_run->operations->count == 0)
        return false;
    return operations <= way->most && (way->guess == guess_all || operations > way->above);
}

/* Chooses the open way that has had least time. Closed ways are counted as if they had had as much,
 * or one that opens late would take all the time. */
static uint32_t choose_way(struct search *search) {
    uint32_t best = WAY_COUNT - 1;
    for (uint32_t way = WAY_COUNT; way-- > 0;) {
        if (is_open(search, &WAYS[way]) && search->spent[way] <= search->spent[best])
            best = way;
    }
    for (uint32_t way = 0; way < WAY_COUNT; way++) {
        if (!is_open(search, &WAYS[way]))
            search->spent[way] = search->spent[best];
    }
    return best;
}

/* A way that has taken many entries away is likely to do so again, so it gets more time. When a
 * quarter of them went, it gets half of the time since the gain before. */
static void take_step(struct search *search) {
    uint32_t way = choose_way(search), entries = search->entries;
    uint64_t begun = search->shrinking->cpu_nanoseconds, gained_at = search->gained_at;
    try_way(search, &WAYS[way]);
    uint64_t wait = (search->gained_at - gained_at) / entries * 2 * (entries - search->entries);
    for (uint32_t other = 0; other < WAY_COUNT; other++)
        search->spent[other] += other == way ? search->shrinking->cpu_nanoseconds - begun : wait;
}

/* How long it goes on without a gain. Where little is left there is little to gain, and a long run
 * needs time for some trials. A user who allows more time than usual wants it to be used. */
static uint64_t endurance(const struct search *search) {
    static const struct {
        uint32_t operations_above, milliseconds;
    } TIMES[] = {{2, 1500},
                 {3, 3000},
                 {SHRINK_OPERATIONS_HANDFUL, 5000},
                 {SHRINK_OPERATIONS_FEW, 25000},
                 {SHRINK_OPERATIONS_BULK, 60000}};
    const struct shrinking *shrinking = search->shrinking;
    uint32_t operations = foothold_of(search)->operations->count;
    uint64_t milliseconds = search->entries > 3 || shrinking->held < SHRINK_WORLDS ? 700 : 0;
    for (size_t i = 0; i < sizeof TIMES / sizeof TIMES[0]; i++) {
        if (operations > TIMES[i].operations_above)
            milliseconds = TIMES[i].milliseconds;
    }
    uint64_t times = shrinking->cpu_seconds_max / SHRINK_SECONDS_USUAL;
    uint64_t least = operations > SHRINK_OPERATIONS_MANY ? 30 * search->cost : 0;
    uint64_t usual = milliseconds * MILLISECOND;
    return (usual > least ? usual : least) * (times > 1 ? times : 1);
}

/* Most of a costly trial may be the wait for replicas that never agree. Then the search waits
 * less. */
static uint64_t first_patience(const struct outcome *outcome) {
    bool is_costly = outcome->cpu_nanoseconds > 500 * MILLISECOND;
    return outcome->result.status == RUN_NOT_CONVERGED && is_costly ? 8 * SECOND : 0;
}

static bool goes_on(const struct search *search) {
    return search->entries > 0 && shrink_may_search(search->shrinking) &&
           search->shrinking->cpu_nanoseconds - search->gained_at < endurance(search);
}

/* An offer costs a few runs of the case, so it is made only now and then. */
static bool is_offer_due(const struct search *search) {
    const struct shrinking *shrinking = search->shrinking;
    return shrinking->cpu_nanoseconds - search->offered_at >
           16 * shrinking->outcome.cpu_nanoseconds;
}

void shrink_by_search(struct shrinking *shrinking, bool anew) {
    struct search search = {.shrinking = shrinking, .offered_at = shrinking->cpu_nanoseconds};
    bool asks_others = shrinking->asks_others;
    prng_init(&search.prng, shrinking->runs, 0);
    shrinking->asks_others = true;
    shrinking->patience = first_patience(&shrinking->outcome);
    (anew ? stand_on_first_run : stand_on_case)(&search);
    /* Most failures outlast the loss of a share. That makes all later trials cheaper. */
    for (uint32_t way = 0; way < WAY_COUNT; way++)
        search.spent[way] = WAYS[way].guess == guess_most ? 0 : 3 * search.cost;
    while (goes_on(&search)) {
        take_step(&search);
        if (search.offer != NULL && (is_offer_due(&search) || !goes_on(&search)))
            make_offer(&search);
    }
    tree_free(search.offer); /* after an interrupt */
    shrinking->patience = 0;
    shrinking->asks_others = asks_others;
    source_deinit(&search.foothold);
}
