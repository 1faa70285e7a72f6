#include "harness/explore/storm.h"

#include "engine/base/quantity.h"
#include "harness/explore/draft.h"
#include "harness/explore/storm_parts.h"

#define TIMEOUT (200 * MILLISECOND) /* as the parts have it */

enum {
    TIMEOUTS_MIN = 12,
    TIMEOUTS_MAX = 28,
    OPERATIONS_MIN = 80,
    OPERATIONS_MAX = 300,
    GUSTS_MIN = 4,
    GUSTS_MAX = 16,
    GUST_KINDS_MIN = 1,
    GUST_KINDS_MAX = 3,
    STRIKES_MAX = 12,
};

struct storm {
    struct draft draft;
    const struct storm_plan *plan;
    const struct storm_load *load;
    uint64_t features; /* bits, by their places in STORM_FEATURES */
    uint64_t end;      /* of the load */
    /* In milliseconds. Each period has its squall at the same place. */
    uint32_t periods, period, squall_begin, squall_length;
    uint32_t victim; /* the node whose disk is harmed */
};

static uint32_t between(const struct storm *storm, uint32_t least, uint32_t most) {
    return least + draft_below(&storm->draft, most - least + 1);
}

/* Draws a mapping from the alternatives. The caller frees it. */
static struct tree *draw_mapping(const struct draft *draft, const char *alternatives) {
    struct tree *holder = tree_new(TREE_MAPPING, NULL, NULL);
    draft_set(draft, holder, "drawn", alternatives);
    struct tree *mapping = tree_copy(tree_find(holder, "drawn"));
    tree_free(holder);
    return mapping;
}

static void overlay(struct tree *to, const struct tree *from) {
    for (uint32_t i = 0; i < from->count; i++)
        draft_put(to, from->children[i]->key, tree_copy(from->children[i]));
}

/* --- the cluster and its load ----------------------------------------------------------------- */

static bool has_feature(const struct storm *storm, uint32_t feature) {
    return (storm->features >> feature & 1) != 0;
}

static void choose_parts(struct storm *storm) {
    struct draft *draft = &storm->draft;
    storm->load = &STORM_LOADS[draft_below(draft, STORM_LOAD_COUNT)];
    draft->traits = storm->load->traits;
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        if (!storm_presses(storm->plan, i) && draft_below(draft, 100) >= STORM_FEATURES[i].percent)
            continue;
        storm->features |= (uint64_t)1 << i;
        draft->traits |= STORM_FEATURES[i].traits;
    }
    draft->has_updates = draft_wants(draft, THEME_UPDATES);
}

/* Some time is left before a squall, so that the first one finds data. The load lasts for as long
 * as any of the features needs. */
static void choose_times(struct storm *storm) {
    static const uint32_t SQUALL_PERCENTS[] = {25, 35, 50, 85};
    uint32_t percent = SQUALL_PERCENTS[draft_below(&storm->draft, sizeof SQUALL_PERCENTS /
                                                                      sizeof SQUALL_PERCENTS[0])];
    storm->end = between(storm, TIMEOUTS_MIN, TIMEOUTS_MAX) * TIMEOUT;
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        if (has_feature(storm, i) && storm->end < STORM_FEATURES[i].seconds_min * SECOND)
            storm->end = STORM_FEATURES[i].seconds_min * SECOND;
    }
    storm->periods = between(storm, 1, 2);
    storm->period = (uint32_t)(storm->end / MILLISECOND / storm->periods);
    storm->squall_length = storm->period * percent / 100;
    storm->squall_begin = between(storm, storm->period / 8, storm->period - storm->squall_length);
}

/* Each group has a client for each node, so both sides of a network partition get requests. */
static void add_load(struct storm *storm) {
    const struct draft *draft = &storm->draft;
    const struct tree *groups = tree_find(draft->tree, "clients");
    struct tree *load = draw_mapping(draft, storm->load->clients);
    uint32_t nodes = shrink_node_count(draft->tree);
    uint64_t pause =
        storm->end * nodes * groups->count / between(storm, OPERATIONS_MIN, OPERATIONS_MAX);
    for (uint32_t i = 0; i < groups->count; i++) {
        struct tree *group = groups->children[i];
        overlay(group, load);
        tree_set_number(group, "count", nodes);
        draft_set(draft, group, "failover", "false|false|true");
        tree_set_nanoseconds(group, "think_time.low", MILLISECOND);
        /* Below twice the pause, because the requests take time too. */
        tree_set_nanoseconds(group, "think_time.high", 3 * pause / 2 / MILLISECOND * MILLISECOND);
        if (storm->load->ttl != NULL)
            draft_set(draft, group, "ttl", storm->load->ttl);
    }
    tree_free(load);
}

static void add_settings(struct storm *storm) {
    struct draft *draft = &storm->draft;
    tree_set(draft->tree, "network.link.messages", NULL);
    draft_apply_settings(draft, storm->load->settings);
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        if (has_feature(storm, i))
            draft_apply_settings(draft, STORM_FEATURES[i].settings);
    }
    const struct tree *groups = tree_find(draft->tree, "clients");
    for (uint32_t i = 0; i < groups->count; i++) {
        if (tree_find(groups->children[i], "stop") == NULL)
            tree_set_nanoseconds(groups->children[i], "stop", storm->end);
    }
}

/* --- faults ----------------------------------------------------------------------------------- */

static uint64_t moment_in_squall(const struct storm *storm) {
    uint32_t begin =
        draft_below(&storm->draft, storm->periods) * storm->period + storm->squall_begin;
    return (begin + draft_below(&storm->draft, storm->squall_length)) * MILLISECOND;
}

static uint64_t early_moment(const struct storm *storm) {
    uint32_t end = (uint32_t)(storm->end / MILLISECOND);
    return between(storm, end / 10, end / 2) * MILLISECOND;
}

static struct tree *add_fault(struct storm *storm, uint64_t at, const char *alternatives,
                              uint32_t node) {
    struct draft *draft = &storm->draft;
    struct tree *wish = draw_mapping(draft, alternatives);
    enum fault_kind kind = draft_kind_of_word(bytes_of_text(tree_text(wish, "kind")));
    CHECK(kind < FAULT_KINDS);
    struct tree *fault = draft_add_fault(draft, at, kind, node);
    if (tree_find(fault, "for") != NULL)
        tree_set_nanoseconds(fault, "for", draft_span(draft, TIMEOUT / 16, 2 * TIMEOUT));
    overlay(fault, wish);
    tree_free(wish);
    return fault;
}

static void add_gusts(struct storm *storm) {
    const struct draft *draft = &storm->draft;
    const char *kinds[GUST_KINDS_MAX];
    uint32_t count = between(storm, GUST_KINDS_MIN, GUST_KINDS_MAX);
    for (uint32_t i = 0; i < GUST_KINDS_MAX; i++)
        kinds[i] = STORM_GUSTS[draft_below(draft, STORM_GUST_COUNT)];
    for (uint32_t left = between(storm, GUSTS_MIN, GUSTS_MAX); left > 0; left--) {
        const char *kind = kinds[draft_below(draft, count)];
        uint32_t node = draft_node(draft);
        (void)add_fault(storm, moment_in_squall(storm), kind, node);
    }
}

static void add_strikes(struct storm *storm) {
    const struct draft *draft = &storm->draft;
    for (uint32_t left = between(storm, 0, STRIKES_MAX); left > 0; left--) {
        uint64_t at = early_moment(storm);
        struct tree *fault = add_fault(storm, at, STORM_STRIKES, draft_node(draft));
        tree_set(fault, "when.mark", mark_name(storm->plan->aims[left % STORM_AIMS]));
        draft_set(draft, fault, "when.delay", "~|100us..6400us|4ms..64ms");
    }
}

static void add_faults_of(struct storm *storm, uint32_t place) {
    const struct storm_feature *feature = &STORM_FEATURES[place];
    const struct draft *draft = &storm->draft;
    uint32_t left = between(storm, (feature->faults_max + 2) / 3, feature->faults_max);
    if (storm_presses(storm->plan, place))
        left += between(storm, 0, feature->faults_max);
    for (; left > 0; left--) {
        uint32_t node = feature->harms_disk ? storm->victim : draft_node(draft);
        uint64_t at = feature->comes_early ? early_moment(storm) : moment_in_squall(storm);
        struct tree *fault = add_fault(storm, at, feature->faults, node);
        if (feature->harms_disk)
            tree_set(fault, "nodes", shrink_node_name(draft->tree, node).text);
    }
}

static void add_audit(struct storm *storm, uint64_t at, const char *operations) {
    struct tree *audit = draft_add_fault(&storm->draft, at, FAULT_AUDIT, 0);
    draft_set(&storm->draft, audit, "operation", operations);
}

/* Without anti-entropy a wiped node would never answer again. */
static void add_ending(struct storm *storm) {
    struct draft *draft = &storm->draft;
    uint64_t now = storm->end;
    if (draft_one_in(draft, 3))
        add_audit(storm, moment_in_squall(storm), storm->load->audits);
    add_audit(storm, now, "~");
    now += 2 * TIMEOUT;
    if (draft_timing(draft, "anti_entropy_interval") > 0 && draft_one_in(draft, 3)) {
        struct tree *loss = draft_add_fault(draft, now, FAULT_TOLERABLE_LOSS, 0);
        tree_set_nanoseconds(loss, "for", TIMEOUT / 4);
        add_audit(storm, now + 2 * TIMEOUT, "~");
        now += 4 * TIMEOUT;
    }
    tree_set_nanoseconds(draft->tree, "duration", now);
}

/* --- the whole -------------------------------------------------------------------------------- */

/* The engine also has waits of a fixed length, which a run of a few seconds never sees end. */
static void stretch(struct tree *tree, uint64_t factor) {
    for (uint32_t i = 0; i < tree->count; i++) {
        const struct tree *child = tree->children[i];
        struct duration time;
        if (child->key != NULL && child->text != NULL &&
            quantity_parse_duration(bytes_of_text(child->text), &time) && time.nanoseconds > 0)
            tree_set_nanoseconds(tree, child->key, factor * time.nanoseconds);
        else
            stretch(tree->children[i], factor);
    }
}

void storm_draw(struct prng *prng, const struct storm_plan *plan, struct buffer *text) {
    static const uint64_t STRETCHES[] = {1, 1, 2, 5};
    struct storm storm = {
        .plan = plan,
        .draft = {.prng = prng, .tree = tree_new(TREE_MAPPING, NULL, NULL), .gap_max = TIMEOUT}};
    struct draft *draft = &storm.draft;
    choose_parts(&storm);
    choose_times(&storm);
    tree_set_number(draft->tree, "seed_offset", draft_below(draft, 1000000));
    draft_cluster(draft);
    storm.victim = draft_node(draft);
    add_load(&storm);
    add_settings(&storm);
    add_gusts(&storm);
    add_strikes(&storm);
    for (uint32_t i = 0; i < STORM_FEATURE_COUNT; i++) {
        if (has_feature(&storm, i) && STORM_FEATURES[i].faults != NULL)
            add_faults_of(&storm, i);
    }
    add_ending(&storm);
    stretch(draft->tree, STRETCHES[draft_below(draft, sizeof STRETCHES / sizeof STRETCHES[0])]);
    timeline_mend(draft->tree);
    draft_spelling(draft);
    draft_write(draft, text);
    tree_free(draft->tree);
}
